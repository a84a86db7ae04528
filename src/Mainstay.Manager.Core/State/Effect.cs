namespace Mainstay.Manager.Core;

/// <summary>A side effect of applying a command. Each member carries out the effects that concern it.</summary>
internal abstract record Effect;

/// <summary>A request has an answer. The member that received the request responds to its caller.</summary>
internal sealed record RequestAnswered(string Request, RequestAnswer Answer) : Effect;

/// <summary>A change is in force. If it is contested, its answer waits for <see cref="ChangesConfirmed"/>.</summary>
internal sealed record ChangeStored(string Request, CibChanged Answer, bool IsContested) : Effect;

/// <summary>The configuration is on enough disks, and no <see cref="FencingRace"/> is open.</summary>
internal sealed record ChangesConfirmed : Effect;

/// <summary>Every member tells the others that it has seen a <see cref="Proposal"/>.</summary>
internal sealed record ChangeProposed(long Position) : Effect;

/// <summary>Every member stores a revision.</summary>
internal sealed record GoalChanged : Effect;

/// <summary>A requested change has taken effect. Every member notes that on its disk, and no answer waits for the note.</summary>
internal sealed record ChangeCommitted(ChangeMark Change) : Effect;

/// <summary>The committed configuration has changed.</summary>
internal sealed record ConfigurationChanged : Effect;

/// <summary>An action is to be run by its node.</summary>
internal sealed record ActionDispatched(InFlightAction Action) : Effect;

/// <summary>An action in flight has ended.</summary>
internal sealed record ActionEnded(InFlightAction Action, bool IsSuccess) : Effect
{
    /// <summary>A probe has not found what the plan expected. That outdates the plan, also with <c>on-fail=ignore</c>.</summary>
    public bool IsUnexpectedProbe { get; init; }
}

/// <summary>The member on which an action was in flight has left or is fenced, so no result will come.</summary>
internal sealed record ActionDropped(string TransitionKey) : Effect;

/// <summary>A history was erased: the node's executor forgets the resource.</summary>
internal sealed record HistoryErased(uint NodeId, string Resource) : Effect;

/// <summary>The table has given up a copy without a stop: an administrator has confirmed its end, or it is meant to run on.</summary>
internal sealed record CopyReleased(PossibleCopy Copy, bool IsConfirmed) : Effect;

/// <summary>A failure has left the history. A member must not bring it back when it joins again.</summary>
internal sealed record FailureCleared(uint NodeId, string Resource) : Effect;

/// <summary>The node may leave.</summary>
internal sealed record ShutdownPermitted(uint NodeId) : Effect;

/// <summary>Members look for devices.</summary>
internal sealed record FenceQueried(FencingOperation Operation) : Effect;

/// <summary>A member runs a device.</summary>
internal sealed record FenceOrdered(FencingOperation Operation, FenceAttempt Attempt) : Effect;

/// <summary>A fencing operation against the given incarnation of the target's manager has ended.</summary>
internal sealed record FenceFinished(FencingEntry Entry, string Incarnation) : Effect
{
    /// <summary>The device has cut the node off from its storage and left it running.</summary>
    public bool IsFabric { get; init; }

    /// <summary>An administrator has confirmed that the node is down.</summary>
    public bool IsConfirmation { get; init; }
}

/// <summary>The CIB shows a new value of an attribute. The value is null if the attribute was deleted.</summary>
internal sealed record AttributeWritten(uint NodeId, string Node, string Name, string? Value) : Effect;

/// <summary>A remote or guest node has come up or has gone down.</summary>
internal sealed record RemoteNodeChanged(string Node, uint Owner, bool IsUp) : Effect;

/// <summary>
/// A remote or guest node was fenced. Every member that still has a connection to it closes that connection.
/// </summary>
internal sealed record RemoteNodeFenced(string Node) : Effect;

/// <summary>This member has recorded longer reset times of remote nodes, and tells their owner so.</summary>
internal sealed record LongerPromiseRecorded(string Nonce) : Effect;

/// <summary>An event to report.</summary>
internal sealed record Noted(TraceTopic Kind, Message Detail, string? Node = null, string? Subject = null) : Effect
{
    public TraceLevel Level { get; init; }

    /// <summary>See <see cref="Trace.IsRoutine"/>.</summary>
    public bool IsRoutine { get; init; }

    public Trace ToTrace() => new(Kind, Detail, Node, Subject) { Level = Level, IsRoutine = IsRoutine };
}

/// <summary>The member that has just taken a connection over is lost, and the former owner has not stopped its end yet.</summary>
internal sealed record SuccessorLost(string Node, uint FormerOwner) : Effect;
