using Mainstay.Scheduler;

namespace Mainstay.Operations.Health.Readiness;

/// <summary>What an issue means.</summary>
public enum ReadinessIssueKind
{
    /// <summary>The start would fail.</summary>
    Defect,

    /// <summary>The start may succeed, but clients would not get the same service.</summary>
    Unfit,

    /// <summary>The node differs from one on which the service works.</summary>
    Difference,

    /// <summary>The node starts the service at boot.</summary>
    StartsAtBoot,

    /// <summary>The service runs there outside the cluster's control.</summary>
    Stray,

    /// <summary>The service needs another resource, but nothing makes it wait for that one.</summary>
    Unordered,

    /// <summary>The node would not come back from a reboot.</summary>
    Boot,

    /// <summary>The node cannot run the program of an alert.</summary>
    Alert,

    /// <summary>A check has failed, or has not ended in time.</summary>
    Unknown,

    /// <summary>The node cannot be asked at all, as a remote node without a node agent.</summary>
    NotAsked,

    /// <summary>Another host also has the address of the service.</summary>
    AddressConflict,

    /// <summary>The certificate of the running service has expired, or expires soon.</summary>
    Certificate,

    /// <summary>After a reboot, the node could not load the DRBD that the resource needs.</summary>
    NextKernel,

    /// <summary>The node's copy of a volume may soon fail, or lose its connection.</summary>
    VolumeRisk,
}

/// <summary>Something that stands between a node and a service. Without a resource, it concerns the whole node.</summary>
public sealed record ReadinessIssue(
    ReadinessIssueKind Kind, string? Resource, string Node, string? Subject, Message Reason, string Command);

/// <summary>Whether the state of a systemd unit on a node would show a crash of its service.</summary>
public sealed record UnitWatch(string Unit, string Node, bool ShowsCrash)
{
    /// <inheritdoc cref="ServiceAnswer.Insight"/>
    public Probes.UnitInsight? Insight { get; init; }
}

/// <summary>The result of asking the nodes whether they could run their services. It holds no digests of files.</summary>
/// <param name="Services">For each node, the primitives that it may have to run.</param>
/// <param name="Checked">The nodes that have answered.</param>
/// <param name="Issues">What they have found.</param>
/// <param name="Gaps">What the checks could not cover.</param>
public sealed record ClusterReadiness(
    IReadOnlyDictionary<string, IReadOnlyList<string>> Services,
    IReadOnlyList<string> Checked,
    IReadOnlyList<ReadinessIssue> Issues,
    IReadOnlyList<Message> Gaps)
{
    /// <summary>The result if no node was asked.</summary>
    public static ClusterReadiness None { get; } =
        new(new Dictionary<string, IReadOnlyList<string>>(StringComparer.Ordinal), [], [], []);

    /// <summary>For each node that was asked, the digests of its services' settings. An earlier release has none.</summary>
    public IReadOnlyDictionary<string, Dictionary<string, string>>? Settings { get; init; }

    /// <summary>The units of the services. An earlier release has none.</summary>
    public IReadOnlyList<UnitWatch>? Units { get; init; }

    /// <summary>Gives a prediction the starts that would fail or are in doubt, except for accepted findings.</summary>
    public LiveFacts AddTo(LiveFacts facts, ClusterFacts cluster)
    {
        var open = Issues.Where(issue => cluster.Acceptances.Find(Rules.ReadinessRules.FindingOf(issue)) is null)
            .ToLookup(issue => issue.Kind);
        var unknown = open[ReadinessIssueKind.Unknown].Where(issue => issue.Resource is not null || !WasChecked(issue.Node));
        return facts with
        {
            Unrunnable = [.. facts.Unrunnable, .. Starts(open[ReadinessIssueKind.Defect])],
            Doubtful = [.. facts.Doubtful, .. Starts(open[ReadinessIssueKind.Unfit].Concat(unknown))],
        };
    }

    internal bool WasChecked(string node) => Checked.Contains(node, StringComparer.Ordinal);

    private IEnumerable<UnrunnableResource> Starts(IEnumerable<ReadinessIssue> issues) => issues
        .SelectMany(
            issue => issue.Resource is { } one ? [one] : Services[issue.Node],
            (issue, resource) => new UnrunnableResource(resource, issue.Node, issue.Reason) { HasAgent = true })
        .DistinctBy(start => (start.Resource, start.Node));
}
