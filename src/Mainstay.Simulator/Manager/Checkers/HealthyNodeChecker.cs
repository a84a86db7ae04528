namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>
/// HEALTHY-1: a node that is healthy and in the quorate partition is never reset or fenced. A node is healthy while its host, ring
/// daemon and manager work, its resources can be stopped, and the managers that hang in its partition are too few to cost it the
/// majority. One that has been stopped in order is not reset either.
/// A node that was unwell is excused until the whole cluster has recovered.
/// </summary>
internal sealed class HealthyNodeChecker : ManagerChecker
{
    private readonly HashSet<uint> _unwell = [];
    private readonly HashSet<uint> _stopped = [];

    /// <summary>The cluster has recovered: no node has an excuse any more.</summary>
    public override void Recovered()
    {
        _unwell.Clear();
        _stopped.Clear();
    }

    public override void ConditionChanged()
    {
        foreach (var node in Cluster.Nodes)
        {
            var isStopped = node is { IsPowered: true, IsRunning: false, ExitCode: 0 };
            if (isStopped) _stopped.Add(node.Id);
            else if (!node.IsRunning || !IsHostWell(Cluster, node)) _unwell.Add(node.Id);

            // A frozen host cannot feed sbd's watchdog, nor one that cannot be stopped.
            if (node.IsPaused || HasNoWitness(Cluster, node)) _unwell.Add(node.Id);
        }
    }

    public override void Ended(AgentRun run)
    {
        if (run.Action.Name == "stop" && run.ExitCode != 0) _unwell.Add(run.Node.Id);
    }

    public override void Resetting(SimHost node)
    {
        if (node is not SimNode || _unwell.Contains(node.Id)) return;
        var state = _stopped.Contains(node.Id) ? "stopped in order" : "healthy and has quorum";
        Report("HEALTHY-1", $"{node.Name} is reset although it is {state}");
    }

    public override void Switching(SimHost target)
    {
        // Managers that have all restarted cannot know that a node has stopped in order.
        if (target is not SimNode || _unwell.Contains(target.Id) || _stopped.Contains(target.Id)) return;
        Report("HEALTHY-1", $"{target.Name} is fenced although it is healthy and has quorum");
    }

    /// <summary>Whether all is well with a member that has power, except that its manager may not be running.</summary>
    public static bool IsHostWell(SimCluster cluster, SimNode node)
    {
        if (node is not { IsOnRing: true, IsHung: false, IsPaused: false }) return false;

        // Either of two nodes may lose the fencing race.
        var isSplit = cluster.Nodes.Exists(other => other is { IsPowered: true, IsOnRing: true } && other.Component != node.Component);
        if (cluster.IsTwoNode && isSplit) return false;

        // Without its disks and its peer, a node cannot know whether the peer has written a poison pill.
        var lacksDisks = cluster.Devices.Sbd?.WithoutDisks.Contains(node) == true;
        if (cluster.IsTwoNode && lacksDisks && cluster.Ring.VotesOf(node) < 2) return false;

        // A new manager cannot vouch for its host before it has joined, and a ring that is forming makes it wait.
        if (lacksDisks && node is { IsRunning: true, Core.State: null }) return false;
        var silent = cluster.Nodes.Count(other =>
            other is { IsInGroup: true } and ({ IsHung: true } or { IsPaused: true }) && other.Component == node.Component);

        // A hanging manager holds up merges and quorum reports. Half of the nodes cannot know then whether the rest wrote a pill.
        var isHalf = node.IsRunning && node.Core.State?.Data.MemberOrder.Count * 2 <= cluster.Nodes.Count;
        if (lacksDisks && silent > 0 && isHalf) return false;
        return cluster.Ring.VotesOf(node) - silent >= cluster.Ring.Quorum;
    }

    /// <summary>An sbd without its disks resets the host unless a manager vouches for it.</summary>
    private static bool HasNoWitness(SimCluster cluster, SimNode node) =>
        !node.IsRunning && cluster.Devices.Sbd?.WithoutDisks.Contains(node) == true;
}
