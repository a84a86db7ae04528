using Mainstay.Agents.Processes;

namespace Mainstay.Agents.Queueing;

/// <summary>
/// Keeps a burst of actions from starving each other past their timeouts. There are two slots for each processor. While the host
/// is not much busier than before the burst, the actions whose agents sleep give up their slots.
/// </summary>
/// <remarks>
/// The coordinator's deadlines rely on three rules: actions begin in the order of arrival, there are at least two slots, and one
/// action begins in each <see cref="ResourceAction.TurnMs"/> whatever the load.
/// </remarks>
internal sealed class AdmissionLine(HostLoad host)
{
    /// <summary>The coordinator allows no wait for this many actions at the head of the line.</summary>
    private const int SlotsMin = 2;

    /// <summary>An agent needs a moment to show in the load, so slots are freed no more often than this.</summary>
    private static readonly TimeSpan SamplePeriod = TimeSpan.FromMilliseconds(100);

    private static readonly TimeSpan BaselineLifetime = TimeSpan.FromSeconds(1);

    private readonly PriorityQueue<QueueEntry, (TimeSpan QueuedAt, int CallId)> _waiting = new();

    /// <summary>The running actions that hold a slot, oldest first.</summary>
    private readonly List<QueueEntry> _slots = [];

    /// <summary>All running actions that have come through this line.</summary>
    private readonly HashSet<QueueEntry> _running = [];

    /// <summary>The busy tasks before the burst.</summary>
    private int _baseline;
    private TimeSpan _baselineExpiry = TimeSpan.MinValue;
    private TimeSpan _lastAdmission;
    private TimeSpan _nextSample;

    /// <summary>When an action last ended by itself while more were running than there are slots.</summary>
    private TimeSpan _lastProgress;

    /// <summary>When <see cref="Take"/> may have an action although none has ended; null if none waits.</summary>
    public TimeSpan? NextDeadline => _waiting.Count > 0 ? _nextSample : null;

    private int SlotCount => 2 * host.Processors;

    /// <summary>Lets an action wait for a slot.</summary>
    public void Add(TimeSpan now, QueueEntry entry)
    {
        if (_waiting.Count == 0) _nextSample = now + SamplePeriod;

        // A baseline that included a burst would let that burst grow without a limit.
        if (_waiting.Count == 0 && _running.Count < SlotCount && now >= _baselineExpiry)
        {
            _baseline = host.CountBusyTasks() ?? 0;
            _baselineExpiry = now + BaselineLifetime;
        }

        _waiting.Enqueue(entry, (entry.QueuedAt, entry.Action.CallId));
        var turns = Math.Max(0, _waiting.Count + _running.Count - SlotsMin);
        var waitMs = Math.Min((long)turns * entry.Action.TurnMs, entry.Action.WaitLimitMs ?? long.MaxValue);
        entry.MayWaitUntil = entry.QueuedAt + TimeSpan.FromMilliseconds(waitMs);
    }

    /// <summary>A run has ended.</summary>
    public void End(TimeSpan now, QueueEntry entry)
    {
        if (!_running.Remove(entry)) return;
        _slots.Remove(entry);
        if (_running.Count >= SlotCount && entry.Kill == KillStage.None) _lastProgress = now;
    }

    /// <summary>
    /// The time until which a running action may have waited for other actions, or null if it is not in this line.
    /// Agents that wait for the same lock or server appear idle, so all of them are started. The last agent would time
    /// out if that wait counted towards its timeout.
    /// </summary>
    public TimeSpan? WaitedUntil(QueueEntry entry)
    {
        if (!_running.Contains(entry)) return null;
        return _lastProgress < entry.MayWaitUntil ? _lastProgress : entry.MayWaitUntil;
    }

    /// <summary>The next action that may begin now, which the caller must begin; otherwise null.</summary>
    public QueueEntry? Take(TimeSpan now)
    {
        while (_waiting.TryPeek(out var first, out _) && !IsStillWaiting(first)) _waiting.Dequeue();
        if (!_waiting.TryPeek(out var next, out _)) return null;
        if (now >= _nextSample) FreeSlotsOfSleepers(now);
        if (_slots.Count >= SlotCount && !IsOverdue(now, next)) return null;
        _waiting.Dequeue();
        _slots.Add(next);
        _running.Add(next);
        _lastAdmission = now;
        return next;
    }

    /// <summary>An action that was cancelled or has begun out of turn stays in the line until it is the first.</summary>
    private static bool IsStillWaiting(QueueEntry entry) => entry is { State: EntryState.Waiting, RunId: 0 };

    private bool IsOverdue(TimeSpan now, QueueEntry entry) =>
        (now - _lastAdmission).TotalMilliseconds >= entry.Action.TurnMs
        || (now - entry.QueuedAt).TotalMilliseconds >= entry.Action.WaitLimitMs;

    private void FreeSlotsOfSleepers(TimeSpan now)
    {
        _nextSample = now + SamplePeriod;
        if (host.CountBusyTasks() is not { } busy) return;
        var room = Math.Min(_baseline + SlotCount - busy, host.Processors);

        // The host's load alone would mislead when other work ends during the burst.
        var sleepers = _slots.Where(entry => !host.IsRunBusy(entry.RunId)).Take(room).ToList();
        _slots.RemoveAll(sleepers.Contains);
    }
}
