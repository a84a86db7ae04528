namespace Mainstay.Manager.Core;

/// <content>Where a recording can begin: between plans and between exchanges of states, when all that the core holds is data.</content>
public sealed partial class ManagerCore
{
    private long _inputCount;

    /// <summary>
    /// All that the core's future depends on beside its inputs, so that another core can go on from here; null where it cannot be said now.
    /// </summary>
    /// <param name="now">The time.</param>
    public FlightStart? TryDescribeStart(CoreTime now)
    {
        var isExchanging = _exchange is not null || _rollCall is not null || _backlog.Count > 0 || _postponed.Count > 0;
        if (isExchanging || !_engine.IsAtRest || !_codec.IsAtRest) return null;
        var fields = new OrdinalMap<string[]>();
        if (_inputCount > 0) Keep(new Checkpoint(fields, isRestoring: false));
        return new FlightStart
        {
            Version = FlightStart.PresentVersion,
            Protocol = Protocol,
            Identity = _identity,
            Nodes = [.. _directory.Values],
            Stored = _stored,
            WallMs = now.WallMs,
            Position = _inputCount,
            Fields = _inputCount > 0 ? fields : null,
        };
    }

    /// <summary>The core as it was where a recording begins.</summary>
    internal static ManagerCore Resume(FlightStart start, ITransitionPlanner planner)
    {
        var core = new ManagerCore(start.Identity, start.Nodes, start.Stored, planner)
        {
            _inputCount = start.Position,
            Release = start.Version,
            Protocol = start.Protocol ?? HelloCommand.RollCallProtocol,
        };
        if (start.Fields is { } fields) core.Keep(new Checkpoint(fields, isRestoring: true));
        return core;
    }

    private void Keep(Checkpoint checkpoint)
    {
        var data = checkpoint.Pass(_state?.Data, nameof(_state));
        if (checkpoint.IsRestoring && data is not null) _state = ReplicatedState.TryRestore(data, _directory);
        Mode = checkpoint.Pass(Mode);
        MessagesDropped = checkpoint.Pass(MessagesDropped);
        _codec.Keep(checkpoint.Of(nameof(_codec)));
        _executor.Keep(checkpoint.Of(nameof(_executor)));
        checkpoint.Keep(ref _now);
        checkpoint.Keep(ref _storing);
        checkpoint.Keep(ref _storeTicket);
        checkpoint.Keep(ref _storeGoal);
        checkpoint.Keep(ref _storageError);
        checkpoint.Keep(_requests);
        checkpoint.Keep(_idleWaiters);
        checkpoint.Keep(_observed);
        checkpoint.Keep(ref _observedNodes);
        checkpoint.Keep(ref _alertSource);
        KeepMembership(checkpoint);
        KeepCoordination(checkpoint);
        KeepFencing(checkpoint);
    }

    private void KeepMembership(Checkpoint checkpoint)
    {
        checkpoint.Keep(_group);
        checkpoint.Keep(_ownAttributes);
        checkpoint.Keep(ref _ringQuorum);
        checkpoint.Keep(ref _isQuorumOld);
        checkpoint.Keep(ref _isReceiving);
        checkpoint.Keep(ref _isAgreeing);
        checkpoint.Keep(ref _exchangeCount);
        checkpoint.Keep(ref _digestNonce);
        checkpoint.Keep(ref _digestRound);
        checkpoint.Keep(ref _ownDigest);
        checkpoint.Keep(_absent);
        checkpoint.Keep(_heard);
        checkpoint.Keep(_protocols);
        checkpoint.Keep(ref _owedSince);
        checkpoint.Keep(ref _echo);
    }

    private void KeepCoordination(Checkpoint checkpoint)
    {
        // What counts is whether it is the very word that the ring said last.
        if (checkpoint.Pass(ReferenceEquals(_reportedQuorum, _ringQuorum), nameof(_reportedQuorum))) _reportedQuorum = _ringQuorum;
        _engine.Keep(checkpoint.Of(nameof(_engine)));
        _timers.Keep(checkpoint.Of(nameof(_timers)));
        _returned.Keep(checkpoint.Of(nameof(_returned)));
        checkpoint.Keep(_deadlines);
        checkpoint.Keep(_lostManagers);
        checkpoint.Keep(_attributeWaits);
        checkpoint.Keep(ref _lastCoordinator);
        checkpoint.Keep(ref _reportedMembership);
        checkpoint.Keep(ref _bootstrapped);
        checkpoint.Keep(ref _undelivered);
        checkpoint.Keep(ref _planRetryMs);
        checkpoint.Keep(ref _delayedUntilMs);
    }

    private void KeepFencing(Checkpoint checkpoint)
    {
        _pulses.Keep(checkpoint.Of(nameof(_pulses)));
        checkpoint.Keep(ref _registered);
        checkpoint.Keep(_fenceDeadlines);
        checkpoint.Keep(_fencePauses);
        checkpoint.Keep(_heldBack);
        checkpoint.Keep(_selfFencing);
        checkpoint.Keep(ref _watchdog);
        checkpoint.Keep(ref _feeding);
        checkpoint.Keep(ref _watchdogOption);
        checkpoint.Keep(ref _promise);
        checkpoint.Keep(ref _isWatchdogWanted);
        checkpoint.Keep(ref _isWatchdogLeft);
        checkpoint.Keep(ref _pulseAt);
        checkpoint.Keep(ref _askedAt);
        checkpoint.Keep(ref _isCondemned);
        checkpoint.Keep(ref _isUnsure);
        checkpoint.Keep(ref _isLapsed);
        checkpoint.Keep(ref _needsAnswerSoon);
        checkpoint.Keep(ref _owesAnswer);
        checkpoint.Keep(ref _quorumSinceMs);
        checkpoint.Keep(_declaredFenced);
        checkpoint.Keep(_silentSinceHit);
        _promises.Keep(checkpoint.Of(nameof(_promises)));
        checkpoint.Keep(ref _timings);
        checkpoint.Keep(ref _isPromiseNew);
        checkpoint.Keep(ref _ringPauseMs);
        checkpoint.Keep(ref _ringPauseHeldUntilMs);
    }
}
