using Mainstay.Simulator.Excusing;

namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>Records why a remote host or a guest may go down, as far as HEALTHY-2 and NEED-1 agree on it.</summary>
internal abstract class RemoteRecorder : HostRecorder
{
    protected MemberTroubles Members { get; private set; } = null!;

    protected override bool IsAmiss => base.IsAmiss || (Cluster.Remotes.Count > 0 && Members.IsAnyAmiss);

    public override void Struck(SimRemoteHost host) => Fail(host);

    public override void StandbyOrdered(string node) => Look();

    public override void ShutdownOrdered(SimHost node) => Look();

    public override void Ended(AgentRun run)
    {
        if (run.Action.Name != "stop" || run.ExitCode == 0) return;
        if (run.Node is SimRemoteHost) Ledger.NoteFaultUntilBoot(run.Node);
        Look();
    }

    public override void FencingOrdered(SimHost target)
    {
        if (target is SimRemoteHost && IsUnseenAndBarred(target)) Ledger.Note(target, Excuses.UnseenRemoteInMaintenance);
        base.FencingOrdered(target);
    }

    protected override void Joined() => Members = Cluster.Share<MemberTroubles>();

    protected override void Observe()
    {
        // The shutdown or the standby of the last running manager does not wait for one that hangs or is being restarted.
        var isAnyLeaving = Cluster.Nodes.Exists(node => Members.IsLeaving(node) || Members.IsInStandby(node));
        var hasOwner = Cluster.Nodes.Exists(node =>
            Members.MayOwn(node) && (node is { IsRunning: true, IsHung: false } || !isAnyLeaving));
        if (!hasOwner) Cluster.Remotes.ForEach(host => Ledger.Note(host, Excuses.NoOwnerLeft));
        if (!isAnyLeaving) return;
        foreach (var host in Cluster.Remotes.Where(host => host.Owners.Exists(LeavesWithoutSuccessor)))
        {
            Ledger.Note(host, Excuses.NoOwnerLeft);
        }
    }

    protected override bool Works(SimHost host) =>
        host is SimRemoteHost { IsRunning: true } remote
        && remote.Owners.Exists(Members.MayOwn)
        && !Cluster.Ring.IsSilent
        && !HasStopOnBrokenConnection(remote);

    /// <summary>Only a setting of the connection itself counts. The maintenance of a member or the cluster is no excuse.</summary>
    private bool IsUnseenAndBarred(SimHost host) => Cluster.Nodes.Exists(member =>
        member is { IsRunning: true, Core.State: { } state }
        && state.FindRemote(host.Name)?.Remote?.Facts is null
        && !state.TimelessOptions.Boolean("maintenance-mode")
        && state.Managed.IsLeftAlone(host.Name, node: ""));

    /// <summary>In a split, a member on the other side cannot take a connection over.</summary>
    private bool LeavesWithoutSuccessor(SimNode owner) =>
        (Members.IsLeaving(owner) || Members.IsInStandby(owner))
        && Cluster.Ring.IsQuorate(owner)
        && !Cluster.Nodes.Exists(node => node.Component == owner.Component && Members.MayOwn(node));

    /// <summary>A stop that was sent into the connection of an earlier boot can only fail, so the fault is not over yet.</summary>
    private bool HasStopOnBrokenConnection(SimRemoteHost host) => Cluster.Nodes.Exists(router =>
        router.IsRunning
        && !host.Owners.Contains(router)
        && router.Core.State?.Data.InFlight.Values.Any(action =>
            action.Task == "stop" && action.RouterId == router.Id && action.RemoteName == host.Name) == true);
}
