using Mainstay.Totem.Wire;

namespace Mainstay.Totem;

/// <content>Agreeing on the membership (spec/totem.md section 5).</content>
public sealed partial class TotemRing
{
    private const long ContinuousGatherWarning = 3;

    /// <summary>
    /// No cluster reaches this sequence in normal operation, so a higher value originates from a corrupt or forged
    /// packet. This node follows higher values in limited steps. A single packet then cannot exhaust the ring ids, and
    /// nodes whose rings are already above this value can still merge.
    /// </summary>
    private const ulong RingSequenceMax = ulong.MaxValue / 2;
    private const ulong RingSequenceStep = uint.MaxValue;

    /// <summary>A stored sequence beyond this is damaged.</summary>
    private const ulong StoredSequenceMax = RingSequenceMax + (256 * RingSequenceStep);

    /// <summary>All nodes that take part, the failed ones included (my_proc_list).</summary>
    private readonly NodeSet _procSet = new();

    /// <summary>The nodes declared failed (my_failed_list).</summary>
    private readonly NodeSet _failSet = new();

    /// <summary>The nodes known to have the same processor set and failed set as this node.</summary>
    private readonly NodeSet _consensus = new();

    /// <summary>
    /// Scratch sets for the prospective members and for the lists of the join message being processed.
    /// </summary>
    private readonly NodeSet _candidates = new();
    private readonly NodeSet _joinProcessors = new();
    private readonly NodeSet _joinFailed = new();

    private uint _joinCounter;

    /// <summary>
    /// The earliest time at which a starting node may form a ring alone, one join period after its start. Its own join
    /// message loops back before any reply. Without the wait, every start would install two configurations, first alone
    /// and then merged.
    /// </summary>
    private Instant _aloneFrom;

    private void EnterGather(GatherReason reason, NodeId cause)
    {
        _originatedToken = false;
        _tokenHeld = false;
        _tokenParked = false;
        _wasRestProposed = false;
        _suspect = NodeId.None;
        _procSet.Add(Self);
        _consensus.SetTo(Self);
        SetState(TotemState.Gather);
        Statistics.GatherEntered++;
        Trace(TraceKind.GatherEntered, cause, (ulong)reason, 0);
        if (reason == GatherReason.ConsensusTimeoutExpired && ++Statistics.ContinuousGather > ContinuousGatherWarning)
        {
            Trace(TraceKind.ContinuousGather, NodeId.None, (ulong)Statistics.ContinuousGather, 0);
        }

        _timers.Cancel(TotemTimer.TokenLoss);
        _timers.Cancel(TotemTimer.TokenWarning);
        _timers.Cancel(TotemTimer.TokenRetransmit);
        _timers.Cancel(TotemTimer.Heartbeat);
        _timers.Cancel(TotemTimer.Hold);
        _timers.Cancel(TotemTimer.MergeDetect);
        _timers.Arm(TotemTimer.Join, _now + _options.Join);
        _timers.Arm(TotemTimer.Consensus, _now + _options.Consensus);
        if (_options.SendJoin > TimeSpan.Zero)
        {
            _timers.ArmIfIdle(TotemTimer.SendJoin, _now + JoinDelay());
        }
        else
        {
            SendJoin();
        }
    }

    /// <summary>Spreads the joins of many nodes over the configured time, the same way in every run (splitmix64).</summary>
    private TimeSpan JoinDelay()
    {
        var mixed = ((ulong)Self.Value << 32) + (++_joinCounter * 0x9E3779B97F4A7C15UL);
        mixed = (mixed ^ (mixed >> 30)) * 0xBF58476D1CE4E5B9UL;
        mixed = (mixed ^ (mixed >> 27)) * 0x94D049BB133111EBUL;
        mixed ^= mixed >> 31;
        return TimeSpan.FromTicks((long)(mixed % (ulong)_options.SendJoin.Ticks));
    }

