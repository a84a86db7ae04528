using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// Tells the coordinator whether a lost node may still fence this partition, as after a split of two nodes. The changes that
/// the partition stores meanwhile would then be lost, so it does not acknowledge them yet.
/// </summary>
internal sealed class FencingRace
{
    /// <summary>
    /// The wait if this side cannot fence. A node without a network fails at once, while its peer still waits for its delay.
    /// </summary>
    public const int WaitMs = 20_000;

    /// <summary>The wait while the first attempt to fence is running.</summary>
    public const int WaitMaxMs = 60_000;

    /// <summary>The rivals for which a race has begun.</summary>
    private readonly SortedSet<uint> _raced = [];

    private long? _sinceMs;

    /// <summary>When the race counts as over even without a winner.</summary>
    public long DeadlineMs { get; private set; } = long.MaxValue;

    public bool IsOpen => DeadlineMs != long.MaxValue;

    /// <summary>Whether the last race has ended because all rivals are down.</summary>
    public bool IsWon { get; private set; }

    public void Reset()
    {
        IsWon = false;
        _raced.Clear();
        _sinceMs = null;
        DeadlineMs = long.MaxValue;
    }

    /// <summary>Begins a race if both sides of a split can fence. There is only one race for each loss.</summary>
    public void Begin(ReplicatedState state, RingQuorum quorum, ClusterOptionValues options, long nowMs)
    {
        var hasMajority = quorum.Votes * 2 > quorum.ExpectedVotes;
        if (hasMajority || state.Data.Durability.ConfigurationTerm == 0) return;
        var lost = Rivals(state, options).FindAll(node => !quorum.Members.Contains(node.NodeId));
        if (lost.TrueForAll(node => _raced.Contains(node.NodeId))) return;
        var votes = lost.Sum(node => node.Votes);
        var mayBothAct = (quorum.IsQuorate && votes >= quorum.Quorum) || options.Choice("no-quorum-policy") == "ignore";
        if (votes == 0 || !mayBothAct || !CanFence(state, options)) return;
        IsWon = false;
        _raced.UnionWith(lost.Select(node => node.NodeId));
        _sinceMs = nowMs;
        DeadlineMs = nowMs + WaitMs;
    }

    /// <summary>
    /// Ends the race if it is won or its time is over, and returns whether it did. A change that switches fencing off does not
    /// end it, because the other side does not have that change.
    /// </summary>
    public bool TryEnd(ReplicatedState state, ClusterOptionValues options, long nowMs)
    {
        if (!IsOpen || _sinceMs is not { } sinceMs) return false;
        var rivals = Rivals(state, options);
        if (rivals.Count == 0)
        {
            Reset();
            IsWon = true;
            return true;
        }

        var endMs = sinceMs + (rivals.Exists(node => IsInFirstFencing(state, node.Name)) ? WaitMaxMs : WaitMs);
        DeadlineMs = endMs > nowMs ? endMs : long.MaxValue;
        return !IsOpen;
    }

    /// <summary>
    /// Wins a race whose time is over, once all rivals are down and this side has a change of its own. Without such a change, the
    /// changes that a rival has acknowledged can still be kept.
    /// </summary>
    public bool TryWinLate(ReplicatedState state, ClusterOptionValues options)
    {
        var hasTimedOut = _sinceMs is not null && !IsOpen;
        if (!hasTimedOut || !state.Data.AllSpeakRelease5 || !state.HasChangeOnMinority) return false;
        if (Rivals(state, options).Count > 0) return false;
        Reset();
        return true;
    }

    /// <summary>Saves or restores the fields.</summary>
    public void Keep(Checkpoint checkpoint)
    {
        checkpoint.Keep(_raced);
        checkpoint.Keep(ref _sinceMs);
        IsWon = checkpoint.Pass(IsWon);
        DeadlineMs = checkpoint.Pass(DeadlineMs);
    }

    /// <summary>The nodes that are neither members nor known to be down.</summary>
    private static List<ListedNode> Rivals(ReplicatedState state, ClusterOptionValues options) =>
    [
        .. state.Directory.Values.Where(listed => state.Data.Nodes.TryGetValue(listed.NodeId, out var node)
            ? node is { IsMember: false, IsExpectedDown: false }
            : options.Boolean("startup-fencing")),
    ];

    private static bool CanFence(ReplicatedState state, ClusterOptionValues options) =>
        options.Boolean("fencing-enabled")
        && !options.Boolean("maintenance-mode")
        && EffectiveResource.Primitives(state.Configuration.Section("resources")).Any(primitive => primitive.IsFenceDevice);

    private static bool IsInFirstFencing(ReplicatedState state, string node) =>
        state.IsBeingFenced(node) && !state.Data.FencingTroubles.ContainsKey(FencingBackOff.Key(node, "off"));
}
