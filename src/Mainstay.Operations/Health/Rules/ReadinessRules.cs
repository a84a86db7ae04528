using Mainstay.Api;
using Mainstay.Operations.Health.Inspection;
using Mainstay.Operations.Health.Readiness;
using Mainstay.Operations.Health.Readiness.Probes;
using Mainstay.Operations.Quorum;
using Mainstay.Scheduler;
using static Mainstay.Api.HealthSeverity;

namespace Mainstay.Operations.Health.Rules;

/// <summary>Reports whether each node could run each service that it may get.</summary>
internal sealed class ReadinessRules(ClusterFacts cluster, HealthSurvey? survey)
{
    /// <summary>The code of a service that could not start or serve on a node.</summary>
    public const string NotReady = "service-not-ready";

    /// <summary>A larger cluster lists only the nodes on which a service runs, has run or is not ready.</summary>
    private const int ViewsMax = 2000;

    private readonly ClusterReadiness _readiness = survey?.Readiness ?? ClusterReadiness.None;

    private readonly ILookup<string, ClusterResource> _instances = ReadinessQuestions.PrimitivesOf(cluster.State)
        .ToLookup(ResourceFamily.ConfiguredId, StringComparer.Ordinal);

    private HashSet<(string? Resource, string Node)> WithoutAgent => field ??=
    [
        .. (survey?.Hosts ?? []).SelectMany(host => MissingOn(host).Select(needed => ((string?)needed.Resource, host.Node))),
    ];

    private ILookup<(string? Resource, string Node), ReadinessIssueKind> IssueKinds =>
        field ??= _readiness.Issues.ToLookup(issue => (issue.Resource, issue.Node), issue => issue.Kind);

    // A real failure outweighs all checks. The exit codes 2 to 6 say that the service cannot run there as it is set up.
    private HashSet<(string Resource, string Node)> Failed => field ??=
    [
        .. cluster.State.FailedOperations
            .Where(failure => failure is { Task: "start" } or { ExitStatus: >= 2 and <= 6, IsMaskableProbe: false })
            .Select(failure => (ResourceStatus.BaseId(failure.ResourceId), failure.Node.Name)),
    ];

    public static HealthFinding FindingOf(ReadinessIssue issue)
    {
        var (code, severity, summary) = issue.Resource is { } resource ? OfService(issue, resource) : OfNode(issue);
        return new HealthFinding(code, severity, issue.Resource is null ? HealthArea.Daemon : HealthArea.Service, summary)
        {
            Node = issue.Kind == ReadinessIssueKind.Unordered ? null : issue.Node,
            Resource = issue.Resource,
            Subject = issue.Subject,
            Command = issue.Command,
        };
    }

    /// <summary>The findings. A missing agent is a finding of its own, and says it all.</summary>
    public IEnumerable<HealthFinding> Find() => _readiness.Issues
        .Where(issue => cluster.State.FindNode(issue.Node) is { Online: true })
        .Where(issue => issue.Resource is null || _instances.Contains(issue.Resource))
        .Where(issue => !WithoutAgent.Contains((issue.Resource, issue.Node)))
        .Select(issue => NeedsOnlyReload(issue) ? issue with { Command = RingMismatch.Reload } : issue)
        .Select(FindingOf);

    /// <summary>Whether a node could run a primitive.</summary>
    public ReadinessState StateOf(string resource, string node)
    {
        var kinds = IssueKinds[(resource, node)].ToList();
        var isBroken = WithoutAgent.Contains((resource, node))
            || (!IsRunning(resource, node) && Failed.Contains((resource, node)))
            || kinds.Exists(kind => kind is ReadinessIssueKind.Defect or ReadinessIssueKind.Unfit);
        if (isBroken) return ReadinessState.NotReady;
        var isKnown = survey?.Situation == cluster.Situation && _readiness.WasChecked(node) && !kinds.Contains(ReadinessIssueKind.Unknown);
        return isKnown ? ReadinessState.Ready : ReadinessState.Unknown;
    }

    /// <summary>One entry for each service and node.</summary>
    public List<ReadinessView> Views()
    {
        var lastRuns = (survey?.LastRuns ?? []).ToLookup(run => (run.Resource, run.Node), run => (long?)run.Time);
        var views = _readiness.Services.SelectMany(node => node.Value.Where(_instances.Contains), (node, id) => ViewOf(id, node.Key))
            .OrderBy(view => view.Resource, StringComparer.Ordinal)
            .ThenBy(view => view.Node, StringComparer.Ordinal)
            .ToList();
        return views.Count <= ViewsMax
            ? views
            : views.FindAll(view => view.IsRunning || view.LastRanAt is not null || view.State == ReadinessState.NotReady);

        ReadinessView ViewOf(string resource, string node) => new(resource, node, StateOf(resource, node))
        {
            IsRunning = IsRunning(resource, node),
            LastRanAt = lastRuns[(resource, node)].Max(),
        };
    }

