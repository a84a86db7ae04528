using System.Net;

namespace Mainstay.Ring.Links;

/// <summary>
/// A destination address in the kernel's format, with its pending entries in a <see cref="SendQueue"/>.
/// </summary>
internal sealed class DatagramTarget
{
    public DatagramTarget(IPAddress address, int port)
    {
        var serialized = new IPEndPoint(address, port).Serialize();
        SocketAddress = GC.AllocateArray<byte>(serialized.Size, pinned: true);
        serialized.Buffer[..serialized.Size].CopyTo(SocketAddress);
    }

    /// <summary>The <c>sockaddr</c>, in memory that does not move.</summary>
    public byte[] SocketAddress { get; }

    /// <summary>First of the queue's entries for this target, -1 for none.</summary>
    public int First { get; set; } = -1;

    /// <summary>Last of the queue's entries for this target, -1 for none.</summary>
    public int Last { get; set; } = -1;

    /// <summary>The number of datagrams that the kernel refused. The code that reads this counter resets it.</summary>
    public int Failures { get; set; }
}
