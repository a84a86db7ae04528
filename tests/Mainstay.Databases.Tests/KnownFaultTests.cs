using Mainstay.Databases.Core.Keeping;
using Mainstay.Testing;

namespace Mainstay.Databases.Tests;

/// <summary>The faults of <c>docs/known-faults.md</c> that show without a server. The lab scripts have the others.</summary>
public sealed class KnownFaultTests
{
    /// <summary>The node n1 was the primary. Its successor n2 has the first ten of its changes.</summary>
    private static readonly DatabaseRecord s_afterFailover = DatabaseRecord.First("n2") with
    {
        IsBeingAdopted = false,
        Base = Position(10),
        Suspects = [new SuspectCopy("n1", SurplusKind.Unacknowledged) { Fork = Position(10), WasPrimary = true }],
    };

    private static readonly KeeperPeer s_primary = new("n2", new KeeperReport(KeeperPhase.Primary), IsDown: false);

    [Fact]
    public void A_write_on_a_former_primary_is_kept_although_its_keeper_restarts()
    {
        var host = new Host(s_afterFailover, s_primary with { Report = null });
        host.Observe(AtRest(11));
        host.Peer = s_primary;

        host.RestartKeeper();
        var steps = host.Observe(AtRest(12) with { HasCommittedSinceStart = true });

        Assert.NotEmpty(steps);
        KnownFault.Expect(
            "database-standby-write-discarded",
            () => Assert.DoesNotContain(steps, step => step is KeeperStep.Rebuild { OldData: not OldDataFate.Keep }));
    }

    [Fact]
    public void A_write_with_the_number_of_a_dropped_commit_does_not_pass_for_that_commit()
    {
        // The recovery has dropped the tenth change, which n2 has. A client then writes while the node has no keeper.
        var host = new Host(s_afterFailover, s_primary with { Report = null });
        host.Observe(AtRest(9));
        host.Peer = s_primary;

        host.RestartKeeper();
        var steps = host.Observe(AtRest(10) with { HasCommittedSinceStart = true });

        Assert.NotEmpty(steps);
        KnownFault.Expect("mariadb-gtid-reused", () => Assert.NotNull(host.Record.SuspectOf("n1")));
    }

    [Fact]
    public void A_primary_that_was_stopped_in_order_does_not_serve_older_data()
    {
        Assert.Contains(StepsOfALoneStart(served: 20, found: 20), step => step is KeeperStep.Promote);

        var steps = StepsOfALoneStart(served: 20, found: 15);

        KnownFault.Expect("database-older-data-served", () => Assert.DoesNotContain(steps, step => step is KeeperStep.Promote));
    }

    /// <summary>The primary n1 serves, and is demoted and stopped. It then starts again while its only standby is down.</summary>
    private static List<KeeperStep> StepsOfALoneStart(int served, int found)
    {
        var record = DatabaseRecord.First("n1") with { IsBeingAdopted = false, Members = ["n2"], Base = Position(10) };
        var host = new Host(record, new KeeperPeer("n2", new KeeperReport(KeeperPhase.Following), IsDown: false)) { IsPromoted = true };
        host.Observe(new ServerFacts(ServerState.Writable)
        {
            Applied = Position(served),
            Rule = new CommitRule(Waits: true, ["n2"]),
            IsSettled = true,
            Links = [new StandbyLink("n2", Position(served), Position(served), Progress: 1)],
        });
        host.IsPromoted = false;
        Assert.Contains(new KeeperStep.Demote(), host.Observe(AtRest(served)));

        host.Peer = new KeeperPeer("n2", Report: null, IsDown: true);
        host.RestartKeeper();
        host.Observe(AtRest(found));
        host.IsPromoted = host.Score is not null;
        return host.Observe(AtRest(found));
    }

    private static LogPosition Position(int last) => new([new LogRange("n1", 1, (ulong)last)]);

    private static ServerFacts AtRest(int last) => new(ServerState.ReadOnly) { Applied = Position(last), Received = Position(last) };

    /// <summary>The node n1. The record and the note about its copy outlive its keeper.</summary>
    private sealed class Host(DatabaseRecord record, KeeperPeer peer)
    {
        private const int Rounds = 10;

        private Keeper _keeper = new(wasPromoted: false);
        private CopyState _copy = CopyState.Complete;

        public DatabaseRecord Record { get; private set; } = record;

        public KeeperPeer Peer { get; set; } = peer;

        public bool IsPromoted { get; set; }

        public int? Score { get; private set; }

        public void RestartKeeper() => _keeper = new Keeper(IsPromoted);

        /// <summary>Shows the keeper the same server for some rounds, and returns its steps.</summary>
        public List<KeeperStep> Observe(ServerFacts server)
        {
            var steps = new List<KeeperStep>();
            for (var round = 0; round < Rounds; round++)
            {
                var view = new KeeperView(Now: 0, "n1", DatabasePolicy.Default, Record, [Peer], server);
                var decision = _keeper.Decide(view with { Copy = _copy, IsPromoted = IsPromoted });
                Score = decision.Report.Score;
                if (decision.Step is not { } step) continue;
                if (step is KeeperStep.WriteRecord write) Record = write.Record;
                if (step is KeeperStep.NoteCopy note) _copy = note.State;
                _keeper.NoteStep(now: 0, step, failure: null);
                steps.Add(step);
            }

            return steps;
        }
    }
}
