using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <content>The fencing work of the coordinator and of the other members (spec/fencing.md section 5).</content>
public sealed partial class ManagerCore
{
    /// <summary>A negative delay also switches off the delays that are configured on the device.</summary>
    private const int NoDelayAtAll = -1;

    private const long FenceGuardPercent = 120;

    /// <summary>
    /// How long a failure is shown after its pause. By then the next attempt is running or is no longer needed.
    /// </summary>
    private const int TroubleShownMs = 10_000;

    /// <summary>How long members that have not answered are waited for when another one can act.</summary>
    private const int QueryTimeoutMs = 5_000;

    private readonly OrdinalMap<long> _fenceDeadlines = [];
    private readonly OrdinalMap<FencingPause> _fencePauses = [];
    private readonly FencedRingMembers _fencedMembers = new();

    /// <summary>This node's devices that have not answered. They outlast a state that is given up.</summary>
    private readonly List<DeviceRun> _deviceRuns = [];

    /// <summary>Nodes that had joined again when a device reported their fencing, and that have sent nothing since.</summary>
    private readonly SortedSet<uint> _silentSinceHit = [];

    /// <summary>Whether this coordinator pauses between two attempts to fence. It counts as idle meanwhile.</summary>
    internal bool AwaitsFencingRetry => _fencePauses.Values.Any(pause => !pause.IsOver);

    /// <summary>The coordinator's next fencing deadline.</summary>
    private long NextFencingDeadlineMs
    {
        get
        {
            var next = _race.DeadlineMs > _now.MonotonicMs ? _race.DeadlineMs : long.MaxValue;
            foreach (var deadline in _fenceDeadlines.Values) next = Math.Min(next, deadline);
            foreach (var pause in _fencePauses.Values)
            {
                if (!pause.IsOver) next = Math.Min(next, pause.DeadlineMs);
            }

            return next;
        }
    }

    /// <summary>
    /// Clears the deadlines when the coordinator changes. They are computed again from the replicated state.
    /// </summary>
    private void ResetFencing()
    {
        _fenceDeadlines.Clear();
        _fencePauses.Clear();
        _race.Reset();
    }

    /// <summary>Creates the firing policy for the current time.</summary>
    private FiringPolicy PolicyNow(ClusterOptionValues options, SortedSet<uint> awaitedManagers)
    {
        var pausing = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var (key, pause) in _fencePauses)
        {
            if (!pause.IsOver) pausing.Add(key);
        }

