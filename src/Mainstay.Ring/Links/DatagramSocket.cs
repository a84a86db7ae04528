using System.Net;
using System.Net.Sockets;
using Mainstay.Knet;

namespace Mainstay.Ring.Links;

/// <summary>A bound UDP socket, read and written by system calls that allocate nothing.</summary>
internal sealed unsafe class DatagramSocket : IDisposable
{
    private const int Flags = Native.MessageDontWait | Native.MessageNoSignal;

    // This stays null for a socket that only sends.
    private ReceiveBatch? _received;
    private bool _tellsEnd;

    /// <summary>Opens and binds.</summary>
    /// <param name="local">Address to bind; decides the family.</param>
    /// <param name="port">Port to bind, 0 for one of the kernel's choice.</param>
    /// <param name="bufferSize">Wanted size of the kernel's buffers, in bytes.</param>
    /// <param name="prepare">Sets further options before the socket is bound.</param>
    /// <exception cref="SocketException">The port is taken, or the address is not of this host.</exception>
    public DatagramSocket(IPAddress local, int port, int bufferSize, Action<DatagramSocket>? prepare = null)
    {
        IsIpv6 = local.AddressFamily == AddressFamily.InterNetworkV6;
        Socket = new Socket(local.AddressFamily, SocketType.Dgram, ProtocolType.Udp);
        try
        {
            if (IsIpv6) Socket.DualMode = false;
            Descriptor = (int)Socket.Handle;
            prepare?.Invoke(this);
            Enlarge(bufferSize, Native.SocketReceiveBufferForce, Native.SocketReceiveBuffer);
            Enlarge(bufferSize, Native.SocketSendBufferForce, Native.SocketSendBuffer);
            Socket.Bind(new IPEndPoint(local, port));
            Queue = new SendQueue(Descriptor);
        }
        catch
        {
            Socket.Dispose();
            throw;
        }
    }

    public Socket Socket { get; }

    public int Descriptor { get; }

    public bool IsIpv6 { get; }

    /// <summary>The class that the network gives to the packets. With 0, the socket keeps its usual mark.</summary>
    public int Dscp
    {
        get;
        init
        {
            field = value;
            if (value == 0) return;

            // The two lowest bits of the field belong to ECN.
            Set(IsIpv6 ? Native.Ipv6Level : Native.Ipv4Level, IsIpv6 ? Native.Ipv6TrafficClass : Native.Ipv4TypeOfService, value << 2);

            // Linux derives the priority in its own queues from the field, and would put some classes behind ordinary traffic.
            Set(Native.SocketLevel, Native.SocketPriority, Native.PriorityInteractive);
        }
    }

    /// <summary>Datagrams to be sent together.</summary>
    public SendQueue Queue { get; }

    /// <summary>
    /// Whether datagrams are buffered that <see cref="TryReceive"/> has not returned yet. Polling does not report them.
    /// </summary>
    public bool HasRest => _received is { HasRest: true };

    /// <summary>Port of the sender of the last datagram.</summary>
    public int SourcePort => _received?.SourcePort ?? 0;

    /// <summary>Sets a socket option. Returns whether the kernel accepted it.</summary>
    public bool Set(int level, int name, int value) => Native.SetOption(Descriptor, level, name, &value, sizeof(int)) == 0;

    /// <summary>
    /// Gets the next datagram, or returns false if there is none. The caller may modify it. It is valid until the next
    /// call.
    /// </summary>
    public bool TryReceive(out Span<byte> datagram, out LinkAddress source)
    {
        _received ??= BeginToReceive();
        if (_received.TryTake(out datagram, out source)) return true;
        if (_tellsEnd)
        {
            _tellsEnd = false;
            return false;
        }

        if (_received.Fill(Descriptor) != 0) return false;

        // A short batch has drained the socket. Reading again would find token after token, so other work gets its turn
        // first.
        _tellsEnd = _received.IsShort;
        return _received.TryTake(out datagram, out source);
    }

    /// <summary>Sends one datagram at once; 0, or the kernel's error number.</summary>
    public int Send(ReadOnlySpan<byte> datagram, DatagramTarget target)
    {
        fixed (byte* bytes = datagram)
        fixed (byte* address = target.SocketAddress)
        {
            var size = (uint)target.SocketAddress.Length;
            var sent = Native.SendTo(Descriptor, bytes, (nuint)datagram.Length, Flags, address, size);
            return sent < 0 ? Native.LastError : 0;
        }
    }

    public void Dispose()
    {
        Socket.Dispose();
        Queue.Dispose();
        _received?.Dispose();
    }

    private ReceiveBatch BeginToReceive()
    {
        // Kernels before 5.0 lack UDP_GRO and deliver datagrams one by one.
        Set(Native.UdpLevel, Native.UdpReceiveOffload, 1);
        return new ReceiveBatch();
    }

    // Without the privilege to force the size, the kernel caps it at its limit.
    private void Enlarge(int size, int force, int plain)
    {
        if (!Set(Native.SocketLevel, force, size)) Set(Native.SocketLevel, plain, size);
    }
}
