using Mainstay.Totem.Wire;

namespace Mainstay.Totem;

/// <content>The regular token (spec/totem.md section 4).</content>
public sealed partial class TotemRing
{
    private const int VisitsBeforeEarlyHold = 3;

    private readonly RegularToken _token = new();
    private readonly RetransmitStreak _retransmitStreak = new();

    private TokenSequence _lastTokenSequence;
    private MessageSequence _lastTokenMessageSequence;
    private MessageSequence _lastTokenAru;
    private uint _aruUnchangedCount;
    private uint _sequenceUnchangedCount;

    /// <summary>Visits in a row at which nothing was new and every member had every message.</summary>
    private int _completeVisits;

    /// <summary>The start of the current idle period, as used by <see cref="StaysAwake"/>.</summary>
    private Instant _quietFrom = Instant.Never;

    /// <summary>Whether the ring is idle, so that this node must send a hold-cancel message to get the token.</summary>
    private bool _tokenHeld;

    /// <summary>
    /// Whether this representative keeps the token until the hold timer fires or a member requests it.
    /// </summary>
    private bool _tokenParked;

    private bool _failedToReceive;
    private uint _localCounter;

    private MessageWindow CurrentWindow => State == TotemState.Recovery ? _recovery : _regular;

    /// <summary>Members of the ring whose token goes round.</summary>
    private NodeSet RingMembers => State == TotemState.Recovery ? _newMembers : _members;

    private void HandleRegularToken(ReadOnlySpan<byte> datagram, in PacketHeader header)
    {
        var token = _token;
        if (!token.TryRead(datagram, header))
        {
            Drop(DropReason.Malformed, header.Sender);
            return;
        }

        // Between leaving Operational and the next Recovery every regular token belongs to an abandoned ring (orf_token_discard).
        if (State is TotemState.Gather or TotemState.Commit)
        {
            Rule(TotemRule.TokenBetweenRingsDropped);
            Drop(DropReason.NotInThisState, header.Sender);
            return;
        }

        var window = CurrentWindow;
        // The token belongs to another ring. The id may match if this node reused it after losing its storage.
        if (token.Ring != _ring || !RingMembers.Contains(header.Sender))
        {
            Rule(TotemRule.TokenOfOtherRingDropped);
            Drop(DropReason.OtherRing, header.Sender);
            return;
        }

        if (token.TokenSequence <= _lastTokenSequence)
        {
            Rule(TotemRule.TokenCopyDropped);
            Drop(DropReason.Duplicate, header.Sender);
            return;
        }

        if (window.Aru.DistanceTo(token.Sequence) >= Limits.WindowSlots)
        {
            Rule(TotemRule.TokenBeyondWindowDropped);
            Drop(DropReason.OutOfWindow, header.Sender);
            return;
        }

        AcceptToken(token, window);
    }

    private void AcceptToken(RegularToken token, MessageWindow window)
    {
        Statistics.TokensReceived++;
        Statistics.LastTokenReceived = _now;
        Statistics.Tokens.NoteReceived(_now);
        _pausePending = false;
        CheckPauseEarly();
        _orderedBefore = _lastTokenMessageSequence;
        NoteIdleness(token.Sequence);
        HoldEarly(token);
        var held = IsRepresentative
            ? _sequenceUnchangedCount > _options.SequenceUnchangedLimit
            : _sequenceUnchangedCount >= _options.SequenceUnchangedLimit;
        _tokenHeld = held;
        if (State == TotemState.Operational)
        {
            _allInstalled = true;
            Release(token.Aru);
            JudgeMakes();
        }

        Lane.Flush();
        var previousAru = _lastTokenAru;
        _lastTokenAru = token.Aru;
        var sent = Transmit(token, window, ref held);
        var orderedAtLastDeparture = _orderedAtDeparture;
        UpdateFlow(token, sent);
        UpdateAru(token, window, previousAru);
        if (_aruUnchangedCount > _options.FailReceiveLimit && token.AruNode == Self)
        {
            SendBehindToken(window);
            FailToReceive();
            return;
        }

        _lastTokenSequence = token.TokenSequence;
        token.TokenSequence = token.TokenSequence.Next;
        if (State == TotemState.Recovery)
        {
            AdvanceRecovery(token);
        }

        if (NegotiateRest(token, orderedAtLastDeparture))
        {
            Rule(TotemRule.RestAgreed);
            held = _tokenHeld = true;
        }

        ForwardToken(token, isParked: held && IsRepresentative, IsIdle(token, orderedAtLastDeparture));
        SendBehindToken(window);
        if (State == TotemState.Operational)
        {
            DeliverContiguous();
        }
    }

