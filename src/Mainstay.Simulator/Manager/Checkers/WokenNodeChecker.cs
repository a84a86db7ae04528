using Mainstay.Simulator.Excusing;

namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>
/// RES-3: a machine that was paused with its watchdog, and has been declared fenced meanwhile, does not become a member again with a
/// service that runs elsewhere by now. Nothing can keep the two copies apart between its waking and its first contact.
/// </summary>
internal sealed class WokenNodeChecker : ManagerChecker
{
    private readonly Dictionary<uint, int> _runAtPause = [];

    /// <summary>Each pair is a node that has had quorum, and a running node that has not been its member since then.</summary>
    private readonly HashSet<(SimNode Node, SimNode Other)> _quorateApart = [];

    /// <summary>
    /// These pairs were still apart when the first node was paused. A quorum device can then vote for the other node.
    /// Neither node then has the newer state, so the cluster stops both copies instead of resetting the woken node.
    /// </summary>
    private readonly HashSet<(SimNode Node, SimNode Other)> _rivalsAtPause = [];

    /// <summary>Both copies of a service are stopped, but they count once.</summary>
    private readonly HashSet<(SimNode Woken, string Resource)> _excusedSincePause = [];

    public override void ConditionChanged()
    {
        if (Cluster.Ring.Device is null) return;
        foreach (var node in Cluster.Nodes)
        {
            var isQuorate = node.IsRunning && node.Core.State?.Data.Quorum is { IsQuorate: true, IsCurrent: true };
            foreach (var other in Cluster.Nodes)
            {
                if (!other.IsRunning || AreMembers(node, other)) _quorateApart.Remove((node, other));
                else if (isQuorate) _quorateApart.Add((node, other));
            }
        }
    }

    public override void Paused(SimNode node)
    {
        _runAtPause[node.Id] = node.Run;
        _excusedSincePause.RemoveWhere(pair => pair.Woken == node);
        _rivalsAtPause.RemoveWhere(pair => pair.Node == node);
        _rivalsAtPause.UnionWith(_quorateApart.Where(pair => pair.Node == node && !AreMembers(node, pair.Other)));
    }

    /// <summary>A cluster that has let the node in finds the two copies and stops them.</summary>
    public override void Begun(AgentRun run)
    {
        var resource = run.Action.ResourceId;
        if (run.Action.Name != "stop" || run.Action.Class == "stonith" || Cluster.Shared.Contains(resource)) return;
        var owners = Cluster.Nodes.FindAll(node => node.Agents.Find(resource) is { Life: not ServiceLife.Down });
        foreach (var woken in owners.Where(node => node.IsRunning && (node.HasLostTime || HasPausedManager(node))))
        {
            var successor = owners.Find(node => node != woken && AreMembers(node, woken) && AreMembers(woken, node));
            if (successor is null) continue;
            var harm = $"{woken.Name} has rejoined with {resource}, which runs on {successor.Name}";
            if (ExcuseOf(woken, successor) is not { } excuse) Report("RES-3", harm);
            else if (_excusedSincePause.Add((woken, resource))) LetPass(excuse, harm);
        }
    }

    private static bool AreMembers(SimNode judge, SimNode other) => judge.IsRunning && judge.Core.State?.IsMember(other.Id) == true;

    private bool HasPausedManager(SimNode node) => _runAtPause.GetValueOrDefault(node.Id) == node.Run;

    private Excuse? ExcuseOf(SimNode woken, SimNode successor)
    {
        if (!HasPausedManager(woken)) return Excuses.ResumedWithNewManager;
        return _rivalsAtPause.Contains((woken, successor)) ? Excuses.ResumedWithVote : null;
    }
}
