using System.Net;

namespace Mainstay.Agents.Addresses;

/// <summary>Finds other hosts on the Ethernet that answer for IPv4 addresses of this host.</summary>
public static class AddressRivals
{
    internal const int ArpLength = 28;
    private const byte Reply = 2;

    /// <summary>The MAC addresses of the other hosts, by IP address. Addresses that this host does not have are left out.</summary>
    /// <exception cref="System.ComponentModel.Win32Exception">This user may not send such packets.</exception>
    public static ILookup<IPAddress, string> Find(IReadOnlyCollection<IPAddress> addresses, CancellationToken cancellationToken)
    {
        using var network = new HostNetwork();
        var places = (
            from held in network.AddressesLike(IPAddress.Any)
            where addresses.Contains(held.Address)
            let link = network.FindLink(held.LinkIndex)
            where link is { EthernetAddress: not null, HasCarrier: true }
            select new AddressPlace(held, link)).ToList();
        if (places.Count == 0) return Judge([], [], [with(StringComparer.Ordinal)]);
        using var question = new ArpQuestion(places);
        new Waiter(TimeProvider.System, cancellationToken).Pause(RivalQuestion.AnswerTime);
        return question.ReadRivals();
    }

    /// <summary>Leaves out this host's other interfaces, and a proxy, which also answers for the address of the network.</summary>
    internal static ILookup<IPAddress, string> Judge(List<HostAddress> held, List<byte[]> packets, HashSet<string> ownMacs)
    {
        var answers = packets.Where(packet => packet is [0, 1, 8, 0, 6, 4, 0, Reply, ..] and { Length: >= ArpLength })
            .ToLookup(packet => new IPAddress(packet.AsSpan(14, 4)), packet => Print(packet[8..14]));
        var rivals =
            from address in held
            let proxies = ControlOf(address) is { } control ? answers[control] : []
            from mac in answers[address.Address].Except(proxies.Concat(ownMacs), StringComparer.Ordinal)
            select (address.Address, Mac: mac);
        return rivals.ToLookup(rival => rival.Address, rival => rival.Mac);
    }

    internal static IPAddress? ControlOf(HostAddress held) => held.PrefixLength < 31 ? held.FirstOfNetwork() : null;

    internal static string Print(byte[] mac) => string.Join(':', Convert.ToHexStringLower(mac).Chunk(2).Select(pair => new string(pair)));
}
