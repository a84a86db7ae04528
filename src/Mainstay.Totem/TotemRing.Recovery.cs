using Mainstay.Totem.Wire;

namespace Mainstay.Totem;

/// <content>Exchanging the old ring's messages on the new ring, and installing it (spec/totem.md section 7).</content>
public sealed partial class TotemRing
{
    /// <summary>The companions, which are the members of the installed ring that are also in the new ring.</summary>
    private readonly NodeSet _transitional = new();
    private readonly NodeSet _difference = new();

    /// <summary>
    /// Marks the old messages that a member has already resent on the new ring, by sequence modulo the window size.
    /// </summary>
    private readonly bool[] _recovered = new bool[Limits.WindowSlots];

    private TokenSequence _lastCommitSequence;
    private bool _originatedToken;

    /// <summary>We raised the token's retransmit flag and must lower it.</summary>
    private bool _raisedRetransmitFlag;

    /// <summary>Visits in a row that saw the flag down.</summary>
    private uint _flagDownCount;

    /// <summary>The last recovery message has at most this sequence.</summary>
    private MessageSequence _installSequence;

    /// <summary>Visits in a row at which everyone had everything.</summary>
    private uint _rotationCount;

    /// <summary>
    /// Whether the token has returned since this node installed the ring, which proves that all members have installed
    /// it. Until then, packets from non-members are ignored. A join from this node would make the others abandon a ring
    /// that it has installed. Also, Corosync on transport udp aborts if it reads that join while handling the ring's
    /// token (corosync issue 371).
    /// </summary>
    private bool _allInstalled;

    private void EnterRecovery()
    {
        var token = _commitToken;
        _originatedToken = false;
        _recovery.Reset(InitialSequence);
        _retransmitQueue.Clear();
        _recovered.AsSpan().Clear();
        ForwardCommitToken(token);
        PlanRecovery(token);
        _lastTokenSequence = InitialTokenSequence.Previous;
        _lastTokenMessageSequence = InitialSequence;
        _lastTokenAru = InitialSequence;
        _aruUnchangedCount = 0;
        _sequenceUnchangedCount = 0;
        _quietFrom = Instant.Never;
        _raisedRetransmitFlag = false;
        _flagDownCount = 0;
        _rotationCount = 0;
        _installSequence = InitialSequence;
        Statistics.RecoveryEntered++;
        SetState(TotemState.Recovery);
        ArmTokenTimers();
    }

    /// <summary>
    /// Queues the old ring's messages that this node has and a companion may lack. Every holder does this, and
    /// receivers drop duplicates (spec/totem.md section 7.1 steps 3 and 4).
    /// </summary>
    private void PlanRecovery(CommitToken token)
    {
        _transitional.Clear();
        var low = _regular.High;
        var lacking = 0UL;
        for (var index = 0; index < token.Count; index++)
        {
            if (!IsCompanion(token, index))
            {
                continue;
            }

            ref readonly var entry = ref token.Entries[index];
            _transitional.Add(token.Members[index]);
            low = MessageSequence.Min(low, entry.Aru);
            lacking += entry.HasAll ? 0UL : 1UL;
        }

        if (lacking > 0)
        {
            // All members have received the released messages, whatever an entry claims.
            low = MessageSequence.Max(low, _regular.Released);
            for (var sequence = low.Next; sequence <= _regular.High; sequence = sequence.Next)
            {
                if (_regular.Holds(sequence))
                {
                    _retransmitQueue.Enqueue(Encapsulate(_regular[sequence]));
                }
            }
        }

        Rule(_retransmitQueue.Count > 0 ? TotemRule.RecoveryOriginates : TotemRule.RecoveryOriginatesNothing);
        Trace(TraceKind.RecoveryPlan, NodeId.None, (ulong)_retransmitQueue.Count, lacking);
    }

