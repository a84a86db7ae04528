namespace Mainstay.Totem;

/// <summary>A node whose join messages are ignored for a while, because it disturbed the ring too often.</summary>
/// <param name="Node">The node.</param>
/// <param name="Strikes">How often the node disturbed the ring.</param>
/// <param name="Until">When the hold-out ends.</param>
/// <param name="Cause">The cause of the last strike.</param>
public readonly record struct HeldOutNode(NodeId Node, int Strikes, Instant Until, HoldOutCause Cause);

/// <summary>
/// Counts how often each node has disturbed the ring (strikes). After three strikes in a row, a node is held out, which
/// means that it cannot join. Each further strike doubles the hold-out, up to a limit. Strikes expire after a long
/// enough time without a new strike.
/// </summary>
internal sealed class HoldOutBook
{
    /// <summary>The strikes without a hold-out. A node may fail, return, and fail again for the same cause.</summary>
    public const int StrikesAllowed = 2;

    /// <summary>
    /// The time after which strikes expire, as a multiple of the first hold-out. It is extended to twice the last
    /// hold-out if that is longer.
    /// </summary>
    private const int StrikeExpiryInHoldOuts = 8;

    private readonly List<Entry> _entries = [];

    /// <summary>
    /// Records a strike against a node that was lost, stalled the ring, demanded a new ring or kept a ring from
    /// forming.
    /// </summary>
    /// <param name="node">The node.</param>
    /// <param name="cause">The cause of the strike.</param>
    /// <param name="now">The time.</param>
    /// <param name="first">How long a node is held out at first; positive.</param>
    /// <param name="longest">The longest hold-out; at least <paramref name="first"/>.</param>
    /// <returns>The length of the hold-out that starts now, or zero if none starts.</returns>
    public TimeSpan Strike(NodeId node, HoldOutCause cause, Instant now, TimeSpan first, TimeSpan longest)
    {
        Invariant.Check(first > TimeSpan.Zero, "a hold-out of no length");
        Invariant.Check(longest >= first, "the longest hold-out is shorter than the first");
        if (Find(node) is not { } entry)
        {
            if (_entries.Count == Limits.NodeCountMax)
            {
                return TimeSpan.Zero;
            }

            entry = new Entry { Node = node };
            _entries.Add(entry);
        }

        if (HaveStrikesExpired(entry, now, first))
        {
            entry.Strikes = 0;
            entry.Duration = TimeSpan.Zero;
        }

        entry.Strikes++;
        entry.Since = now;
        entry.Cause = cause;
        if (entry.Strikes <= StrikesAllowed)
        {
            return TimeSpan.Zero;
        }

        var doubled = Longer(first, 2 * entry.Duration);
        entry.Duration = doubled < longest ? doubled : longest;
        var varied = Vary(entry.Duration, entry.Strikes);
        entry.Since = now + varied;
        return varied;
    }

    /// <summary>Whether the next <see cref="Strike"/> would hold the node out.</summary>
    public bool IsLastStraw(NodeId node, Instant now, TimeSpan first) =>
        Find(node) is { Strikes: >= StrikesAllowed } entry && !HaveStrikesExpired(entry, now, first);

    /// <summary>Ends all hold-outs. The strikes are kept, so the next strike counts as usual.</summary>
    public void EndAll(Instant now)
    {
        foreach (var entry in _entries)
        {
            if (entry.Since > now)
            {
                entry.Since = now;
            }
        }
    }

    /// <summary>Counts the held-out nodes that are not in the given set.</summary>
    public int CountOutside(NodeSet others, Instant now)
    {
        var count = 0;
        foreach (var entry in _entries)
        {
            if (entry.Duration > TimeSpan.Zero && entry.Since > now && !others.Contains(entry.Node))
            {
                count++;
            }
        }

        return count;
    }

    /// <summary>Whether a node is held out at a time.</summary>
    public bool IsHeldOut(NodeId node, Instant now) => Find(node) is { } entry && entry.Duration > TimeSpan.Zero && entry.Since > now;

    /// <summary>The nodes held out at a time, ascending.</summary>
    public IReadOnlyList<HeldOutNode> At(Instant now) =>
    [
        .. _entries.Where(e => e.Duration > TimeSpan.Zero && e.Since > now)
            .OrderBy(e => e.Node)
            .Select(e => new HeldOutNode(e.Node, e.Strikes, e.Since, e.Cause)),
    ];

    /// <summary>
    /// Whether a node's strikes have expired. The time counts from the end of its hold-out, because it could not
    /// disturb the ring before then.
    /// </summary>
    private static bool HaveStrikesExpired(Entry entry, Instant now, TimeSpan first) =>
        now - entry.Since > Longer(StrikeExpiryInHoldOuts * first, 2 * entry.Duration);

    /// <summary>
    /// Shortens a hold-out by up to a third, by a different amount for each strike. A held-out node looks for other
    /// nodes periodically. If all hold-outs were multiples of that period, they could all end at the same bad point in
    /// it (simulator seed 2133 of the first version).
    /// </summary>
    private static TimeSpan Vary(TimeSpan duration, int strikes) => duration - (duration * (strikes * 3 % 8) / 24);

    private static TimeSpan Longer(TimeSpan a, TimeSpan b) => a > b ? a : b;

    private Entry? Find(NodeId node)
    {
        foreach (var entry in _entries)
        {
            if (entry.Node == node)
            {
                return entry;
            }
        }

        return null;
    }

    private sealed class Entry
    {
        public required NodeId Node { get; init; }

        public int Strikes { get; set; }

        /// <summary>What the last strike was for.</summary>
        public HoldOutCause Cause { get; set; }

        /// <summary>The length of the last hold-out, or zero if there was none.</summary>
        public TimeSpan Duration { get; set; }

        /// <summary>When the last hold-out ends or ended, or the last strike was.</summary>
        public Instant Since { get; set; }
    }
}
