namespace Mainstay.Totem;

/// <summary>Notices that the same message is requested at one visit of the token after another.</summary>
/// <remarks>
/// A path that has begun to drop large packets causes this, and small fragments get through it. Random loss causes it
/// too, and then more fragments lower the chance of arrival. Only one try in several therefore uses small fragments.
/// </remarks>
internal sealed class RetransmitStreak
{
    private const int TriesPerSmallTry = 4;

    private MessageSequence _sequence;
    private int _tries;

    /// <summary>Counts the first retransmission of a visit, and returns whether this visit should use small fragments.</summary>
    public bool CountTry(MessageSequence sequence)
    {
        if (sequence != _sequence) _tries = 0;
        _sequence = sequence;
        _tries = (_tries + 1) % TriesPerSmallTry;
        return _tries == 0;
    }
}
