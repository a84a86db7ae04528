using System.Globalization;
using System.Security.Cryptography;

namespace Mainstay.Operations.Quorum;

/// <summary>Short digests of what a ring daemon runs with. Corosync and earlier releases do not report both.</summary>
/// <param name="Settings">The digest of the nodes, addresses, ports and key, in which all members must agree.</param>
/// <param name="Key">The first 32 bits of the key's SHA-256 digest.</param>
public readonly record struct RingFingerprints(long? Settings, long? Key)
{
    /// <summary>Takes them from the daemon's counters.</summary>
    public static RingFingerprints Of(IReadOnlyDictionary<string, long>? counters)
    {
        return new RingFingerprints(Find("config.fingerprint"), Find("config.key_fingerprint"));

        long? Find(string name) => counters is not null && counters.TryGetValue(name, out var value) ? value : null;
    }

    /// <summary>The digest of this host's key file, in the form in which hosts report it. It is null without the file.</summary>
    public static string? DigestOfKeyFile(HostPaths paths) =>
        HostFile.Read(paths.RingKey) is { } key ? Convert.ToHexStringLower(SHA256.HashData(key)) : null;

    /// <summary>Whether corosync.conf takes the key from the usual file.</summary>
    public static bool UsesKeyFile(CorosyncConf conf, HostPaths paths) =>
        conf.Find("totem") is { } totem && totem["key"] is null && (totem["keyfile"] ?? paths.RingKey) == paths.RingKey;

    /// <summary>Whether the daemon is known to run with another key than the one that has this digest.</summary>
    public bool HasOtherKeyThan(string? digest) => Key is { } key
        && digest is not null
        && !digest.StartsWith(key.ToString("x8", CultureInfo.InvariantCulture), StringComparison.Ordinal);
}
