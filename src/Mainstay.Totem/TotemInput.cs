namespace Mainstay.Totem;

/// <summary>The inputs of a ring: packets, timers and requests from its owner (spec/totem.md section 1.1).</summary>
public enum TotemInput : byte
{
    /// <summary>A regular token.</summary>
    RegularToken,

    /// <summary>A data message.</summary>
    Message,

    /// <summary>A representative looks for other rings.</summary>
    MergeDetect,

    /// <summary>A join message.</summary>
    Join,

    /// <summary>A commit token.</summary>
    CommitToken,

    /// <summary>A member wakes an idle ring.</summary>
    HoldCancel,

    /// <summary>A join message by which a node leaves.</summary>
    LeaveOfOther,

    /// <summary>No token for the token timeout.</summary>
    TokenLossTimer,

    /// <summary>No token for the warning share of the timeout.</summary>
    TokenWarningTimer,

    /// <summary>No token for the heartbeat timeout.</summary>
    HeartbeatTimer,

    /// <summary>The token may not have arrived at the next node.</summary>
    TokenRetransmitTimer,

    /// <summary>The token was held long enough.</summary>
    HoldTimer,

    /// <summary>A delayed join is due.</summary>
    SendJoinTimer,

    /// <summary>The join is due again.</summary>
    JoinTimer,

    /// <summary>The consensus timeout expired.</summary>
    ConsensusTimer,

    /// <summary>The ring has been idle long enough to look for other rings.</summary>
    MergeDetectTimer,

    /// <summary>The periodic check for scheduling pauses is due.</summary>
    PauseTimer,

    /// <summary>The transport is up.</summary>
    Start,

    /// <summary>A message to send.</summary>
    Submit,

    /// <summary>The services have synchronised.</summary>
    SynchronisationFinished,

    /// <summary>A new ring is wanted.</summary>
    ForceGather,

    /// <summary>This node leaves.</summary>
    Leave,

    /// <summary>Evidence that another node is gone.</summary>
    PeerGone,

    /// <summary>Evidence that the ring had to wait for another member.</summary>
    PeerStalled,
}
