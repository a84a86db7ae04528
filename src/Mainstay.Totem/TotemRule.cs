namespace Mainstay.Totem;

/// <summary>
/// The rules of spec/totem.md, one for each branch of the protocol. "Departure" marks a difference from Corosync.
/// <see cref="TotemStatistics"/> counts the rules, so that simulations can measure their coverage.
/// </summary>
public enum TotemRule : byte
{
    /// <summary>Section 4.1 step 5: a token of another ring is dropped.</summary>
    TokenOfOtherRingDropped,

    /// <summary>Section 4.1 step 5: a token that was here before is dropped.</summary>
    TokenCopyDropped,

    /// <summary>Section 5.1 (orf_token_discard): no regular token counts between leaving a ring and the next Recovery.</summary>
    TokenBetweenRingsDropped,

    /// <summary>Section 8: a token further ahead than the window is dropped.</summary>
    TokenBeyondWindowDropped,

    /// <summary>Section 4.3: the window has room for fewer than max_messages in this rotation.</summary>
    WindowLimitsSending,

    /// <summary>Section 4.3: a node gets its share of the window by its backlog.</summary>
    ShareLimitsSending,

    /// <summary>Departure: an impossibly high flow count in the token is replaced by the observed count.</summary>
    FlowCountDisbelieved,

    /// <summary>Section 4.4: a requested message is retransmitted.</summary>
    RetransmitAnswered,

    /// <summary>Section 4.4: a request for a message that this node lacks stays on the list.</summary>
    RetransmitNotHeld,

    /// <summary>Section 4.4: a message is not requested until it has been missed miss_count_const times.</summary>
    HoleWaits,

    /// <summary>Section 4.4: a missing message is put on the retransmit list.</summary>
    HoleRequested,

    /// <summary>Section 4.4: the retransmit list is full at 30 entries.</summary>
    RetransmitListFull,

    /// <summary>Section 4.1 step 10: pending retransmissions end the hold, if configured.</summary>
    HoldEndedByRetransmit,

    /// <summary>Section 4.1 step 11: sending stops if the receivers' windows could overflow.</summary>
    SendingStoppedByWindow,

    /// <summary>
    /// Beyond the spec (docs/internals/totem.md, "Accelerated token"): messages follow the token instead of
    /// preceding it.
    /// </summary>
    MessagesSentBehindToken,

    /// <summary>Section 4.1 step 14: a node that lacks messages lowers the aru.</summary>
    AruLowered,

    /// <summary>Section 4.1 step 14: the node that lowered the aru raises it again.</summary>
    AruRaisedBySetter,

    /// <summary>Section 4.5: messages that all members have had for two rotations are freed.</summary>
    MessagesReleased,

    /// <summary>Section 4.6: the representative of an idle ring keeps the token.</summary>
    TokenHeld,

    /// <summary>Departure: a ring of Mainstay nodes has not been idle long enough to hold the token.</summary>
    HoldPutOff,

    /// <summary>Section 4.6: the hold timer releases the token.</summary>
    HoldTimerReleasedToken,

    /// <summary>Section 4.6: a node that wants to send on an idle ring sends a hold-cancel message.</summary>
    HoldCancelled,

    /// <summary>Section 4.6: the representative lets the held token go.</summary>
    HoldCancelReleasedToken,

    /// <summary>Section 4.7: a node that keeps missing the same message declares itself failed.</summary>
    FailedToReceive,

    /// <summary>Section 4.8: the stored token is sent again.</summary>
    TokenRetransmitted,

    /// <summary>Section 4.10, departure: in Gather messages of the ring this node comes from are still taken.</summary>
    MessageOfOldRingTaken,

    /// <summary>Section 4.10, departure: a message of a faster member waits in the new ring's window.</summary>
    PlainMessageInRecovery,

    /// <summary>Section 4.10: a copy is dropped.</summary>
    MessageCopyDropped,

