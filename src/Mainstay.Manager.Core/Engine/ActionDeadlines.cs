namespace Mainstay.Manager.Core;

/// <summary>
/// The deadlines after which the coordinator treats actions as lost. A busy node queues actions, so each action gets
/// extra time for those ahead of it.
/// </summary>
internal sealed class ActionDeadlines
{
    /// <summary>However busy a node is, it begins one waiting action in this time.</summary>
    public const int TurnMs = 10_000;

    /// <summary>However busy a node is, it runs this many actions together.</summary>
    private const int SlotsMin = 2;

    private readonly OrdinalMap<long> _deadlines = [];

    /// <summary>For each member, how long each of its actions may take once it has begun.</summary>
    private readonly SortedDictionary<uint, OrdinalMap<long>> _limits = [];

    /// <summary>The next deadline; the maximum for none.</summary>
    public long EarliestMs => _deadlines.Count == 0 ? long.MaxValue : _deadlines.Values.Min();

    /// <summary>Sets the deadline of an action.</summary>
    /// <param name="action">The action.</param>
    /// <param name="limitMs">How long its run and the delivery of its result may take.</param>
    /// <param name="nowMs">The monotonic time.</param>
    /// <param name="place">
    /// Its worst position in the node's queue, from 1; null if it follows all actions added so far.
    /// </param>
    public void Add(InFlightAction action, long limitMs, long nowMs, int? place = null)
    {
        _deadlines[action.TransitionKey] = nowMs + limitMs;
        if (action.RouterId is not null || action.IsConnection) return;
        if (!_limits.TryGetValue(action.NodeId, out var line)) _limits[action.NodeId] = line = [];
        line[action.TransitionKey] = limitMs;
        _deadlines[action.TransitionKey] += WaitMs(place ?? line.Count);
    }

    /// <summary>An action has ended, so the others of its node have less to wait for.</summary>
    public void Remove(string transitionKey, long nowMs)
    {
        _deadlines.Remove(transitionKey);
        foreach (var line in _limits.Values)
        {
            // Shortening the deadlines only when the queue has halved keeps the work linear.
            if (!line.Remove(transitionKey) || !int.IsPow2(line.Count)) continue;
            foreach (var (key, limitMs) in line) _deadlines[key] = Math.Min(_deadlines[key], nowMs + WaitMs(line.Count) + limitMs);
        }
    }

    /// <summary>Removes the actions whose time is over, and returns their keys.</summary>
    public List<string> TakeExpired(long nowMs)
    {
        var expired = _deadlines.Where(pair => pair.Value <= nowMs).Select(pair => pair.Key).ToList();
        foreach (var key in expired) Remove(key, nowMs);
        return expired;
    }

    public void Clear()
    {
        _deadlines.Clear();
        _limits.Clear();
    }

    /// <summary>Saves or restores the deadlines while no action is in flight.</summary>
    public void Keep(Checkpoint checkpoint) => checkpoint.Keep(_deadlines);

    private static long WaitMs(int place) => (long)TurnMs * Math.Max(0, place - SlotsMin);
}
