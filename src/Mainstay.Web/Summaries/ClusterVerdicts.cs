namespace Mainstay.Web.Summaries;

/// <summary>Words the cluster's answers to the overview's questions. It draws no conclusion of its own.</summary>
/// <param name="state">The cluster.</param>
/// <param name="words">The visitor's language.</param>
/// <param name="timeOf">Writes a time for the visitor.</param>
public sealed class ClusterVerdicts(ClusterView state, Words words, Func<long, string> timeOf)
{
    private readonly IReadOnlyList<ServiceVerdict> _services = [.. (state.Health?.Services ?? []).Where(one => !one.IsSwitchedOff)];

    /// <summary>Whether the node has stopped sending its state, so that this one may be old.</summary>
    public bool IsOutdated { get; init; }

    /// <summary>How many services have each answer, such as "9 running, 2 unknown, 1 down".</summary>
    public string Counts
    {
        get
        {
            string[] order = ["running", "unknown", "down", "disabled"];
            var counts = (state.Health?.Services ?? []).CountBy(ConditionOf, StringComparer.Ordinal)
                .OrderBy(count => Array.IndexOf(order, count.Key));
            var phrases = counts.Select(count => words.T("{0} {1}", count.Value, words.T(count.Key)));
            return words.Of(Message.Join(ListStyle.Commas, phrases));
        }
    }

    private Emergency? Emergency => state.Health?.Emergency;

    /// <summary>What happened lately, if no incident waits for an acknowledgement? A node cannot record its own loss.</summary>
    public Verdict WithoutNewIncident(IncidentList list)
    {
        var title = words.T("No new incident");
        var reason = list.Incidents.Count > 0
            ? words.T("All incidents are acknowledged.")
            : words.T("{0} has recorded no failure since {1}.", list.Node, timeOf(list.Since));
        return list.Reports is [.., var gap] ? new Verdict("info", title, $"{reason} {words.Of(gap)}") : new Verdict("good", title, reason);
    }

    /// <summary>Is everything running?</summary>
    public Verdict Running()
    {
        if (IsOutdated || state is not { Condition: "running", Health.Runs: { } runs }) return NotRunning();
        if (_services.Count == 0 && runs.Facts.Count == 0) return new Verdict("info", words.T("Nothing to run"), words.Of(runs.Reason));
        var down = _services.Where(service => service.Runs.Answer == VerdictAnswer.No).ToList();
        var tone = Emergency is null ? "warning" : "error";
        return runs.Answer switch
        {
            VerdictAnswer.Yes => new Verdict("good", words.T("Yes")),
            VerdictAnswer.No when down.TrueForAll(IsStarting) => new Verdict("warning", words.T("Not yet"), words.Of(runs.Reason)),
            VerdictAnswer.No => new Verdict(tone, words.T("No"), DescribeOutage(down)),
            _ => new Verdict(Emergency is null ? "info" : "error", words.T("Unknown"), words.Of(runs.Reason)),
        };
    }

    /// <summary>Would it survive the loss of any node?</summary>
    public Verdict Resilience()
    {
        if (IsOutdated || state is not { Condition: "running", Health.Survives: { } survives }) return NotRunning();

        // The band above has the reason already.
        var reason = _services.Any(service => service.Blockers.Count > 0) && Emergency is not null
            ? words.T("The services have to recover first.")
            : words.Of(survives.Reason);
        return survives.Answer switch
        {
            VerdictAnswer.Yes => new Verdict("good", words.T("Yes"), reason),
            VerdictAnswer.No => new Verdict("warning", words.T("No"), reason),
            _ => new Verdict("info", words.T("Unknown"), reason),
        };
    }

    /// <summary>Whether the cluster takes a resource for started, although nothing would notice its failure.</summary>
    public static bool IsUnwatched(ClusterView state, string resource) => (state.Health?.Services ?? []).Any(service =>
        service.Runs.Facts.Any(fact => IsGap(fact) && (fact.Resource == resource || service.Includes(resource))));

    public static bool IsGap(VerdictFact fact) =>
        fact is { Kind: FactKind.Monitor or FactKind.Unit, State: not (FactState.Holds or FactState.Fails) };

    private static bool IsStarting(ServiceVerdict service) => service.Blockers is [{ Kind: BlockerKind.Starting }, ..];

    private static string ConditionOf(ServiceVerdict service) => service switch
    {
        { IsSwitchedOff: true } => "disabled",
        { Runs.Answer: VerdictAnswer.Yes } => "running",
        { Runs.Answer: VerdictAnswer.No } => "down",
        _ => "unknown",
    };

    private Verdict NotRunning() => new(
        "info",
        words.T("Unknown"),
        IsOutdated || state.Condition == "running"
            ? words.T("This node does not send its state.")
            : words.T("The cluster does not run on this node."));

    private string DescribeOutage(List<ServiceVerdict> down)
    {
        var names = words.Names(down.Select(service => service.Name));

        // Only the latest beginning is true for all of the named services.
        return down.Max(service => service.DownSince) is { } time
            ? words.T("Down since {1}: {0}.", names, timeOf(time))
            : words.T("Down: {0}.", names);
    }
}
