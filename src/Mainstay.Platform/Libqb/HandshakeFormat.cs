using System.Runtime.InteropServices;
using System.Text;

namespace Mainstay.Platform.Libqb;

/// <summary>The two messages that begin a connection of libqb (spec/client-libraries.md section 2.2).</summary>
public static class HandshakeFormat
{
    /// <summary>The size of a client's first message.</summary>
    public const int RequestSize = 24;

    /// <summary>libqb gives up if its first read is short, so the answer has to go out in one call.</summary>
    public const int AnswerSize = 12328;

    private const int HandshakeId = -1;
    private const int SizeOffset = 8;
    private const int WantedSizeOffset = 16;
    private const int ErrorOffset = 16;
    private const int TransportOffset = 24;
    private const int MessageSizeOffset = 28;
    private const int PathsOffset = 40;
    private const int PathFieldSize = 4096;
    private const int SharedMemory = 1;

    /// <summary>Whether a first message asks for a connection.</summary>
    public static bool IsRequest(ReadOnlySpan<byte> request) => MemoryMarshal.Read<int>(request) == HandshakeId;

    /// <summary>The size of the largest message that the client wants to exchange.</summary>
    public static int WantedMessageSize(ReadOnlySpan<byte> request) => MemoryMarshal.Read<int>(request[WantedSizeOffset..]);

    /// <summary>Writes the answer that gives a client the paths of its ring buffers.</summary>
    public static void WriteAcceptance(Span<byte> answer, SharedFolder folder, int messageSizeMax)
    {
        WriteHeader(answer, 0);
        MemoryMarshal.Write(answer[MessageSizeOffset..], messageSizeMax);
        var offset = PathsOffset;
        foreach (var ring in (ReadOnlySpan<SharedRing>)[folder.Requests, folder.Responses, folder.Events])
        {
            Encoding.UTF8.GetBytes(ring.Path, answer[offset..]);
            offset += PathFieldSize;
        }
    }

    /// <summary>Writes the answer that refuses a client with an errno.</summary>
    public static void WriteRefusal(Span<byte> answer, int error) => WriteHeader(answer, error);

    private static void WriteHeader(Span<byte> answer, int error)
    {
        answer.Clear();
        MemoryMarshal.Write(answer, HandshakeId);
        MemoryMarshal.Write(answer[SizeOffset..], AnswerSize);
        MemoryMarshal.Write(answer[ErrorOffset..], -error);
        MemoryMarshal.Write(answer[TransportOffset..], SharedMemory);
    }
}
