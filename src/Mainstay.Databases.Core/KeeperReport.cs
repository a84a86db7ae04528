using Mainstay.Databases.Core.Hosting;

namespace Mainstay.Databases.Core;

/// <summary>What a node is doing with its copy.</summary>
public enum KeeperPhase
{
    /// <summary>The server does not run.</summary>
    Stopped,

    /// <summary>The server starts, or recovers from a crash.</summary>
    Starting,

    /// <summary>The server is read-only, and follows no primary.</summary>
    Waiting,

    /// <summary>The server is told to replicate from the primary.</summary>
    Following,

    /// <summary>The node holds an election.</summary>
    Promoting,

    /// <summary>The server accepts writes.</summary>
    Primary,

    /// <summary>The copy needs a rewind or a replacement, and waits for its turn.</summary>
    AwaitingRebuild,

    /// <summary>The node undoes changes that the primary lacks.</summary>
    Rewinding,

    /// <summary>The node copies the primary's data.</summary>
    Copying,

    /// <summary>The copy waits for an administrator's decision.</summary>
    Held,

    /// <summary>The server does not start, or does not answer.</summary>
    Failing,
}

/// <summary>What a keeper tells the other nodes. It changes rarely, because it travels as a node attribute.</summary>
public sealed record KeeperReport(KeeperPhase Phase)
{
    /// <summary>The node's promotion score; null if it must not be promoted.</summary>
    public int? Score { get; init; }

    /// <summary>The node's vote in an open election.</summary>
    public CopyVote? Vote { get; init; }

    /// <summary>The standbys that replicate from this primary.</summary>
    public IReadOnlyList<StandbyLag>? Standbys { get; init; }

    /// <summary>Why the node does not get on.</summary>
    public Message? Problem { get; init; }

    /// <summary>How much of a new copy has arrived.</summary>
    public int? Percent { get; init; }

    /// <summary>The size of a primary's data. It is there only while the primary is ready to be copied.</summary>
    public long? Bytes { get; init; }

    /// <summary>Where those bytes lie. Keepers of 0.4.0 do not tell that.</summary>
    public DataLayout? Layout { get; init; }

    /// <summary>How often the server has ended unexpectedly, with less than ten minutes between the ends.</summary>
    public int Crashes { get; init; }

    /// <summary>The last survey of the server; null if there is no recent one. Keepers of 0.4.0 make none.</summary>
    public ServerSurvey? Survey { get; init; }

    /// <summary>The addresses from which the node reaches the others, beside that of its first link; null from keepers of 0.4.0.</summary>
    public IReadOnlyList<string>? Origins { get; init; }

    /// <summary>The events of a primary of MariaDB or MySQL; null from keepers of 0.4.0.</summary>
    public EventSchedule? Events { get; init; }

    /// <summary>Whether the server could take part in an election.</summary>
    public bool CanVote() => Phase is KeeperPhase.Waiting or KeeperPhase.Following or KeeperPhase.Promoting;

    /// <summary>The lag of a standby; null if it does not replicate from this node.</summary>
    public StandbyLag? LagOf(string node) => Standbys?.FirstOrDefault(standby => standby.Node == node);
}

/// <summary>The position of a server that has stopped receiving.</summary>
/// <param name="Generation">The election.</param>
/// <param name="Position">All that the server has received.</param>
/// <param name="IsApplied">Whether it has also applied that.</param>
public sealed record CopyVote(long Generation, LogPosition Position, bool IsApplied)
{
    /// <summary>Whether the keeper of the recorded primary has watched the data since it was served, which rules out a restore.</summary>
    public bool IsWatched { get; init; }
}

/// <summary>What the next primary has to know about scheduled events, because replication does not carry it.</summary>
/// <param name="Runs">Whether the scheduler runs; null if that is as configured.</param>
/// <param name="Disabled">Short digests of the names of the disabled events; null if they are unknown or too many.</param>
public sealed record EventSchedule(bool? Runs, IReadOnlyList<string>? Disabled);

/// <summary>The age of the oldest change that a standby has not applied, rounded down.</summary>
public sealed record StandbyLag(string Node, int Seconds, bool HasCaughtUp);

/// <summary>The promotion scores. The scheduler promotes the node with the highest, unless constraints say otherwise.</summary>
public static class KeeperScores
{
    /// <summary>The node has the promoted role.</summary>
    public const int Promoted = 2000;

    /// <summary>The node is the recorded primary, so its promotion makes no other copy suspect.</summary>
    public const int RecordedPrimary = 1000;

    /// <summary>The node is the target of a switchover.</summary>
    public const int Successor = 500;

    /// <summary>The node is a member that has caught up.</summary>
    public const int CaughtUp = 100;

    /// <summary>The same, but the node would lack a slot or serve differently.</summary>
    public const int WithReservation = 50;

    /// <summary>The node is a member that may have to catch up during its promotion.</summary>
    public const int Behind = 10;
}
