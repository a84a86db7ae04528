using Mainstay.Operations.Health.Readiness.Probes;
using Mainstay.Operations.Health.Rules;

namespace Mainstay.Operations.Health.Readiness;

/// <summary>Turns the answers of all nodes into issues, and into a list of what was not checked.</summary>
internal sealed class ReadinessJudge(ReadinessQuestions questions)
{
    private readonly List<ServiceOnNode> _services = [];
    private readonly List<ReadinessIssue> _issues = [];
    private readonly List<Message> _gaps = [];
    private readonly Dictionary<string, HashSet<string>> _afterProvider = new(StringComparer.Ordinal);

    /// <summary>What the nodes have said about the units of their services.</summary>
    public List<UnitWatch> Units =>
    [
        .. from entry in _services
           where entry.Service.ShowsCrash is not null
           let unit = UnitDefinition.NameOf(entry.Question.Agent.Split(':', 2)[^1])
           select new UnitWatch(unit, entry.Node, entry.Service.ShowsCrash!.Value) { Insight = entry.Service.Insight },
    ];

    public void Add(string node, ReadinessRequest request, ReadinessAnswer answer)
    {
        var unanswered = new HostObservation(ObservationKind.Unchecked, Subject: "", Need.Required, MemberRules.Doctor)
        {
            Problem = Message.Of("preview-need-not-inspected", "the node has not checked for it"),
        };
        foreach (var question in request.Services)
        {
            var service = answer.Services.GetValueOrDefault(question.Resource) ?? new ServiceAnswer([unanswered], Ports: []);
            _services.Add(new ServiceOnNode(node, question, service, answer));
        }

        _issues.AddRange(answer.Host.Where(found => found.Problem is not null).Select(found => OfHost(node, found)));
        if (request.Services.Count == 0) return;
        if (answer.Listeners is null) _gaps.Add(Message.Of("ready-gap-ports", $"the ports of {node:node}"));
        if (answer.Firewall is null) _gaps.Add(Message.Of("ready-gap-firewall", $"the firewall of {node:node}"));
    }

    public (List<ReadinessIssue> Issues, List<Message> Gaps) Conclude()
    {
        var withoutModel = new List<string>();
        foreach (var nodes in _services.GroupBy(service => service.Question.Resource, StringComparer.Ordinal))
        {
            var models = nodes.Where(service => service.IsModel).OrderBy(service => service.Node, StringComparer.Ordinal).ToList();
            if (models.Count == 0) withoutModel.Add(nodes.Key);
            foreach (var own in nodes) Judge(own, models.Find(model => model.Node != own.Node));
            _issues.AddRange(Unordered(nodes.First()));
        }

        if (questions.IsClusterBusy) _gaps.Add(Message.Of("ready-gap-busy", "taken ports while actions are under way"));
        if (withoutModel.Count > 0)
        {
            _gaps.Add(Message.Of(
                "ready-gap-model", $"a comparison with a working node for {HealthRules.Few(withoutModel):resources}"));
        }

        if (_services.Exists(service => service.Service.Observations.Any(IsOnClusterStorage)))
        {
            _gaps.Add(Message.Of("ready-gap-storage", "the files on storage that the cluster mounts"));
        }

        return ([.. _issues.DistinctBy(issue => (issue.Kind, issue.Resource, issue.Node, issue.Subject))], [.. _gaps.Distinct()]);
    }

    private static bool IsOnClusterStorage(HostObservation found) =>
        found is { Provider: not null, Kind: not ObservationKind.Network };

    private static ReadinessIssue OfHost(string node, HostObservation found)
    {
        var kind = found.Kind switch
        {
            ObservationKind.Boot => ReadinessIssueKind.Boot,
            ObservationKind.Alert => ReadinessIssueKind.Alert,
            _ => ReadinessIssueKind.Unknown,
        };
        return new ReadinessIssue(kind, Resource: null, node, found.Subject, found.Problem!, found.Command);
    }

    private void Judge(ServiceOnNode own, ServiceOnNode? model)
    {
        var comparison = new ServiceComparison(own, model);
        var ports = new PortComparison(own, model);
        _issues.AddRange(comparison.Find());
        _issues.AddRange(ports.FindTaken(questions.Relations));
        _issues.AddRange(ports.FindLocalOnly());
        if (!questions.ManagesFirewall) _issues.AddRange(ports.FindClosed());
        if (!comparison.IsTestIncomplete) return;
        _gaps.Add(Message.Of("ready-gap-test", $"a part of the configuration of {own.Question.Resource:resource}"));
    }

    private IEnumerable<ReadinessIssue> Unordered(ServiceOnNode service)
    {
        var resource = service.Question.Resource;
        var needed = service.Service.Observations.Where(found => found is { Provider: not null, Need: >= Need.Expected });
        foreach (var found in needed.Where(found => found.Provider != resource && !Follows(resource, found.Provider!)))
        {
            var reason = Message.Of(
                "ready-unordered",
                $"it needs {found.Subject:subject}, but no group or order makes it wait for {found.Provider:provider}");
            var command = $"{HealthRules.Command("mainstay constraint order", found.Provider!)} {HealthRules.Command("then", resource)}";
            yield return service.Issue(ReadinessIssueKind.Unordered, found.Provider, reason, command);
        }
    }

    private bool Follows(string resource, string provider)
    {
        if (!_afterProvider.TryGetValue(provider, out var later))
        {
            later = questions.Relations.After([provider]);
            _afterProvider[provider] = later;
        }

        return later.Contains(resource);
    }
}
