using Mainstay.Knet;
using Mainstay.Totem;

namespace Mainstay.Ring.Links;

/// <summary>
/// Detects packets from another host that uses this node's id. They are dropped, and each source address is logged
/// once. This is for the transports udpu and udp, because knet has its own check.
/// </summary>
internal sealed class OwnIdWatch(uint self, LinkAddress address, RingLog log)
{
    /// <summary>Limits the logged addresses, so that forged packets cannot fill the log.</summary>
    private const int LoggedSourcesMax = 16;

    private readonly HashSet<LinkAddress> _told = [];

    /// <summary>Packets dropped.</summary>
    public long Dropped { get; private set; }

    /// <summary>Whether a packet carries this node's id but comes from another address.</summary>
    public bool Refuses(ReadOnlySpan<byte> datagram, LinkAddress source)
    {
        if (source == address || DatagramSender.Of(datagram).Value != self) return false;
        Dropped++;
        if (_told.Count < LoggedSourcesMax && _told.Add(source))
        {
            log.Error($"{source} uses this node's id {self}: its packets are dropped; give every node its own nodeid");
        }

        return true;
    }
}
