using Mainstay.Reports;

namespace Mainstay.Api;

/// <summary>The sentences that tell an incident. Its card in the web interface and its notifications both use them.</summary>
/// <param name="incident">The incident.</param>
/// <param name="timeOf">Writes a time for the reader.</param>
public sealed class IncidentStory(IncidentView incident, Func<long, string> timeOf)
{
    // An incident keeps about this many attempts to fence.
    private const int CountedMax = 99;
    private const int OutagesShown = 3;

    /// <summary>The outermost resource around a primitive.</summary>
    public Func<string, string> ServiceOf { get; init; } = resource => resource;

    /// <summary>The fencing history, which knows the devices.</summary>
    public IReadOnlyList<FencingView> FencingHistory { get; init; } = [];

    /// <summary>What has happened, in one sentence.</summary>
    public Message Title => incident switch
    {
        { Kind: IncidentKinds.NodeLost } => Message.Of("incident-node-lost", $"{Node:node} was lost."),
        { Kind: IncidentKinds.ManagerLost } => Message.Of("incident-manager-lost", $"The manager on {Node:node} ended."),
        { Kind: IncidentKinds.QuorumLost } => Message.Of("incident-quorum-lost", $"{Node:node} lost the quorum."),
        { Kind: IncidentKinds.ResourceFailed, Repeats: { } repeats } => Message.Of(
            "incident-resource-failed-often",
            $"{Resource:resource} failed {repeats.Count:count} times on {Names(repeats.Failures.Select(one => one.Node)):nodes}."),
        { Kind: IncidentKinds.ResourceFailed } => Message.Of("incident-resource-failed", $"{Resource:resource} failed on {Node:node}."),
        _ => Message.Of("incident-fencing", $"{Node:node} was to be fenced."),
    };

    /// <summary>The cause, the fencing, and what has become of the first services.</summary>
    public IEnumerable<Message> Lines =>
        [.. Causes(), .. incident.Setbacks.Where(IsLoss), .. Fencing(), .. Outages().Take(OutagesShown)];

    /// <summary>The other services, and the further failures.</summary>
    public IReadOnlyList<Message> Details => [.. Outages().Skip(OutagesShown), .. incident.Setbacks.Where(setback => !IsLoss(setback))];

    private string Node => incident.Node;

    private string? Resource => incident.Cause.ValueOf("resource");

    /// <summary>The node that an attempt was to fence. A failed stop joins any open incident, so it can be another one.</summary>
    public static string TargetOf(IncidentFencing attempt, IncidentView incident)
    {
        var request = attempt.Detail.Arguments.FirstOrDefault(argument => argument.Name == "request")?.Message;
        return (request ?? attempt.Detail).ValueOf("node") ?? incident.Node;
    }

    /// <summary>A duration in the unit that suits it.</summary>
    public static Message Duration(long milliseconds) => milliseconds switch
    {
        < 1000 => Message.Of("duration-in-ms", $"{milliseconds:count} ms"),
        < 120_000 => Message.Of("duration-in-seconds", $"{Math.Round(milliseconds / 1000.0, 1):count} s"),
        < 7_200_000 => Message.Of("duration-in-minutes", $"{milliseconds / 60_000:count} minutes"),
        < 172_800_000 => Message.Of("duration-in-hours", $"{milliseconds / 3_600_000:count} hours"),
        _ => Message.Of("duration-in-days", $"{milliseconds / 86_400_000:count} days"),
    };

    private static bool IsLoss(Message setback) => setback.Code is "event-node-lost" or "event-quorum-lost";

