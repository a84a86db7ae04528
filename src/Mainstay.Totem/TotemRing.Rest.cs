using Mainstay.Totem.Wire;

namespace Mainstay.Totem;

/// <content>
/// Lets the token rest as soon as all members have all messages (docs/internals/totem.md, "An idle ring"). The
/// representative proposes a rest in the token, and holds the token if the proposal returns. Releases up to 0.3.0 do
/// not pass a proposal on, so their rings keep counting idle rotations.
/// </content>
public sealed partial class TotemRing
{
    /// <summary>A short burst has a packet of each member, and at most this many further packets.</summary>
    private const int ShortBurstExtraPackets = 3;

    /// <summary>A member first repeats its request after this time for each hop of a rotation.</summary>
    private static readonly TimeSpan s_requestPatiencePerHop = TimeSpan.FromMilliseconds(1);

    /// <summary>Whether the last token arrived with a proposal, so that the representative takes requests.</summary>
    private bool _wasRestProposed;

    /// <summary>Whether a member has asked for the token after its visit in the current rotation.</summary>
    private bool _isTokenRequested;

    private TimeSpan _requestPatience;

    /// <summary>When the token last left this node. Its return proves contact only as of that time.</summary>
    private Instant _tokenLeftAt;

    // A burst is a series of packets with gaps shorter than StayAwake. Only the representative follows it.
    private long _burstPackets;
    private bool _burstHadLoss;
    private Instant _burstEnds;

    private bool CanRest =>
        _options.RestsEarly && State == TotemState.Operational && !IsSynchronising && _members.Count > 1 && IsUniform;

    /// <summary>
    /// Whether a sender should not have to ask for the token. In a long burst, the next message is probably near. After
    /// a loss, the request might be lost too.
    /// </summary>
    private bool IsBusy =>
        _now < _burstEnds
        && _members.Count <= Limits.SmallRingMax
        && (_burstHadLoss || _burstPackets > _members.Count + ShortBurstExtraPackets);

    /// <summary>Makes, passes on or removes the proposal at the end of a visit.</summary>
    /// <returns>Whether this node agrees to a proposal that has arrived.</returns>
    private bool NegotiateRest(RegularToken token, MessageSequence orderedAtLastDeparture)
    {
        _wasRestProposed = token.ProposesRest && CanRest;
        var agrees = _wasRestProposed && _sentLastVisit == 0 && !_isTokenRequested && IsSettled(token);
        _isTokenRequested = false;
        if (IsRepresentative)
        {
            ProposeRest(token, orderedAtLastDeparture);
        }
        else
        {
            token.ProposesRest = agrees;
            _timers.Cancel(TotemTimer.Hold);
        }

        return agrees;
    }

    /// <summary>Whether this node has nothing to send, and knows of no member that lacks a message.</summary>
    private bool IsSettled(RegularToken token) =>
        token.Aru == token.Sequence && token.RequestCount == 0 && !Lane.HasPending;

    private void ProposeRest(RegularToken token, MessageSequence orderedAtLastDeparture)
    {
        if (_now >= _burstEnds)
        {
            _burstPackets = 0;
            _burstHadLoss = false;
        }

        if (token.Sequence > orderedAtLastDeparture)
        {
            _burstPackets += orderedAtLastDeparture.DistanceTo(token.Sequence);
            _burstEnds = _now + _options.StayAwake;
        }

        _burstHadLoss |= token.RequestCount > 0;
        token.ProposesRest = !IsBusy && IsSettled(token) && CanRest;
    }

    /// <summary>Asks for a token that may be resting, without waking the other members.</summary>
    private void RequestToken()
    {
        if (!IsRepresentative)
        {
            _requestPatience = s_requestPatiencePerHop * _members.Count;
            SendTokenRequest();
            return;
        }

        RestartIdleCount();

        // The timer lets the caller submit its other waiting messages first, so that they share a packet.
        if (_tokenParked) _timers.Arm(TotemTimer.Hold, _now);
    }

    /// <summary>Sends the request, and has the hold timer repeat it at growing intervals.</summary>
    private void SendTokenRequest()
    {
        Statistics.HoldCancelsSent++;
        var target = _ring.Representative;
        var request = new HoldCancelPacket(HeaderTo(PacketType.HoldCancel, target), _ring, _lastTokenSequence);
        request.Write(_scratch);
        var bytes = _outbox.Keep(_scratch.AsSpan(0, HoldCancelPacket.RequestSize));
        _outbox.Add(new Output { Kind = OutputKind.SendToken, Node = target, Bytes = bytes });
        if (_requestPatience >= HoldTime) return;
        _timers.Arm(TotemTimer.Hold, _now + _requestPatience);
        _requestPatience *= 2;
    }

    /// <summary>Whether the token has left this node since a member's visit, and so reaches it again.</summary>
    private bool HasLeftSince(TokenSequence visit)
    {
        var hopsSinceDeparture = _tokenParked ? (uint)_members.Count : 0;
        return visit <= new TokenSequence(_lastTokenSequence.Value - hopsSinceDeparture);
    }

    /// <summary>
    /// Whether the resting token shows that the ring is still there. Clients take the delivery of their own message as
    /// a sign of contact, and two such deliveries as proof of a rotation. A token that has waited in the socket of a
    /// paused host looks new, so the start of its rotation counts too.
    /// </summary>
    private bool IsRestingTokenFresh =>
        _sentLastVisit == 0
        && _now - Statistics.LastTokenReceived <= HoldTime
        && Statistics.LastTokenReceived - _tokenLeftAt <= HoldTime;

    /// <summary>
    /// Sends the representative's own messages before the resting token leaves. To the other members, this looks like a
    /// token that has arrived only now.
    /// </summary>
    private void SendWithRestingToken()
    {
        if (!_tokenParked || !_wasRestProposed || !Lane.HasPending || !IsRestingTokenFresh) return;
        var token = _token;
        var stored = _storedToken.AsSpan(0, _storedTokenLength);
        var isRead = PacketHeader.TryRead(stored, out var header) && token.TryRead(stored, header);
        Invariant.Check(isRead, "the resting token cannot be read");

        Rule(TotemRule.SentWithRestingToken);
        Lane.Flush();
        var orderedBefore = token.Sequence;
        var sent = SendQueued(token, _regular, LimitToWindow(token, _regular, AllowedMessages(token)));
        UpdateFlow(token, sent);
        UpdateAru(token, _regular, _lastTokenAru);
        ProposeRest(token, orderedBefore);
        _storedTokenLength = token.Write(_storedToken);
    }
}
