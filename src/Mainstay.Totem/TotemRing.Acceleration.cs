namespace Mainstay.Totem;

/// <content>
/// The accelerated token (A. Babay, Y. Amir: Fast total ordering for modern data centers, ICDCS 2016). The holder
/// forwards the token before its last messages, so the next member can send while they are in flight. The operator must
/// enable this, and it applies only while all members run Mainstay. Other implementations would treat the messages in
/// flight as lost.
/// </content>
public sealed partial class TotemRing
{
    /// <summary>This node's messages that already have a sequence number and are sent after the token.</summary>
    private readonly List<MessageSequence> _behindToken = [];

    /// <summary>
    /// The token's message sequence at its previous visit. All messages up to it must have been sent by now.
    /// </summary>
    private MessageSequence _orderedBefore;

    private bool IsAccelerated =>
        _options.AcceleratedWindow > 0 && State == TotemState.Operational && _members.Count > 1 && IsUniform;

    /// <summary>How many of the messages of this visit go out ahead of the token.</summary>
    private uint MessagesAheadOfToken(uint planned) =>
        IsAccelerated ? planned - Math.Min(planned, _options.AcceleratedWindow) : planned;

    /// <summary>
    /// The highest sequence that can count as missing. With acceleration, messages ordered since the last visit may
    /// still be in flight behind the token.
    /// </summary>
    private MessageSequence MissingUpTo(MessageSequence ordered) =>
        IsAccelerated ? MessageSequence.Min(ordered, _orderedBefore) : ordered;

    private void SendBehindToken(MessageWindow window)
    {
        if (_behindToken.Count == 0)
        {
            return;
        }

        Rule(TotemRule.MessagesSentBehindToken);
        Statistics.MessagesSentBehindToken += _behindToken.Count;
        foreach (var sequence in _behindToken)
        {
            MulticastMessage(window.Memory(sequence));
        }

        _behindToken.Clear();
    }
}