    private static Message Names(IEnumerable<string> names) =>
        Message.Join(ListStyle.And, names.Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal));

    private static Message? PartOf(Message message, string name) =>
        message.Arguments.FirstOrDefault(argument => argument.Name == name)?.Message;

    private static Message Person(string client) => client.StartsWith(RevisionView.ApiClientPrefix, StringComparison.Ordinal)
        ? Message.Verbatim(client[RevisionView.ApiClientPrefix.Length..])
        : Message.Of("incident-user-of", $"A user of {client:client}");

    private IEnumerable<Message> Causes()
    {
        if (incident.Kind != IncidentKinds.ResourceFailed) yield break;
        if (incident.Repeats is { } repeats)
        {
            yield return Message.Of(
                "incident-first-and-last",
                $"The first failure was at {timeOf(repeats.FirstDetected):first}, and the latest at {timeOf(incident.Detected):last}.");
        }

        yield return PartOf(incident.Cause, "operation") is { } operation && PartOf(incident.Cause, "result") is { } result
            ? Message.Of("incident-operation-failed", $"The {operation:operation} operation failed: {result:result}.")
            : incident.Cause;
    }

    // The failed attempts are told too, so that a late success cannot hide a broken device.
    private IEnumerable<Message> Fencing()
    {
        foreach (var attempts in incident.Fencing.GroupBy(attempt => TargetOf(attempt, incident), StringComparer.Ordinal))
        {
            var failures = attempts.Where(attempt => attempt.Outcome == "failed").ToList();
            if (failures.Count > 0) yield return FailedFencing(attempts.Key, failures);
            if (attempts.Last() is { Outcome: not "failed" } last) yield return EndOfFencing(attempts.Key, attempts.First(), last);
        }
    }

    private Message FailedFencing(string node, List<IncidentFencing> failures)
    {
        var last = failures[^1];
        var devices = FencingHistory
            .Where(entry => entry.Target == node && entry.State == "failed")
            .Where(entry => entry.Completed + 1000 >= incident.Detected && entry.Completed <= last.Ended)
            .Select(entry => entry.Device)
            .OfType<string>()
            .ToList();
        var subject = devices.Count > 0
            ? Message.Of("incident-fencing-of-by", $"Fencing of {node:node} by {Names(devices):devices}")
            : Message.Of("incident-fencing-of", $"Fencing of {node:node}");
        var reason = PartOf(last.Detail, "reason") ?? last.Detail;
        var why = reason with { Text = reason.Text.TrimEnd('.') };
        return failures.Count switch
        {
            1 => Message.Of("incident-fencing-failed", $"{subject:subject} failed: {why:reason}."),
            < CountedMax => Message.Of(
                "incident-fencing-failed-often", $"{subject:subject} failed {failures.Count:count} times: {why:reason}."),
            _ => Message.Of(
                "incident-fencing-failed-uncounted", $"{subject:subject} failed at least {failures.Count:count} times: {why:reason}."),
        };
    }

    private Message EndOfFencing(string node, IncidentFencing first, IncidentFencing last) => last switch
    {
        { ConfirmedBy: { } client, Ended: { } ended } =>
            Message.Of("incident-confirmed", $"{Person(client):person} confirmed at {timeOf(ended):time} that {node:node} was off."),
        { Outcome: "succeeded", Ended: { } ended } when first.Requested is { } requested =>
            Message.Of("incident-fenced", $"The cluster fenced {node:node} in {Duration(ended - requested):duration}."),
        { Ended: null } when incident.State == IncidentStates.Open =>
            Message.Of("incident-fencing-pending", $"The cluster is trying to fence {node:node}."),
        _ => last.Detail,
    };

    // A service is down until its last member runs again.
    private IEnumerable<Message> Outages() => incident.Outages
        .GroupBy(outage => (Service: ServiceOf(outage.Resource), outage.IsPromoted))
        .Select(service => Describe(service.Key.Service, service.MaxBy(outage => outage.Began + outage.DurationMs ?? long.MaxValue)!));

    private Message Describe(string service, ServiceOutage outage)
    {
        var name = outage.IsPromoted ? Message.Of("incident-promoted", $"{service:service} (promoted)") : Message.Verbatim(service);
        return outage switch
        {
            { To: { } node, DurationMs: { } duration } => Message.Of(
                "incident-ran-after",
                $"{name:service} ran on {node:node} after {Duration(outage.Began + duration - incident.Detected):duration}."),
            { To: { } node } => Message.Of("incident-runs-again", $"{name:service} runs on {node:node} again."),
            { IsDeleted: true } => Message.Of("incident-deleted", $"{name:service} was deleted before it ran again."),
            { IsDisabled: true } => Message.Of("incident-disabled", $"{name:service} was disabled before it ran again."),
            _ when incident.State == IncidentStates.Open => Message.Of("incident-still-down", $"{name:service} does not run again yet."),
            _ => Message.Of("incident-end-unseen", $"This node has not seen whether {name:service} ran again."),
        };
    }
}
