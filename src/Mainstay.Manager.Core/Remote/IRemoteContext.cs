namespace Mainstay.Manager.Core;

/// <summary>How <see cref="RemoteLinks"/> hands results to the rest of the core.</summary>
internal interface IRemoteContext : IReplicaContext
{
    /// <summary>An action of a connection resource has ended, without a change of its node.</summary>
    void Finish(ActionOutcome outcome, CoreOutbox outbox);

    /// <summary>An action of a connection resource has succeeded, and has changed the state of its node.</summary>
    void Finish(
        ActionOutcome outcome, ConnectionChange change, ConnectionFacts? facts, CoreOutbox outbox, IReadOnlyList<string>? running = null);

    /// <summary>Runs an action of this member that no plan has asked for.</summary>
    void RunUnplanned(InFlightAction action, CoreOutbox outbox);

    /// <summary>Remembers an action on a remote node for the alerts about its results.</summary>
    void Observe(InFlightAction action);

    /// <summary>An action on a remote node has a result.</summary>
    void Finish(LocalExecutor executor, ActionOutcome outcome, CoreOutbox outbox);

    /// <summary>No more results will come from a remote node.</summary>
    void StopObserving(uint nodeId);
}
