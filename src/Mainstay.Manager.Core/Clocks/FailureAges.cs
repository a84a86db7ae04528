using System.Globalization;
using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Scheduler;

namespace Mainstay.Manager.Core;

/// <summary>
/// Measures the age of failures on this member's monotonic clock. The state dates a failure by the wall clock of its node, which
/// may differ from the coordinator's by more than <c>failure-timeout</c>. Every member measures, because any may coordinate next.
/// </summary>
internal sealed class FailureAges
{
    /// <summary>When this member learned of each failure.</summary>
    private readonly OrdinalMap<long> _seenAtMs = [];

    /// <summary>The failures since the cluster was last idle. A plan may still have to act on them.</summary>
    private readonly SortedSet<string> _recent = new(StringComparer.Ordinal);

    /// <summary>A result was delivered.</summary>
    public void Note(ResultCommand result, long nowMs)
    {
        if (!result.IsCancelled && IsFailure(result.Record)) Add(KeyOf(result.NodeId, result.Record), nowMs);
    }

    /// <summary>Marks all failures as handled, because the cluster is idle.</summary>
    public void Rest(ReplicatedState state)
    {
        if (_recent.Count == 0) return;
        _recent.Clear();
        var recorded = state.Data.Nodes.Values.SelectMany(FailuresOn, (node, failure) => KeyOf(node.Id, failure.Record));
        foreach (var key in _seenAtMs.Keys.Except(recorded, StringComparer.Ordinal).ToList()) _seenAtMs.Remove(key);
    }

    /// <summary>Dates the failures by this member's clock in the scheduler's input.</summary>
    public void Date(XElement? status, ReplicatedState state, CoreTime now)
    {
        ILookup<string?, XElement>? elements = null;
        var rounds = AgesOfRounds(state, now.MonotonicMs);
        foreach (var node in state.Data.Nodes.Values)
        {
            var times = TimesOn(node, rounds, now);
            if (times.Count == 0) continue;
            elements ??= (status?.Elements("node_state") ?? []).ToLookup(element => element.Id(), StringComparer.Ordinal);
            foreach (var element in elements[node.CibId]) Write(element, node.CibId, times);
        }
    }

    /// <summary>A copy that measures on its own.</summary>
    public FailureAges Copy()
    {
        var copy = new FailureAges();
        foreach (var (key, seenAtMs) in _seenAtMs) copy._seenAtMs[key] = seenAtMs;
        copy._recent.UnionWith(_recent);
        return copy;
    }

    /// <summary>Saves or restores the fields.</summary>
    public void Keep(Checkpoint checkpoint)
    {
        checkpoint.Keep(_seenAtMs);
        checkpoint.Keep(_recent);
    }

    private static string KeyOf(uint nodeId, OperationRecord record) =>
        string.Create(CultureInfo.InvariantCulture, $"{nodeId} {record.TransitionKey}");

    private static bool IsFailure(OperationRecord record) =>
        record is not { Operation: "monitor", IntervalMs: 0, Status: 0, ExitCode: 0 or 7 or 8 or 190 or 191 }
        && ReplicatedState.IsFailed(record);

    private static IEnumerable<(string Resource, OperationRecord Record)> FailuresOn(NodeRecord node)
    {
        foreach (var (resource, history) in node.History)
        {
            for (var i = 0; i < history.Entries.Count; i++)
            {
                var record = history.Entries.GetValueAtIndex(i);
                if (IsFailure(record)) yield return (resource, record);
            }
        }
    }

    /// <summary>Whether the resource has been recovered since a failure, or the same monitor has succeeded again.</summary>
    private static bool IsRecovered(OperationRecord failure, ResourceHistory history) => history.Entries.Values.Any(entry =>
        entry.CallId == failure.CallId
            ? entry.LastChange > failure.LastChange
            : entry.CallId > failure.CallId && (entry.IntervalMs == 0 || entry.Key == failure.Key));

    private static void Write(XElement nodeState, string nodeId, OrdinalMap<long> times)
    {
        nodeState.Elements("transient_attributes").Elements("instance_attributes").Elements()
            .Where(pair => times.ContainsKey(pair.Value("name") ?? ""))
            .Remove();
        var pairs = times.Select(time =>
            StatusView.Attribute($"status-{nodeId}", time.Key, time.Value.ToString(CultureInfo.InvariantCulture)));
        if (nodeState.Elements("transient_attributes").Elements("instance_attributes").FirstOrDefault() is { } set) set.Add(pairs);
        else nodeState.AddFirst(StatusView.Attributes(nodeId, pairs));
    }

    /// <summary>
    /// The time since the last try to connect to each remote node that was never reached. The failed tries of all members expire
    /// together after that time. If the first one expired before the last member had tried, the cluster would never give the node up,
    /// and the services that wait for its probes would never start.
    /// </summary>
    private OrdinalMap<long> AgesOfRounds(ReplicatedState state, long nowMs)
    {
        var ages = new OrdinalMap<long>();
        foreach (var node in state.RingNodes)
        {
            foreach (var (resource, record) in FailuresOn(node))
            {
                if (record.Operation != "start" || !node.History[resource].IsConnection) continue;
                if (state.FindRemote(resource)?.Remote is not (null or { Facts: null, FencedAt: null })) continue;
                if (AgeMs(node, resource, record, nowMs) is not { } ageMs) continue;
                ages[resource] = Math.Min(ageMs, ages.GetValueOrDefault(resource, ageMs));
            }
        }

        foreach (var action in state.Data.InFlight.Values)
        {
            if (action.OpensConnection && ages.ContainsKey(action.ResourceId)) ages[action.ResourceId] = 0;
        }

        return ages;
    }

    /// <summary>The attributes that tell the scheduler the times of a node's failures.</summary>
    private OrdinalMap<long> TimesOn(NodeRecord node, OrdinalMap<long> rounds, CoreTime now)
    {
        var times = new OrdinalMap<long>();
        foreach (var (resource, record) in FailuresOn(node))
        {
            if (AgeMs(node, resource, record, now.MonotonicMs) is not { } ageMs) continue;
            var time = (now.WallMs - rounds.GetValueOrDefault(resource, ageMs)) / 1000;
            times[FailureTime.AttributeFor(record.Id)] = time;
            if (record.Id != $"{resource}_last_failure_0") continue;

            // The fail counts of all operations of a resource expire together, after its last failure.
            var prefix = $"last-failure-{resource}#";
            foreach (var name in node.Attributes.Keys.Where(name => name.StartsWith(prefix, StringComparison.Ordinal))) times[name] = time;
        }

        return times;
    }

    /// <summary>
    /// Returns the age of a failure, which is 0 until the cluster has acted on it. Returns null if it was recovered
    /// before this member learned of it. Such a failure may have expired long ago, and must not ban its resource again.
    /// </summary>
    private long? AgeMs(NodeRecord node, string resource, OperationRecord failure, long nowMs)
    {
        var key = KeyOf(node.Id, failure);
        var isOvercome = IsRecovered(failure, node.History[resource]);
        if (!_seenAtMs.ContainsKey(key))
        {
            if (isOvercome) return null;
            Add(key, nowMs);
        }

        return !isOvercome && _recent.Contains(key) ? 0 : nowMs - _seenAtMs[key];
    }

    private void Add(string key, long nowMs)
    {
        _seenAtMs[key] = nowMs;
        _recent.Add(key);
    }
}
