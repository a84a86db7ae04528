using Mainstay.Simulator.Excusing;

namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>
/// The grounds on which each host may go down. They end when the host works again. After that, they allow only what they have set
/// in motion: a fencing that was ordered, a watchdog that was running out, and the stop of a copy that has lived through them.
/// </summary>
/// <param name="cluster">The cluster.</param>
/// <param name="works">Whether a host works, and the cluster has had the chance to notice that.</param>
internal sealed class HostLedger(SimCluster cluster, Func<SimHost, bool> works)
{
    /// <summary>A plan from just before a host's return can still be on its way through the ring.</summary>
    private const int PlanLagMs = 1000;

    private readonly Dictionary<SimHost, Entry> _entries = [];

    /// <summary>The grounds that each host had when its latest fencing was ordered.</summary>
    private readonly Dictionary<SimHost, Grounds> _orders = [];

    /// <summary>An entry replaces one that has ended, or one of the same or a lower weight.</summary>
    private enum Weight
    {
        GeneralExcuse,
        Excuse,
        Fault,
        FaultUntilBoot,
    }

    /// <summary>Whether any host has grounds that have not ended.</summary>
    public bool HasOpenEntries => _entries.Values.Any(entry => entry.EndedAtMs is null);

    /// <summary>Whether the host has had grounds since the last recovery.</summary>
    public bool Contains(SimHost host) => _entries.ContainsKey(host);

    public bool IsOpen(SimHost host) => _entries.GetValueOrDefault(host) is { EndedAtMs: null };

    public void Clear()
    {
        _entries.Clear();
        _orders.Clear();
    }

    /// <summary>Notes a fault that can pass, such as a loss of quorum, or an excuse.</summary>
    public void Note(SimHost host, Grounds grounds)
    {
        if (!grounds.Exist) return;
        if (grounds.Excuse is not { } excuse) Put(host, Weight.Fault, grounds);
        else Put(host, excuse == Excuses.NoOwnerLeft ? Weight.GeneralExcuse : Weight.Excuse, grounds);
    }

    public void Note(SimHost host, Excuse excuse) => Note(host, Grounds.Excused(excuse));

    /// <summary>Notes a fault that counts until the host has booted again, such as a failed stop.</summary>
    public void NoteFaultUntilBoot(SimHost host) => Put(host, Weight.FaultUntilBoot, Grounds.Required);

    public void NoteFencingOrder(SimHost host) => _orders[host] = Within(host, PlanLagMs);

    /// <summary>Ends the grounds of the hosts that work again.</summary>
    public void Review()
    {
        foreach (var host in cluster.Hosts.Where(IsOpen))
        {
            var entry = _entries[host];
            var mayBeOver = entry.Weight != Weight.FaultUntilBoot || host.Boot > entry.Boot;
            if (mayBeOver && works(host)) _entries[host] = entry with { EndedAtMs = cluster.Now };
        }
    }

    public Grounds GroundsToFence(SimHost host) => Within(host, PlanLagMs).Or(Afterwards(_orders.GetValueOrDefault(host)));

    /// <param name="host">The host.</param>
    /// <param name="watchdogMs">The longest time from the last feeding of its watchdog to the reset.</param>
    public Grounds GroundsToReset(SimHost host, long watchdogMs) => GroundsToFence(host).Or(Within(host, PlanLagMs + watchdogMs));

    /// <param name="host">The host.</param>
    /// <param name="startedAtMs">When the copy was started that is now to be stopped.</param>
    public Grounds GroundsToEmpty(SimHost host, long startedAtMs) => Within(host, PlanLagMs + cluster.Now - startedAtMs);

    private static Grounds Afterwards(Grounds grounds) => grounds == Grounds.Required ? Grounds.Excused(Excuses.EarlierFault) : grounds;

    /// <summary>The grounds that the host has, or has had within the given time.</summary>
    private Grounds Within(SimHost host, long ms)
    {
        if (!_entries.TryGetValue(host, out var entry)) return Grounds.None;
        if (entry.EndedAtMs is not { } endedAtMs) return entry.Grounds;
        return cluster.Now - endedAtMs <= ms ? Afterwards(entry.Grounds) : Grounds.None;
    }

    private void Put(SimHost host, Weight weight, Grounds grounds)
    {
        if (IsOpen(host) && _entries[host].Weight > weight) return;
        _entries[host] = new Entry(weight, grounds, host.Boot, EndedAtMs: null);
    }

    private sealed record Entry(Weight Weight, Grounds Grounds, int Boot, long? EndedAtMs);
}
