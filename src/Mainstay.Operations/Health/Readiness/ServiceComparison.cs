using Mainstay.Operations.Health.Readiness.Probes;

namespace Mainstay.Operations.Health.Readiness;

/// <summary>A primitive on one node, with what the node has answered.</summary>
internal sealed record ServiceOnNode(string Node, ServiceQuestion Question, ServiceAnswer Service, ReadinessAnswer Host)
{
    private readonly ILookup<(ObservationKind, string), HostObservation> _observations =
        Service.Observations.ToLookup(found => (found.Kind, found.Subject));

    /// <summary>Whether other nodes can be compared with this one.</summary>
    public bool IsModel => Question.Works && !_observations.Contains((ObservationKind.Unchecked, ""));

    /// <summary>What this node has found about the same thing, or null.</summary>
    public HostObservation? Counterpart(HostObservation other) => _observations[(other.Kind, other.Subject)].FirstOrDefault();

    public ReadinessIssue Issue(ReadinessIssueKind kind, string? subject, Message reason, string command) =>
        new(kind, Question.Resource, Node, subject, reason, command);
}

/// <summary>Judges a node's observations for one service. It reads no file and no clock.</summary>
/// <param name="own">The node to judge.</param>
/// <param name="model">Another node on which the service works, or null.</param>
internal sealed class ServiceComparison(ServiceOnNode own, ServiceOnNode? model)
{
    private const int DifferencesMax = 5;

    /// <summary>Whether a server's test has not run, or has stopped at something that a resource would provide.</summary>
    public bool IsTestIncomplete =>
        own.Service.Observations.Any(found => found.Kind == ObservationKind.SkippedTest || IsExcusedTest(found));

    public List<ReadinessIssue> Find()
    {
        var issues = own.Service.Observations.Select(Judge).OfType<ReadinessIssue>()
            .OrderBy(issue => issue.Kind == ReadinessIssueKind.Difference)
            .DistinctBy(issue => (issue.Subject, issue.Kind is ReadinessIssueKind.StartsAtBoot, issue.Kind is ReadinessIssueKind.Stray))
            .ToLookup(issue => issue.Kind == ReadinessIssueKind.Difference);
        return [.. issues[false], .. issues[true].Take(DifferencesMax)];
    }

    private ReadinessIssue? Judge(HostObservation found)
    {
        var other = model?.Counterpart(found);
        if (IsProvided(found) || IsExcusedTest(found)) return null;
        if (found.Problem is null) return Compare(found, other);
        var kind = found.Kind switch
        {
            ObservationKind.StartsAtBoot => ReadinessIssueKind.StartsAtBoot,
            ObservationKind.Stray => ReadinessIssueKind.Stray,
            ObservationKind.AddressConflict => ReadinessIssueKind.AddressConflict,
            ObservationKind.Certificate => ReadinessIssueKind.Certificate,
            ObservationKind.NextKernel => ReadinessIssueKind.NextKernel,
            ObservationKind.VolumeRisk => ReadinessIssueKind.VolumeRisk,
            ObservationKind.Replication => ReadinessIssueKind.Unfit,
            ObservationKind.Unchecked => ReadinessIssueKind.Unknown,
            _ => Weigh(found, other),
        };
        if (kind is null) return null;
        var reason = kind == ReadinessIssueKind.Difference && model is not null
            ? Message.Of("ready-unlike", $"{found.Problem:problem}, unlike on {model.Node:model}")
            : found.Problem;
        return own.Issue(kind.Value, found.Subject, reason, found.Command);
    }

    private ReadinessIssueKind? Weigh(HostObservation found, HostObservation? other)
    {
        // An earlier resource may mount a file system anywhere, and only a working node shows whether it does.
        var mayBeProvided = own.Question is { FollowsUnknownProvider: true, Works: false }
            && model is null
            && (found.Mount is not null || found.Kind == ObservationKind.ConfigurationTest)
            && !PathResolver.IsWithin(found.Subject, "/etc", "/usr", "/bin", "/sbin");
        if (mayBeProvided) return null;
        if (found.Need == Need.Required) return ReadinessIssueKind.Defect;
        var isUnsettled = model is null && !own.Question.Works
            && found is { Need: Need.Expected, Kind: ObservationKind.Path or ObservationKind.Program };
        if (isUnsettled) return ReadinessIssueKind.Unknown;
        if (model is null || other?.Problem is not null) return null;
        if (other is null && found.Need != Need.Expected) return null;

        // The service runs on this node too, so the problem may be harmless.
        var isUncertain = found.Need == Need.Optional || (own.Question.Works && found.Need == Need.Possible);
        return isUncertain ? ReadinessIssueKind.Difference : ReadinessIssueKind.Defect;
    }

    private ReadinessIssue? Compare(HostObservation found, HostObservation? other)
    {
        if (other is not { Problem: null, Value: not null } || found.Value is null || found.Value == other.Value) return null;

        // Two working nodes would each report the other.
        if (own.IsModel && string.CompareOrdinal(own.Node, model!.Node) < 0) return null;
        var reason = found.Kind switch
        {
            ObservationKind.User => Message.Of(
                "ready-user-differs", $"the user {found.Subject:user} has other ids than on {model!.Node:model}"),
            ObservationKind.Group => Message.Of(
                "ready-group-differs", $"the group {found.Subject:group} has another id than on {model!.Node:model}"),
            ObservationKind.Program => Message.Of(
                "ready-version-differs", $"{found.Subject:path} is another version than on {model!.Node:model}"),
            _ => Message.Of("ready-content-differs", $"{found.Subject:subject} is not the same as on {model!.Node:model}"),
        };

        // A shared disk stores the number of a file's owner, and not the name.
        var losesFiles = found.Kind == ObservationKind.User
            && found.Value.Split(' ')[0] != other.Value.Split(' ')[0]
            && own.Service.Observations.Any(entry => entry is { Provider: not null, Kind: not ObservationKind.Network });
        var kind = found.Kind == ObservationKind.Identity || losesFiles ? ReadinessIssueKind.Unfit : ReadinessIssueKind.Difference;
        var remote = ShellScript.Words(["ssh", model.Node, found.Command]);
        return own.Issue(kind, found.Subject, reason, $"{found.Command}; {remote}");
    }

    private bool IsProvided(HostObservation found) => found.Provider is not null
        || (own.Question.FollowsUnknownProvider && model?.Counterpart(found)?.Mount?.Length > found.Mount?.Length);

    // The output of a server is the only place that names the file at which its test has stopped.
    private bool IsExcusedTest(HostObservation found) =>
        found is { Kind: ObservationKind.ConfigurationTest, Problem.Text: var output }
        && own.Service.Observations.Any(entry => IsProvided(entry) && ComplainsOfLack(output, entry));

    // A complaint such as 'duplicate default server' names the address too.
    private static bool ComplainsOfLack(string output, HostObservation entry) =>
        output.Contains(entry.Subject, StringComparison.Ordinal)
        && (entry.Kind != ObservationKind.Network || output.Contains("assign requested address", StringComparison.Ordinal));
}
