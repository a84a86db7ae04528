namespace Mainstay.Web.Summaries;

/// <summary>Answers the overview's questions. An answer is "yes" only if the state proves it.</summary>
/// <param name="state">The cluster.</param>
/// <param name="words">The visitor's language.</param>
/// <param name="timeOf">Writes a time for the visitor.</param>
public sealed class ClusterVerdicts(ClusterView state, Words words, Func<long, string> timeOf)
{
    private readonly IReadOnlyList<HealthFinding> _findings = state.Health?.Findings ?? [];
    private readonly ResourceTree _tree = new(state.Resources);
    private readonly List<ResourceView> _primitives = [.. state.Resources.Where(resource => resource.Agent is not null)];

    /// <summary>Whether the node has stopped sending its state, so that this one may be old.</summary>
    public bool IsOutdated { get; init; }

    /// <summary>How many primitives are in each condition, such as "9 running, 23 unknown, 8 stopped".</summary>
    public string Counts
    {
        get
        {
            string[] order = ["running", "unknown", "failed", "pending", "stopped", "disabled"];
            var counts = _primitives.CountBy(ConditionOf, StringComparer.Ordinal).OrderBy(count => Array.IndexOf(order, count.Key));
            var phrases = counts.Select(count => words.T("{0} {1}", count.Value, words.T(count.Key)));
            return words.Of(Message.Join(ListStyle.Commas, phrases));
        }
    }

    /// <summary>Is everything running?</summary>
    public Verdict Running()
    {
        if (IsOutdated || state.Condition != "running") return NotRunning();
        var lost = _tree.Services.Where(service => service is { State: "unknown", Kind: not "fence-device" })
            .Select(service => service.Id)
            .ToList();
        var outages = _findings.Where(IsOutage).ExceptBy(lost, finding => finding.Resource, StringComparer.Ordinal).ToList();
        if (lost.Count > 0)
        {
            var onLostNode = words.T("These services were on a lost node: {0}.", words.Names(lost));
            return outages.Count == 0
                ? new Verdict("error", words.T("Unknown"), onLostNode)
                : new Verdict("error", words.T("No"), $"{onLostNode} {Outage(outages).Reason}");
        }

        if (outages.Count > 0) return Outage(outages);
        var waiting = _findings.Where(finding => finding.Code == "ticket-elsewhere").Select(finding => finding.Resource);
        var idle = _tree.Services.Where(HasIdleMember).Select(service => service.Id)
            .Except(waiting.OfType<string>(), StringComparer.Ordinal)
            .ToList();
        if (idle.Count > 0)
        {
            var answer = state.IsBusy ? words.T("Not yet") : words.T("No");
            return new Verdict("warning", answer, words.T("These services do not run completely: {0}.", words.Names(idle)));
        }

        if (_primitives.Count == 0) return new Verdict("info", words.T("Nothing to run"), words.T("The cluster has no resources yet."));
        return new Verdict("good", words.T("Yes"));
    }

    /// <summary>Would it survive the loss of any node?</summary>
    public Verdict Resilience()
    {
        if (IsOutdated || state.Condition != "running" || state.Health is null) return NotRunning();
        if (Find(finding => finding.Severity == HealthSeverity.Critical) is { } critical)
        {
            var cause = words.Of(state.Health.Emergency?.Cause ?? critical.Summary);
            return new Verdict("info", words.T("Unknown"), words.T("Fix this first: {0}", cause));
        }

        if (Find(finding => finding.Area == HealthArea.Resilience && IsWarning(finding)) is { } loss)
        {
            return new Verdict("warning", words.T("No"), words.Of(loss.Summary));
        }

        if (Find(finding => IsWarning(finding) && Weakens(finding)) is { } weakness)
        {
            return new Verdict("warning", words.T("At risk"), words.Of(weakness.Summary));
        }

        // An accepted finding is only a notice, but its node still cannot take the service over.
        if (state.Health.Readiness.FirstOrDefault(entry => entry.State == ReadinessState.NotReady) is { } unready)
        {
            var reason = words.T("{0} could not start on {1}.", unready.Resource, unready.Node);
            return new Verdict("warning", words.T("At risk"), reason);
        }

        if (Find(finding => finding is { Severity: HealthSeverity.Unknown } or { Code: "loss-unknown" }) is { } doubt)
        {
            return new Verdict("info", words.T("Unknown"), words.Of(doubt.Summary));
        }

        return new Verdict("good", words.T("Yes"), words.T("The loss of each node was simulated, and all services would run again."));
    }

