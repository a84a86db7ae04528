using Mainstay.Manager.Core;
using Mainstay.Simulator.Excusing;

namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>The hosts that a checker allows to go down until the cluster has recovered, each with the best grounds for it.</summary>
internal sealed class HostLedger
{
    /// <summary>The others wait 8 s for a new manager to join. This leaves room for a clock that is fast by a tenth.</summary>
    public const int ManagerJoinMs = 7200;

    private readonly Dictionary<SimHost, Entry> _entries = [];

    /// <summary>An entry replaces one of the same or a lower weight.</summary>
    private enum Weight
    {
        GeneralExcuse,
        Excuse,
        Fault,
        FaultUntilBoot,
    }

    public bool Contains(SimHost host) => _entries.ContainsKey(host);

    public void Clear() => _entries.Clear();

    /// <summary>Notes a fault that can pass, such as a loss of quorum, or an excuse.</summary>
    public void Note(SimHost host, Grounds grounds)
    {
        if (!grounds.Exist) return;
        if (grounds.Excuse is not { } excuse) Put(host, Weight.Fault, grounds);
        else if (excuse == Excuses.NoOwnerLeft || excuse == Excuses.RemoteStillBanned) Put(host, Weight.GeneralExcuse, grounds);
        else Put(host, Weight.Excuse, grounds);
    }

    public void Note(SimHost host, Excuse excuse) => Note(host, Grounds.Excused(excuse));

    /// <summary>Notes a fault that counts until the host has booted again, such as a failed stop.</summary>
    public void NoteFaultUntilBoot(SimHost host) => Put(host, Weight.FaultUntilBoot, Grounds.Required);

    /// <summary>Turns the faults of the hosts that work again into an excuse, so that they do not hide later excuses.</summary>
    public void Review(SimCluster cluster)
    {
        foreach (var host in _entries.Keys.ToList()) Review(cluster, host);
    }

    /// <summary>The grounds on which a host may now be fenced or emptied, or reset itself.</summary>
    public Grounds GroundsOf(SimCluster cluster, SimHost host, bool isReset = false)
    {
        if (!Contains(host)) return Grounds.None;
        Review(cluster, host);
        var grounds = _entries[host].Grounds;
        if (grounds.Excuse == Excuses.StalledManager && !isReset) return Grounds.Excused(Excuses.HangingManager);
        var isGivenUp = host is SimNode { IsRunning: false } member && cluster.Now - member.ManagerEndedAtMs >= ManagerJoinMs;
        return grounds.Excuse == Excuses.ManagerAway && isGivenUp ? Grounds.Required : grounds;
    }

    private static bool Works(SimCluster cluster, SimHost host) => host switch
    {
        SimNode { IsRunning: true, Core.Mode: ReplicaMode.Member } member => !HealthyNodeChecker.TroubleOf(cluster, member).Exist,
        SimRemoteHost { IsRunning: true } remote => remote.Owners.Count > 0,
        _ => false,
    };

    private void Review(SimCluster cluster, SimHost host)
    {
        var entry = _entries[host];
        var mayBeOver = entry.Weight == Weight.Fault || (entry.Weight == Weight.FaultUntilBoot && host.Boot > entry.Boot);
        if (!mayBeOver || !Works(cluster, host)) return;
        _entries[host] = new Entry(Weight.GeneralExcuse, Grounds.Excused(Excuses.EarlierFault), host.Boot);
    }

    private void Put(SimHost host, Weight weight, Grounds grounds)
    {
        if (_entries.TryGetValue(host, out var entry) && entry.Weight > weight) return;
        _entries[host] = new Entry(weight, grounds, host.Boot);
    }

    private sealed record Entry(Weight Weight, Grounds Grounds, int Boot);
}
