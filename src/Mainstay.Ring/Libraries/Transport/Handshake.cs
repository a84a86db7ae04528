using Mainstay.Platform.Libqb;
using Mainstay.Totem;

namespace Mainstay.Ring.Libraries.Transport;

/// <summary>A client that has connected and has no rings yet (spec/client-libraries.md section 2.2).</summary>
internal sealed unsafe class Handshake(int socket, LibraryService service, Peer peer, Instant deadline)
{
    /// <summary>The size of the largest message, which all five libraries ask for.</summary>
    public const int MessageSizeMax = 1024 * 1024;

    private const int RequestSize = HandshakeFormat.RequestSize;
    private const int AnswerSize = HandshakeFormat.AnswerSize;

    private readonly byte[] _request = new byte[RequestSize];
    private int _received;

    public int Socket => socket;

    public LibraryService Service => service;

    public Peer Peer => peer;

    /// <summary>When the handshake times out.</summary>
    public Instant Deadline => deadline;

    public bool IsComplete => _received == RequestSize;

    /// <summary>Whether the client has hung up, or has sent something else than a handshake.</summary>
    public bool HasFailed { get; private set; }

    public void Receive()
    {
        // After its request a client only waits, so anything more means that it has gone.
        HasFailed |= IsComplete;
        if (HasFailed) return;
        nint count;
        fixed (byte* target = &_request[_received])
        {
            count = Native.ReceiveFrom(socket, target, (nuint)(RequestSize - _received), Native.MessageDontWait, null, null);
        }

        if (count > 0) _received += (int)count;
        else HasFailed = count == 0 || Native.LastError is not (Native.ErrorWouldBlock or Native.ErrorInterrupted);
        if (IsComplete) HasFailed = !HandshakeFormat.IsRequest(_request);
    }

    /// <summary>Accepts the client and sends it the names of its ring buffers.</summary>
    public bool TryAccept(SharedFolder folder)
    {
        Span<byte> answer = stackalloc byte[AnswerSize];
        HandshakeFormat.WriteAcceptance(answer, folder, MessageSizeMax);
        return TrySend(answer);
    }

    /// <summary>Sends an errno if the client waits for an answer, and closes the socket.</summary>
    public void Refuse(int error)
    {
        if (IsComplete && !HasFailed)
        {
            Span<byte> answer = stackalloc byte[AnswerSize];
            HandshakeFormat.WriteRefusal(answer, error);
            TrySend(answer);
        }

        _ = Native.Close(socket);
    }

    private bool TrySend(ReadOnlySpan<byte> answer)
    {
        fixed (byte* bytes = answer)
        {
            return Native.SendTo(socket, bytes, AnswerSize, Native.MessageDontWait | Native.MessageNoSignal, null, 0) == AnswerSize;
        }
    }
}
