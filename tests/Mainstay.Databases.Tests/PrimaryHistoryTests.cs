using Mainstay.Databases.Core.Keeping;
using Mainstay.Databases.Servers.MySql;
using Mainstay.Reports;
using static Mainstay.Databases.Tests.KeeperHost;

namespace Mainstay.Databases.Tests;

/// <summary>What the keeper of n1 has measured earlier must not mislead it later.</summary>
public sealed class PrimaryHistoryTests
{
    private static readonly KeeperPeer s_standby = new("n2", new KeeperReport(KeeperPhase.Following), IsDown: false);

    private readonly KeeperHost _host = new(DatabaseRecord.First("n1") with { Members = ["n2"] }, s_standby) { IsPromoted = true };

    [Fact]
    public void A_reset_log_ends_the_promise_until_the_standby_has_a_new_copy()
    {
        _host.Observe(Serving(own: 500, stored: 500));
        Pass(Serving(own: 3, stored: 500));

        Assert.Empty(_host.Record.Members);
        Assert.True(_host.Record.FitsPrimary(Position(3)));
        var suspect = Assert.Single(_host.Record.Suspects);
        Assert.Equal(("n2", SurplusKind.Unknown, false), (suspect.Node, suspect.Surplus, suspect.Fork?.Contains(Position(1))));

        _host.Record = _host.Record.Clear("n2");
        Pass(Serving(own: 9, stored: 9));

        Assert.Equal(["n2"], _host.Record.Members);
        Assert.True(_host.Report.LagOf("n2")?.HasCaughtUp);
    }

    [Fact]
    public void A_new_keeper_notices_the_reset_by_the_record()
    {
        _host.Record = _host.Record with { Served = Position(500) };

        Pass(Serving(own: 3, stored: 500));

        Assert.Single(_host.Record.Suspects);
        Assert.True(_host.Record.FitsPrimary(Position(3)));
    }

    [Fact]
    public void A_reset_counts_once_although_the_numbers_have_passed_the_old_ones()
    {
        _host.Observe(Serving(own: 50, stored: 50));
        var generation = _host.Record.Generation;

        var step = _host.Observe(Serving(own: 200, stored: 50) with { IsLogReset = true }, rounds: 1).Single();
        Pass(Serving(own: 200, stored: 50));

        Assert.True(step is KeeperStep.WriteRecord { RecordsLogReset: true });
        Assert.Equal((generation + 1, 0, 1), (_host.Record.Generation, _host.Record.Members.Count, _host.Record.Suspects.Count));
    }

    [Theory]
    [InlineData(7, 'a', 0)]
    [InlineData(8, 'b', 0)]
    [InlineData(7, 'b', 1)]
    [InlineData(1, 'b', 1)]
    public void The_files_tell_a_reset_from_a_purge(int number, char content, int resets)
    {
        using var log = new LogFiles();
        var watch = log.NewWatch();

        var counts = (log.Show(watch, 7, 'a'), log.Show(watch, number, content));

        Assert.Equal((0, resets), counts);
    }

    [Fact]
    public void Each_new_keeper_sees_a_reset_until_one_has_recorded_it()
    {
        using var log = new LogFiles();
        log.Show(log.NewWatch(), 1, 'a');
        Assert.Equal(1, log.Show(log.NewWatch(), 1, 'b'));

        var watch = log.NewWatch();
        log.Show(watch, 2, 'c');
        Assert.True(watch.HasUnrecordedReset);
        watch.NoteRecorded();

        Assert.False(watch.HasUnrecordedReset);
        Assert.Equal(0, log.Show(log.NewWatch(), 2, 'c'));
    }

    [Fact]
    public void A_new_master_key_is_no_reset()
    {
        using var log = new LogFiles();
        var watch = log.NewWatch();
        log.Show(watch, 1, 'a', first: 0xFD);
        log.Write(1, 'b', first: 0xFD);

        Assert.Equal(0, log.Show(watch, 2, 'c', first: 0xFD));
    }

    [Fact]
    public void A_standby_may_begin_a_new_log()
    {
        using var log = new LogFiles();
        log.Show(log.NewWatch(), 7, 'a');

        log.NewWatch().Forget();

        Assert.Equal(0, log.Show(log.NewWatch(), 1, 'b'));
    }

    [Fact]
    public void A_change_that_was_rolled_back_is_no_reset()
    {
        _host.Observe(Serving(own: 500, stored: 500));
        _host.Observe(Serving(own: 501, stored: 500));

        Pass(Serving(own: 500, stored: 500));

        Assert.Empty(_host.Record.Suspects);
    }

    [Fact]
    public void The_record_follows_the_seal_of_the_primary_within_seconds()
    {
        _host.Seal = 1000;
        Pass(Serving(own: 20, stored: 20));
        _host.Seal = 2000;
        Pass(Serving(own: 30, stored: 30));
        Assert.Equal(1000, _host.Record.Seal);

        _host.Now += 3000;
        _host.Observe(Serving(own: 30, stored: 30));
        Assert.Equal(2000, _host.Record.Seal);

        _host.Now += 10_000;
        Assert.Empty(_host.Observe(Serving(own: 30, stored: 30)));
    }

