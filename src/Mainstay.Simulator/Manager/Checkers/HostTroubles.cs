using Mainstay.Simulator.Excusing;

namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>Records for <see cref="InterruptionChecker"/> what has happened to each host since the cluster last recovered.</summary>
internal sealed class HostTroubles : ManagerChecker
{
    /// <summary>The others wait longer for a killed manager, but the host's own watchdog may not.</summary>
    private const int ManagerReturnMs = 2500;

    private readonly HostLedger _failed = new();

    /// <summary>The hosts that were told to shut down or to go into standby.</summary>
    private readonly HashSet<SimHost> _leaving = [];

    /// <summary>The managers that have been connected to each remote host.</summary>
    private readonly HashSet<(SimHost Host, SimHost Owner, int Run)> _connections = [];

    private int _faults;
    private bool _hasSplit;

    public Grounds GroundsToFence(SimHost host) => _failed.GroundsOf(Cluster, host);

    public Grounds GroundsToReset(SimHost host) => _failed.GroundsOf(Cluster, host, isReset: true);

    public Grounds GroundsToEmpty(SimHost host) => _leaving.Contains(host) ? Grounds.Required : GroundsToFence(host);

    public override void Recovered()
    {
        _failed.Clear();
        _leaving.Clear();
        _connections.Clear();
        _faults = 0;
        _hasSplit = false;
    }

    public override void FaultDrawn(ManagerFault kind)
    {
        _failed.Review(Cluster);
        if (kind != ManagerFault.RingReload) _faults++;
        _hasSplit |= kind is ManagerFault.Partition or ManagerFault.Blip;
        foreach (var host in Cluster.Remotes) host.Owners.ForEach(owner => _connections.Add((host, owner, owner.Run)));
    }

    /// <summary>
    /// The promise of a remote host allows for the loss of its owner. It does not allow for a second fault, such as a
    /// maintenance or a failing fence device. A reload of the ring is no such fault.
    /// </summary>
    public override void Resetting(SimHost node)
    {
        var hasLostOwner = _connections.Any(held => held.Host == node && (_failed.Contains(held.Owner) || held.Owner.Run != held.Run));

        // systemd replaces a manager that hangs for 15 s, so one that still hangs is a second fault too.
        var hasHungOwner = node is SimRemoteHost remote && remote.Owners.Exists(owner => owner.IsHung);
        if (hasHungOwner) Allow(node, Excuses.RemoteOwnerHangs);
        else if (hasLostOwner && _faults > 1) Allow(node, Excuses.RemoteOwnerLost);
    }

    public override void Struck(SimRemoteHost host) => Fail(host);

    public override void PoweredOff(SimHost node) => Fail(node);

    public override void StandbyOrdered(string node) => ShutdownOrdered(Cluster.FindHost(node)!);

    public override void ShutdownOrdered(SimHost node)
    {
        _leaving.Add(node);
        ReviewRemotes();
    }

    public override void Ended(AgentRun run)
    {
        if (run.Action.Name == "stop" && run.ExitCode != 0) Fail(run.Node);
    }

    public override void ManagerGone(SimHost node)
    {
        if (node is not SimNode member) return;

        // An sbd without its disks needs a manager that vouches for the host.
        if (Cluster.Devices.Sbd?.WithoutDisks.Contains(member) == true) Allow(node, Excuses.SbdWithoutDisks);
        Cluster.At(ManagerReturnMs, () =>
        {
            if (!node.IsRunning) Allow(node, member.ExitCode == 0 ? Excuses.StoppedNodeFenced : Excuses.ManagerAway);
        });

        // A new manager cannot join while the ring forms again after a split.
        Cluster.At(HostLedger.ManagerJoinMs, () =>
        {
            var isWaiting = member is { IsRunning: true, Core.State: null } && Cluster.Ring.IsSilent;
            if (_hasSplit && isWaiting) Allow(node, Excuses.ManagerLateWhileRingForms);
        });
    }

    public override void ConditionChanged()
    {
        foreach (var node in Cluster.Nodes)
        {
            // A manager that has not seen a node stop in order must fence it. HEALTHY-1 checks that such a node does not reset itself.
            if (node is { IsRunning: false, ExitCode: 0 }) _failed.Note(node, Excuses.StoppedNodeFenced);
            if (node.IsPowered) _failed.Note(node, HealthyNodeChecker.TroubleOf(Cluster, node));
        }

        ReviewRemotes();
    }

    private void Fail(SimHost host)
    {
        _failed.NoteFaultUntilBoot(host);
        ReviewRemotes();
    }

    private void Allow(SimHost host, Excuse excuse)
    {
        _failed.Note(host, excuse);
        ReviewRemotes();
    }

    /// <summary>A remote node needs a member that may hold its connection. An owner without quorum stops the node's services.</summary>
    private void ReviewRemotes()
    {
        if (Cluster.Nodes.TrueForAll(node => _failed.Contains(node) || _leaving.Contains(node)))
        {
            // A late manager is a known fault, whose harm must not hide in the count of a general excuse.
            var isOwnerLate = Cluster.Nodes.Exists(node => GroundsToEmpty(node).Excuse == Excuses.ManagerLateWhileRingForms);
            var excuse = isOwnerLate ? Excuses.ManagerLateWhileRingForms : Excuses.NoOwnerLeft;
            Cluster.Remotes.ForEach(host => _failed.Note(host, excuse));
        }

        _leaving.UnionWith(Cluster.Remotes.Where(host => host.Owners.Exists(owner => owner.IsInGroup && !Cluster.Ring.IsQuorate(owner))));
    }
}
