using Mainstay.Databases.Core.Hosting;

namespace Mainstay.Databases.Core;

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
