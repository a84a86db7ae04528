using Mainstay.Manager.Core;
using Mainstay.Simulator.Excusing;

namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>
/// HEALTHY-2: a healthy remote host is not fenced or reset, and a healthy guest is not restarted, merely because its owner was lost,
/// restarted or replaced. A host is excused until the cluster has recovered if it had a fault of its own, or if one of its agents has
/// failed. A guest is also excused if its carrier had to give it up. All are excused once the cluster has been without quorum,
/// or without a member that may hold a connection.
/// </summary>
internal sealed class HealthyRemoteChecker : ManagerChecker
{
    private readonly HostLedger _troubled = new();

    /// <summary>The members that may hold no connection: they are in standby, or are to be fenced for a failed stop.</summary>
    private readonly HashSet<string> _unfit = new(StringComparer.Ordinal);

    /// <summary>The excuses end, except where a start of the connection has failed and still bans it from a member.</summary>
    public override void Recovered()
    {
        var attributes = Cluster[1].Core.GetAttributes();
        var banned = Cluster.Remotes.FindAll(host =>
            _troubled.Contains(host) && attributes.Any(attribute => attribute.Name == $"fail-count-{host.Name}#start_0"));
        _troubled.Clear();
        banned.ForEach(host => _troubled.Note(host, Excuses.RemoteStillBanned));
        _unfit.Clear();
    }

    public override void FaultDrawn(ManagerFault kind) => _troubled.Review(Cluster);

    public override void ConditionChanged()
    {
        var canConnect = Cluster.Nodes.Exists(node => node.IsInGroup && Cluster.Ring.IsQuorate(node) && !_unfit.Contains(node.Name));
        foreach (var host in Cluster.Remotes)
        {
            if (host.Carrier is { } carrier && !Cluster.Ring.IsQuorate(carrier)) _troubled.NoteFaultUntilBoot(host);
            if (!canConnect) _troubled.Note(host, Excuses.NoOwnerLeft);
        }
    }

    public override void StandbyOrdered(string node)
    {
        _unfit.Add(node);
        ConditionChanged();
        if (Cluster.FindHost(node) is not SimNode member) return;
        foreach (var guest in Cluster.Remotes.Where(host => host.Machine is not null))
        {
            if (guest.Carrier == member) _troubled.NoteFaultUntilBoot(guest);
            else _troubled.Note(guest, Excuses.GuestBesideStandby);
        }
    }

    public override void Struck(SimRemoteHost host) => _troubled.NoteFaultUntilBoot(host);

    public override void Crashed(SimService service) => FailGuestIn(service.Id);

    public override void PoweredOff(SimHost node)
    {
        if (node is SimRemoteHost { Machine: not null }) _troubled.NoteFaultUntilBoot(node);
    }

    public override void Ended(AgentRun run)
    {
        var isAnswer = run.Action.Name == "monitor" && run.ExitCode is 7 or 8;
        if (run.ExitCode == 0 || isAnswer) return;
        _troubled.Note(run.Node, Excuses.RemoteAgentFailed);
        FailGuestIn(run.Action.ResourceId);
        if (run.Action.Name != "stop") return;
        _troubled.NoteFaultUntilBoot(run.Node);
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
        var hasNoOwner = states.Any(state => state?.FindRemote(node.Name)?.Remote is { IsInMaintenance: true, Owner: 0 });
        if (hasNoOwner) _troubled.Note(node, Excuses.RemoteOwnerLost);
        Check(node, "reset");
    }

    public override void Switching(SimHost target) => Check(target, "fenced");

    private void FailGuestIn(string machine)
    {
        foreach (var guest in Cluster.Remotes.Where(host => host.Machine == machine)) _troubled.NoteFaultUntilBoot(guest);
    }

    private void Check(SimHost host, string fate)
    {
        if (host is SimRemoteHost) Judge(_troubled.GroundsOf(Cluster, host), "HEALTHY-2", $"{host.Name} is {fate} although it is healthy");
    }
}