    private void SendJoin()
    {
        Invariant.Check(State == TotemState.Gather, "only Gather sends joins");
        Statistics.JoinsSent++;
        var length = JoinPacket.Write(
            _scratch, HeaderTo(PacketType.Join, NodeId.None), Self, _ring.Sequence, _procSet.Nodes, _failSet.Nodes);
        Multicast(_scratch.AsSpan(0, length));
    }

    /// <summary>
    /// Sends a leave message, which is a join with no sender in its header and this node last in the failed list
    /// (spec/totem.md section 5.2).
    /// </summary>
    private void SendLeave()
    {
        Rule(TotemRule.LeaveAnnounced);
        _candidates.SetTo(Self);
        _joinProcessors.SetToDifference(_procSet, _candidates);
        _joinFailed.SetToDifference(_failSet, _candidates);
        Span<NodeId> failed = stackalloc NodeId[Limits.NodeCountMax];
        var count = Math.Min(_joinFailed.Count, Limits.NodeCountMax - 1);
        _joinFailed.Nodes[..count].CopyTo(failed);
        failed[count] = Self;
        var header = HeaderTo(PacketType.Join, NodeId.None) with { Sender = NodeId.None };
        var length = JoinPacket.Write(_scratch, header, Self, _ring.Sequence, _joinProcessors.Nodes, failed[..(count + 1)]);
        Statistics.JoinsSent++;
        Multicast(_scratch.AsSpan(0, length));
    }

    private void HandleJoin(ReadOnlySpan<byte> datagram, in PacketHeader header)
    {
        if (!JoinPacket.TryRead(datagram, header, out var join))
        {
            Drop(DropReason.Malformed, header.Sender);
            return;
        }

        if (!IsKnown(join.Sender))
        {
            Drop(DropReason.UnknownSender, join.Sender);
            return;
        }

        Statistics.JoinsReceived++;
        if (join.Sender == Self && !MayBeOwnEcho(join))
        {
            Rule(TotemRule.JoinInOwnNameIgnored);
            Drop(DropReason.StaleJoin, join.Sender);
            return;
        }

        if (join.Sender != Self && IsAfterPause())
        {
            Drop(DropReason.StaleJoin, join.Sender);
            return;
        }

        if (IsHeldOut(join.Sender))
        {
            Rule(TotemRule.HeldOutNodeUnheard);
            Drop(DropReason.HeldOut, join.Sender);
            return;
        }

        Load(join);
        if (_everMainstay.Contains(join.Sender) || _configured.Contains(join.Sender)) _lastJoins[join.Sender] = _now;
        if (join.IsLeave)
        {
            _leavers.Add(join.Sender);
            Trace(TraceKind.NodeLeaving, join.Sender, 0, 0);
        }

        _highestRingSequence = Math.Max(_highestRingSequence, Math.Min(join.RingSequence, SequenceWithinReach));
        switch (State)
        {
            case TotemState.Operational when !_allInstalled && !_members.Contains(join.Sender):
                Rule(TotemRule.OutsiderWaitsForInstallation);
                Drop(DropReason.StaleJoin, join.Sender);
                break;
            case TotemState.Operational when WaitsForRespite(join.Sender):
                Rule(TotemRule.DroppedNodeWaitsForRespite);
                Drop(DropReason.StaleJoin, join.Sender);
                break;
            case TotemState.Operational:
                JoinInOperational(join);
                break;
            case TotemState.Gather:
                JoinInGather(join);
                break;
            case TotemState.Commit when IsFreshFromNewMember(join):
                JoinWhileForming(join, GatherReason.JoinInCommit);
                break;
            case TotemState.Commit when WithdrawsAgreement(join):
                AbandonCommit(join);
                break;
            case TotemState.Recovery when IsFreshFromNewMember(join):
                JoinWhileForming(join, GatherReason.JoinInRecovery);
                break;
            default:
                Rule(TotemRule.JoinOfOutsiderWhileFormingIgnored);
                Drop(DropReason.StaleJoin, join.Sender);
                break;
        }
    }

