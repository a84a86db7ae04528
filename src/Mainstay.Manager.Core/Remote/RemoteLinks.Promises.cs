namespace Mainstay.Manager.Core;

/// <content>
/// Extends the reset times of connected nodes when the cluster needs longer to replace their owner. A daemon gets the longer
/// time only after all members have answered its announcement, because any of them may have to wait for the reset.
/// A promise ends in the same way when the daemon stops during a maintenance.
/// </content>
internal sealed partial class RemoteLinks
{
    /// <summary>An announcement is repeated after this time, because a member that was to answer may have left.</summary>
    private const int AnnouncementRetryMs = 5000;

    private PromiseAnnouncement? _announcement;

    /// <summary>Whether a node of this member has promised to reset itself.</summary>
    public bool HasPromises => _links.Count > 0 && _links.Values.Any(link => link.SelfResetMs > 0);

    /// <summary>Takes the next step towards promises of at least this length. It needs quorum, and no exchange of states.</summary>
    public void ExtendPromises(ReplicatedState state, int wantedMs, CoreOutbox outbox)
    {
        if (_announcement is { Unanswered.Count: 0 } answered)
        {
            _announcement = null;
            foreach (var node in answered.Command.Nodes)
            {
                if (answered.Command.ResetMs == 0) Release(state, node, outbox);
                else Extend(state, node, answered.Command.ResetMs, outbox);
            }
        }

        if (_announcement is { } open && NowMs < open.RetryMs) return;
        var leaving = _links.Keys.Where(node => IsReleasable(state, node)).ToList();
        var nodes = leaving.Count > 0 ? leaving : _links.Keys.Where(node => IsExtendable(state, node, wantedMs)).ToList();
        if (nodes.Count == 0) return;
        var command = new LongerPromiseCommand(context.NextNonce(), nodes, leaving.Count > 0 ? 0 : wantedMs);
        _announcement = new PromiseAnnouncement(command, [.. state.Data.MemberOrder], NowMs + AnnouncementRetryMs);
        SendCommand(command, outbox);
    }

    /// <summary>Notes a member's answer, if it belongs to the open announcement.</summary>
    public void TakePresence(uint sender, PresentCommand answer)
    {
        if (_announcement is { } open && open.Command.Nonce == answer.Nonce) open.Unanswered.Remove(sender);
    }

    private void AnswerShutdown(RemoteLink link, CoreOutbox outbox)
    {
        var isAccepted = !IsInMaintenance(link);

        // A daemon that is declined closes its watchdog and leaves its resources running.
        if (!isAccepted && link.SelfResetMs > 0 && context.State!.Data.AllSpeakRelease5)
        {
            link.Shutdown = ShutdownAnswer.Deferred;
            return;
        }

        link.Shutdown = isAccepted ? ShutdownAnswer.Accepted : ShutdownAnswer.Declined;
        outbox.Add(new AnswerRemoteShutdown(link.Session, isAccepted));
        if (!isAccepted) return;
        var change = new AttributeChange { Name = "shutdown", Node = link.Session.Node, Value = ShutdownTime };
        SendCommand(new AttributeCommand("", change), outbox);
    }

    /// <summary>
    /// Whether no quorum could miss the end of the node's promise. Otherwise the daemon gets no answer, and leaves its watchdog armed.
    /// A member that was stopped or reset knows no promise of a remote node when it starts again.
    /// </summary>
    private bool IsReleasable(ReplicatedState state, string node)
    {
        if (_links[node] is not { Shutdown: ShutdownAnswer.Deferred, IsConnected: true }) return false;
        if (!state.Data.AllSpeakRelease5) return false;
        if (!HasEndedPromise(state, node) && !state.MayExtendPromise(node, context.Identity.NodeId)) return false;
        return QuorumOverlap.IsPartOfEveryQuorum(context, CannotMissIt);

        bool CannotMissIt(uint id) => state.Data.Nodes.GetValueOrDefault(id) is { IsMember: true } or { IsExpectedDown: true };
    }

    private static bool HasEndedPromise(ReplicatedState state, string node) => state.FindRemote(node)?.Remote?.Facts is { SelfResetMs: 0 };

    private void Release(ReplicatedState state, string node, CoreOutbox outbox)
    {
        if (_links.GetValueOrDefault(node) is not { Shutdown: ShutdownAnswer.Deferred } link || !HasEndedPromise(state, node)) return;
        link.Shutdown = ShutdownAnswer.Declined;
        link.SelfResetMs = 0;
        link.Facts = link.Facts! with { SelfResetMs = 0 };
        outbox.Add(new AnswerRemoteShutdown(link.Session, IsAccepted: false));
    }

    private bool IsExtendable(ReplicatedState state, string node, int resetMs) =>
        _links.GetValueOrDefault(node) is { Phase: LinkPhase.Open, Shutdown: not ShutdownAnswer.Deferred, SelfResetMs: > 0 } link
        && link.SelfResetMs < resetMs
        && state.MayExtendPromise(node, context.Identity.NodeId);

    private void Extend(ReplicatedState state, string node, int resetMs, CoreOutbox outbox)
    {
        // A new connection or a merge may have replaced the announced time meanwhile.
        var isRecorded = state.FindRemote(node)?.Remote?.Facts?.SelfResetMs >= resetMs;
        if (!isRecorded || !IsExtendable(state, node, resetMs)) return;
        var link = _links[node];
        link.SelfResetMs = resetMs;
        link.Facts = link.Facts! with { SelfResetMs = resetMs };
        outbox.Add(new ExtendRemotePromise(link.Session, resetMs));
    }

    /// <summary>An announcement, the members that have not answered it, and the time from which it is repeated.</summary>
    internal sealed record PromiseAnnouncement(LongerPromiseCommand Command, SortedSet<uint> Unanswered, long RetryMs);
}
