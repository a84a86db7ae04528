using Mainstay.Agents.BuiltIn;
using Mainstay.Agents.Processes;

namespace Mainstay.Agents.Queueing;

/// <summary>Lets actions wait while the host is busy, if their sender allows it. Their timeouts begin after the wait.</summary>
internal sealed partial class ActionQueue
{
    private readonly AdmissionLine _actionLine = new(load ?? HostLoad.Local);

    /// <summary>Probes have a line of their own, so that no recovery waits behind them.</summary>
    private readonly AdmissionLine _probeLine = new(load ?? HostLoad.Local);

    private TimeSpan? NextAdmission => Earlier(_actionLine.NextDeadline, _probeLine.NextDeadline);

    private static bool IsProbe(QueueEntry entry) => entry.Action is { Name: "monitor", IntervalMs: 0 };

    /// <summary>
    /// Whether a waiting action survives a cleanup. The cluster already considers such an action running.
    /// </summary>
    private static bool OutlivesCleanup(QueueEntry entry) => entry.Action is { TurnMs: > 0, IsRecurring: false } && !IsProbe(entry);

    /// <summary>Returns whether the first action of a resource waits in a line.</summary>
    private bool TryLineUp(Moment now, ResourceLane lane, QueueEntry head)
    {
        // Only the first run of a monitor waits, which spreads the later ones too. A built-in agent costs next to nothing.
        if (head.Action.TurnMs <= 0 || head.RunId != 0 || BuiltInAgents.Find(head.Action.Agent) is not null) return false;
        if (IsProbe(head) && lane.Waiting.Count > 1) return false;
        if (head.IsPaced) return true;
        head.IsPaced = true;
        var line = IsProbe(head) ? _probeLine : _actionLine;
        line.Add(now.Elapsed, head);
        return true;
    }

    private void LeaveLine(Moment now, QueueEntry entry)
    {
        _actionLine.End(now.Elapsed, entry);
        _probeLine.End(now.Elapsed, entry);
    }

    /// <summary>Returns whether a run at its timeout gets more time, because it may have spent some waiting for other actions.</summary>
    private bool TryExtend(Moment now, QueueEntry entry)
    {
        if (entry.Kill != KillStage.None) return false;
        var waitedUntil = _actionLine.WaitedUntil(entry) ?? _probeLine.WaitedUntil(entry);
        var deadline = waitedUntil + EffectiveTimeout(entry.Action, entry.RunParameters);
        if (deadline is null || deadline <= now.Elapsed) return false;
        SetDeadline(entry, deadline);
        return true;
    }

    private void BeginAdmitted(Moment now, List<QueueEffect> effects)
    {
        while ((_actionLine.Take(now.Elapsed) ?? _probeLine.Take(now.Elapsed)) is { } entry)
        {
            effects.Add(Begin(now, LaneOf(entry.Action.ResourceId), entry) with { Yields = IsProbe(entry) });
        }
    }
}
