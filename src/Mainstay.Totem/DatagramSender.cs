using Mainstay.Totem.Wire;

namespace Mainstay.Totem;

/// <summary>Reads the sender from a datagram, for transports that do not identify the sender (udp, udpu).</summary>
public static class DatagramSender
{
    /// <summary>
    /// Returns the sender that the header names. Returns no node for an unreadable datagram. It also returns no node
    /// for a data message, because any member may retransmit it.
    /// </summary>
    /// <param name="datagram">A Totem packet, unchecked.</param>
    public static NodeId Of(ReadOnlySpan<byte> datagram)
    {
        if (!PacketHeader.TryRead(datagram, out var header) || header.Type == PacketType.Message)
        {
            return NodeId.None;
        }

        // A leave message names its sender in the body, not in the header.
        return header.Type == PacketType.Join && JoinPacket.TryRead(datagram, header, out var join) ? join.Sender : header.Sender;
    }
}
