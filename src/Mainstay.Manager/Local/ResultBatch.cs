using Mainstay.Agents;

namespace Mainstay.Manager.Local;

/// <summary>
/// Decides when the results of this node's agents go to the other members. Each packet wakes every member, so routine results
/// travel together while the node is probing. Routine results are those of probes that have found nothing, and of recurring
/// monitors that have succeeded. Any other result leaves at once. The results of one resource keep their order.
/// </summary>
/// <remarks><see cref="Expect"/> may be called from any thread. One thread calls the other members.</remarks>
internal sealed class ResultBatch(TimeProvider clock)
{
    private static readonly TimeSpan s_waitPerOpenProbe = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan s_longestWait = TimeSpan.FromSeconds(1);

    private readonly List<ActionResult> _due = [];
    private readonly List<ActionResult> _waiting = [];
    private readonly HashSet<string> _waitingResources = new(StringComparer.Ordinal);
    private long _waitingSince;
    private int _openProbes;

    /// <summary>
    /// The time until the waiting results are due, or null if none waits. The fewer probes are open, the sooner that is.
    /// </summary>
    public TimeSpan? TimeLeft
    {
        get
        {
            if (_waiting.Count == 0) return null;
            var wait = s_waitPerOpenProbe * Volatile.Read(ref _openProbes);
            return (wait < s_longestWait ? wait : s_longestWait) - clock.GetElapsedTime(_waitingSince);
        }
    }

    /// <summary>Notes an action that the agents have been given.</summary>
    public void Expect(ResourceAction action)
    {
        if (IsProbe(action)) Interlocked.Increment(ref _openProbes);
    }

    public void Add(ActionResult result)
    {
        if (IsProbe(result.Action)) Interlocked.Decrement(ref _openProbes);
        if (IsRoutine(result))
        {
            if (_waiting.Count == 0) _waitingSince = clock.GetTimestamp();
            _waiting.Add(result);
            _waitingResources.Add(result.Action.ResourceId);
            return;
        }

        // The recovery from a failure waits for all open actions of related resources, so a failure takes the batch along.
        var isSuccess = result is { Action.Name: not "monitor", Status: ExecutionStatus.Done, ExitCode: OcfExitCode.Success };
        if (!isSuccess || _waitingResources.Contains(result.Action.ResourceId)) EndWait();
        _due.Add(result);
    }

    /// <summary>Removes and returns the results that must leave now.</summary>
    public List<ActionResult> TakeDue()
    {
        if (TimeLeft <= TimeSpan.Zero) EndWait();
        List<ActionResult> due = [.. _due];
        _due.Clear();
        return due;
    }

    private static bool IsProbe(ResourceAction action) => action is { Name: "monitor", IntervalMs: 0 };

    private static bool IsRoutine(ActionResult result)
    {
        if (result.Action.Name != "monitor" || result.Status != ExecutionStatus.Done) return false;
        return result.ExitCode == (IsProbe(result.Action) ? OcfExitCode.NotRunning : OcfExitCode.Success);
    }

    private void EndWait()
    {
        _due.AddRange(_waiting);
        _waiting.Clear();
        _waitingResources.Clear();
    }
}