    /// <summary>
    /// Copies an old packet and leaves room in front for a new header, which is written at sending time.
    /// </summary>
    private Packet Encapsulate(ReadOnlySpan<byte> old)
    {
        var packet = _pool.Rent(MessagePacket.HeaderSize + old.Length);
        packet.Bytes[..MessagePacket.HeaderSize].Clear();
        old.CopyTo(packet.Bytes[MessagePacket.HeaderSize..]);
        return packet;
    }

    private void NoteRecovered(ReadOnlySpan<byte> inner)
    {
        if (MessagePacket.TryRead(inner, out var message) && message.Ring == InstalledRing && _regular.IsInWindow(message.Sequence))
        {
            _recovered[message.Sequence.Value % Limits.WindowSlots] = true;
        }
    }

    /// <summary>
    /// Whether another member has already resent a queued message on the new ring. This node then skips its copy,
    /// whereas Corosync sends it.
    /// </summary>
    private bool IsRecovered(ReadOnlySpan<byte> packet)
    {
        var isRead = MessagePacket.TryRead(packet[MessagePacket.HeaderSize..], out var message);
        Invariant.Check(isRead, "a message to recover cannot be read");
        return _recovered[message.Sequence.Value % Limits.WindowSlots];
    }

    /// <summary>The representative starts the new ring's token, once (spec/totem.md section 7.2; section 11 point 4).</summary>
    private void OriginateRegularToken()
    {
        _originatedToken = true;
        var token = _token;
        token.ClearRequests();
        token.Sequence = InitialSequence;
        token.TokenSequence = InitialTokenSequence;
        token.Aru = InitialSequence.Previous;
        token.AruNode = Self;
        token.Ring = _ring;
        token.FlowCount = 0;
        token.Backlog = 0;
        token.ProposesRest = false;
        token.RetransmitFlag = _raisedRetransmitFlag = _retransmitQueue.Count > 0;
        if (token.RetransmitFlag)
        {
            Rule(TotemRule.RetransmitFlagFromStart);
        }

        ForwardToken(token, isParked: false, isIdle: false);
    }

    /// <summary>spec/totem.md section 7.3.</summary>
    private void AdvanceRecovery(RegularToken token)
    {
        if (_retransmitQueue.Count > 0)
        {
            if (!token.RetransmitFlag)
            {
                Rule(TotemRule.RetransmitFlagRaised);
                token.RetransmitFlag = _raisedRetransmitFlag = true;
            }
        }
        else if (token.RetransmitFlag && _raisedRetransmitFlag)
        {
            Rule(TotemRule.RetransmitFlagLowered);
            token.RetransmitFlag = _raisedRetransmitFlag = false;
        }

        _flagDownCount = token.RetransmitFlag ? 0 : _flagDownCount + 1;
        if (_flagDownCount == 2)
        {
            _installSequence = token.Sequence;
        }

        _rotationCount = _flagDownCount >= 3 && _installSequence <= token.Aru ? _rotationCount + 1 : 0;
        if (_flagDownCount >= 3 && _rotationCount == 0)
        {
            Rule(TotemRule.InstallWaitsForAru);
        }

        if (_rotationCount == 2)
        {
            EnterOperational();
        }
    }

