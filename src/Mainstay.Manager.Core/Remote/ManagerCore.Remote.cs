using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <content>Joins <see cref="RemoteLinks"/> to this member's executor, to its alerts and to the agreed order.</content>
public sealed partial class ManagerCore : IRemoteContext
{
    private readonly RemoteLinks _remotes;
    private readonly RemoteResets _remoteResets = new();

    private bool KnowsRemotes => Protocol >= HelloCommand.RemoteProtocol;

    /// <summary>
    /// Whether remote nodes can be used. A member of an earlier release would not understand their commands. A manager
    /// whose hello is still missing must not switch off the remote nodes that already run.
    /// </summary>
    private bool RunsRemotes => KnowsRemotes && !_rollCall.HasEarlierThan(HelloCommand.RemoteProtocol);

    /// <summary>Handles an event on a connection to a remote node.</summary>
    public void HandleRemote(CoreTime now, RemoteInput input, CoreOutbox outbox)
    {
        Advance(now);
        _remotes.Take(input, outbox);
    }

    void IRemoteContext.Finish(ActionOutcome outcome, CoreOutbox outbox)
    {
        // Pacemaker raises no alert when it cancels the monitor of a connection.
        if (outcome.Status == RemoteResults.Cancelled.Status) _observed.Remove(outcome.TransitionKey);
        Finish(_executor, outcome, outbox);
    }

    void IRemoteContext.Finish(
        ActionOutcome outcome, ConnectionChange change, ConnectionFacts? facts, CoreOutbox outbox, IReadOnlyList<string>? running)
    {
        ObserveResult(outcome, outbox);
        if (_executor.Finish(outcome, _now.WallMs) is not { } result || Mode == ReplicaMode.Disconnected) return;
        var time = facts is null ? _now.WallMs : ConnectionTimeMs(result.ResourceId);
        Send(new ConnectionResultCommand(result, change, facts) { Time = time, Running = running }, outbox);
    }

    void IRemoteContext.Finish(LocalExecutor executor, ActionOutcome outcome, CoreOutbox outbox) => Finish(executor, outcome, outbox);

    void IRemoteContext.RunUnplanned(InFlightAction action, CoreOutbox outbox)
    {
        ObserveStart(action);
        RunConnectionAction(action, outbox);
    }

    void IRemoteContext.Observe(InFlightAction action) => ObserveStart(action);

    void IRemoteContext.StopObserving(uint nodeId)
    {
        foreach (var key in _observed.Where(pair => pair.Value.Action.NodeId == nodeId).Select(pair => pair.Key).ToList())
        {
            _observed.Remove(key);
        }
    }

    /// <summary>
    /// Runs an action of a connection resource. The executor keeps its history as usual, but the core performs the
    /// action instead of an agent.
    /// </summary>
    private void RunConnectionAction(InFlightAction action, CoreOutbox outbox)
    {
        var orders = new CoreOutbox();
        if (_executor.Start(action, _now.WallMs, orders) is { } result && Mode != ReplicaMode.Disconnected) Send(result, outbox);
        foreach (var order in orders.Items)
        {
            if (order is RunAction run) _remotes.Run(run, outbox);
            if (order is CancelAction cancel) _remotes.CancelMonitors(cancel.ResourceId, cancel.IntervalMs, outbox);
        }
    }

    /// <summary>Forgets the connections that an exchange has erased, so that the next hello does not bring them back.</summary>
    private void ForgetLostConnections(CoreOutbox outbox)
    {
        if (_state?.Data.Nodes.GetValueOrDefault(_identity.NodeId) is not { } own) return;
        foreach (var (connection, history) in _executor.History.ToList())
        {
            if (!history.IsConnection || own.History.ContainsKey(connection) || _remotes.Has(connection)) continue;
            if (_state.HasLostConnection(connection, own.Id)) _executor.Forget(connection, outbox);
        }
    }

