using System.Text.Json.Serialization;
using Mainstay.Api;

namespace Mainstay.Incidents;

/// <summary>One line of the store. It has one kind of content, and replaces an earlier entry with the same key.</summary>
public sealed record IncidentEntry(string Key)
{
    /// <summary>The key of the entry with the <see cref="Coverage"/>.</summary>
    public const string CoverageKey = "coverage";

    /// <summary>The end of a placement that still lasts.</summary>
    public const long Ongoing = long.MaxValue;

    /// <summary>How long the node's managers had run in all when this was written. Ages count in it, because clocks jump.</summary>
    public long RunningMs { get; init; }

    /// <summary>Who has observed which time.</summary>
    public IncidentCoverage? Coverage { get; init; }

    /// <summary>An incident.</summary>
    public IncidentView? Incident { get; init; }

    /// <summary>A bar of the time line.</summary>
    public PlacementSpan? Placement { get; init; }

    /// <summary>A time in which the node observed nothing.</summary>
    public UnrecordedSpan? Gap { get; init; }

    /// <summary>The services.</summary>
    public ServiceMap? Services { get; init; }

    /// <summary>Something that the store lacks.</summary>
    public IncidentLoss? Loss { get; init; }

    /// <summary>Whether the entry describes the present. Such an entry is never dropped.</summary>
    [JsonIgnore]
    public bool IsCurrent =>
        Coverage is not null || Services is not null || Incident is { State: IncidentStates.Open } || Placement is { To: Ongoing };

    /// <summary>The time of the entry by the wall clock.</summary>
    internal long Time => Incident?.Detected ?? Placement?.To ?? Gap?.To ?? Loss?.Until ?? 0;
}

/// <summary>The time that a store covers.</summary>
/// <param name="Run">Identifies the last period of unbroken observation.</param>
/// <param name="Cluster">The name of the cluster.</param>
/// <param name="Node">The node that has observed it.</param>
/// <param name="Since">The earliest time.</param>
/// <param name="LastSeen">The time of the last observation.</param>
public sealed record IncidentCoverage(string Run, string Cluster, string Node, long Since, long LastSeen)
{
    /// <summary>How often a manager notes that it still observes a quiet cluster.</summary>
    public const int RenewalMs = 120_000;
}

/// <summary>Says that entries up to a time may be missing.</summary>
/// <param name="Until">That time.</param>
/// <param name="Warning">The warning for the list of incidents; null if only the time line lacks entries.</param>
public sealed record IncidentLoss(long Until, Message? Warning = null);