    /// <summary>The highest ring sequence that this node currently accepts.</summary>
    private ulong SequenceWithinReach => Math.Max(_highestRingSequence, RingSequenceMax) + RingSequenceStep;

    /// <summary>
    /// Whether a join with this node's id can be the loopback of its current join. Otherwise it is a late echo or comes
    /// from another host with the same id. Neither is relevant to this node's ring. Corosync enters Gather again in
    /// that case.
    /// </summary>
    private bool MayBeOwnEcho(in JoinPacket join) =>
        State == TotemState.Gather && !join.IsLeave && join.RingSequence <= _ring.Sequence;

    private bool IsFreshFromNewMember(in JoinPacket join) =>
        _newMembers.Contains(join.Sender) && join.RingSequence >= _ring.Sequence;

    private void Load(in JoinPacket join)
    {
        _joinProcessors.Clear();
        _joinFailed.Clear();
        for (var index = 0; index < join.Processors.Count; index++)
        {
            _joinProcessors.Add(join.Processors[index]);
        }

        for (var index = 0; index < join.Failed.Count; index++)
        {
            _joinFailed.Add(join.Failed[index]);
        }
    }

    /// <summary>spec/totem.md section 5.3, and section 11 points 2 and 3.</summary>
    private void JoinInOperational(in JoinPacket join)
    {
        var failsThisNode = _joinFailed.Contains(Self);
        if (failsThisNode || (_members.Contains(join.Sender) && join.RingSequence < _ring.Sequence))
        {
            Rule(failsThisNode ? TotemRule.JoinThatFailsThisNodeIgnored : TotemRule.OldJoinOfMemberIgnored);
            Drop(DropReason.StaleJoin, join.Sender);
            return;
        }

        if (ShowsThatSenderLeft(join) && IsReturningOnceTooOften(join.Sender))
        {
            return;
        }

        var seemsRestless = IsRestless(join);
        EnterGather(Merge(join) ? GatherReason.MergeDuringJoin : GatherReason.JoinInOperational, join.Sender);
        if (seemsRestless) _suspect = join.Sender;
        NoteAgreement(join);
    }

    /// <summary>
    /// Handles a join from a member that has abandoned the forming ring (spec/totem.md section 5.3). All members had
    /// agreed on one failed set. If the sender now lists fewer failed nodes, it has installed the ring, cleared that
    /// set and started looking for other nodes. This node then clears its set too, unlike Corosync. Otherwise the
    /// members that installed the ring would adopt the old set, which could keep two halves apart forever.
    /// </summary>
    private void JoinWhileForming(in JoinPacket join, GatherReason reason)
    {
        if (State == TotemState.Recovery)
        {
            Rule(TotemRule.RecoveryGivenUp);
        }

        if (!_failSet.IsSubsetOf(_joinFailed))
        {
            Rule(TotemRule.FailedSetForgotten);
            _procSet.SetTo(_newMembers);
            _failSet.Clear();
        }

        Merge(join);
        EnterGather(reason, join.Sender);
    }

    /// <summary>spec/totem.md section 5.4.</summary>
    private void JoinInGather(in JoinPacket join)
    {
        if (ShowsThatSenderLeft(join) || join.RingSequence > _ring.Sequence) _suspect = NodeId.None;
        if (ShowsThatSenderLeft(join) && IsReturningOnceTooOften(join.Sender))
        {
            return;
        }

        if (_joinProcessors.SetEquals(_procSet) && _joinFailed.SetEquals(_failSet))
        {
            NoteAgreement(join);
        }
        else if (Merge(join))
        {
            EnterGather(GatherReason.MergeDuringJoin, join.Sender);
            NoteAgreement(join);
        }
    }

