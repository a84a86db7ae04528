namespace Mainstay.Manager.Core;

/// <content>
/// Saves and restores the core for recordings. A recording can begin only between plans and between state exchanges,
/// when the whole core can be serialized.
/// </content>
public sealed partial class ManagerCore
{
    private long _inputCount;

    private bool IsAtRest =>
        _exchange.IsAtRest && !_rollCall.IsOpen && _engine.IsAtRest && _codec.IsAtRest && _unsentResults.Count == 0;

    /// <summary>
    /// Captures the core's state, so that another core can continue from here. Returns null if the core is not at rest.
    /// </summary>
    /// <param name="now">The time.</param>
    public FlightStart? TryDescribeStart(CoreTime now)
    {
        if (!IsAtRest) return null;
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

    /// <summary>Restores a core to its state at the start of a recording.</summary>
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
        _state?.KeepUnsharedCopies(checkpoint);
        _executor.Keep(checkpoint.Of(nameof(_executor)));
        _remotes.Keep(checkpoint.Of(nameof(_remotes)));
        checkpoint.Keep(ref _storing);
        checkpoint.Keep(_observed);
        checkpoint.Keep(ref _alertSource);
        checkpoint.Keep(ref _registered);
        checkpoint.Keep(_ownAttributes);
        KeepSmallFields(checkpoint);
    }

    /// <summary>Saves or restores the fields that do not grow with the configuration while the cluster is idle.</summary>
    private void KeepSmallFields(Checkpoint checkpoint)
    {
        Mode = checkpoint.Pass(Mode);
        MessagesDropped = checkpoint.Pass(MessagesDropped);
        _codec.Keep(checkpoint.Of(nameof(_codec)));
        _ownCopies.Keep(checkpoint.Of(nameof(_ownCopies)));
        _remoteResets.Keep(checkpoint.Of(nameof(_remoteResets)));
        checkpoint.Keep(ref _now);
        checkpoint.Keep(ref _storeTicket);
        checkpoint.Keep(ref _storeGoal);
        checkpoint.Keep(ref _storageError);
        checkpoint.Keep(_requests);
        checkpoint.Keep(_idleWaiters);
        checkpoint.Keep(ref _observedNodes);
        KeepMembership(checkpoint);
        KeepCoordination(checkpoint);
        KeepFencing(checkpoint);
    }

    private void KeepMembership(Checkpoint checkpoint)
    {
        checkpoint.Keep(_group);
        checkpoint.Keep(ref _ringQuorum);
        checkpoint.Keep(ref _isQuorumOld);

        // The names in a checkpoint are a stored format, which has no prefix for the fields of these parts.
        checkpoint.Keep(ref _nonceCount, "_exchangeCount");
        _exchange.Keep(checkpoint);
        _digests.Keep(checkpoint);
        _rollCall.Keep(checkpoint);
    }

    private void KeepCoordination(Checkpoint checkpoint)
    {
        // All that matters is whether the coordinator has passed on the ring's latest report.
        if (checkpoint.Pass(ReferenceEquals(_reportedQuorum, _ringQuorum), nameof(_reportedQuorum))) _reportedQuorum = _ringQuorum;
        _engine.Keep(checkpoint.Of(nameof(_engine)));
        _timers.Keep(checkpoint.Of(nameof(_timers)));
        _returned.Keep(checkpoint.Of(nameof(_returned)));
        _waitBoard.Keep(checkpoint.Of(nameof(_waitBoard)));
        _deadlines.Keep(checkpoint);
        _failureAges.Keep(checkpoint.Of(nameof(_failureAges)));
        _eventAges.Keep(checkpoint.Of(nameof(_eventAges)));
        _grace.Keep(checkpoint);
        checkpoint.Keep(_attributeWaits);
        checkpoint.Keep(ref _lastCoordinator);
        checkpoint.Keep(ref _reportedMembership);
        checkpoint.Keep(ref _managersDueMs);
        checkpoint.Keep(ref _bootstrapped);
        checkpoint.Keep(ref _undelivered);
        checkpoint.Keep(ref _planRetryMs);
        checkpoint.Keep(ref _delayedUntilMs);
    }

    private void KeepFencing(Checkpoint checkpoint)
    {
        checkpoint.Keep(_fenceDeadlines);
        checkpoint.Keep(_fencePauses);
        checkpoint.Keep(_deviceRuns);
        checkpoint.Keep(_heldBack);
        checkpoint.Keep(ref _heldBackWithoutQuorum);
        checkpoint.Keep(_silentSinceHit);
        checkpoint.Keep(_withheld);
        checkpoint.Keep(_urgent);
        checkpoint.Keep(ref _hasUrgentChange);
        _race.Keep(checkpoint.Of(nameof(_race)));
        _fencedMembers.Keep(checkpoint.Of(nameof(_fencedMembers)));
        _selfFencer.Keep(checkpoint);
    }
}