    [Theory]
    [InlineData(1000L, 10_000)]
    [InlineData(null, 60_000)]
    [InlineData(1000L, 60_000)]
    public void Progress_that_cannot_be_recorded_holds_up_no_other_step(long? seal, int elapsedMs)
    {
        var server = Serving(own: 20, stored: 20);
        Pass(server);
        _host.WriteFailure = Message.Verbatim("the other manager hangs");
        _host.Seal = seal;
        _host.Now += elapsedMs;

        var write = Assert.IsType<KeeperStep.WriteRecord>(Assert.Single(_host.Observe(server)));

        Assert.True(write.RecordsOnlyProgress);
        Assert.Equal((seal, elapsedMs == 60_000), (write.Record.Seal, write.Record.Served is not null));
        Assert.Equal((KeeperPhase.Primary, null), (_host.Report.Phase, _host.Report.Problem));
        var lostRule = server with { Rule = new CommitRule(Waits: true, []) };
        Assert.IsType<KeeperStep.SetRule>(Assert.Single(_host.Observe(lostRule, rounds: 1)));
    }

    [Fact]
    public void A_seal_that_was_not_recorded_is_written_again()
    {
        var server = Serving(own: 20, stored: 20);
        Pass(server);
        _host.WriteFailure = Message.Verbatim("the other manager hangs");
        _host.Seal = 1000;
        _host.Observe(server);
        Assert.Null(_host.Record.Seal);

        _host.WriteFailure = null;
        _host.Now += 5000;
        _host.Observe(server);

        Assert.Equal(1000, _host.Record.Seal);
    }

    [Theory]
    [InlineData("n1", "n2", 5000L)]
    [InlineData("n2", "n1", null)]
    public void An_election_keeps_the_seal_only_for_the_same_primary(string primary, string member, long? seal)
    {
        _host.Record = _host.Record with { Primary = primary, Members = [member], Seal = 5000 };
        _host.Peer = new KeeperPeer("n2", Report: null, IsDown: true);

        var steps = _host.Observe(AtRest(10));

        Assert.Contains(steps, step => step is KeeperStep.Promote);
        Assert.Equal(("n1", seal), (_host.Record.Primary, _host.Record.Seal));
    }

    [Fact]
    public void A_primary_that_came_by_a_switchover_does_not_give_up_the_next_one()
    {
        _host.IsPromoted = false;
        _host.Record = _host.Record with { Primary = "n2", Members = ["n1"], Successor = "n1" };
        _host.Observe(AtRest(10));
        _host.Now += 3_600_000;

        _host.Record = _host.Record with { Primary = "n1", Members = ["n2"], Successor = "n2" };
        _host.Observe(AtRest(10));

        Assert.Equal("n2", _host.Record.Successor);
    }

    [Fact]
    public void A_standby_without_a_slot_stays_the_second_choice_once_its_primary_is_lost()
    {
        var serving = new KeeperReport(KeeperPhase.Primary) { Standbys = [new StandbyLag("n1", Seconds: 0, HasCaughtUp: true)] };
        var standby = AtRest(10) with { Source = new ReplicationSource("n2", Acknowledges: true), IsReceiving = true };
        _host.IsPromoted = false;
        _host.Record = _host.Record with { Primary = "n2", Members = ["n1"] };
        _host.Peer = new KeeperPeer("n2", serving, IsDown: false);
        _host.Survey = new ServerSurvey([new ServerConcern(ConcernKind.Slot, Reports.Message.Verbatim("no copy"))]);
        _host.Observe(standby);

        _host.Peer = new KeeperPeer("n2", Report: null, IsDown: true);
        _host.Survey = new ServerSurvey([]);
        _host.Observe(standby);

        Assert.Equal(KeeperScores.WithReservation, _host.Report.Score);
    }

    private static ServerFacts Serving(int own, int stored) => new(ServerState.Writable)
    {
        IsLogReset = false,
        IsSettled = true,
        Rule = new CommitRule(Waits: true, ["n2"]),
        Applied = Position(own),
        Links = [new StandbyLink("n2", Position(stored), Position(stored), Progress: 0)],
    };

    private void Pass(ServerFacts server)
    {
        _host.Observe(server);
        _host.Now += 1000;
        _host.Observe(server);
    }

    private sealed class LogFiles : IDisposable
    {
        private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();

        public BinaryLogWatch NewWatch() => new(_folder.FullName, $"{_folder.FullName}/note");

        public void Write(int number, char letter, byte first) =>
            File.WriteAllBytes($"{_folder.FullName}/bin.00000{number}", [first, .. Enumerable.Repeat((byte)letter, 200)]);

        public int Show(BinaryLogWatch watch, int newest, char letter, byte first = 0xFE)
        {
            Write(newest, letter, first);
            File.WriteAllText($"{_folder.FullName}/bin.index", $"./bin.00000{newest}\n");
            return watch.Count("bin.index");
        }

        public void Dispose() => _folder.Delete(recursive: true);
    }
}
