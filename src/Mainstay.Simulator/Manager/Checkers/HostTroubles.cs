using Mainstay.Simulator.Excusing;

namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>Records for <see cref="InterruptionChecker"/> what has happened to each host since the cluster last recovered.</summary>
internal sealed class HostTroubles : RemoteRecorder
{
    /// <summary>The hosts that were told to shut down or to go into standby.</summary>
    private readonly HashSet<SimHost> _leaving = [];

    /// <summary>The managers that have been connected to each remote host.</summary>
    private readonly HashSet<(SimHost Host, SimHost Owner, int Run)> _connections = [];

    private int _faults;

    public Grounds GroundsToFence(SimHost host)
    {
        Look();
        return host is SimNode member ? Members.GroundsToFence(member) : Ledger.GroundsToFence(host);
    }

    public Grounds GroundsToReset(SimHost host) => host is SimNode member ? Members.GroundsToReset(member) : Ledger.GroundsToFence(host);

    /// <inheritdoc cref="HostLedger.GroundsToEmpty"/>
    public Grounds GroundsToEmpty(SimHost host, long startedAtMs)
    {
        Look();
        if (_leaving.Contains(host)) return Grounds.Required;
        return host is SimNode member ? Members.GroundsToEmpty(member, startedAtMs) : Ledger.GroundsToEmpty(host, startedAtMs);
    }

    public override void Recovered()
    {
        base.Recovered();
        _leaving.Clear();
        _connections.Clear();
        _faults = 0;
    }

    public override void FaultDrawn(ManagerFault kind)
    {
        if (CanDelayTakeover(kind)) _faults++;
        foreach (var host in Cluster.Remotes) host.Owners.ForEach(owner => _connections.Add((host, owner, owner.Run)));
    }

    /// <summary>
    /// The promise of a remote host allows for the loss of its owner. It does not allow for a second fault that delays the
    /// takeover, such as a failing fence device.
    /// </summary>
    public override void Resetting(SimHost node)
    {
        var hasLostOwner = _connections.Any(held => held.Host == node && (Members.WasTroubled(held.Owner) || held.Owner.Run != held.Run));
        if (hasLostOwner && _faults > 1) Ledger.Note(node, Excuses.RemoteOwnerNotReplaced);
    }

    public override void PoweredOff(SimHost node)
    {
        if (node is SimRemoteHost) Ledger.NoteFaultUntilBoot(node);
        Look();
    }

    public override void StandbyOrdered(string node) => ShutdownOrdered(Cluster.FindHost(node)!);

    public override void ShutdownOrdered(SimHost node)
    {
        _leaving.Add(node);
        Look();
    }

    /// <summary>An owner without quorum stops the services of its remote nodes.</summary>
    protected override void Observe()
    {
        base.Observe();
        _leaving.UnionWith(Cluster.Remotes.Where(host => host.Owners.Exists(owner => owner.IsInGroup && !Cluster.Ring.IsQuorate(owner))));
    }

    private static bool CanDelayTakeover(ManagerFault kind) => kind is not (
        ManagerFault.RingReload or ManagerFault.ClockStep or ManagerFault.Maintenance or ManagerFault.ServiceCrash
        or ManagerFault.FalseAlarm or ManagerFault.AgentReload or ManagerFault.Cleanup or ManagerFault.Deletion);
}