    /// <summary>Section 4.10: a message outside the window is dropped.</summary>
    MessageOutsideWindowDropped,

    /// <summary>Section 4.10, departure: a late packet from a member's earlier ring is ignored.</summary>
    ForeignPacketOfThePastIgnored,

    /// <summary>
    /// Departure (docs/internals/totem.md): non-members are ignored until all members have installed the ring.
    /// </summary>
    OutsiderWaitsForInstallation,

    /// <summary>Departure (docs/internals/totem.md): a new ring briefly ignores a node that it has dropped.</summary>
    DroppedNodeWaitsForRespite,

    /// <summary>Departure (docs/internals/totem.md): a non-member is believed about a silent non-member.</summary>
    SilentStrangerGivenUp,

    /// <summary>Departure (docs/internals/totem.md): of two nodes that give each other up, the lower id is believed.</summary>
    QuarrelSettled,

    /// <summary>Departure (docs/internals/totem.md): Commit ends when a member names a further node, failed or not.</summary>
    AgreementWithdrawn,

    /// <summary>Section 4.10, 9.2: in Gather, a foreign packet from a known participant is ignored.</summary>
    ForeignKnownSenderIgnored,

    /// <summary>Section 5.2, 9.3: a leave is a join that names the leaver failed.</summary>
    LeaveAnnounced,

    /// <summary>Section 5.3, 11 point 2: in Operational a join that names this node failed is ignored.</summary>
    JoinThatFailsThisNodeIgnored,

    /// <summary>Section 5.3, 11 point 3: an old join of a member is ignored.</summary>
    OldJoinOfMemberIgnored,

    /// <summary>Section 5.3: in Commit and Recovery only fresh joins of members-to-be count.</summary>
    JoinOfOutsiderWhileFormingIgnored,

    /// <summary>Departure: outside Gather a join in this node's own name is a late echo, or that of another host with the same
    /// id.</summary>
    JoinInOwnNameIgnored,

    /// <summary>Section 5.4 A1: a join with exactly our sets is agreement.</summary>
    JoinAgreed,

    /// <summary>Section 5.4 A2: after consensus, a node that failed to receive forms a ring alone.</summary>
    LaggardGoesOnAlone,

    /// <summary>Section 5.4 A3: after consensus, the lowest node creates the commit token.</summary>
    LowestCreatesCommitToken,

    /// <summary>Section 5.4 B: a join that adds nothing to this node's sets is ignored.</summary>
    OldNewsIgnored,

    /// <summary>Section 5.4 C: a join of a node that we declared failed.</summary>
    JoinOfFailedNodeIgnored,

    /// <summary>Section 5.4 D: a sender that lists this node as failed is declared failed.</summary>
    SenderFailsThisNode,

    /// <summary>Section 5.4 D: a member's failed nodes become ours.</summary>
    FailedTakenFromMember,

    /// <summary>Section 5.4 D: the failed set of a non-member is ignored.</summary>
    FailedOfStrangerIgnored,

    /// <summary>Section 5.5: agreed, but no commit token yet.</summary>
    ConsensusWaitsForRepresentative,

    /// <summary>Section 5.5: nodes that have not agreed are declared failed.</summary>
    ConsensusFailsSilentNodes,

    /// <summary>Section 6.1 step 2: a member with a lower aru than a companion is marked as lacking messages.</summary>
    CommitEntryCorrected,

    /// <summary>Section 6.2: a commit token that this state does not wait for is dropped.</summary>
    CommitTokenOutOfPlace,

    /// <summary>
    /// Section 7.1 step 4: messages that a companion (a member from the same old ring) lacks are resent.
    /// </summary>
    RecoveryOriginates,

    /// <summary>Section 7.1 step 4: every companion has everything.</summary>
    RecoveryOriginatesNothing,

    /// <summary>Section 7.2: the first token says that the representative has messages to recover.</summary>
    RetransmitFlagFromStart,

