using System.Net;
using System.Net.Sockets;

namespace Mainstay.Agents.Addresses;

/// <summary>Asks whether another host has taken an address that this host has lost. Only an Ethernet can be asked.</summary>
internal sealed class RivalQuestion : IDisposable
{
    public static readonly TimeSpan AnswerTime = TimeSpan.FromMilliseconds(200);

    private const int PacketsMax = 10_000;
    private const int AdvertisementLength = 24;

    private readonly IPAddress _address;
    private readonly ArpQuestion? _arp;
    private readonly Socket? _icmp;

    /// <exception cref="System.ComponentModel.Win32Exception">The question cannot be sent.</exception>
    /// <exception cref="SocketException">The answers cannot be received.</exception>
    public RivalQuestion(AddressPlace place)
    {
        _address = place.Address.Address;
        if (place.Link.EthernetAddress is null) return;
        if (_address.AddressFamily == AddressFamily.InterNetwork) _arp = new ArpQuestion([place]);
        else _icmp = Solicit(place);
    }

    /// <summary>Whether an ICMPv6 message says that its sender has an address.</summary>
    public static bool Advertises(ReadOnlySpan<byte> message, IPAddress address) =>
        message is [Announcement.Advertisement, ..] and { Length: >= AdvertisementLength }
        && message[8..AdvertisementLength].SequenceEqual(address.GetAddressBytes());

    /// <summary>Whether another host has answered so far.</summary>
    public bool IsAnswered()
    {
        if (_icmp is null) return _arp?.ReadRivals().Count > 0;
        Span<byte> message = stackalloc byte[AdvertisementLength];
        for (var count = 0; count < PacketsMax && SocketCalls.TryReceive(_icmp.SafeHandle, message) is >= 0 and var length; count++)
        {
            if (Advertises(message[..length], _address)) return true;
        }

        return false;
    }

    public void Dispose()
    {
        _arp?.Dispose();
        _icmp?.Dispose();
    }

    // A packet socket would also receive the host's other IPv6 traffic, which could push the answer out of its buffer.
    private static Socket Solicit(AddressPlace place)
    {
        var listener = new Socket(AddressFamily.InterNetworkV6, SocketType.Raw, ProtocolType.IcmpV6);
        try
        {
            using var sender = SocketCalls.Open(SocketCalls.PacketFamily);
            Announcement.Solicitation(place.Address.Address).Send(sender, place.Link.Index);
            return listener;
        }
        catch
        {
            listener.Dispose();
            throw;
        }
    }
}
