namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>Records for <see cref="InterruptionChecker"/> what has happened to each host since the cluster last recovered.</summary>
internal sealed class HostTroubles : ManagerChecker
{
    /// <summary>The others wait longer for a killed manager, but the host's own watchdog may not.</summary>
    private const int ManagerReturnMs = 2500;

    /// <summary>The others wait 8 s for a new manager to join. This leaves room for a clock that is fast by a tenth.</summary>
    private const int ManagerJoinMs = 7200;

    private readonly HashSet<SimHost> _failed = [];

    /// <summary>The hosts that were told to shut down or to go into standby.</summary>
    private readonly HashSet<SimHost> _leaving = [];

    /// <summary>The managers that have been connected to each remote host.</summary>
    private readonly HashSet<(SimHost Host, SimHost Owner, int Run)> _connections = [];

    private int _faults;
    private bool _hasSplit;

    public bool MayBeFenced(SimHost host) => _failed.Contains(host);

    public bool MayBeEmptied(SimHost host) => _failed.Contains(host) || _leaving.Contains(host);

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
        if (hasHungOwner || (hasLostOwner && _faults > 1)) Fail(node);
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
        if (Cluster.Devices.Sbd?.WithoutDisks.Contains(member) == true) Fail(node);
        Cluster.At(ManagerReturnMs, () =>
        {
            if (!node.IsRunning) Fail(node);
        });

        // A new manager cannot join while the ring forms again after a split.
        Cluster.At(ManagerJoinMs, () =>
        {
            if (_hasSplit && member is { IsRunning: true, Core.State: null } && Cluster.Ring.IsSilent) Fail(node);
        });
    }

    public override void ConditionChanged()
    {
        // A manager that has not seen a node stop in order must fence it. HEALTHY-1 checks that such a node does not reset itself.
        _failed.UnionWith(Cluster.Nodes.Where(node => node is { IsRunning: false, ExitCode: 0 }));
        _failed.UnionWith(Cluster.Nodes.Where(node => node.IsPowered && !HealthyNodeChecker.IsHostWell(Cluster, node)));
        ReviewRemotes();
    }

    private void Fail(SimHost host)
    {
        _failed.Add(host);
        ReviewRemotes();
    }

    /// <summary>A remote node needs a member that may hold its connection. An owner without quorum stops the node's services.</summary>
    private void ReviewRemotes()
    {
        if (Cluster.Nodes.TrueForAll(MayBeEmptied)) _failed.UnionWith(Cluster.Remotes);
        _leaving.UnionWith(Cluster.Remotes.Where(host => host.Owners.Exists(owner => owner.IsInGroup && !Cluster.Ring.IsQuorate(owner))));
    }
}
