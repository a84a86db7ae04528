namespace Mainstay.Web.Summaries;

/// <summary>Tells all attempts to fence in an incident, so that a late success cannot hide a broken device.</summary>
/// <param name="words">The visitor's language.</param>
/// <param name="timeOf">Writes a time for the visitor.</param>
public sealed class FencingStory(Words words, Func<long, string> timeOf)
{
    // An incident keeps about this many attempts.
    private const int CountedMax = 99;

    /// <summary>One sentence for the failures, and one for the end.</summary>
    /// <param name="incident">The incident.</param>
    /// <param name="history">The fencing history, which knows the devices.</param>
    public IEnumerable<string> Of(IncidentView incident, IReadOnlyList<FencingView> history)
    {
        var failures = incident.Fencing.Where(attempt => attempt.Outcome == "failed").ToList();
        if (failures.Count > 0) yield return Failures(incident, failures, history);
        if (incident.Fencing is [.., { Outcome: not "failed" } last]) yield return End(incident, last);
    }

    private string Failures(IncidentView incident, List<IncidentFencing> failures, IReadOnlyList<FencingView> history)
    {
        var last = failures[^1];
        var reason = last.Detail.Arguments.FirstOrDefault(argument => argument.Name == "reason")?.Message;
        var devices = words.Names(history
            .Where(entry => entry.Target == incident.Node && entry.State == "failed")
            .Where(entry => entry.Completed + 1000 >= incident.Detected && entry.Completed <= last.Ended)
            .Select(entry => entry.Device)
            .OfType<string>());
        var subject = devices.Length > 0
            ? words.T("Fencing of {0} by {1}", incident.Node, devices)
            : words.T("Fencing of {0}", incident.Node);
        var why = words.Of(reason ?? last.Detail).TrimEnd('.');
        return failures.Count switch
        {
            1 => words.T("{0} failed: {1}.", subject, why),
            < CountedMax => words.T("{0} failed {1} times: {2}.", subject, failures.Count, why),
            _ => words.T("{0} failed at least {1} times: {2}.", subject, failures.Count, why),
        };
    }

    private string End(IncidentView incident, IncidentFencing last) => last switch
    {
        { ConfirmedBy: { } client, Ended: { } ended } =>
            words.T("{0} confirmed at {1} that {2} was off.", Person(client), timeOf(ended), incident.Node),
        { Outcome: "succeeded", Ended: { } ended } when incident.Fencing[0].Requested is { } first =>
            words.T("The cluster fenced {0} in {1}.", incident.Node, words.Duration(ended - first)),
        { Ended: null } when incident.State == IncidentStates.Open =>
            words.T("The cluster is trying to fence {0}.", incident.Node),
        _ => words.Of(last.Detail),
    };

    private string Person(string client) =>
        ChangeRows.IsFromApi(client) ? ChangeRows.CallerOf(client) : words.T("A user of {0}", client);
}