    /// <summary>Section 7.3: a node with messages to recover raises the flag.</summary>
    RetransmitFlagRaised,

    /// <summary>Section 7.3: the node lowers the flag after sending its recovery messages.</summary>
    RetransmitFlagLowered,

    /// <summary>Section 7.3: no install while the aru is behind the install sequence.</summary>
    InstallWaitsForAru,

    /// <summary>Section 7.1, departure: a message that another member has already resent is skipped.</summary>
    RecoveryCopySpared,

    /// <summary>Section 7.4 step 2: a recovered message of the old ring is put in its place.</summary>
    RecoveredMessageTaken,

    /// <summary>Section 7.4 step 7: messages that no survivor holds are skipped.</summary>
    HolesSkipped,

    /// <summary>Section 7.4 step 7: messages behind a hole are delivered in the transitional configuration.</summary>
    DeliveredInTransitional,

    /// <summary>Section 7.4 step 7: after a gap, messages from nodes that left are not delivered.</summary>
    LeaverOutsideDeliverSetSkipped,

    /// <summary>Departure: a message half sent when nodes join begins again.</summary>
    HalfSentMessageRestarted,

    /// <summary>Section 7.5: the new ring fails before it is installed; the old one's state stays.</summary>
    RecoveryGivenUp,

    /// <summary>Section 9.1: a node that comes back begins above its stored sequence.</summary>
    RestartAboveStoredSequence,

    /// <summary>Section 9.2: the representative of an idle ring looks for others.</summary>
    MergeDetectSent,

    /// <summary>Section 9.2: a merge-detect message from this node's own ring is ignored.</summary>
    MergeDetectOfOwnRingIgnored,

    /// <summary>Section 9.6: after a scheduling pause, a join and the whole receive queue are dropped.</summary>
    PauseDropsJoin,

    /// <summary>Departure: a starting node waits one join period before it forms a ring alone.</summary>
    StartWaitsForAnswers,

    /// <summary>Departure: the failed set is cleared because a member has already installed the forming ring.</summary>
    FailedSetForgotten,

    /// <summary>Section 11 point 4: a copy of the commit token's first return does not start the regular token.</summary>
    FirstCommitReturnCopyIgnored,

    /// <summary>Departure: evidence that a node is gone is acted upon at once.</summary>
    PeerGivenUp,

    /// <summary>Departure: evidence is not acted upon in a mixed ring, nor about nodes that do not take part.</summary>
    EvidenceIgnored,

    /// <summary>
    /// Departure: members that have not announced Mainstay count as another implementation, whatever they ran before.
    /// </summary>
    MembersOfOtherMakeNoted,

    /// <summary>Departure: a node that disturbed too often is held out.</summary>
    NodeHeldOut,

    /// <summary>Departure: a packet from a held-out node is ignored.</summary>
    HeldOutNodeUnheard,

    /// <summary>Departure: a member that stalled the ring gets a strike.</summary>
    StalledMemberNoted,

    /// <summary>Departure: a node that keeps a ring from being formed is given up.</summary>
    ObstructingNodeGivenUp,

    /// <summary>
    /// Departure: a member gets a strike for demanding a new ring while the token circulates and no member is missing.
    /// </summary>
    RestlessMemberNoted,

    /// <summary>
    /// Departure: a member left without a leave message and returned before its absence was detected.
    /// </summary>
    MemberCameBack,

    /// <summary>Departure: a member that disturbed the ring too often is declared failed and held out.</summary>
    DisturbingMemberGivenUp,

    /// <summary>Departure: all hold-outs end because the ring has become too small.</summary>
    HoldOutsEnded,

    /// <summary>Departure: a member that has every message and nothing to send agrees that the token rests.</summary>
    RestAgreed,

    /// <summary>Departure: the representative sends its messages with the token that rests there.</summary>
    SentWithRestingToken,

    /// <summary>Departure: a member asks again for a token that has not come.</summary>
    TokenRequestRepeated,
}