    /// <summary>
    /// Installs the ring. Extended virtual synchrony requires this order: the remaining messages of the old regular
    /// configuration, the transitional change, the messages after gaps, the regular change (spec/totem.md section 7.4).
    /// </summary>
    private void EnterOperational()
    {
        TakeRecoveredMessages();
        DeliverContiguous();
        var installed = _newMembers.ToImmutableArray();
        _difference.SetToDifference(_members, _transitional);
        Change(new ConfigurationChange(
            ConfigurationKind.Transitional, _ring, _transitional.ToImmutableArray(), _difference.ToImmutableArray(), []));
        DeliverAfterGaps();
        _difference.SetToDifference(_newMembers, _transitional);
        Change(new ConfigurationChange(ConfigurationKind.Regular, _ring, installed, [], _difference.ToImmutableArray()));

        // Joining nodes have not seen the start of a half-sent message.
        if (_difference.Count > 0)
        {
            if (_normalLane.RestartHalfSentMessage())
            {
                Rule(TotemRule.HalfSentMessageRestarted);
            }
        }

        _synchronisationLane.Discard();
        IsSynchronising = true;
        _visitsSinceSynchronised = 0;
        BeginRespite();
        NoteDisturbers();
        _members.SetTo(_newMembers);
        _hasHadCompany |= _members.Count > 1;
        Membership = installed;
        InstalledRing = _ring;
        _allInstalled = false;
        AdoptRecoveryWindow();
        _lastTokenAru = InitialSequence;
        _procSet.SetTo(_newMembers);
        _failSet.Clear();
        _consensus.Clear();
        _originatedToken = false;
        _failedToReceive = false;
        Statistics.OperationalEntered++;
        Statistics.ContinuousGather = 0;
        SetState(TotemState.Operational);
        ArmPause();
    }

    private void Change(ConfigurationChange change) =>
        _outbox.Add(new Output { Kind = OutputKind.ConfigurationChange, Change = change });

    /// <summary>Copies the messages that companions resent into the old ring's window.</summary>
    private void TakeRecoveredMessages()
    {
        for (var sequence = InitialSequence.Next; sequence <= _recovery.Aru; sequence = sequence.Next)
        {
            var outer = _recovery[sequence];
            var isRead = MessagePacket.TryRead(outer, out var envelope);
            Invariant.Check(isRead, "a stored packet cannot be read");
            var inner = outer[MessagePacket.HeaderSize..];
            if (envelope.IsEncapsulated
                && _transitional.Contains(envelope.Origin)
                && MessagePacket.TryRead(inner, out var message)
                && !message.IsEncapsulated
                && message.Ring == InstalledRing
                && _regular.IsInWindow(message.Sequence)
                && !_regular.Holds(message.Sequence))
            {
                Rule(TotemRule.RecoveredMessageTaken);
                _regular.Store(message.Sequence, _pool.RentCopy(inner));
            }
        }
    }

    /// <summary>
    /// Delivers the companions' messages in the transitional configuration, skipping gaps that no member could fill.
    /// </summary>
    private void DeliverAfterGaps()
    {
        var lost = 0UL;
        while (_regular.Delivered < _regular.High)
        {
            var sequence = _regular.Delivered.Next;
            _regular.SetDelivered(sequence);
            if (!_regular.Holds(sequence))
            {
                lost++;
                continue;
            }

            var packet = _regular.Memory(sequence);
            if (MessagePacket.TryRead(packet.Span, out var message) && _transitional.Contains(message.Origin))
            {
                Rule(TotemRule.DeliveredInTransitional);
                Deliver(packet);
            }
            else
            {
                Rule(TotemRule.LeaverOutsideDeliverSetSkipped);
            }
        }

        if (lost > 0)
        {
            Rule(TotemRule.HolesSkipped);
            Trace(TraceKind.MessagesLost, NodeId.None, lost, 0);
        }
    }

    /// <summary>
    /// Makes the new ring's window the regular window. Its recovery messages are already consumed. Plain messages from
    /// faster members stay for delivery.
    /// </summary>
    private void AdoptRecoveryWindow()
    {
        _regular.Reset(InitialSequence);
        (_regular, _recovery) = (_recovery, _regular);
        var consumed = InitialSequence;
        for (var sequence = InitialSequence.Next; sequence <= _regular.Aru; sequence = sequence.Next)
        {
            if (PacketHeader.TryRead(_regular[sequence], out var header) && header.Encapsulation == PacketHeader.Encapsulated)
            {
                consumed = sequence;
            }
        }

        _regular.SetDelivered(consumed);
        _regular.ReleaseTo(consumed);
    }
}