    private bool IsIdle(RegularToken token, MessageSequence orderedAtLastDeparture) =>
        State == TotemState.Operational
        && token.Sequence == orderedAtLastDeparture
        && token.Aru == token.Sequence
        && token.RequestCount == 0
        && token.Backlog == 0;

    /// <summary>spec/totem.md section 4.1 step 2.</summary>
    private void NoteIdleness(MessageSequence sequence)
    {
        if (sequence == _lastTokenMessageSequence)
        {
            if (LooksForOtherRings) _timers.ArmIfIdle(TotemTimer.MergeDetect, _now + _options.Merge);
            if (_quietFrom.IsNever)
            {
                _quietFrom = _now;
            }

            if (StaysAwake())
            {
                Rule(TotemRule.HoldPutOff);
            }
            else
            {
                _sequenceUnchangedCount++;
            }
        }
        else
        {
            _timers.Cancel(TotemTimer.MergeDetect);
            _timers.Cancel(TotemTimer.Hold);
            _sequenceUnchangedCount = 0;
            _quietFrom = IsRepresentative ? Instant.Never : _now;
        }

        _lastTokenMessageSequence = sequence;
    }

    /// <summary>
    /// Whether a ring of Mainstay nodes has been idle too briefly to count its last idle rotations. A fast token would
    /// finish them before the next request, which would then have to wake the ring. The representative starts its idle
    /// time one rotation later, when all members have seen the last message, and then has three rotations left to
    /// count. So no member assumes that a held token is still circulating.
    /// </summary>
    private bool StaysAwake() =>
        State == TotemState.Operational
        && _sequenceUnchangedCount + 2 >= _options.SequenceUnchangedLimit
        && _now - _quietFrom < _options.StayAwake
        && _members.Count > 1
        && IsUniform;

    /// <summary>
    /// Skips the remaining idle rotations of a large ring once every member has every message. The representative must
    /// see that on three visits in a row. The other members have seen it in between, so none of them assumes that the
    /// held token is still circulating.
    /// </summary>
    private void HoldEarly(RegularToken token)
    {
        var isComplete = _sequenceUnchangedCount > 0 && token.Aru == token.Sequence && token.RequestCount == 0;
        _completeVisits = isComplete ? Math.Min(_completeVisits + 1, VisitsBeforeEarlyHold) : 0;
        if (_completeVisits < (IsRepresentative ? VisitsBeforeEarlyHold : 1)) return;
        if (_sequenceUnchangedCount > _options.SequenceUnchangedLimit) return;
        if (State != TotemState.Operational || _members.Count <= Limits.SmallRingMax || !IsUniform) return;
        _sequenceUnchangedCount = _options.SequenceUnchangedLimit + 1;
    }

    /// <summary>Retransmissions and new messages (spec/totem.md section 4.1 steps 8 to 12).</summary>
    /// <returns>Messages sent.</returns>
    private uint Transmit(RegularToken token, MessageWindow window, ref bool held)
    {
        var allowed = AllowedMessages(token);
        var hadRequests = token.RequestCount > 0;
        var retransmitted = AnswerRequests(token, window, allowed);
        RequestMissing(token, window);
        if (_options.CancelTokenHoldOnRetransmit && held && (hadRequests || retransmitted > 0))
        {
            Rule(TotemRule.HoldEndedByRetransmit);
            held = _tokenHeld = false;
        }

        return retransmitted + SendQueued(token, window, LimitToWindow(token, window, allowed - retransmitted));
    }

    /// <summary>Allows no new message if the window could overflow (spec/totem.md section 4.1 step 11).</summary>
    private uint LimitToWindow(RegularToken token, MessageWindow window, uint allowed)
    {
        if (new MessageSequence(window.Released.Value + Limits.WindowSlots - allowed - _options.WindowSize) < token.Sequence)
        {
            Rule(TotemRule.SendingStoppedByWindow);
            return 0;
        }

        return allowed;
    }

