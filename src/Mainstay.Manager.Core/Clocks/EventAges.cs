namespace Mainstay.Manager.Core;

/// <summary>A node event whose age affects a decision.</summary>
internal enum AgedEvent
{
    /// <summary>A fencing has succeeded.</summary>
    Fenced,

    /// <summary>An upgrade has announced that it replaces the manager.</summary>
    HandOver,

    /// <summary>A remote node has lost the member that held its connection.</summary>
    OwnerLost,

    /// <summary>A remote node has shut down cleanly.</summary>
    Left,
}

/// <summary>
/// Measures the age of each node's latest events on this member's monotonic clock. Their dates in the state come from the wall
/// clocks of other members, and serve only for events that this member has not witnessed.
/// </summary>
internal sealed class EventAges
{
    private readonly OrdinalMap<long> _dates = [];
    private readonly OrdinalMap<long> _seenAtMs = [];

    /// <summary>An event was delivered, and has this date in the state (seconds since 1970).</summary>
    public void Note(AgedEvent kind, string node, long date, CoreTime now)
    {
        var key = KeyOf(kind, node);
        _dates[key] = date;
        _seenAtMs[key] = now.MonotonicMs;
    }

    /// <summary>The age of the event with this date. It can be negative if this member has not witnessed the event.</summary>
    public long SecondsSince(AgedEvent kind, string node, long date, CoreTime now)
    {
        var key = KeyOf(kind, node);
        var isWitnessed = _dates.TryGetValue(key, out var known) && known == date;
        return isWitnessed ? (now.MonotonicMs - _seenAtMs[key]) / 1000 : now.EpochSeconds - date;
    }

    /// <summary>Saves or restores the fields.</summary>
    public void Keep(Checkpoint checkpoint)
    {
        checkpoint.Keep(_dates);
        checkpoint.Keep(_seenAtMs);
    }

    private static string KeyOf(AgedEvent kind, string node) => $"{kind} {node}";
}
