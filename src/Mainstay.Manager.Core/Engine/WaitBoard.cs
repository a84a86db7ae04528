namespace Mainstay.Manager.Core;

/// <summary>An action that the coordinator holds back, as tools see it.</summary>
/// <param name="Operation">An operation of an agent, or <c>probe</c>, <c>fence</c>, <c>unfence</c> or <c>shutdown</c>.</param>
/// <param name="Resource">The resource; null for an action on a whole node.</param>
/// <param name="Node">The node; null for an action on a whole group or clone.</param>
/// <param name="Reason">Why the action waits.</param>
public sealed record WaitView(string Operation, string? Resource, string? Node, Message Reason);

/// <summary>
/// Tells all members which actions wait. Most waits are over at once, so the coordinator looks only once a second, and
/// announces only the actions that it has seen waiting twice. The list is not part of the replicated state.
/// </summary>
internal sealed class WaitBoard
{
    /// <summary>The most actions in one announcement.</summary>
    public const int ActionsMax = 50;

    /// <summary>How many of them may wait only for a limit.</summary>
    public const int LimitedMax = 5;

    private const int PeriodMs = 1000;

    /// <summary>The actions that waited at the last look.</summary>
    private readonly SortedSet<string> _seen = new(StringComparer.Ordinal);
    private readonly List<WaitView> _announced = [];
    private uint _announcer;
    private long _dueMs = long.MaxValue;

    /// <summary>The finished transition whose waits are all announced; -1 if there is none.</summary>
    private long _finished = -1;

    /// <summary>When the coordinator looks next.</summary>
    public long DeadlineMs => _dueMs;

    /// <summary>The waits under a coordinator. Those of an earlier one say nothing about its plan.</summary>
    public IReadOnlyList<WaitView> Under(uint coordinator) => _announcer == coordinator ? [.. _announced] : [];

    /// <summary>Replaces the list.</summary>
    public void Take(uint sender, List<WaitView> waits)
    {
        _announcer = sender;
        _announced.Clear();
        _announced.AddRange(waits.Take(ActionsMax));
    }

    /// <summary>Forgets everything. Joining members lack the list, so the coordinator must announce it again.</summary>
    public void Reset()
    {
        _announced.Clear();
        StopLooking();
    }

    /// <summary>Ends the search for waits, because the plan is gone or has none.</summary>
    public void StopLooking()
    {
        _seen.Clear();
        _dueMs = long.MaxValue;
        _finished = -1;
    }

    /// <summary>Returns the coordinator's waits if they are to be announced now; otherwise null.</summary>
    public List<WaitView>? Review(TransitionEngine engine, uint self, long nowMs)
    {
        if (!engine.HasWaits)
        {
            StopLooking();
            return _announcer == self && _announced.Count > 0 ? [] : null;
        }

        if (_dueMs == long.MaxValue && _finished != engine.Id) _dueMs = nowMs + PeriodMs;
        if (_dueMs > nowMs) return null;
        var present = engine.ListWaits();
        var lasting = present.FindAll(wait => _seen.Contains(KeyOf(wait)));
        _seen.Clear();
        _seen.UnionWith(present.Select(KeyOf));

        // An idle cluster must not wake up for a list that cannot change.
        var isFinal = engine.IsAtRest && lasting.Count == present.Count;
        _finished = isFinal ? engine.Id : -1;
        _dueMs = isFinal ? long.MaxValue : nowMs + PeriodMs;
        return lasting.SequenceEqual(Under(self)) ? null : lasting;
    }

    /// <summary>Saves or restores the fields.</summary>
    public void Keep(Checkpoint checkpoint)
    {
        checkpoint.Keep(_seen);
        checkpoint.Keep(_announced);
        checkpoint.Keep(ref _announcer);
        checkpoint.Keep(ref _dueMs);
        checkpoint.Keep(ref _finished);
    }

    private static string KeyOf(WaitView wait) => $"{wait.Operation} {wait.Resource} {wait.Node}";
}
