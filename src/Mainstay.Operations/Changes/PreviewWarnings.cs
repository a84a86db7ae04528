using Mainstay.Api;
using Mainstay.Operations.Explain;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Changes;

/// <summary>Adds the warnings of a preview to its reports, each of them once.</summary>
internal sealed class PreviewWarnings(List<ApiReport> reports)
{
    private readonly HashSet<string> _texts = new(StringComparer.Ordinal);
    private readonly HashSet<string> _lost = new(StringComparer.Ordinal);

    /// <summary>Says why the preview may be wrong.</summary>
    public void Doubt(Message reason) => Warn(
        "outcome-unknown", Message.Of("preview-outcome-unknown", $"The outcome is not certain: {reason:reason}"));

    /// <summary>Says that the preview rests on a stored inspection.</summary>
    public void NameAgeOfFacts(long seconds) => reports.Add(ApiReport.Of("info", "remark", Message.Of(
        "preview-inspection-age", $"The hosts were last inspected {seconds:seconds} s ago.")));

    /// <summary>Reports what would not run without the nodes that go.</summary>
    public void Add(ScenarioOutcome outcome)
    {
        foreach (var doubt in outcome.Doubts) Doubt(doubt);
        if (!outcome.HasQuorum)
        {
            Warn("would-lose-quorum", Message.Of(
                "preview-would-lose-quorum", "The nodes that are left would have no quorum."));
        }

        foreach (var service in outcome.Services)
        {
            _lost.Add(service.Resource);
            Warn(service.Loss == ServiceLoss.Degraded ? "would-degrade" : "would-not-run", Loss(service));
        }

        foreach (var gap in outcome.FencingGaps)
        {
            Warn("would-lack-fencing", Message.Of(
                "preview-would-lack-fencing", $"{gap.Device ?? gap.Node:id}: {gap.Reason:reason}"));
        }
    }

    /// <summary>Reports what a forecast is not sure of.</summary>
    public void Add(ClusterForecast forecast)
    {
        foreach (var doubt in forecast.Doubts) Doubt(doubt);
        if (forecast.RemainingActions is not [var action, ..]) return;
        var name = ActionWords.Of(action.Key);
        if (forecast.IsStuck)
        {
            Doubt(Message.Of(
                "preview-stuck",
                $"{name:action} on {action.NodeName:node} would wait for an action that the cluster cannot carry out"));
            return;
        }

        Doubt(Message.Of(
            "preview-unsettled",
            $"the cluster would plan {name:action} on {action.NodeName:node} in an endless loop"));
    }

    /// <summary>Reports a node that may have to run a new resource, and could not.</summary>
    public void WouldLack(UnrunnableResource defect) => Warn("would-lack-agent", Message.Of(
        "preview-would-lack-agent", $"{defect.Resource:resource} could not run everywhere: {defect.Reason:reason}"));

    /// <summary>Reports a move that would not last.</summary>
    public void WouldReturn(string id) => Warn("would-return", Message.Of(
        "preview-would-return", $"{id:resource} would not stay there without a constraint or more stickiness."));

    /// <summary>Reports a resource that is wanted and would not run at the end.</summary>
    public void WouldStayDown(PlannedCluster end, ClusterResource resource, IReadOnlyList<UnrunnableResource> defects)
    {
        var ids = ResourceStatus.Primitives(resource).Select(instance => ResourceStatus.BaseId(instance.Id)).ToList();
        if (ids.Exists(_lost.Contains)) return;
        var missing = defects.Where(defect => ids.Contains(defect.Resource))
            .Select(defect => defect.NamesNode
                ? defect.Reason
                : Message.Of("preview-host-lacks", $"{defect.Node:node}: {defect.Reason:reason}"))
            .ToList();
        var reason = missing.Count > 0
            ? Message.Join(ListStyle.Clauses, missing)
            : Message.Join(ListStyle.Sentences, MoveList.Why(end, resource));
        Warn("would-not-run", WouldNotRun(resource.Id, reason));
    }

    private static Message WouldNotRun(string resource, Message reason) =>
        Message.Of("preview-would-not-run", $"{resource:resource} would not run: {reason:reason}");

    private static Message Loss(LostService service) => service.Loss switch
    {
        ServiceLoss.Degraded => Message.Of(
            "preview-would-degrade",
            $"{service.Resource:resource} would have fewer instances: {service.Reason:reason}"),
        ServiceLoss.NotPromoted => Message.Of(
            "preview-would-lose-primary",
            $"{service.Resource:resource} would have no primary: {service.Reason:reason}"),
        _ => WouldNotRun(service.Resource, service.Reason),
    };

    private void Warn(string code, Message message)
    {
        if (_texts.Add(message.Text)) reports.Add(ApiReport.Of("warning", code, message));
    }
}
