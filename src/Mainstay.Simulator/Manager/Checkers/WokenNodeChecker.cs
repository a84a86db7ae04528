using Mainstay.Simulator.Excusing;

namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>
/// RES-3: a machine that was paused with its watchdog, and has been declared fenced meanwhile, does not become a member again with a
/// service that runs elsewhere by now. Nothing can keep the two copies apart between its waking and its first contact.
/// </summary>
internal sealed class WokenNodeChecker : ManagerChecker
{
    private readonly Dictionary<uint, int> _runAtPause = [];

    /// <summary>The paused or woken machines whose fencing no member with unbroken quorum can witness.</summary>
    private readonly HashSet<SimNode> _withoutWitness = [];

    /// <summary>Who has seen whom fenced since the cluster was last whole.</summary>
    private readonly HashSet<(string By, string Target)> _fencings = [];

    /// <summary>The woken machines that have had quorum without a node. That node takes their state, and judges them no more.</summary>
    private readonly HashSet<(SimNode Woken, SimNode Absent)> _wentOnWithout = [];

    public override void Paused(SimNode node)
    {
        _runAtPause[node.Id] = node.Run;
        _withoutWitness.Remove(node);

        // The declaration of a node ends when that node joins.
        _fencings.RemoveWhere(fencing => fencing.By == node.Name && IsMember(node, fencing.Target));
        _wentOnWithout.RemoveWhere(pair => pair.Woken == node && AreMembers(node, pair.Absent));
    }

    public override void FencingReported(SimNode by, Mainstay.Manager.Core.FencingEntry entry)
    {
        _withoutWitness.RemoveWhere(node => node.Name == entry.Target);
        if (entry is { State: "success", Action: not "on" }) _fencings.Add((by.Name, entry.Target));
    }

    public override void Recovered()
    {
        _fencings.Clear();
        _wentOnWithout.Clear();
    }

    public override void ConditionChanged()
    {
        var witnesses = Cluster.Nodes.FindAll(node => node is { IsRunning: true, IsPaused: false } && Cluster.Ring.IsQuorate(node));
        var absent = Cluster.Nodes.Where(node => node.IsPaused || node.HasLostTime);
        _withoutWitness.UnionWith(absent.Where(node => !witnesses.Exists(witness => witness != node)));
        foreach (var woken in witnesses.Where(node => node.HasLostTime))
        {
            // The simulator's own idea of quorum runs ahead of the manager's when a ring merges.
            if (woken.Core.State?.Data.Quorum is not { IsCurrent: true, IsQuorate: true }) continue;
            var missing = Cluster.Nodes.Where(node => !AreMembers(woken, node));
            _wentOnWithout.UnionWith(missing.Select(node => (woken, node)));
        }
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
            if (IsUnrecognizable(woken, successor) || IsUnrecognizable(successor, woken)) LetPass(Excuses.PausedWithWatchdog, harm);
            else Report("RES-3", harm);
        }
    }

    private static bool IsMember(SimNode judge, string name) => judge.IsRunning && judge.Core.State?.FindNode(name)?.IsMember == true;

    private static bool AreMembers(SimNode judge, SimNode other) => judge.IsRunning && judge.Core.State?.IsMember(other.Id) == true;

    /// <summary>
    /// Without a witness, a declaration counts only against the manager that it names, and only if that manager has neither fenced
    /// the judge nor gone on without it.
    /// </summary>
    private bool IsUnrecognizable(SimNode node, SimNode judge)
    {
        if (!node.HasLostTime || !_withoutWitness.Contains(node)) return false;
        return !HasPausedManager(node) || _fencings.Contains((node.Name, judge.Name)) || _wentOnWithout.Contains((node, judge));
    }

    private bool HasPausedManager(SimNode node) => _runAtPause.GetValueOrDefault(node.Id) == node.Run;
}
