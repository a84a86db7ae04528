using Mainstay.Totem;

namespace Mainstay.Ring.Libraries;

/// <summary>
/// Decides when the daemon reads a client's socket. A daemon with real-time priority would otherwise interrupt a
/// streaming client after each message, and send the token round for each. A short pause lets the messages collect.
/// </summary>
internal sealed class StreamPacing
{
    /// <summary>The longest that a message of a streaming client waits.</summary>
    public static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(1);

    // A client that waits for each of its messages gains nothing by pauses, so it gets none for a while. One small
    // batch proves nothing, because the client may not have had a processor.
    private const int BatchMin = 4;
    private const int SmallBatchesMax = 8;
    private static readonly TimeSpan s_respite = TimeSpan.FromSeconds(1);

    private Instant _lastMessage;
    private Instant _respiteUntil;
    private int _smallBatches;

    /// <summary>When the socket has to be read again, or <c>Never</c> while the loop polls the socket.</summary>
    public Instant PausedUntil { get; private set; } = Instant.Never;

    public bool IsPaused => !PausedUntil.IsNever;

    /// <summary>Records how many requests a read of the socket has announced.</summary>
    public void NoteRead(Instant now, int count)
    {
        if (IsPaused && count > 0) _smallBatches = count < BatchMin ? _smallBatches + 1 : 0;
        if (_smallBatches == SmallBatchesMax)
        {
            _smallBatches = 0;
            _respiteUntil = now + s_respite;
        }

        var isStreaming = count > 0 && (IsPaused || now < _lastMessage + Pause);
        PausedUntil = isStreaming && now >= _respiteUntil ? now + Pause : Instant.Never;
        if (count > 0) _lastMessage = now;
    }

    /// <summary>The client has waited for a response, so it does not stream.</summary>
    public void NoteResponse()
    {
        PausedUntil = Instant.Never;
        _lastMessage = Instant.Zero;
    }
}
