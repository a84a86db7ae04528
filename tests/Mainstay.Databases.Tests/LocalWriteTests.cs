using Mainstay.Databases.Core.Keeping;

namespace Mainstay.Databases.Tests;

/// <summary>The node n1 was the primary. Its successor n2 has the first ten of its changes.</summary>
public sealed class LocalWriteTests
{
    private static readonly DatabaseRecord s_record = DatabaseRecord.First("n2") with
    {
        IsBeingAdopted = false,
        Rebuilding = "n3",
        Suspects = [new SuspectCopy("n1", SurplusKind.Unacknowledged) { Fork = Position(10), WasPrimary = true }],
    };

    private readonly Keeper _keeper = new(wasPromoted: false);

    [Fact]
    public void A_former_primary_with_an_unchanged_tail_awaits_its_copy()
    {
        _keeper.Decide(View(AtRest(11)));

        Assert.Equal(KeeperPhase.AwaitingRebuild, _keeper.Decide(View(AtRest(11))).Report.Phase);
    }

    [Fact]
    public void A_write_on_a_former_primary_holds_its_copy()
    {
        _keeper.Decide(View(AtRest(11)));

        Assert.Equal(new KeeperStep.NoteCopy(CopyState.Diverged), _keeper.Decide(View(AtRest(12))).Step);
    }

    [Fact]
    public void A_write_is_remembered_until_the_record_is_known()
    {
        _keeper.Decide(View(AtRest(11)) with { Record = null });
        _keeper.Decide(View(AtRest(12)) with { Record = null });

        Assert.Equal(new KeeperStep.NoteCopy(CopyState.Diverged), _keeper.Decide(View(AtRest(12))).Step);
    }

    [Fact]
    public void A_write_with_the_number_of_a_dropped_commit_holds_the_copy()
    {
        _keeper.Decide(View(AtRest(9)) with { Record = null });

        Assert.Equal(new KeeperStep.NoteCopy(CopyState.Diverged), _keeper.Decide(View(AtRest(10))).Step);
    }

    [Fact]
    public void A_write_just_before_a_crash_holds_the_copy()
    {
        _keeper.Decide(View(AtRest(11)));
        _keeper.Decide(View(new ServerFacts(ServerState.Stopped)));

        Assert.Equal(new KeeperStep.NoteCopy(CopyState.Diverged), _keeper.Decide(View(AtRest(12))).Step);
    }

    [Theory]
    [InlineData(true, KeeperPhase.Held)]
    [InlineData(false, KeeperPhase.AwaitingRebuild)]
    public void Earlier_commits_count_only_if_the_keeper_has_just_started_the_server(bool hasStarted, KeeperPhase phase)
    {
        if (hasStarted) _keeper.NoteStep(now: 0, new KeeperStep.Start(DropsWaitingCommits: true), failure: null);

        Assert.Equal(phase, _keeper.Decide(View(AtRest(11) with { HasCommittedSinceStart = true })).Report.Phase);
    }

    [Fact]
    public void The_replay_of_a_backlog_is_no_write()
    {
        _keeper.Decide(View(AtRest(11)));
        _keeper.Decide(View(AtRest(11) with { Received = null }));

        Assert.Equal(KeeperPhase.AwaitingRebuild, _keeper.Decide(View(AtRest(12))).Report.Phase);
    }

    private static LogPosition Position(int last) => new([new LogRange("n1", 1, (ulong)last)]);

    private static ServerFacts AtRest(int last) => new(ServerState.ReadOnly) { Applied = Position(last), Received = Position(last) };

    private static KeeperView View(ServerFacts server)
    {
        KeeperPeer[] peers =
        [
            new("n2", new KeeperReport(KeeperPhase.Primary), IsDown: false),
            new("n3", new KeeperReport(KeeperPhase.Copying), IsDown: false),
        ];
        return new KeeperView(Now: 0, "n1", DatabasePolicy.Default, s_record, peers, server) { Copy = CopyState.Complete };
    }
}
