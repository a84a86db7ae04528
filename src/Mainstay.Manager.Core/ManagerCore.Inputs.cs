namespace Mainstay.Manager.Core;

/// <content>The entry point for inputs that are data.</content>
public sealed partial class ManagerCore
{
    /// <summary>Passes an input to the method that handles its type.</summary>
    /// <param name="now">The time; never before that of the last input.</param>
    /// <param name="input">The input.</param>
    /// <param name="outbox">Receives the outputs.</param>
    public void Handle(CoreTime now, CoreInput input, CoreOutbox outbox)
    {
        _inputCount++;
        BeginStep(now, input);
        switch (input)
        {
            case MessageInput { Decoded: { } command } message when KnowsBatches:
                Advance(now);
                Deliver(message.Sender, command, outbox);
                break;
            case MessageInput message: HandleMessage(now, message.Sender, message.Payload.Span, outbox); break;
            case MembershipInput change: HandleMembership(now, change.Members, change.Joined, change.Left, outbox); break;
            case QuorumInput quorum: HandleQuorum(now, quorum.Quorum, outbox); break;
            case NodeListInput list: HandleNodeList(now, list.Nodes, outbox); break;
            case DisconnectedInput gone: HandleDisconnected(now, gone.Reason, outbox); break;
            case StoredInput stored: HandleStored(now, stored.Ticket, stored.Error, outbox); break;
            case ActionResultInput ended: HandleActionResult(now, ended.Outcome, outbox); break;
            case AdoptedInput adopted: HandleAdopted(now, adopted, outbox); break;
            case FenceOffersInput found: HandleFenceOffers(now, found.FenceId, found.Offers, outbox); break;
            case FenceResultInput fenced: HandleFenceResult(now, fenced.FenceId, fenced.Attempt, fenced.Outcome, outbox); break;
            case InheritedInput inherited: HandleInherited(now, inherited.Attributes, outbox); break;
            case WatchdogInput watchdog: HandleWatchdog(now, watchdog.Facts, outbox); break;
            case RingTimingsInput ring: HandleRingTimings(now, ring.Timings, outbox); break;
            case PromisesLoadedInput loaded: HandlePromisesLoaded(now, loaded.Promises, outbox); break;
            case PromisesStoredInput written: HandlePromisesStored(now, written, outbox); break;
            case LeaseReportInput leases: HandleLeaseReport(now, leases.Report, outbox); break;
            case RemoteInput remote: HandleRemote(now, remote, outbox); break;
            case RequestInput request: HandleRequest(now, request.Request, outbox); break;
            case TimeoutInput: HandleTimeout(now, outbox); break;
            case SettleInput: Settle(now, outbox); break;
            case SkippedStepsInput skipped: HandleSkipped(skipped); break;
            default: throw new InvalidOperationException($"no way to handle {input.GetType().Name}");
        }
    }

    /// <summary>The ring has read another list of nodes: an id may have another name or other votes from now on.</summary>
    public void HandleNodeList(CoreTime now, IReadOnlyList<ListedNode> nodes, CoreOutbox outbox)
    {
        Advance(now);
        var removed = _directory.Keys.Except(nodes.Select(node => node.NodeId));
        foreach (var id in removed) _selfFencer.Promises.Forget(id);
        _directory.Clear();
        foreach (var node in nodes) _directory[node.NodeId] = node;

        // The report of the quorum carries the votes of this list.
        _reportedQuorum = null;
        Settle(now, outbox);
    }
}
