using Mainstay.Api;

namespace Mainstay.Operations.Notifications.Topics;

/// <summary>An incident, or a fencing in its course, as news about one subject.</summary>
/// <param name="Subject">The subject of its topic.</param>
/// <param name="Detected">When it has begun.</param>
/// <param name="Incident">The incident, with the attempts to fence that belong to this news.</param>
internal sealed record Occurrence(string Subject, long Detected, IncidentView Incident)
{
    // A later request may not be stored yet when the message about the node is written.
    private const long PromptFencingMs = 4000;

    // The fencing of a lost node is no further news, also if it first waits for an arbiter's vote or a person's word.
    private const long ExpectedFencingMs = 600_000;

    /// <summary>For a fencing, the incident that has led to it.</summary>
    public IncidentView? Origin { get; init; }

    /// <summary>Whether the message of a fencing tells this failure too.</summary>
    public bool IsToldByFencing => Origin is null && Incident is { Kind: IncidentKinds.ResourceFailed, Fencing.Count: > 0 };

    /// <summary>The title, if it has to name a fencing.</summary>
    public string? FencingTitle => (Origin is null ? Incident.Kind : IncidentKinds.Fencing, Outcome) switch
    {
        (_, null) => null,
        (IncidentKinds.NodeLost, var outcome) => $"{Incident.Node} was lost and {outcome}.",
        (IncidentKinds.ManagerLost, var outcome) => $"The manager on {Incident.Node} ended, and the node {outcome}.",
        (IncidentKinds.Fencing, var outcome) => $"{Incident.Node} {outcome}.",
        _ => null,
    };

    private string? Outcome => Incident.Fencing.Where(IsOfOwnNode).ToList() switch
    {
        [] => null,
        [.., { ConfirmedBy: not null }] => "was confirmed to be off",
        [.., { Outcome: "succeeded" }] => "was fenced",
        [.., { Outcome: "withdrawn" }] => "was to be fenced",
        [.., { Outcome: "failed" }] or [.., { Outcome: "failed" }, _] => "could not be fenced",
        _ => "is being fenced",
    };

    /// <summary>
    /// The incident and its fencings. A failed stop joins whatever incident is open, so an incident can fence any node, long
    /// after its beginning, and more than once.
    /// </summary>
    public static IEnumerable<Occurrence> In(IncidentView incident)
    {
        var subject = incident.Kind switch
        {
            IncidentKinds.ResourceFailed => $"resource/{incident.Cause.ValueOf("resource")}",
            IncidentKinds.QuorumLost => $"quorum/{incident.Node}",
            _ => $"node/{incident.Node}",
        };
        foreach (var ofNode in incident.Fencing.GroupBy(attempt => IncidentStory.TargetOf(attempt, incident), StringComparer.Ordinal))
        {
            var attempts = LatestFencing([.. ofNode]);
            var began = attempts[0].Requested ?? attempts[0].Ended ?? incident.Detected;
            var isExpected = incident.Kind == IncidentKinds.NodeLost && attempts.Count == ofNode.Count();
            var limitMs = isExpected ? ExpectedFencingMs : PromptFencingMs;
            var isInTitleOfNode = subject == $"node/{ofNode.Key}" && began - incident.Detected < limitMs;
            if (isInTitleOfNode) continue;
            var fencing = incident with { Node = ofNode.Key, Fencing = attempts };
            yield return new Occurrence($"fencing/{ofNode.Key}", began, fencing) { Origin = incident };
        }

        yield return new Occurrence(subject, incident.Detected, incident);
    }

    // All attempts up to a success or a withdrawal are one fencing.
    private static List<IncidentFencing> LatestFencing(List<IncidentFencing> attempts)
    {
        var endOfEarlier = attempts[..^1].FindLastIndex(attempt => attempt.Outcome is "succeeded" or "withdrawn");
        return attempts[(endOfEarlier + 1)..];
    }

    private bool IsOfOwnNode(IncidentFencing attempt) => IncidentStory.TargetOf(attempt, Incident) == Incident.Node;
}