    /// <summary>
    /// Counts the sender as agreeing if its sets equal this node's sets, even right after a merge. Corosync waits for
    /// the sender's next join, which costs a join period.
    /// </summary>
    private void NoteAgreement(in JoinPacket join)
    {
        if (!join.IsLeave && _joinProcessors.SetEquals(_procSet) && _joinFailed.SetEquals(_failSet))
        {
            Rule(TotemRule.JoinAgreed);
            _consensus.Add(join.Sender);
            if (!GivesUpSuspect()) CommitIfAgreed();
        }
    }

    /// <summary>Merges a join's sets into this node's sets (spec/totem.md section 5.4 B to D).</summary>
    /// <returns>
    /// Whether the sets changed. Corosync enters Gather again even if they did not. Two nodes with permanently
    /// different failed sets then answer each other's joins at network speed and keep restarting their consensus
    /// timers.
    /// </returns>
    private bool Merge(in JoinPacket join)
    {
        var isOldNews = _joinProcessors.IsSubsetOf(_procSet) && _joinFailed.IsSubsetOf(_failSet);
        if (isOldNews || _failSet.Contains(join.Sender) || join.Sender == Self)
        {
            if (join.Sender != Self)
            {
                Rule(isOldNews ? TotemRule.OldNewsIgnored : TotemRule.JoinOfFailedNodeIgnored);
            }

            return false;
        }

        var before = _procSet.Count + _failSet.Count;
        _procSet.AddAll(_joinProcessors);
        if (_joinFailed.Contains(Self))
        {
            Rule(TotemRule.SenderFailsThisNode);
            _failSet.Add(join.Sender);
            GiveUpRingOfAccuser();
        }
        else if (FindQuarrel(join.Sender) is { } accused)
        {
            Rule(TotemRule.QuarrelSettled);
            if (join.Sender < accused) _failSet.Add(accused);
        }
        else if (!_joinFailed.IsSubsetOf(_failSet))
        {
            // Failed nodes are adopted unchecked only from a member of the installed ring.
            var isMember = _members.Contains(join.Sender);
            Rule(isMember ? TotemRule.FailedTakenFromMember : TotemRule.FailedOfStrangerIgnored);
            if (isMember)
            {
                _failSet.AddAll(_joinFailed);
            }
            else
            {
                AdoptSilentStrangers();
            }
        }

        return _procSet.Count + _failSet.Count > before;
    }

    private bool IsAgreed()
    {
        _candidates.SetToDifference(_procSet, _failSet);
        return _candidates.IsSubsetOf(_consensus);
    }

    private void CommitIfAgreed()
    {
        if (!IsAgreed())
        {
            return;
        }

        if (_candidates.Count == 1 && Membership.IsEmpty && _configured.Count != 1 && _now < _aloneFrom)
        {
            Rule(TotemRule.StartWaitsForAnswers);
            return;
        }

        if (_failedToReceive)
        {
            // All nodes know that this node failed to receive, so it forms a new ring alone.
            Rule(TotemRule.LaggardGoesOnAlone);
            _failedToReceive = false;
            _procSet.SetTo(Self);
            _failSet.Clear();
            _candidates.SetTo(Self);
        }

        if (_candidates.Lowest == Self)
        {
            Rule(TotemRule.LowestCreatesCommitToken);
            CreateCommitToken();
        }
    }

    /// <summary>spec/totem.md section 5.5.</summary>
    private void HandleConsensusTimeout()
    {
        Statistics.ConsensusTimeouts++;
        if (IsAgreed())
        {
            Rule(TotemRule.ConsensusWaitsForRepresentative);

            // The representative's commit token should come; if not, the token timer leads back here.
            _consensus.SetTo(Self);
            _timers.Arm(TotemTimer.TokenLoss, _now + _options.Token);
            return;
        }

        _candidates.SetToDifference(_procSet, _consensus);
        Rule(TotemRule.ConsensusFailsSilentNodes);
        _failSet.AddAll(_candidates);
        Trace(TraceKind.ConsensusTimeout, _candidates.Lowest, (ulong)_candidates.Count, 0);
        EnterGather(GatherReason.ConsensusTimeout, NodeId.None);
    }
}
