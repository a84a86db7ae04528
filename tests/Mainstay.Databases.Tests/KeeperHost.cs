using Mainstay.Databases.Core.Keeping;
using Mainstay.Reports;

namespace Mainstay.Databases.Tests;

/// <summary>The node n1 with one peer. The record and what it notes on its disks outlive its keeper.</summary>
internal sealed class KeeperHost(DatabaseRecord record, KeeperPeer peer)
{
    private const int Rounds = 10;

    private Keeper _keeper = new(wasPromoted: false);
    private FailedPromotions? _failedPromotions;

    public DatabaseRecord Record { get; set; } = record;

    public KeeperPeer Peer { get; set; } = peer;

    public CopyState Copy { get; set; } = CopyState.Complete;

    public bool IsPromoted { get; set; }

    public int? Starts { get; set; }

    public bool MayHaveRunOutside { get; init; }

    public ServerSurvey? Survey { get; set; }

    public long? Seal { get; set; }

    public long Now { get; set; }

    /// <summary>Why the manager confirms no write of the record; null if it does.</summary>
    public Message? WriteFailure { get; set; }

    public KeeperReport Report { get; private set; } = new(KeeperPhase.Stopped);

    public static ServerFacts Stopped { get; } = new(ServerState.Stopped);

    public static LogPosition Position(int last) => new([new LogRange("n1", 1, (ulong)last)]);

    public static ServerFacts AtRest(int last) => new(ServerState.ReadOnly) { Applied = Position(last), Received = Position(last) };

    public void RestartKeeper() => _keeper = new Keeper(IsPromoted);

    /// <summary>Shows the keeper the same server for some rounds, and returns its steps.</summary>
    public List<KeeperStep> Observe(ServerFacts server, int rounds = Rounds)
    {
        var steps = new List<KeeperStep>();
        for (var round = 0; round < rounds; round++)
        {
            var decision = _keeper.Decide(new KeeperView(Now, "n1", DatabasePolicy.Default, Record, [Peer], server)
            {
                Copy = Copy,
                Survey = Survey,
                Seal = Seal,
                IsPromoted = IsPromoted,
                StartsSinceRole = Starts,
                MayHaveRunOutside = MayHaveRunOutside,
                FailedPromotions = _failedPromotions,
            });
            Report = decision.Report;
            if (decision.Step is not { } step) continue;
            var failure = step is KeeperStep.WriteRecord ? WriteFailure : null;
            if (step is KeeperStep.WriteRecord write && failure is null) Record = write.Record;
            if (step is KeeperStep.NoteCopy note) Copy = note.State;
            if (step is KeeperStep.Fail { Promotions: { } failed }) _failedPromotions = failed;
            _keeper.NoteStep(Now, step, failure);
            steps.Add(step);
        }

        return steps;
    }
}