    private void CarryOutRemote(Effect effect, CoreOutbox outbox)
    {
        switch (effect)
        {
            case FailureCleared cleared when cleared.NodeId == _identity.NodeId:
                _executor.ForgetFailure(cleared.Resource);
                break;
            case FailureCleared cleared when _state?.Data.Nodes.GetValueOrDefault(cleared.NodeId) is { Remote: not null } node:
                _remotes.ForgetFailure(node.Name, cleared.Resource);
                break;
            case RemoteNodeChanged changed when IsCoordinator || changed.Owner == _identity.NodeId:
                outbox.Add(new NodeAlert(NodeId: 0, changed.Node, changed.IsUp));
                break;
            case LongerPromiseRecorded recorded:
                Send(new PresentCommand(recorded.Nonce) { Time = _now.WallMs }, outbox);
                break;
            case SuccessorLost lost when lost.FormerOwner == _identity.NodeId:
                _remotes.FinishHandOver(lost.Node, outbox);
                break;
            case RemoteNodeFenced fenced:
                _remotes.Sever(fenced.Node, stopsAttempts: false, outbox);
                break;
            default:
                break;
        }
    }

    private void OnHistoryErased(HistoryErased erased, CoreOutbox outbox)
    {
        var copy = _state?.Copies.Find(erased.Resource, erased.NodeId);
        if (copy is not null) _ownCopies.ForgetProbe(_state!, copy);
        if (erased.NodeId == _identity.NodeId)
        {
            _selfFencer.BeforeCleanup(erased.Resource);
            _executor.Forget(erased.Resource, outbox, mayStillRun: copy is not null);
            _remotes.CancelMonitors(erased.Resource, intervalMs: null, outbox);
        }
        else if (_state?.Data.Nodes.GetValueOrDefault(erased.NodeId) is { Remote: not null } node)
        {
            _remotes.Forget(node.Name, erased.Resource, outbox);
        }
    }

    /// <summary>
    /// Closes the connection on every member, because the remote node resets itself only when no member answers it.
    /// </summary>
    private void AwaitRemoteReset(FenceOrdered ordered, CoreOutbox outbox)
    {
        _remotes.Sever(ordered.Operation.Target, stopsAttempts: true, outbox);
        if (ordered.Attempt.NodeId == _identity.NodeId) _remoteResets.Begin(ordered.Operation, ordered.Attempt, _now.MonotonicMs);
    }

    /// <summary>Adds to a dispatch what members of earlier releases would not understand about the promises of remote nodes.</summary>
    private Command WithPromiseTerms(ReplicatedState state, Command command)
    {
        if (command is not DispatchCommand dispatch || !_rollCall.AllSpeak(HelloCommand.Release4Protocol)) return command;
        if (SelfFencing.IsInForce(state)) RemoteResets.AllowForTakeover(dispatch, _selfFencer.TakeoverMs);
        return RemoteResets.MarkUnlisted(state, dispatch);
    }

    private void ExtendRemotePromises(CoreOutbox outbox)
    {
        if (!_remotes.HasPromises || _exchange.IsUnderWay || !_rollCall.AllSpeak(HelloCommand.Release4Protocol)) return;
        if (SharedState is not { Data.Quorum: { IsCurrent: true, IsQuorate: true } } state) return;
        _remotes.ExtendPromises(state, RemoteResets.WantedMs(state, _selfFencer.TakeoverMs), outbox);
    }

    private void RemoteTimeouts(CoreOutbox outbox)
    {
        _remotes.PassTime(outbox);
        foreach (var result in _remoteResets.TakeOver(_now)) Send(result, outbox);
    }

    /// <summary>
    /// True for a configured remote or guest node; otherwise null, which is omitted from serialized commands.
    /// </summary>
    private bool? IsRemoteTarget(ReplicatedState state, string target) =>
        RunsRemotes && state.ConfiguredRemotes.Contains(target) ? true : null;

    /// <summary>
    /// Rewords the state's refusal of remote nodes. Its text is that of earlier releases and would mislead in this
    /// release.
    /// </summary>
    private RequestAnswer InOwnWords(RequestAnswer answer)
    {
        if (answer is not Refused { Detail: { } detail } refused || !UnsupportedResource.IsRefusal(detail)) return answer;
        return new Refused(refused.Code, Message.Of(
            "remote-nodes-need-upgrade",
            "Remote nodes, guest nodes and resources inside bundles need Mainstay 0.3.0 or later on all members. "
            + "Upgrade the remaining members first."));
    }
}