    /// <summary>
    /// Retransmits, unchanged, the requested messages that this node has (spec/totem.md section 4.4).
    /// </summary>
    private uint AnswerRequests(RegularToken token, MessageWindow window, uint allowed)
    {
        uint count = 0;
        var index = 0;
        var wantsSmallFragments = false;
        while (index < token.RequestCount && count < allowed)
        {
            var request = token.Requests[index];
            if (request.Ring == _ring && window.Holds(request.Sequence))
            {
                if (count == 0) wantsSmallFragments = _retransmitStreak.CountTry(request.Sequence);
                MulticastMessage(window.Memory(request.Sequence), wantsSmallFragments);
                if (NeedsRelay(request.Sequence, token)) index++;
                else token.RemoveRequestAt(index);
                Rule(TotemRule.RetransmitAnswered);
                count++;
            }
            else
            {
                Rule(TotemRule.RetransmitNotHeld);
                index++;
            }
        }

        Statistics.MessagesRetransmitted += count;
        return count;
    }

    /// <summary>
    /// Requests the messages that this node has lacked for enough token visits (spec/totem.md section 4.4).
    /// </summary>
    private void RequestMissing(RegularToken token, MessageWindow window)
    {
        var last = MissingUpTo(token.Sequence);
        for (var sequence = window.Aru.Next; sequence <= last; sequence = sequence.Next)
        {
            if (token.RequestCount == Limits.RetransmitEntriesMax || !window.IsInWindow(sequence))
            {
                Rule(TotemRule.RetransmitListFull);
                return;
            }

            if (window.Holds(sequence))
            {
                continue;
            }

            if (window.CountMiss(sequence) < _options.MissCountLimit)
            {
                Rule(TotemRule.HoleWaits);
            }
            else if (!token.IsRequested(sequence, _ring))
            {
                Rule(TotemRule.HoleRequested);
                token.AddRequest(new RetransmitRequest(_ring, sequence));
            }
        }
    }

    /// <summary>Originates messages: only the holder of the token may (spec/totem.md section 4.2).</summary>
    private uint SendQueued(RegularToken token, MessageWindow window, uint allowed)
    {
        var isRecovery = State == TotemState.Recovery;
        var lane = Lane;
        var queue = isRecovery ? _retransmitQueue : lane.Queue;
        var ahead = MessagesAheadOfToken(Math.Min(allowed, (uint)queue.Count));
        uint count = 0;
        while (count < allowed && TryFindFreeSequence(token, window) && queue.Count > 0)
        {
            if (isRecovery && IsRecovered(queue.Peek()))
            {
                Rule(TotemRule.RecoveryCopySpared);
                _pool.Return(queue.Dequeue());
                continue;
            }

            var packet = isRecovery ? queue.Dequeue() : lane.Dequeue();
            token.Sequence = token.Sequence.Next;
            var guarantee = ByteOrder.Little.ReadUInt32(packet.Bytes[MessagePacket.GuaranteeOffset..]);
            new MessagePacket(
                new PacketHeader(
                    PacketType.Message,
                    isRecovery ? PacketHeader.Encapsulated : PacketHeader.Plain,
                    Self,
                    NodeId.None,
                    ByteOrder.Little),
                Self,
                token.Sequence,
                _localCounter++,
                _ring,
                Unused: 0,
                guarantee).Write(packet.Bytes);
            if (count < ahead)
            {
                MulticastMessage(packet.Memory);
            }
            else
            {
                _behindToken.Add(token.Sequence);
            }

            window.Store(token.Sequence, packet);
            count++;
        }

        Statistics.MessagesSent += count;
        return count;
    }

    /// <summary>
    /// Whether the next free sequence number fits the window. Occupied numbers are skipped. Only a forged message can
    /// occupy them.
    /// </summary>
    private static bool TryFindFreeSequence(RegularToken token, MessageWindow window)
    {
        while (window.Holds(token.Sequence.Next))
        {
            token.Sequence = token.Sequence.Next;
        }

        return window.IsInWindow(token.Sequence.Next);
    }

