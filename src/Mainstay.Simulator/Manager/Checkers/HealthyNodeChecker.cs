using Mainstay.Simulator.Excusing;

namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>
/// HEALTHY-1: a node that is healthy and in the quorate partition is never reset or fenced. A node is healthy while its host, ring
/// daemon and manager work, its resources can be stopped, and the managers that hang in its partition are too few to cost it the
/// majority. One that has been stopped in order is not reset either.
/// A node that was unwell is excused until the whole cluster has recovered.
/// </summary>
internal sealed class HealthyNodeChecker : ManagerChecker
{
    private readonly HostLedger _unwell = new();
    private readonly HashSet<uint> _stopped = [];

    /// <summary>False where NEED-1 judges the same events by narrower excuses, and counts them.</summary>
    public bool CountsExcuses { get; init; } = true;

    /// <summary>The cluster has recovered: no node has an excuse any more.</summary>
    public override void Recovered()
    {
        _unwell.Clear();
        _stopped.Clear();
    }

    public override void FaultDrawn(ManagerFault kind) => _unwell.Review(Cluster);

    public override void ConditionChanged()
    {
        foreach (var node in Cluster.Nodes)
        {
            if (node is { IsPowered: true, IsRunning: false, ExitCode: 0 })
            {
                _stopped.Add(node.Id);
            }
            else if (node.IsPowered)
            {
                if (!node.IsRunning) _unwell.Note(node, Excuses.ManagerAway);
                _unwell.Note(node, TroubleOf(Cluster, node));
            }
            else
            {
                _unwell.NoteFaultUntilBoot(node);
            }

            // A frozen host cannot feed sbd's watchdog, nor one that cannot be stopped.
            if (node.IsPaused) _unwell.Note(node, Grounds.Required);
            if (HasNoWitness(Cluster, node)) _unwell.Note(node, Excuses.SbdWithoutDisks);
        }
    }

    public override void Ended(AgentRun run)
    {
        if (run.Action.Name == "stop" && run.ExitCode != 0) _unwell.NoteFaultUntilBoot(run.Node);
    }

    public override void Resetting(SimHost node)
    {
        if (node is not SimNode) return;
        var state = _stopped.Contains(node.Id) ? "stopped in order" : "healthy and has quorum";
        Check(_unwell.GroundsOf(Cluster, node, isReset: true), $"{node.Name} is reset although it is {state}");
    }

    public override void Switching(SimHost target)
    {
        if (target is not SimNode) return;
        var grounds = _unwell.GroundsOf(Cluster, target);
        if (_stopped.Contains(target.Id)) grounds = Grounds.Excused(Excuses.StoppedNodeFenced).Or(grounds);
        Check(grounds, $"{target.Name} is fenced although it is healthy and has quorum");
    }

    /// <summary>What is wrong with a member that has power. It does not count that its manager may not be running.</summary>
    public static Grounds TroubleOf(SimCluster cluster, SimNode node)
    {
        if (node is not { IsOnRing: true, IsPaused: false }) return Grounds.Required;
        var votes = cluster.Ring.VotesOf(node);
        if (votes < cluster.Ring.Quorum) return Grounds.Required;
        return ExcuseOf(cluster, node, votes) is { } excuse ? Grounds.Excused(excuse) : Grounds.None;
    }

    private static Excuse? ExcuseOf(SimCluster cluster, SimNode node, int votes)
    {
        if (node.IsHung) return Excuses.StalledManager;

        // Without its disks and its peer, a node cannot know whether the peer has written a poison pill.
        var lacksDisks = cluster.Devices.Sbd?.WithoutDisks.Contains(node) == true;
        if (cluster.IsTwoNode && lacksDisks && votes < 2) return Excuses.SbdWithoutDisks;

        // Either of two nodes may lose the fencing race.
        var rival = cluster.Nodes.Find(other => other is { IsPowered: true, IsOnRing: true } && other.Component != node.Component);
        if (cluster.IsTwoNode && rival is not null) return node.Id > rival.Id ? Excuses.SplitOfTwo : Excuses.SplitLostByLowerId;

        // A new manager cannot vouch for its host before it has joined, and a ring that is forming makes it wait.
        if (lacksDisks && node is { IsRunning: true, Core.State: null }) return Excuses.SbdWithoutDisks;
        var silent = cluster.Nodes.Count(other =>
            other is { IsInGroup: true } and ({ IsHung: true } or { IsPaused: true }) && other.Component == node.Component);

        // A hanging manager holds up merges and quorum reports. Half of the nodes cannot know then whether the rest wrote a pill.
        var isHalf = node.IsRunning && node.Core.State?.Data.MemberOrder.Count * 2 <= cluster.Nodes.Count;
        if (lacksDisks && silent > 0 && isHalf) return Excuses.SbdWithoutDisks;
        return votes - silent < cluster.Ring.Quorum ? Excuses.HangingPeers : null;
    }

    /// <summary>An sbd without its disks resets the host unless a manager vouches for it.</summary>
    private static bool HasNoWitness(SimCluster cluster, SimNode node) =>
        !node.IsRunning && cluster.Devices.Sbd?.WithoutDisks.Contains(node) == true;

    private void Check(Grounds grounds, string text)
    {
        if (CountsExcuses || !grounds.Exist) Judge(grounds, "HEALTHY-1", text);
    }
}
