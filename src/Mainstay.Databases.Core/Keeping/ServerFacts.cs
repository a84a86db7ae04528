namespace Mainstay.Databases.Core.Keeping;

/// <summary>How a database server responds.</summary>
public enum ServerState
{
    /// <summary>It has no process.</summary>
    Stopped,

    /// <summary>It does not accept sessions yet.</summary>
    Starting,

    /// <summary>It answers, but refuses the keeper's login or query. It may well serve its clients.</summary>
    Refusing,

    /// <summary>It does not answer.</summary>
    Silent,

    /// <summary>It refuses writes.</summary>
    ReadOnly,

    /// <summary>It accepts writes.</summary>
    Writable,
}

/// <summary>Why replication has stopped by itself.</summary>
public enum ReplicationFault
{
    /// <summary>No fault is known.</summary>
    None,

    /// <summary>The source no longer has the log that the server needs.</summary>
    LogGone,

    /// <summary>The server cannot apply a change.</summary>
    CannotApply,
}

/// <summary>One observation of a server, in terms that all engines share.</summary>
public sealed record ServerFacts(ServerState State)
{
    /// <summary>The changes in its data. On a primary, they include waiting commits, and are read after <see cref="Rule"/>.</summary>
    public LogPosition Applied { get; init; } = LogPosition.Empty;

    /// <summary>At least all changes on its disk; null while that is unknown. It is read after <see cref="Source"/>.</summary>
    public LogPosition? Received { get; init; }

    /// <summary>The server from which it may receive changes; null once its receiver has ended.</summary>
    public ReplicationSource? Source { get; init; }

    /// <summary>Whether it is connected to its source.</summary>
    public bool IsReceiving { get; init; }

    /// <summary>Whether its process has logged a commit. Only MariaDB tells that, and only while no source is configured.</summary>
    public bool HasCommittedSinceStart { get; init; }

    /// <summary>Whether a privileged client can write on a standby of this engine without a trace in its position.</summary>
    public bool CanHideWrites { get; init; }

    /// <summary>Whether such a server proves that no client has written since its start. It does so only without a source.</summary>
    public bool IsUnwrittenSinceStart { get; init; }

    /// <summary>Whether a start of this engine can drop commits, so that a local write then takes the number of one of them.</summary>
    public bool CanReuseNumbers { get; init; }

    /// <summary>Whether the primary's log was reset, as by RESET MASTER, and no step has recorded that. Null if nobody can do it.</summary>
    public bool? IsLogReset { get; init; }

    /// <summary>Why replication has stopped.</summary>
    public ReplicationFault Fault { get; init; }

    /// <summary>The server's own words about its latest trouble.</summary>
    public string Error { get; init; } = "";

    /// <summary>The rule that a primary has now.</summary>
    public CommitRule Rule { get; init; } = new(Waits: false, Standbys: null);

    /// <summary>Whether all processes of a primary obey its rule, and no requested checkpoint is running.</summary>
    public bool IsSettled { get; init; }

    /// <summary>Whether a replica outside the cluster can acknowledge the commits of a primary.</summary>
    public bool HasForeignAcknowledger { get; init; }

    /// <summary>The standbys that are connected to a primary.</summary>
    public IReadOnlyList<StandbyLink> Links { get; init; } = [];

    /// <summary>Whether it runs without the keeper's settings.</summary>
    public bool IsForeign { get; init; }

    /// <summary>Whether it has ended with an orderly shutdown since the last observation.</summary>
    public bool WasShutDown { get; init; }

    /// <summary>Whether a standby applies nothing more until it is restarted, because the primary has raised a limit.</summary>
    public bool AwaitsRestart { get; init; }

    /// <summary>Whether the disk of its data is full.</summary>
    public bool IsDiskFull { get; init; }

    /// <summary>Whether it has stopped receiving, and has applied all that it has.</summary>
    public bool IsDrained => Source is null && Received is not null && Applied.Contains(Received);
}

/// <summary>The node that a server replicates from. A candidate that fetches changes from another standby acknowledges nothing.</summary>
public sealed record ReplicationSource(string Node, bool Acknowledges);

/// <summary>A connected standby. Its progress is a number that changes whenever it receives something.</summary>
public sealed record StandbyLink(string Node, LogPosition Stored, LogPosition Applied, ulong Progress);

/// <summary>Whether a commit waits for one of some standbys.</summary>
/// <param name="Waits">Whether it waits. Without a standby, it then waits for good.</param>
/// <param name="Standbys">The standbys that can acknowledge. Null if a server that does not wait keeps no list.</param>
public sealed record CommitRule(bool Waits, IReadOnlyList<string>? Standbys)
{
    /// <summary>Whether a server with this rule needs no change.</summary>
    public bool Fulfils(CommitRule wanted) =>
        Waits == wanted.Waits && (Standbys is null || NodeLists.AreEqual(Standbys, wanted.Standbys ?? []));
}

/// <summary>Compares lists of node names as sets.</summary>
internal static class NodeLists
{
    public static bool AreEqual(IReadOnlyList<string> first, IReadOnlyList<string> second) =>
        first.Count == second.Count && Includes(first, second);

    public static bool Includes(IReadOnlyList<string> outer, IEnumerable<string> inner) =>
        inner.All(node => outer.Contains(node, StringComparer.Ordinal));
}
