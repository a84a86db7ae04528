using Mainstay.Totem.Wire;

namespace Mainstay.Totem;

/// <content>
/// Flow control (spec/totem.md section 4.3). Without crypto, the token's counters may be corrupt or forged. Members
/// only add their difference from the last visit, so a wrong value stays for the life of the ring. This node therefore
/// checks each counter against its own observations before using it. It still updates and forwards the token as
/// Corosync does.
/// </content>
public sealed partial class TotemRing
{
    // The number of messages sent at the last visit. The next two fields are the reported queue lengths.
    private uint _sentLastVisit;
    private uint _previousBacklog;
    private uint _currentBacklog;

    /// <summary>The token's message sequence when it last left this node.</summary>
    private MessageSequence _orderedAtDeparture;

    /// <summary>The messages up to that sequence that have arrived since. Most are retransmissions.</summary>
    private uint _repeatsSeen;

    private uint AllowedMessages(RegularToken token)
    {
        var window = _options.WindowSize;
        var sent = SentInLastRotation(token);
        var allowed = Math.Min(_options.MaxMessages, sent < window ? window - sent : 0);
        if (allowed < _options.MaxMessages)
        {
            Rule(TotemRule.WindowLimitsSending);
        }

        _currentBacklog = (uint)(State == TotemState.Recovery ? _retransmitQueue.Count : Lane.Queue.Count);
        Statistics.Tokens.NoteBacklog(_currentBacklog);
        var total = BacklogOfOthers(token) + _currentBacklog;
        if (total != 0)
        {
            var share = (uint)((ulong)window * _previousBacklog / total);
            if (share > 0 && share < allowed)
            {
                Rule(TotemRule.ShareLimitsSending);
                allowed = share;
            }
        }

        return allowed;
    }

    /// <summary>
    /// Returns the token's flow count, capped at the sum of the newly ordered messages, this node's last sends and the
    /// retransmissions received. A lost retransmission is not counted, which allows one extra message.
    /// </summary>
    private uint SentInLastRotation(RegularToken token)
    {
        var ordered = token.Sequence > _orderedAtDeparture ? _orderedAtDeparture.DistanceTo(token.Sequence) : 0;
        var seen = ordered + _sentLastVisit + _repeatsSeen;
        if (token.FlowCount <= seen)
        {
            return token.FlowCount;
        }

        Rule(TotemRule.FlowCountDisbelieved);
        return seen;
    }

    /// <summary>
    /// The number of packets queued at other members, or 0 if the token claims more than their queues can hold.
    /// </summary>
    private uint BacklogOfOthers(RegularToken token)
    {
        var others = token.Backlog - _previousBacklog;
        var queueMax = State == TotemState.Recovery ? Limits.RetransmitQueueMax : Lane.Queue.Capacity;
        return others <= (uint)(RingMembers.Count * queueMax) ? others : 0;
    }

    private void NoteRepeat(MessageSequence sequence)
    {
        if (sequence <= _orderedAtDeparture)
        {
            _repeatsSeen++;
        }
    }

    /// <summary>spec/totem.md section 4.1 step 13.</summary>
    private void UpdateFlow(RegularToken token, uint sent)
    {
        token.FlowCount += sent - _sentLastVisit;
        token.Backlog += _currentBacklog - _previousBacklog;
        _sentLastVisit = sent;
        _previousBacklog = _currentBacklog;
        _orderedAtDeparture = token.Sequence;
        _repeatsSeen = 0;
    }

    /// <summary>Resets flow control for a new ring.</summary>
    private void ResetFlow()
    {
        _sentLastVisit = _previousBacklog = _currentBacklog = 0;
        _orderedAtDeparture = InitialSequence;
        _repeatsSeen = 0;
    }
}