    /// <summary>What the verdict does not cover.</summary>
    public IEnumerable<Message> NotChecked()
    {
        if (_instances.Count == 0) yield break;
        var unasked = cluster.State.Nodes.Where(node => !node.IsBundleNode && !_readiness.WasChecked(node.Name))
            .Select(node => node.Name)
            .ToList();
        if (unasked.Count > 0) yield return Message.Of("ready-gap-nodes", $"the readiness of {HealthRules.Few(unasked):nodes}");
        foreach (var gap in _readiness.Gaps) yield return gap;
        if (_instances.Any(instances => instances.First().AgentType is "podman" or "docker"))
        {
            yield return Message.Of("ready-gap-containers", "the images of containers");
        }

        yield return Message.Of("ready-gap-start", "a real start on the other nodes");
        yield return Message.Of("ready-gap-data", "the data of the services");
    }

    private static (string, HealthSeverity, Message) OfService(ReadinessIssue issue, string resource) => issue.Kind switch
    {
        ReadinessIssueKind.Defect => (NotReady, Warning, Message.Of(
            "health-not-ready", $"{resource:resource} could not start on {issue.Node:node}: {issue.Reason:reason}")),
        ReadinessIssueKind.Unfit => (NotReady, Warning, Message.Of(
            "health-unfit", $"{resource:resource} might not serve its clients on {issue.Node:node}: {issue.Reason:reason}")),
        ReadinessIssueKind.Difference => ("standby-differs", Notice, Message.Of(
            "health-standby-differs", $"{resource:resource} would find a difference on {issue.Node:node}: {issue.Reason:reason}")),
        ReadinessIssueKind.StartsAtBoot => ("service-starts-at-boot", Warning, Message.Of(
            "health-starts-at-boot",
            $"{resource:resource} would start outside the cluster when {issue.Node:node} boots: {issue.Reason:reason}")),
        ReadinessIssueKind.Stray => ("service-outside-cluster", Warning, Message.Of(
            "health-stray", $"The cluster has not started {resource:resource} on {issue.Node:node}, but {issue.Reason:reason}")),
        ReadinessIssueKind.AddressConflict => ("address-conflict", Warning, Message.Of(
            "health-address-conflict", $"Clients of {resource:resource} may not reach {issue.Node:node}: {issue.Reason:reason}")),
        ReadinessIssueKind.Certificate => ("service-certificate-expires", Warning, Message.Of(
            "health-service-certificate", $"Renew the certificate that {resource:resource} sees: {issue.Reason:reason}")),
        ReadinessIssueKind.NextKernel => ("next-kernel-lacks-drbd", Warning, Message.Of(
            "health-next-kernel", $"After a reboot, {issue.Node:node} could not run {resource:resource}: {issue.Reason:reason}")),
        ReadinessIssueKind.VolumeRisk => ("volume-copy-at-risk", Warning, Message.Of(
            "health-volume-copy-at-risk", $"The copy of {resource:resource} on {issue.Node:node} is at risk: {issue.Reason:reason}")),
        ReadinessIssueKind.Unordered => ("service-unordered", Warning, Message.Of(
            "health-unordered", $"{resource:resource} could start too early: {issue.Reason:reason}")),
        _ => ("readiness-unknown", Unknown, Message.Of(
            "health-readiness-unknown",
            $"It is unknown whether {resource:resource} could start on {issue.Node:node}: {issue.Reason:reason}")),
    };

    private static (string, HealthSeverity, Message) OfNode(ReadinessIssue issue) => issue.Kind switch
    {
        ReadinessIssueKind.Boot => ("would-not-rejoin", Warning, Message.Of(
            "health-would-not-rejoin", $"{issue.Node:node} would not come back from a reboot: {issue.Reason:reason}")),
        ReadinessIssueKind.Alert => ("alert-unusable", Warning, Message.Of(
            "health-alert-unusable", $"{issue.Node:node} cannot run the program of an alert: {issue.Reason:reason}")),
        _ => ("readiness-unknown", issue.Kind == ReadinessIssueKind.NotAsked ? Notice : Unknown, Message.Of(
            "health-node-readiness-unknown", $"The readiness of {issue.Node:node} is unknown: {issue.Reason:reason}")),
    };

    private bool IsRunning(string resource, string node) => _instances[resource].Any(instance =>
        !instance.IsFailed && instance.ActiveNodes.Any(host => host.Name == node && host.Online));

    // A reload would split the ring if the members had different files.
    private bool NeedsOnlyReload(ReadinessIssue issue) => issue.Reason.Code == BootProbe.StaleKey
        && survey?.Hosts.Select(host => host.Inspection?.RingDigest).Distinct(StringComparer.Ordinal).ToList() is [not null];

    private IEnumerable<Prerequisite> MissingOn(InspectedHost host) =>
        cluster.Prerequisites.Where(needed => PrerequisiteRules.IsMissing(needed, host));
}
