using System.Text.Json.Nodes;

namespace Mainstay.Hosts.Calls;

/// <summary>What a host reports about itself, also while it is in no cluster. Earlier releases send fewer members.</summary>
public sealed record HostDescription
{
    /// <summary>The version of Mainstay.</summary>
    public string? Version { get; init; }

    /// <summary>The host's own addresses.</summary>
    public IReadOnlyList<string> Addresses { get; set; } = [];

    /// <summary>The address of each name in the request. It is null for a name that does not resolve.</summary>
    public IReadOnlyDictionary<string, string?> Resolved { get; set; } = new Dictionary<string, string?>(StringComparer.Ordinal);

    /// <summary>Whether a manager has stored a configuration there.</summary>
    public bool HasCib { get; init; }

    /// <summary>Whether the host has no quorum device that reaches an arbiter.</summary>
    public bool ArbiterLost { get; init; }

    /// <summary>Whether /dev/watchdog exists. Only release 0.2.0 reads this.</summary>
    public bool HasWatchdog { get; init; }

    /// <summary>The SHA-256 digest of the ring's key, or null without a key.</summary>
    public string? Key { get; init; }

    /// <summary>Why the cluster's folders cannot be written, or null.</summary>
    public string? Disk { get; init; }

    /// <summary>What is wrong with the node agent's certificate, or null.</summary>
    public string? Certificate { get; init; }

    /// <summary>The host's clock, in seconds since 1970.</summary>
    public long Time { get; init; }
}

/// <summary>What a host lacks for an image.</summary>
public sealed record ImageGaps
{
    /// <summary>The packages that are not installed.</summary>
    public IReadOnlyList<string> Packages { get; set; } = [];

    /// <summary>The users and groups that do not exist.</summary>
    public IReadOnlyList<string> Owners { get; set; } = [];
}

/// <summary>The part of the JSON of <c>mainstay ring status</c> that other hosts use.</summary>
public sealed record RingSummary
{
    /// <summary>The id of the node that answers.</summary>
    public uint LocalNodeId { get; init; }

    /// <summary>The votes of the ring. It is null if no ring runs on the host.</summary>
    public RingSummaryVotes? Quorum { get; init; }

    /// <summary>The configured nodes.</summary>
    public IReadOnlyList<RingSummaryNode> Nodes { get; set; } = [];

    /// <summary>The links to the other nodes.</summary>
    public IReadOnlyList<RingSummaryLink> Links { get; set; } = [];

    /// <summary>The nodes that the ring does not let in for a while.</summary>
    public IReadOnlyList<RingSummaryHoldOut>? HeldOut { get; init; }

    /// <summary>The daemon's counters, which include the fingerprints of its settings.</summary>
    public IReadOnlyDictionary<string, long>? Counters { get; init; }
}

/// <summary>The votes of a ring.</summary>
/// <param name="Quorate">Whether it has quorum.</param>
/// <param name="Votes">The votes that are present, including those of a quorum device.</param>
/// <param name="Quorum">The votes that are needed.</param>
public sealed record RingSummaryVotes(bool Quorate, int Votes, int Quorum);

/// <summary>A configured node. It is online if it is a member of the ring.</summary>
public sealed record RingSummaryNode(uint Id, string Name, bool Online, int Votes);

/// <summary>A node that the ring holds out.</summary>
public sealed record RingSummaryHoldOut(uint Id);

/// <summary>A numbered link to another node.</summary>
public sealed record RingSummaryLink(string Node, int Link, bool Connected);

/// <summary>The answer to <c>cluster_stop</c> for a caller that sets <see cref="Parameter"/>.</summary>
/// <param name="Left">The unmanaged or blocked resources, which were not stopped.</param>
public sealed record StopAnswer(IReadOnlyList<string> Left)
{
    /// <summary>The parameter that asks for this answer. pcs does not set it, and gets a line of text.</summary>
    public const string Parameter = "list_left";

    /// <summary>Reads an answer. pcsd and earlier releases send a line of text, and name no resources.</summary>
    public static StopAnswer Read(string body) =>
        new(body.StartsWith('{') ? JsonReading.Parse(body, "response").TextsAt("left") : []);

    internal JsonObject ToJson() => new() { ["left"] = Left.ToJson() };
}
