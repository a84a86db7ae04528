namespace Mainstay.Ring.Links;

/// <summary>The system calls for the kernel's tables of interfaces, addresses and neighbours (rtnetlink(7)).</summary>
internal static unsafe class RouteSocket
{
    /// <summary><c>AF_NETLINK</c>.</summary>
    public const int Family = 16;

    /// <summary>The size of a buffer that holds any answer.</summary>
    public const int ReadSize = 64 * 1024;

    /// <summary><c>NLM_F_REQUEST</c>.</summary>
    public const ushort RequestFlag = 0x1;

    private const ushort DumpFlag = 0x300;
    private const int TypeRaw = 3;
    private const int CloseOnExec = 0x80000;
    private const int ProtocolRoute = 0;
    private const int RequestSize = 20;

    /// <summary>Returns a new descriptor, or -1.</summary>
    public static int Open() => Native.OpenSocket(Family, TypeRaw | CloseOnExec, ProtocolRoute);

    /// <summary>Asks for all entries of a table.</summary>
    public static void AskForAll(int descriptor, ushort question)
    {
        var request = new byte[RequestSize];
        BitConverter.TryWriteBytes(request, RequestSize);
        BitConverter.TryWriteBytes(request.AsSpan(4), question);
        BitConverter.TryWriteBytes(request.AsSpan(6), (ushort)(RequestFlag | DumpFlag));
        Send(descriptor, request);
    }

    /// <summary>Sends a request. A request that fails has no answer.</summary>
    public static void Send(int descriptor, ReadOnlySpan<byte> request)
    {
        fixed (byte* bytes = request) _ = Native.Write(descriptor, bytes, (nuint)request.Length);
    }

    /// <summary>Reads without waiting, and returns the number of bytes or -1.</summary>
    public static int Receive(int descriptor, Span<byte> buffer)
    {
        fixed (byte* bytes = buffer)
        {
            return (int)Native.ReceiveFrom(descriptor, bytes, (nuint)buffer.Length, Native.MessageDontWait, null, null);
        }
    }
}