    /// <summary>spec/totem.md section 4.1 steps 14 and 15.</summary>
    private void UpdateAru(RegularToken token, MessageWindow window, MessageSequence previousAru)
    {
        if (window.Aru < token.Aru || token.AruNode == Self || token.AruNode.IsNone)
        {
            if (window.Aru < token.Aru)
            {
                Rule(TotemRule.AruLowered);
            }
            else if (token.AruNode == Self && window.Aru > token.Aru)
            {
                Rule(TotemRule.AruRaisedBySetter);
            }

            token.Aru = window.Aru;
            token.AruNode = token.Aru == token.Sequence ? NodeId.None : Self;
        }

        _aruUnchangedCount = token.Aru == previousAru && !token.AruNode.IsNone ? _aruUnchangedCount + 1 : 0;
        Invariant.Check(token.Aru <= window.Aru, "a token left with an aru that this node has not reached");
    }

    /// <summary>
    /// Declares this node failed because it persistently misses messages (spec/totem.md section 4.7).
    /// </summary>
    private void FailToReceive()
    {
        Trace(TraceKind.FailedToReceive, NodeId.None, CurrentWindow.Aru.Value, 0);
        Rule(TotemRule.FailedToReceive);
        _failedToReceive = true;
        _failSet.Add(Self);
        EnterGather(GatherReason.FailedToReceive, NodeId.None);
    }

    /// <summary>
    /// Frees the messages that all members have had for two full rotations (spec/totem.md section 4.5).
    /// </summary>
    private void Release(MessageSequence tokenAru)
    {
        var limit = MessageSequence.Min(MessageSequence.Min(tokenAru, _lastTokenAru), _regular.Delivered);
        if (limit > _regular.Released)
        {
            Rule(TotemRule.MessagesReleased);
            _regular.ReleaseTo(limit);
        }
    }

    /// <summary>Keeps a copy of the token for sending again, and sends it unless the idle ring's representative keeps it.</summary>
    private void ForwardToken(RegularToken token, bool isParked, bool isIdle)
    {
        token.Header = HeaderTo(PacketType.RegularToken, _tokenTarget);
        _storedTokenLength = token.Write(_storedToken);
        _tokenParked = isParked;
        if (!isParked)
        {
            _tokenLeftAt = _now;
            Statistics.TokensSent++;
            Statistics.Tokens.NoteSent(_now);
            SendStoredToken(isIdle);
        }

        ArmTokenTimers();
        if (isParked)
        {
            Rule(TotemRule.TokenHeld);
            _timers.Arm(TotemTimer.Hold, _now + HoldTime);
        }

        if (_options.Heartbeat > TimeSpan.Zero && !isParked)
        {
            _timers.Arm(TotemTimer.Heartbeat, _now + _options.Heartbeat);
        }
        else
        {
            _timers.Cancel(TotemTimer.Heartbeat);
        }
    }

    /// <summary>spec/totem.md section 4.6: asks for the held token.</summary>
    private void WakeRing()
    {
        if (!_tokenHeld)
        {
            return;
        }

        _tokenHeld = false;
        Rule(TotemRule.HoldCancelled);
        if (_wasRestProposed)
        {
            RequestToken();
            return;
        }

        Statistics.HoldCancelsSent++;
        new HoldCancelPacket(HeaderTo(PacketType.HoldCancel, NodeId.None), _ring).Write(_scratch);
        Multicast(_scratch.AsSpan(0, HoldCancelPacket.Size));
    }

    private void HandleHoldCancel(ReadOnlySpan<byte> datagram, in PacketHeader header)
    {
        if (!HoldCancelPacket.TryRead(datagram, header, out var packet))
        {
            Drop(DropReason.Malformed, header.Sender);
            return;
        }

        Statistics.HoldCancelsReceived++;
        if (packet.Ring != _ring || State is not (TotemState.Operational or TotemState.Recovery))
        {
            Drop(DropReason.NotInThisState, header.Sender);
            return;
        }

        if (IsRepresentative && packet.LastVisit is { } visit && HasLeftSince(visit)) return;
        RestartIdleCount();
        _isTokenRequested = IsRepresentative && !_tokenParked;
        if (IsRepresentative && _tokenParked)
        {
            Rule(TotemRule.HoldCancelReleasedToken);
            ReleaseHeldToken();
            ArmTokenRetransmit();
        }
    }

    private void RestartIdleCount()
    {
        _sequenceUnchangedCount = 0;
        _completeVisits = 0;
    }
}
