using System.Text.Json.Serialization;

namespace Mainstay.Client;

/// <summary>What to do with the configuration (spec/manager.md section 2); the names are those of <c>cibadmin</c>.</summary>
public enum CibOperation
{
    /// <summary>Adds an element that must not exist yet.</summary>
    Create,

    /// <summary>Merges into an existing element.</summary>
    Modify,

    /// <summary>Removes an element; it need not exist.</summary>
    Delete,

    /// <summary>Replaces the document, a section or the match of an XPath.</summary>
    Replace,

    /// <summary>Applies a patchset (format 2).</summary>
    Patch,

    /// <summary>Increments the epoch.</summary>
    Bump,

    /// <summary>Empties configuration and status.</summary>
    Erase,

    /// <summary>Upgrades the schema to the newest one.</summary>
    Upgrade,
}

/// <summary>One change of the configuration. It is acknowledged when members with a quorum of votes have it on disk.</summary>
public sealed record CibOperationRequest
{
    /// <summary>The operation.</summary>
    public required CibOperation Operation { get; init; }

    /// <summary>Section name (<c>resources</c>, <c>constraints</c>, <c>status</c> ...); null for the whole document.</summary>
    public string? Scope { get; init; }

    /// <summary>XPath of the element instead of a scope.</summary>
    public string? XPath { get; init; }

    /// <summary>The element, document or patchset; null for operations without input.</summary>
    public string? Xml { get; init; }

    /// <summary>User to act as, for access control; honoured for root and hacluster only. Null: the caller.</summary>
    public string? User { get; init; }

    /// <summary>
    /// Version (<c>admin_epoch.epoch.num_updates</c>) the caller has read. The manager refuses (exit code 103) when a configuration change
    /// came in between: admin_epoch and epoch must still be the same; num_updates may have moved. Null: no check.
    /// </summary>
    public string? IfVersion { get; init; }

    /// <summary>For <see cref="CibOperation.Modify"/>: creates what does not exist.</summary>
    public bool AllowCreate { get; init; }

    /// <summary>For <see cref="CibOperation.Delete"/> with an XPath: removes all matches, not only the first.</summary>
    public bool All { get; init; }

    /// <summary>Processes the request completely but changes nothing.</summary>
    public bool DryRun { get; init; }

    /// <summary>
    /// For agents, which have a timeout. After a split of two nodes, the answer does not wait until the other node is fenced. The
    /// change is then dropped if this node is fenced instead.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsUrgent { get; init; }

    /// <summary>Name of the program, recorded as <c>update-client</c>.</summary>
    public string Client { get; init; } = "mainstay";
}

/// <summary>The result of an accepted operation.</summary>
/// <param name="Version">New version, <c>admin_epoch.epoch.num_updates</c>.</param>
/// <param name="Changed">False when the document was left as it is.</param>
public sealed record CibOperationResult(string Version, bool Changed)
{
    /// <summary>Values that the change has brought and that will have no effect; null where there are none.</summary>
    public IReadOnlyList<ManagerProblem>? Warnings { get; init; }
}

/// <summary>A revision of the configuration in the history that every node keeps on disk.</summary>
/// <param name="Number">Number of the file, ascending.</param>
/// <param name="Version">Version triple.</param>
/// <param name="Written">When the change was made (seconds since the epoch).</param>
/// <param name="Origin">Node that the change came from.</param>
/// <param name="Client">Program that made it.</param>
/// <param name="User">User that made it; empty where unknown.</param>
public sealed record CibRevision(long Number, string Version, long Written, string Origin, string Client, string User)
{
    /// <summary>Whether access control lists may hide parts of the revision from the caller.</summary>
    public bool IsFiltered { get; init; }

    /// <summary>Whether the cluster has gone on without this revision.</summary>
    public bool IsDropped { get; init; }
}

/// <summary>Committed changes that a node had to give up, because the cluster has gone on without them.</summary>
/// <param name="Name">Its name in the history.</param>
/// <param name="Node">The node that keeps the dropped revisions.</param>
/// <param name="Common">The last revision before the dropped ones, such as <c>0.30</c>.</param>
/// <param name="Last">The last dropped revision.</param>
/// <param name="Time">When the node gave them up (seconds since the epoch).</param>
public sealed record ConfigurationFork(string Name, string Node, string Common, string Last, long Time)
{
    /// <summary>What the name of every fork begins with.</summary>
    public const string Prefix = "fork-";

    /// <summary>The <see cref="CibRevision.Number"/> of <see cref="Common"/>; null unless the answering node keeps it.</summary>
    public long? CommonNumber { get; init; }

    /// <summary>The <see cref="CibRevision.Number"/> of <see cref="Last"/>; null unless the answering node keeps it.</summary>
    public long? LastNumber { get; init; }

    /// <summary>Whether the changes were brought back or dismissed.</summary>
    public bool IsSettled { get; init; }
}
