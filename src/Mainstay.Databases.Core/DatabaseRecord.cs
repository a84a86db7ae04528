using System.Text.Json.Serialization;

namespace Mainstay.Databases.Core;

/// <summary>
/// What the cluster knows about the copies of one database. Every acknowledged commit is on the primary. If there are members, and
/// replication is synchronous, it is also on at least one of them.
/// </summary>
/// <param name="Format">The format of the record.</param>
/// <param name="Generation">Grows when an election opens and when it closes. A vote counts only for its generation.</param>
/// <param name="Primary">The last node that was allowed to accept writes.</param>
/// <param name="Members">The synchronous set. No other standby may acknowledge a commit or be promoted.</param>
/// <param name="Base">Changes that every primary must have. They identify the database.</param>
/// <param name="Suspects">The nodes that may have changes which a later primary lacks.</param>
/// <param name="Orders">The new copies that an administrator has asked for.</param>
public sealed record DatabaseRecord(
    int Format,
    long Generation,
    string Primary,
    IReadOnlyList<string> Members,
    LogPosition Base,
    IReadOnlyList<SuspectCopy> Suspects,
    IReadOnlyList<RebuildOrder> Orders)
{
    /// <summary>The format that this release reads and writes.</summary>
    public const int CurrentFormat = 1;

    /// <summary>Whether the members are merely within the limit of the lag.</summary>
    public bool IsAsynchronous { get; init; }

    /// <summary>The node that the manager is promoting; null unless an election is open.</summary>
    public string? Candidate { get; init; }

    /// <summary>The target of a switchover that has not reached its election.</summary>
    public string? Successor { get; init; }

    /// <summary>The one node that may replace its data now.</summary>
    public string? Rebuilding { get; init; }

    /// <summary>Whether the database is being given back. The primary then stays the same.</summary>
    public bool IsReleased { get; init; }

    /// <summary>Whether the first election is still to come, so that an administrator's own replicas may follow the primary.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsBeingAdopted { get; init; }

    /// <summary>The last order for a survey. It decides nothing about the copies.</summary>
    public Inquiry? Inquiry { get; init; }

    /// <summary>What the primary had on its disk a minute or two ago. It reveals a host that was turned back as a whole.</summary>
    public LogPosition? Served { get; init; }

    /// <summary>The number in the seal of the primary's data. It reveals such a host sooner, and whatever was written to it.</summary>
    public long? Seal { get; init; }

    /// <summary>Whether an administrator has accepted the replaced data of the primary, whose election is still to come.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsRestored { get; init; }

    /// <summary>The record of a database that has one copy so far.</summary>
    public static DatabaseRecord First(string primary) =>
        new(CurrentFormat, Generation: 1, primary, [], LogPosition.Empty, [], []) { IsBeingAdopted = true };

    /// <summary>Whether a node is in the synchronous set.</summary>
    public bool IsMember(string node) => Members.Contains(node, StringComparer.Ordinal);

    /// <summary>Whether a position has all that the primary is known to have had.</summary>
    public bool FitsPrimary(LogPosition position) => position.Contains(Base) && (Served is null || position.Contains(Served));

    /// <summary>The doubt about a node's copy, or null.</summary>
    public SuspectCopy? SuspectOf(string node) => Suspects.FirstOrDefault(suspect => suspect.Node == node);

    /// <summary>The order for a node, or null.</summary>
    public RebuildOrder? OrderOf(string node) => Orders.FirstOrDefault(order => order.Node == node);

    /// <summary>This record without a doubt, an order or a rebuild for a node.</summary>
    public DatabaseRecord Clear(string node) => this with
    {
        Suspects = [.. Suspects.Where(suspect => suspect.Node != node)],
        Orders = [.. Orders.Where(order => order.Node != node)],
        Rebuilding = Rebuilding == node ? null : Rebuilding,
    };

    /// <summary>Declares a copy the best one. Any other that has more keeps its data until an administrator decides.</summary>
    public DatabaseRecord Force(string primary, IEnumerable<string> nodes) => First(primary) with
    {
        Generation = Generation + 1,
        IsBeingAdopted = false,
        Suspects = [.. nodes.Where(node => node != primary).Select(node => new SuspectCopy(node, SurplusKind.Unknown))],
    };
}

/// <summary>What is known about the changes that a copy has beyond the primary. The later kinds call for more care.</summary>
public enum SurplusKind
{
    /// <summary>No client has seen them succeed.</summary>
    Unacknowledged,

    /// <summary>Asynchronous replication has lost them. The node keeps its old data beside a new copy.</summary>
    AcceptedLoss,

    /// <summary>Replication that nobody has observed can explain them. The node keeps its old data beside a new copy.</summary>
    Unobserved,

    /// <summary>Nothing is known, so an administrator has to decide.</summary>
    Unknown,
}

/// <summary>A copy that was not compared with a new primary.</summary>
public sealed record SuspectCopy(string Node, SurplusKind Surplus)
{
    /// <summary>What that primary had at its promotion. Its later changes can have the same numbers as the surplus.</summary>
    public LogPosition? Fork { get; init; }

    /// <summary>Whether the node was the primary before.</summary>
    public bool WasPrimary { get; init; }
}

/// <summary>An order for a new copy. Unless it discards the old data, that stays until an administrator removes it.</summary>
public sealed record RebuildOrder(string Node, bool Discards);
