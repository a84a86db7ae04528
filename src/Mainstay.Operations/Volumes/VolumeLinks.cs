using System.Net;
using Mainstay.Volumes.Core.Storage;

namespace Mainstay.Operations.Volumes;

/// <summary>Derives the addresses and the timeout of replication from the ring.</summary>
internal static class VolumeLinks
{
    private const long UsualTokenMs = 3000;
    private const long UsualCoefficientMs = 650;

    /// <summary>The addresses of two nodes, in their order.</summary>
    /// <exception cref="CommandFailure">A node has none on the link, or the two do not fit each other.</exception>
    public static (string First, string Second) Choose(CorosyncConf ring, VolumeRequest request, string first, string second)
    {
        var pairs = from own in AddressesOf(ring, request, first)
                    from other in AddressesOf(ring, request, second)
                    where own.AddressFamily == other.AddressFamily && !own.Equals(other)
                    select ($"{own}", $"{other}");
        return pairs.ToList() is [var pair, ..] ? pair : throw CommandFailure.Of(
            "volume-addresses-unfit",
            $"{first:node} and {second:peer} need two different addresses of one IP version: name them with --link NODE=ADDRESS,...");
    }

    /// <summary>The <c>peer_timeout</c> that fits the ring's token timeout.</summary>
    public static int PeerSeconds(CorosyncConf ring)
    {
        var coefficients = Math.Max(0, ring.Nodes.Count - 2) * Setting("token_coefficient", UsualCoefficientMs);
        return VolumeHostJudge.PeerSecondsFor(Setting("token", UsualTokenMs) + coefficients);

        long Setting(string key, long usual) => uint.TryParse(ring.Find("totem")?[key], out var value) ? value : usual;
    }

    private static List<IPAddress> AddressesOf(CorosyncConf ring, VolumeRequest request, string node)
    {
        var links = ring.Nodes.FirstOrDefault(entry => entry.NodeName == node)?.Addresses ?? [];
        var name = request.Addresses.Count > 0
            ? request.Addresses.GetValueOrDefault(node)
            : links.Where(link => link.Link == (request.Link ?? link.Link)).Select(link => link.Address).FirstOrDefault();
        var addresses = (name is null ? [] : HostAddresses.Resolve(name)).Where(IsUsable).ToList();
        return addresses.Count > 0 ? addresses : throw CommandFailure.Of(
            "volume-link-unknown",
            $"{node:node} has no usable address on that link: give --link the number of a link of the ring, or NODE=ADDRESS for both "
            + $"nodes");
    }

    private static bool IsUsable(IPAddress address) =>
        !IPAddress.IsLoopback(address) && !address.IsIPv6LinkLocal && address.GetAddressBytes().Any(part => part != 0);
}
