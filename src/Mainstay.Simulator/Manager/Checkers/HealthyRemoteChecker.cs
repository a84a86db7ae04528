using Mainstay.Manager.Core;

namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>
/// HEALTHY-2: a healthy remote host is not fenced or reset, and a healthy guest is not restarted, merely because its owner was lost,
/// restarted or replaced. A host is excused until the cluster has recovered if it had a fault of its own, or if one of its agents has
/// failed. A guest is also excused if its carrier had to give it up. All are excused once the cluster has been without quorum,
/// or without a member that may hold a connection.
/// </summary>
internal sealed class HealthyRemoteChecker : ManagerChecker
{
    private readonly HashSet<SimHost> _excused = [];

    /// <summary>The members that may hold no connection: they are in standby, or are to be fenced for a failed stop.</summary>
    private readonly HashSet<string> _unfit = new(StringComparer.Ordinal);

    /// <summary>The excuses end, except where a start of the connection has failed and still bans it from a member.</summary>
    public override void Recovered()
    {
        var attributes = Cluster[1].Core.GetAttributes();
        _excused.RemoveWhere(host => !attributes.Any(attribute => attribute.Name == $"fail-count-{host.Name}#start_0"));
        _unfit.Clear();
    }

    public override void ConditionChanged()
    {
        var canConnect = Cluster.Nodes.Exists(node => node.IsInGroup && Cluster.Ring.IsQuorate(node) && !_unfit.Contains(node.Name));
        foreach (var host in Cluster.Remotes)
        {
            if (!canConnect || (host.Carrier is { } carrier && !Cluster.Ring.IsQuorate(carrier))) Excuse(host);
        }
    }

    public override void StandbyOrdered(string node)
    {
        _unfit.Add(node);
        ConditionChanged();

        // The machine may be on its way to that member.
        if (Cluster.FindHost(node) is SimNode) _excused.UnionWith(Cluster.Remotes.Where(host => host.Machine is not null));
    }

    public override void Struck(SimRemoteHost host) => Excuse(host);

    public override void Crashed(SimService service) => ExcuseGuestIn(service.Id);

    public override void PoweredOff(SimHost node)
    {
        if (node is SimRemoteHost { Machine: not null }) Excuse(node);
    }

    public override void Ended(AgentRun run)
    {
        var isAnswer = run.Action.Name == "monitor" && run.ExitCode is 7 or 8;
        if (run.ExitCode == 0 || isAnswer) return;
        Excuse(run.Node);
        ExcuseGuestIn(run.Action.ResourceId);
        if (run.Action.Name != "stop") return;
        _unfit.Add(run.Node.Name);
        ConditionChanged();
    }

    public override void Submitted(SimHost node, RunAction action)
    {
        if (action.Name != "stop") return;
        var guest = Cluster.Remotes.Find(host => host.Machine == action.ResourceId && host.Carrier == node);
        if (guest is not null) Check(guest, "stopped");
    }

    /// <summary>No member connects to a node in maintenance, and its promise still holds (docs/concepts/remote-nodes.md).</summary>
    public override void Resetting(SimHost node)
    {
        var states = Cluster.Nodes.Where(member => member.IsRunning).Select(member => member.Core.State);
        if (states.Any(state => state?.FindRemote(node.Name)?.Remote is { IsInMaintenance: true, Owner: 0 })) Excuse(node);
        Check(node, "reset");
    }

    public override void Switching(SimHost target) => Check(target, "fenced");

    private void Excuse(SimHost host) => _excused.Add(host);

    private void ExcuseGuestIn(string machine) => _excused.UnionWith(Cluster.Remotes.Where(host => host.Machine == machine));

    private void Check(SimHost host, string fate)
    {
        if (host is SimRemoteHost && !_excused.Contains(host)) Report("HEALTHY-2", $"{host.Name} is {fate} although it is healthy");
    }
}
