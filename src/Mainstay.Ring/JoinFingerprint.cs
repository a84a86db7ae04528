using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using Mainstay.Knet;
using Mainstay.Ring.Core.Configuration;

namespace Mainstay.Ring;

/// <summary>
/// A short digest of the settings in which a node must agree with a ring to join it. The health check compares that of
/// the files with that of the running daemon.
/// </summary>
internal static class JoinFingerprint
{
    public static long Of(RingConfiguration configuration)
    {
        List<string> settings = [];
        foreach (var node in configuration.Nodes)
        {
            settings.AddRange(node.Links.Select(link => $"node {node.NodeId} {link.Link} {link.Address}"));
        }

        if (configuration.Knet is { } knet)
        {
            var crypto = knet.Settings.Crypto;
            settings.Add($"crypto {crypto.Cipher} {crypto.Hash} {Convert.ToBase64String(crypto.Key.Span)}");
            settings.AddRange(knet.Ports.Select(port => $"port {port.Key} {port.Value}"));
        }
        else
        {
            settings.Add($"port {configuration.Totem.Port} group {configuration.Multicast?.Group}");
        }

        var text = string.Join('\n', settings.Order(StringComparer.Ordinal));
        return BinaryPrimitives.ReadUInt32BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
    }

    /// <summary>The first 32 bits of the key's SHA-256 digest. It is null without a key, and for one that may have been cut.</summary>
    public static long? OfKey(RingConfiguration configuration) =>
        configuration.Knet?.Settings.Crypto.Key is { Length: > 0 and < KnetLimits.KeySizeMax } key
            ? BinaryPrimitives.ReadUInt32BigEndian(SHA256.HashData(key.Span))
            : null;
}
