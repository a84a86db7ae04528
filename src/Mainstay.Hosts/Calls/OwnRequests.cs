using System.Text.Json.Nodes;
using Mainstay.Hosts.Backups;
using Mainstay.Hosts.Trust;

namespace Mainstay.Hosts.Calls;

/// <summary>The ends of a link, each as an address with a port.</summary>
/// <param name="Own">The end on the host that is asked.</param>
/// <param name="Peers">The ends on the other hosts.</param>
public sealed record ProbeRequest(string Own, IReadOnlyList<string> Peers);

/// <summary>One host's part in the trial of a TCP port.</summary>
/// <param name="Host">The host to connect to, or null to listen.</param>
/// <param name="Port">The port.</param>
/// <param name="Callers">The number of connections after which a listener ends.</param>
public sealed record PortProbeRequest(string? Host, int Port, int Callers)
{
    /// <summary>Whether a server may have the port on the loopback already. The listener then takes the other addresses.</summary>
    public bool SharesPort { get; init; }
}

/// <summary>What an inspection covers.</summary>
/// <param name="Devices">Which fence devices are checked: <c>none</c>, <c>due</c> or <c>all</c>.</param>
/// <param name="Agents">Agents to look for besides those of the configuration.</param>
public sealed record InspectionRequest(string Devices, IReadOnlyList<string> Agents)
{
    /// <summary>The ids of the fence devices that are left out, with commas between them; null for none.</summary>
    public string? Spared { get; init; }
}

/// <summary>What a report covers.</summary>
/// <param name="From">The beginning, as <c>mainstay report --from</c> takes it.</param>
/// <param name="To">The end, in the same form.</param>
/// <param name="KeepsSecrets">Whether passwords stay in the report.</param>
public sealed record ReportPartRequest(string From, string To, bool KeepsSecrets);

/// <summary>A file to write at an absolute path.</summary>
public sealed record FileUpload(string Path, UnixFileMode Mode, byte[] Content);

/// <summary>The acceptance of an invitation.</summary>
/// <param name="Invitation">The secret of the invitation.</param>
/// <param name="Guest">How the inviting host reaches the one that accepts. Without a token, it does not.</param>
public sealed record JoinRequest(string Invitation, KnownHost Guest);

/// <summary>The access book of a member.</summary>
/// <param name="Cluster">The name of its cluster. A host ignores the book of another cluster.</param>
/// <param name="Book">The entries. They stay JSON, because a host also passes on those of a later release.</param>
public sealed record AccessOffer(string? Cluster = null, JsonObject? Book = null);

/// <summary>What a member knows about the cluster's notifications.</summary>
/// <param name="Cluster">The name of its cluster.</param>
/// <param name="Node">The member.</param>
/// <param name="Ledger">The JSON of its ledger.</param>
public sealed record LedgerOffer(string Cluster, string Node, string Ledger);

/// <summary>The answer to a <see cref="LedgerOffer"/>.</summary>
/// <param name="Now">The host's clock, in milliseconds since 1970.</param>
/// <param name="State">The JSON of its state; null if it has run no round since its boot.</param>
public sealed record LedgerAnswer(long Now, string? State);

/// <summary>What an image holds besides the cluster's own files.</summary>
/// <param name="Programs">The agents and scripts that the cluster needs.</param>
/// <param name="Included">The files and folders that the administrator has named.</param>
public sealed record ImageRequest(IReadOnlyList<string> Programs, IReadOnlyList<string> Included);

/// <summary>What a restore writes.</summary>
/// <param name="Image">The files.</param>
/// <param name="Cib">The configuration, or null for a host that gets it from the running members.</param>
public sealed record RestoredFiles(HostImage Image, string? Cib);