        return new FiringPolicy(options, _timers.IsSet(CoreTimer.StartGrace), awaitedManagers, pausing)
        {
            HasPromisedReset = _selfFencer.Promises.BindingMs > 0,
            RunsRemotes = RunsRemotes,
            Processors = _identity.Processors,
            TwoNodeDelayMs = _selfFencer.Timings.TwoNodeDelayMs ?? TwoNodeDelay.DelayMs,
        };
    }

    private void FencingTimeouts(ReplicatedState state, CoreOutbox outbox)
    {
        foreach (var id in _fenceDeadlines.Where(pair => pair.Value <= _now.MonotonicMs).Select(pair => pair.Key).ToList())
        {
            _fenceDeadlines.Remove(id);
            if (state.Data.Fencing.TryGetValue(id, out var operation)) ExpireFencing(operation, outbox);
        }

        foreach (var (key, pause) in _fencePauses.ToList())
        {
            if (pause.IsOver || pause.DeadlineMs > _now.MonotonicMs) continue;
            _fencePauses[key] = pause with { IsOver = true };
            _engine.RequestPlan();
        }
    }

    /// <summary>
    /// Arms the retry pauses. They are replicated in wall time, but the remainder runs on the monotonic clock, so that
    /// a clock jump cannot extend it.
    /// </summary>
    private void ArmPauses(ReplicatedState state)
    {
        var troubles = state.Data.FencingTroubles;
        if (troubles.Count == 0 && _fencePauses.Count == 0) return;
        foreach (var stale in _fencePauses.Keys.Where(key => !troubles.ContainsKey(key)).ToList()) _fencePauses.Remove(stale);
        foreach (var (key, failure) in troubles)
        {
            if (_fencePauses.TryGetValue(key, out var known) && known.Since == failure.Since) continue;
            var remaining = Math.Clamp(failure.Since + failure.PauseMs - _now.WallMs, 0, failure.PauseMs);
            _fencePauses[key] = new FencingPause(failure.Since, _now.MonotonicMs + remaining, IsOver: failure.PauseMs == 0);
        }
    }

    private void DirectFencing(ReplicatedState state, CoreOutbox outbox)
    {
        ArmPauses(state);
        foreach (var stale in _fenceDeadlines.Keys.Where(id => !state.Data.Fencing.ContainsKey(id)).ToList()) _fenceDeadlines.Remove(stale);
        if (_undelivered > 0) return;
        foreach (var operation in state.Data.Fencing.Values)
        {
            switch (NextFencingStep(state, operation))
            {
                case FencingRun run:
                    Send(new FenceRunCommand(operation.Id, run.Attempt) { Time = _now.WallMs, Lineage = state.Data.Lineage }, outbox);
                    _fenceDeadlines[operation.Id] = _now.MonotonicMs + AttemptGuard(operation, run.Attempt);
                    break;
                case FencingFinish finish:
                    Send(
                        new FenceEndCommand(
                            operation.Id, finish.IsSuccess, finish.Delegate, finish.Device, finish.Reason?.Text,
                            finish.IsNoDevice)
                        {
                            ReasonDetail = finish.Reason,
                            Time = _now.WallMs,
                            Lineage = state.Data.Lineage,
                        },
                        outbox);
                    break;
                default:
                    ArmFencing(state, operation);
                    break;
            }
        }
    }

    private FencingStep NextFencingStep(ReplicatedState state, FencingOperation operation)
    {
        var resetWaitMs = SelfFencing.WaitFor(state, _selfFencer.Promises, operation.Target);
        var step = FencingDirector.Next(state, operation, resetWaitMs);
        if (step is FencingFinish { IsNoDevice: true } failed && _selfFencer.Promises.Find(operation.Target) is { IsWithdrawn: true } ended)
        {
            return failed with { Reason = PromiseText.NoReset(PromiseText.Obstacle(ended)) };
        }

        if (step is not FencingRun run) return step;
        if (run.Attempt.Device == SelfFencing.Device && RemoteResets.MustAwaitOwner(state, operation.Target)) return FencingWait.Instance;
        if (FencingDirector.WouldUndoFencing(state, operation))
        {
            var reason = Message.Of("fence-reason-fenced-meanwhile", "A fencing of the node has come in between");
            return new FencingFinish(IsSuccess: false, Delegate: null, Device: null, reason, IsNoDevice: false);
        }

        // A delay only decides which of two live nodes wins. Here it would give the host time to join and be fenced
        // again.
        var isHit = state.FindNode(operation.Target) is { } target && _silentSinceHit.Contains(target.Id);
        return isHit && operation.IsWanted ? new FencingRun(run.Attempt with { DelayMs = NoDelayAtAll }) : step;
    }

    /// <summary>Sets the deadline of a device query, or of an attempt taken over from another coordinator.</summary>
    private void ArmFencing(ReplicatedState state, FencingOperation operation)
    {
        if (!_fenceDeadlines.TryGetValue(operation.Id, out var deadline))
        {
            var guard = operation.Running is { } running
                ? AttemptGuard(operation, running)
                : (long)operation.TimeoutMs * FenceGuardPercent / 100;
            deadline = _now.MonotonicMs + guard;
        }

        // A silent member must not block members that can fence. Only an "on" needs the replies of all members.
        var hasOffer = operation.Running is null && operation.Offers.Values.Any(offers => offers.Count > 0);
        var canGoOn = hasOffer && operation.Action != "on" && !FencingDirector.IsLeftToTarget(state, operation);
        if (canGoOn) deadline = Math.Min(deadline, _now.MonotonicMs + QueryTimeoutMs);
        _fenceDeadlines[operation.Id] = deadline;
    }

    private static long AttemptGuard(FencingOperation operation, FenceAttempt attempt)
    {
        var delayMax = 0;
        if (operation.Offers.TryGetValue(attempt.NodeId, out var offers))
        {
            delayMax = offers.Find(offer => offer.Device == attempt.Device)?.DelayMaxMs ?? 0;
        }

        return ((long)attempt.TimeoutMs + delayMax + Math.Max(0, attempt.DelayMs)) * FenceGuardPercent / 100;
    }

    private void ExpireFencing(FencingOperation operation, CoreOutbox outbox)
    {
        Command command = operation.Running is { } running
            ? new FenceDoneCommand(
                operation.Id, running.Number, IsSuccess: false, IsUnanswered: true, "Peer did not return fence result within timeout")
            {
                Time = _now.WallMs,
            }
            : new FenceQueryOverCommand(operation.Id) { Time = _now.WallMs };
        Send(command, outbox);
    }

    private void OnFenceFinished(FenceFinished finished, CoreOutbox outbox)
    {
        var entry = finished.Entry;
        _fencedMembers.End(finished);

        // A result for an earlier incarnation of the node does not reach the engine. The state has ignored it too.
        var isDown = entry.State == "success" && entry.Action != "on";
        if (_state?.IsCurrent(entry.Target, finished.Incarnation) == true)
        {
            _engine.OnFenceEnded(entry.Target, entry.Action, entry.State == "success");
            if (isDown && _state.FindRemote(entry.Target) is null) _returned.RecordFencing(entry.Target);
            if (isDown && entry.Device == SelfFencing.Device) AssertPromiseStood(entry.Target, outbox);
        }
        else if (isDown && _state?.FindNode(entry.Target) is { } returned)
        {
            _silentSinceHit.Add(returned.Id);
        }

        if (isDown) _eventAges.Note(AgedEvent.Fenced, entry.Target, entry.Completed, _now);
        if (isDown) _selfFencer.Declarations.NoteFenced(finished, outbox);
    }

    /// <summary>Rule FEN-1: a watchdog counts as a fencing only while its promise stands.</summary>
    private void AssertPromiseStood(string target, CoreOutbox outbox)
    {
        if (!IsCoordinator || _selfFencer.Promises.Find(target) is not { IsWithdrawn: true }) return;
        var detail = Message.Of("rule-withdrawn-promise", $"{target:node} counts as reset, although its watchdog was withdrawn");
        outbox.Add(SafetyRules.Broken("FEN-1", detail).ToTrace());
    }

    private void Query(FencingOperation operation, CoreOutbox outbox)
    {
        _fencedMembers.Begin(operation);
        var isSelf = operation.Target.Equals(_identity.NodeName, StringComparison.OrdinalIgnoreCase);
        outbox.Add(new FindDevices(operation.Id, operation.Target, operation.Action, operation.TimeoutMs, AllowSelf: isSelf));
    }

    private void RunDevice(FencingOperation operation, FenceAttempt attempt, CoreOutbox outbox)
    {
        if (attempt.Action != "on") _deviceRuns.Add(new DeviceRun(attempt.NodeId, operation.Id, attempt.Number, operation.Target));
        outbox.Add(new RunFence(
            operation.Id, attempt.Number, attempt.Device, attempt.Action, operation.Target, attempt.TimeoutMs, attempt.DelayMs));
    }

    private void ForgetDeviceRun(string fenceId, int attempt) =>
        _deviceRuns.RemoveAll(run => run.Matches(_identity.NodeId, fenceId, attempt));

    private List<FencingTrouble> FencingTroubles(ReplicatedState state)
    {
        var troubles = new List<FencingTrouble>();
        foreach (var (key, failure) in state.Data.FencingTroubles)
        {
            var next = failure.Since + failure.PauseMs;
            var isTrying = state.Data.Fencing.Values.Any(running => FencingBackOff.Key(running.Target, running.Action) == key);
            if (!isTrying && _now.WallMs > next + TroubleShownMs) continue;
            long? nextTry = isTrying ? null : (next + 999) / 1000;
            var trouble = new FencingTrouble(
                failure.Target, failure.Action, failure.Count, failure.Reason, nextTry, failure.Devices);
            troubles.Add(trouble with { ReasonDetail = failure.ReasonDetail });
        }

        return troubles;
    }

    internal readonly record struct FencingPause(long Since, long DeadlineMs, bool IsOver);
}
