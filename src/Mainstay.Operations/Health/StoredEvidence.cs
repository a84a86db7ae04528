using Mainstay.Operations.Health.Inspection;
using Mainstay.Operations.Health.Readiness;
using Mainstay.Operations.Health.Rules;
using ServiceSettings = System.Collections.Generic.Dictionary<string, string>;

namespace Mainstay.Operations.Health;

/// <summary>What the last survey still proves about the hosts. All that it has not covered is reported as unknown.</summary>
public sealed class StoredEvidence
{
    private readonly ClusterFacts _present;
    private readonly HealthSurvey? _survey;
    private readonly Message _whyUnknown;
    private readonly Dictionary<ClusterFacts, Dictionary<string, NodeSettings>> _settings = [];

    /// <summary>Takes the survey that this node has stored, if there is one.</summary>
    public StoredEvidence(ClusterFacts present, HealthSurvey? survey)
    {
        _present = present;
        var isUsable = SeesHosts && survey?.IsYoungerThan(HealthSurvey.MaximumAge, present.Time) == true;
        _survey = isUsable ? survey : null;
        _whyUnknown = present switch
        {
            { IsSeenFromRemoteNode: true } => HealthRules.NeedsMember,
            { IsLimitedByAcls: true } => HealthRules.HiddenByAcls,
            _ when survey is null => Message.Of(
                "preview-inspection-missing", "this node has no inspection of the hosts; run 'mainstay health' as root"),
            _ when !isUsable => Message.Of(
                "preview-inspection-old",
                $"the last inspection is {AgeOf(survey) / 60:minutes} minutes old; run 'mainstay health'"),
            _ => Message.Of(
                "preview-inspection-outdated", "the cluster has changed since the last inspection; run 'mainstay health'"),
        };
    }

    /// <summary>Whether the caller may learn anything about the hosts.</summary>
    public bool SeesHosts => !_present.IsSeenFromRemoteNode && !_present.IsLimitedByAcls;

    /// <summary>The age of the survey in seconds; null if there is no usable one.</summary>
    public long? AgeSeconds => _survey is null ? null : AgeOf(_survey);

    /// <summary>An entry for each member that is online.</summary>
    public List<InspectedHost> Hosts => field ??= ReadHosts();

    /// <summary>Whether a draft has services or settings on a node that the present configuration lacks there.</summary>
    public bool HasNewServices(ClusterFacts draft) => SettingsOf(draft).Any(
        node => node.Value.IfStopped
            .Except(SettingsOf(_present).GetValueOrDefault(node.Key)?.IfStopped ?? [with(StringComparer.Ordinal)]).Any());

    /// <summary>The stored issues that hold for a draft, and a doubt for each service that was not checked like that.</summary>
    public ClusterReadiness ReadinessFor(ClusterFacts draft)
    {
        if (!SeesHosts) return ClusterReadiness.None;
        var stored = _survey?.Readiness ?? ClusterReadiness.None;
        var services = new Dictionary<string, IReadOnlyList<string>>(StringComparer.Ordinal);
        var issues = new List<ReadinessIssue>();
        foreach (var (node, wanted) in SettingsOf(draft))
        {
            services[node] = [.. wanted.Present.Keys];
            var asked = stored.Settings?.GetValueOrDefault(node) ?? [with(StringComparer.Ordinal)];
            var covered = wanted.Present.Concat(wanted.IfStopped).Intersect(asked)
                .Select(service => service.Key)
                .ToHashSet(StringComparer.Ordinal);
            issues.AddRange(stored.Issues.Where(
                issue => issue.Node == node && (issue.Resource is null || covered.Contains(issue.Resource))));
            issues.AddRange(wanted.Present.Keys.Except(covered, StringComparer.Ordinal).Select(resource => Unknown(resource, node)));
        }

        return stored with { Services = services, Issues = issues };
    }

    private ReadinessIssue Unknown(string resource, string node) =>
        new(ReadinessIssueKind.Unknown, resource, node, Subject: null, _whyUnknown, "mainstay health");

    private long AgeOf(HealthSurvey survey) => Math.Abs(_present.Time - survey.Time) / 1000;

    private Dictionary<string, NodeSettings> SettingsOf(ClusterFacts draft)
    {
        if (_settings.TryGetValue(draft, out var known)) return known;
        var questions = new ReadinessQuestions(draft, _present);
        var online = draft.State.Nodes.Where(
            node => !node.IsBundleNode && _present.State.FindNode(node.Name) is { Online: true, Unclean: false });
        var settings = online.ToDictionary(
            node => node.Name, node => NodeSettings.Of(questions, questions.For(node, includesHost: false)), StringComparer.Ordinal);
        _settings[draft] = settings;
        return settings;
    }

    private List<InspectedHost> ReadHosts()
    {
        var inspectedSettings = _survey?.DeviceSettings ?? [];
        var devices = _present.Means.Devices
            .Where(device => inspectedSettings.Contains(HealthSurvey.SettingsOf(device, _present), StringComparer.Ordinal))
            .Select(device => device.Id)
            .ToHashSet(StringComparer.Ordinal);
        return _present.Members.ConvertAll(node => HostOf(node.Name).WithChecksOf(devices));
    }

    private InspectedHost HostOf(string node)
    {
        var host = _survey?.Hosts.FirstOrDefault(host => host.Node == node);
        var isIncomplete = host?.Inspection is { } inspection
            && _present.Prerequisites.Exists(needed => !inspection.Digests.ContainsKey(needed.Key));
        return host is null || isIncomplete ? new InspectedHost(node, Inspection: null, _whyUnknown, SkewMs: 0) : host;
    }

    /// <summary>
    /// The digests of a node's services. A survey skips some checks where a service may be active, such as that of its
    /// port. So the survey of a stopped service also covers the running one, but not the other way round.
    /// </summary>
    private sealed record NodeSettings(ServiceSettings Present, ServiceSettings IfStopped)
    {
        public static NodeSettings Of(ReadinessQuestions questions, ReadinessRequest request)
        {
            var stopped = request with { Services = [.. request.Services.Select(service => service with { MayBeActive = false })] };
            return new NodeSettings(questions.DigestsOf(request), questions.DigestsOf(stopped));
        }
    }
}
