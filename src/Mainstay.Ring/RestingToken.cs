using Mainstay.Totem;

namespace Mainstay.Ring;

/// <summary>
/// Holds an idle token until the next messages of a streaming client are read. The daemons have real-time priority, so
/// a circulating token would take the processors from that client. To the protocol this looks like a network delay of
/// at most <see cref="Libraries.StreamPacing.Pause"/>.
/// </summary>
internal sealed class RestingToken
{
    // A link sends only from memory that does not move.
    private readonly byte[] _bytes = GC.AllocateUninitializedArray<byte>(Limits.TokenSizeMax, pinned: true);
    private int _length;
    private NodeId _target;

    /// <summary>When the token must be forwarded, or <c>Never</c> if no token is held.</summary>
    public Instant Until { get; private set; } = Instant.Never;

    /// <summary>Keeps the token if it is idle and a client streams. Otherwise the caller sends it.</summary>
    /// <param name="token">An output of the kind <see cref="OutputKind.SendToken"/>.</param>
    /// <param name="nextBatch">When a streaming client is read next, or never.</param>
    public bool TryKeep(in Output token, Instant nextBatch)
    {
        if (!token.IsIdleToken || nextBatch.IsNever || !Until.IsNever) return false;
        token.Bytes.Span.CopyTo(_bytes);
        _length = token.Bytes.Length;
        _target = token.Node;
        Until = nextBatch;
        return true;
    }

    /// <summary>Releases the held token. The bytes are valid until the next <see cref="TryKeep"/>.</summary>
    public bool TryTake(out NodeId target, out ReadOnlySpan<byte> token)
    {
        target = _target;
        token = _bytes.AsSpan(0, _length);
        if (Until.IsNever) return false;
        Until = Instant.Never;
        return true;
    }
}