    /// <summary>The outermost resources. Those in trouble come first, then those with a promoted instance.</summary>
    public List<ResourceView> ServicesByUrgency()
    {
        var flagged = _findings.Where(finding => finding is { Resource: not null, Severity: not HealthSeverity.Notice })
            .ToLookup(finding => _tree.ServiceOf(finding.Resource!), finding => finding.Severity, StringComparer.Ordinal);
        int Urgency(ResourceView service) => service switch
        {
            _ when flagged[service.Id].Contains(HealthSeverity.Critical) => 0,
            { State: not ("started" or "disabled") } => 1,
            _ when flagged.Contains(service.Id) => 2,
            { Kind: "promotable" } => 3,
            { Kind: "fence-device" } => 5,
            _ => 4,
        };
        return [.. _tree.Services.OrderBy(Urgency)];
    }

    public static bool IsOutage(HealthFinding finding) =>
        finding.Code is "service-down" or "service-unpromoted" or "resource-blocked"
        || finding is { Code: "possible-copy", Severity: HealthSeverity.Critical };

    // An acceptance silences a warning, but the cluster would still not survive.
    private static bool IsWarning(HealthFinding finding) => finding is { Severity: HealthSeverity.Warning }
        or { Accepted: not null, Code: "loss-stops-services" or "loss-weakens" or "fencing-off" or "node-unfenceable" };

    private static bool Weakens(HealthFinding finding) =>
        finding.Area is HealthArea.Fencing or HealthArea.QuorumDevice or HealthArea.Agent or HealthArea.Cluster
        || finding.Code is "node-maintenance" or "resource-unmanaged";

    private static string ConditionOf(ResourceView primitive)
    {
        var sound = primitive.Nodes.Except(primitive.UnknownOn.Concat(primitive.FailedOn), StringComparer.Ordinal);
        if (sound.Any() && primitive.State != "blocked") return primitive.State == "pending" ? "pending" : "running";
        return primitive.State == "blocked" ? "failed" : primitive.State;
    }

    private HealthFinding? Find(Func<HealthFinding, bool> matches) => _findings.FirstOrDefault(matches);

    private Verdict NotRunning() => new(
        "info",
        words.T("Unknown"),
        IsOutdated ? words.T("This node does not send its state.") : words.T("The cluster does not run on this node."));

    private Verdict Outage(List<HealthFinding> outages)
    {
        var tone = _findings.Any(finding => finding.Severity == HealthSeverity.Critical) ? "error" : "warning";
        var names = words.Names(outages.Select(finding => finding.Resource!));
        var causes = outages.SelectMany(finding => finding.Evidence).ToList();

        // Only the latest beginning is true for all of the named services.
        var since = outages.Max(BeginningOf);
        var what = since is { } time ? words.T("Down since {1}: {0}.", names, timeOf(time)) : words.T("Down: {0}.", names);
        var cause = causes.FirstOrDefault();
        return new Verdict(tone, words.T("No"), cause is null ? what : $"{what} {words.Of(cause)}");
    }

    // The failure that has caused an outage can be older than the finding about that outage.
    public long? BeginningOf(HealthFinding outage) =>
        _findings.Where(finding => outage.Evidence.Contains(finding.Summary)).Append(outage).Min(finding => finding.Since);

    private bool HasIdleMember(ResourceView service) =>
        _tree.PrimitivesOf(service).Any(primitive => ConditionOf(primitive) is not ("running" or "disabled"));
}
