using System.Runtime.InteropServices;
using System.Text;
using Mainstay.Totem;

namespace Mainstay.Ring.Libraries.Transport;

/// <summary>A client that has connected and has no rings yet (spec/client-libraries.md section 2.2).</summary>
internal sealed unsafe class Handshake(int socket, LibraryService service, Peer peer, Instant deadline)
{
    /// <summary>The size of the largest message, which all five libraries ask for.</summary>
    public const int MessageSizeMax = 1024 * 1024;

    private const int RequestSize = 24;
    private const int AnswerSize = 12328;
    private const int PathFieldSize = 4096;
    private const int SharedMemory = 1;

    private readonly byte[] _request = new byte[RequestSize];
    private int _received;

    public int Socket => socket;

    public LibraryService Service => service;

    public Peer Peer => peer;

    /// <summary>When the client is given up.</summary>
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
        if (IsComplete) HasFailed = MemoryMarshal.Read<int>(_request) != -1;
    }

    /// <summary>Tells the client its rings.</summary>
    public bool TryAccept(SharedFolder folder) => TryAnswer(0, [folder.Requests, folder.Responses, folder.Events]);

    /// <summary>Tells the client an errno if it waits for an answer, and closes the socket.</summary>
    public void Refuse(int error)
    {
        if (IsComplete && !HasFailed) TryAnswer(error, []);
        _ = Native.Close(socket);
    }

    private bool TryAnswer(int error, ReadOnlySpan<SharedRing> rings)
    {
        Span<byte> answer = stackalloc byte[AnswerSize];
        answer.Clear();
        MemoryMarshal.Write(answer, -1);
        MemoryMarshal.Write(answer[8..], AnswerSize);
        MemoryMarshal.Write(answer[16..], -error);
        MemoryMarshal.Write(answer[24..], SharedMemory);
        MemoryMarshal.Write(answer[28..], MessageSizeMax);
        for (var i = 0; i < rings.Length; i++)
        {
            Encoding.UTF8.GetBytes(rings[i].Path, answer[(40 + (i * PathFieldSize))..]);
        }

        // libqb gives up if its first read is short, so the answer goes out in one call.
        fixed (byte* bytes = answer)
        {
            return Native.SendTo(socket, bytes, AnswerSize, Native.MessageDontWait | Native.MessageNoSignal, null, 0) == AnswerSize;
        }
    }
}
