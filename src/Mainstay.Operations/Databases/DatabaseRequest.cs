using Mainstay.Databases.Core;

namespace Mainstay.Operations.Databases;

/// <summary>The choices for a new replicated database.</summary>
/// <param name="Name">Its name in the cluster.</param>
/// <param name="Source">The node whose running server is adopted.</param>
/// <param name="Address">The address of the primary, with an optional length of its prefix.</param>
/// <param name="Policy">How it replicates.</param>
public sealed record DatabaseRequest(string Name, string Source, string Address, DatabasePolicy Policy)
{
    /// <summary>The address for readers, or null.</summary>
    public string? ReadAddress { get; init; }

    /// <summary>The nodes that get a copy. An empty list means all.</summary>
    public IReadOnlyList<string> Nodes { get; init; } = [];

    /// <summary>The standbys whose own tables may be moved aside.</summary>
    public IReadOnlyList<string> Replaced { get; init; } = [];

    /// <summary>The data folder of the server, if the source runs several.</summary>
    public string? DataFolder { get; init; }

    /// <summary>The folder for new copies and replaced data, if it is not the usual one.</summary>
    public string? SpareFolder { get; init; }

    /// <summary>An option file on the source with the login of MySQL's or MariaDB's administrator.</summary>
    public string? LoginFile { get; init; }

    /// <summary>Whether tables that a failover can lose are accepted.</summary>
    public bool AcceptsUnsafeTables { get; init; }
}
