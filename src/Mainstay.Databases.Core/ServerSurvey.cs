using System.Text.Json.Serialization;

namespace Mainstay.Databases.Core;

/// <summary>What a <see cref="ServerConcern"/> costs. Reports carry the names, so they must never change.</summary>
public enum ConcernKind
{
    /// <summary>The server could not be surveyed, so nothing is known about the other kinds.</summary>
    Unwatched,

    /// <summary>A failover or a switchover can lose acknowledged commits.</summary>
    LosesCommits,

    /// <summary>Some tables are not replicated, or do not survive a crash. An administrator can accept that.</summary>
    UnsafeTables,

    /// <summary>A standby would serve differently than the primary, because of a setting, a library or a collation.</summary>
    ServesDifferently,

    /// <summary>The archive of the log fails, or would get a hole.</summary>
    Archive,

    /// <summary>A replication slot would not survive a failover.</summary>
    Slot,

    /// <summary>An automatic copy has kept old data, which takes room until an administrator removes it. It hinders no failover.</summary>
    KeptData,

    /// <summary>An account can write on a standby, which holds that copy.</summary>
    Access,

    /// <summary>A tablespace or a port is not where the cluster needs it. It hinders no failover.</summary>
    Layout,
}

/// <summary>Something that an administrator should know about one server.</summary>
/// <param name="Kind">What it costs.</param>
/// <param name="Text">The cause and its remedy. It continues a sentence about the node, and has no secret.</param>
public sealed record ServerConcern(ConcernKind Kind, Message Text);

/// <summary>How many bytes of the primary's log a standby has not applied.</summary>
public sealed record StandbyBacklog(string Node, long Bytes);

/// <summary>A command's order that all keepers survey their servers now.</summary>
/// <param name="Round">A number that no earlier order has had.</param>
/// <param name="Reloading">The nodes whose servers read their files first.</param>
public sealed record Inquiry(long Round, IReadOnlyList<string> Reloading);

/// <summary>
/// What a keeper has found in its regular look at all that an administrator can change (docs/internals/databases.md). It travels in the
/// keeper's report, so it must be small, and equal as long as nothing has changed.
/// </summary>
public sealed record ServerSurvey(IReadOnlyList<ServerConcern> Concerns)
{
    /// <summary>The settings that only a restart puts into force; null if there are none.</summary>
    public IReadOnlyList<string>? PendingSettings { get; init; }

    /// <summary>Whether a package has replaced the program that the server runs.</summary>
    public bool RunsOldProgram { get; init; }

    /// <summary>Why the server would not start with its present settings, unless a keeper helps it. A concern says the same.</summary>
    public Message? StartObstacle { get; init; }

    /// <summary>PostgreSQL's timeline.</summary>
    public uint? Timeline { get; init; }

    /// <summary>Whether a standby has copies of logical slots. Only a physical slot on the primary lets it drop them.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasSlotCopies { get; init; }

    /// <summary>The backlogs that this node knows: those of its standbys, or its own.</summary>
    public IReadOnlyList<StandbyBacklog>? Backlogs { get; init; }

    /// <summary>The last <see cref="Inquiry"/> that the keeper has carried out.</summary>
    public long? Round { get; init; }

    /// <summary>Why the server has not read its files for that inquiry.</summary>
    public Message? ReloadFailure { get; init; }

    /// <summary>The survey of a server that could not be asked.</summary>
    public static ServerSurvey Failed(Message reason) => new([new ServerConcern(ConcernKind.Unwatched, reason)]);

    /// <summary>Whether clients would miss something if this standby took over.</summary>
    public bool HasReservation() => Concerns.Any(concern => concern.Kind is ConcernKind.Slot or ConcernKind.ServesDifferently);

    /// <summary>Whether this standby may lack rows that its position counts.</summary>
    public bool MayLackRows() => Concerns.Any(concern => concern.Kind is ConcernKind.UnsafeTables or ConcernKind.LosesCommits);

    /// <summary>Whether the server has to be restarted.</summary>
    public bool NeedsRestart() => RunsOldProgram || PendingSettings is [_, ..];
}
