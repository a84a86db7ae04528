using Mainstay.Manager.Core;

namespace Mainstay.Simulator.Manager;

/// <summary>
/// The silence of a ring that has lost a member: the token's timeout, the agreement, and the wait for a quorum device's vote. The
/// times are worked out here from the ring's behaviour, not taken from the managers' model, which they put to the test.
/// </summary>
internal sealed class SimRingPauses(SimCluster cluster)
{
    /// <summary>A loss this soon after a silence lets that silence go on.</summary>
    private const int GapMs = 250;

    private readonly Dictionary<uint, Silence> _silences = [];
    private readonly Dictionary<uint, List<uint>> _members = [];

    /// <summary>The ring's timeouts; null for a ring that forms at once.</summary>
    public RingTimings? Timings { get; set; }

    /// <summary>Some ring is silent now, or has been a moment ago.</summary>
    public bool IsAnySilent => _silences.Values.Any(IsRecent);

    /// <summary>Until when the ring hands nothing to this node's manager.</summary>
    public long SilentUntilMs(SimNode node) => _silences.GetValueOrDefault(node.Id).UntilMs;

    /// <summary>The node's ring daemon has ended, and will start with no memory.</summary>
    public void Forget(SimNode node)
    {
        _silences.Remove(node.Id);
        _members.Remove(node.Id);
    }

    /// <summary>These nodes form a ring now.</summary>
    public void Formed(List<SimNode> nodes)
    {
        if (Timings is not { } timings) return;
        List<uint> ids = [.. nodes.Select(node => node.Id)];
        var hasLoss = ids.Exists(id => _members.GetValueOrDefault(id, []).Exists(old => !ids.Contains(old) || !_members.ContainsKey(old)));
        var running = ids.Select(id => _silences.GetValueOrDefault(id)).Where(IsRecent).ToList();
        foreach (var id in ids) _members[id] = ids;
        if (!hasLoss && running.Count == 0) return;

        var sinceMs = running.Select(silence => silence.SinceMs).Append(cluster.Now).Min();
        var untilMs = running.Select(silence => silence.UntilMs).DefaultIfEmpty().Max();
        var deviceMs = cluster.Random.Between(0, timings.DeviceSyncTimeoutMs);
        if (cluster.Devices.Sbd is not null) deviceMs = Math.Min(deviceMs, SimSbd.DeviceSyncTimeoutMs);
        if (hasLoss) untilMs = Math.Max(untilMs, cluster.Now + timings.TokenMs + timings.ConsensusMs + deviceMs);
        untilMs = Math.Min(untilMs, sinceMs + LongestMs(timings));
        foreach (var id in ids) _silences[id] = new Silence(sinceMs, untilMs);
    }

    /// <summary>
    /// The manual promises that healthy nodes outlive a silence of this length. Longer chains of losses are not simulated.
    /// </summary>
    private long LongestMs(RingTimings timings)
    {
        var lossMs = timings.TokenMs + timings.ConsensusMs + timings.DeviceSyncTimeoutMs;
        return cluster.Nodes.Count >= 4 ? 2 * lossMs : lossMs + timings.ConsensusMs;
    }

    private bool IsRecent(Silence silence) => silence.UntilMs > 0 && silence.UntilMs + GapMs > cluster.Now;

    private readonly record struct Silence(long SinceMs, long UntilMs);
}
