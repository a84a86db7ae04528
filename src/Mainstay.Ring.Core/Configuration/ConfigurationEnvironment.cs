using System.Net;

namespace Mainstay.Ring.Core.Configuration;

/// <summary>The result of reading a key file.</summary>
/// <param name="Content">The bytes read from the start of the file.</param>
/// <param name="Problem">
/// Why the file is unusable, worded to follow a colon, or <see langword="null"/> on success.
/// </param>
public readonly record struct KeyFile(ReadOnlyMemory<byte> Content, string? Problem);

/// <summary>
/// The facts about the host that are needed to interpret a configuration file. The daemon or a test supplies them.
/// </summary>
public sealed record ConfigurationEnvironment
{
    /// <summary>The host name as <c>uname</c> reports it.</summary>
    public required string HostName { get; init; }

    /// <summary>Addresses of the host's interfaces.</summary>
    public required IReadOnlyList<IPAddress> LocalAddresses { get; init; }

    /// <summary>Resolves a host name, or returns an empty list. It is not called for literal addresses.</summary>
    public required Func<string, IReadOnlyList<IPAddress>> Resolve { get; init; }

    /// <summary>
    /// Reads up to 4097 bytes of a key file. Only 4096 are used, and the extra byte reveals a longer file.
    /// </summary>
    public required Func<string, KeyFile> ReadKeyFile { get; init; }

    /// <summary>Returns the numeric id for a kind (<c>uid</c> or <c>gid</c>) and a name or number.</summary>
    public Func<string, string, uint?>? ResolveIdentity { get; init; }

    /// <summary>
    /// Path and bytes of each file of the folder <c>uidgid.d</c> beside the configuration file, in order of names (spec/corosync-conf.md
    /// section 1).
    /// </summary>
    public IReadOnlyList<KeyValuePair<string, ReadOnlyMemory<byte>>> IdentityFiles { get; init; } = [];

    /// <summary>Selects the local node by name if addresses are ambiguous, as with several nodes on one host.</summary>
    public string? NodeName { get; init; }

    /// <summary>Selects the local node by id if addresses are ambiguous.</summary>
    public uint? NodeId { get; init; }

    /// <summary>
    /// The running configuration during a reload. A setting that cannot change at run time keeps its value, with a
    /// warning (spec/corosync-conf.md section 7).
    /// </summary>
    public RingConfiguration? Running { get; init; }
}
