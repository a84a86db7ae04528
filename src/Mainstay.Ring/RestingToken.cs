using Mainstay.Totem;

namespace Mainstay.Ring;

/// <summary>
/// Keeps a token that nobody needs until the next messages of a streaming client are read. The daemons have real-time
/// priority, so a token that circles in the meantime takes the processors from that client. For the protocol, the rest
/// is a delay of the network, and it lasts no longer than <see cref="Libraries.StreamPacing.Pause"/>.
/// </summary>
internal sealed class RestingToken
{
    // A link sends only from memory that does not move.
    private readonly byte[] _bytes = GC.AllocateUninitializedArray<byte>(Limits.TokenSizeMax, pinned: true);
    private int _length;
    private NodeId _target;

    /// <summary>When the token has to go on. It is never while no token rests.</summary>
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

    /// <summary>Ends the rest. The bytes are valid until the next <see cref="TryKeep"/>.</summary>
    public bool TryTake(out NodeId target, out ReadOnlySpan<byte> token)
    {
        target = _target;
        token = _bytes.AsSpan(0, _length);
        if (Until.IsNever) return false;
        Until = Instant.Never;
        return true;
    }
}
