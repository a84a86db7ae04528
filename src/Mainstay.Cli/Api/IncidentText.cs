using System.Globalization;
using Mainstay.Api;

namespace Mainstay.Cli.Api;

/// <summary>Incidents for a terminal.</summary>
internal static class IncidentText
{
    /// <summary>A heading, and a paragraph for each incident.</summary>
    /// <param name="list">The incidents.</param>
    /// <param name="numberOf">The number that <c>logs --incident</c> takes, if it is not the place in the list.</param>
    public static string Of(IncidentList list, Func<IncidentView, int?>? numberOf = null)
    {
        var heading = $"Incidents that {list.Node} has recorded since {RevisionText.Time(list.Since)}: ";
        var paragraphs = list.Incidents.Select(incident => $"\n{string.Join('\n', Lines(incident, numberOf?.Invoke(incident)))}\n");
        return $"{heading}{list.Incidents.Count}\n{string.Concat(paragraphs)}";
    }

    private static IEnumerable<string> Lines(IncidentView incident, int? number)
    {
        yield return $"{RevisionText.Time(incident.Detected)}  {incident.Kind}  {incident.Node}  {incident.State}";
        if (incident.Repeats is { } repeats)
        {
            yield return $"    repeats    {repeats.Count} failures since {RevisionText.Time(repeats.FirstDetected)}; this is the latest";
        }

        yield return $"    cause      {incident.Cause}";
        if (incident.Kind != IncidentKinds.Fencing) yield return $"    detection  {Detection(incident)}";
        if (incident.Fencing.Count == 0) yield return "    fencing    none recorded";
        foreach (var alike in incident.Fencing.GroupBy(attempt => attempt.Detail))
        {
            yield return $"    fencing    {Fencing([.. alike], incident.Detected)}";
        }

        foreach (var setback in incident.Setbacks) yield return $"    then       {setback}";
        if (incident.Outages.Count == 0) yield return "    resources  no interruption recorded";
        foreach (var outage in incident.Outages) yield return $"    resource   {Outage(outage, incident.State)}";
        if (number is not null) yield return $"    logs       mainstay logs --incident {number}";
    }

    private static string Detection(IncidentView incident) => incident.LastHeard is { } heard
        ? $"at most {Seconds(incident.Detected - heard)} after the failure"
        : "the time between the failure and its detection is unknown";

    private static string Fencing(List<IncidentFencing> alike, long detected)
    {
        var last = alike[^1];
        if (last.Ended is not { } ended) return $"no result recorded: {last.Detail}";
        var repeats = alike.Count > 1 ? $" {alike.Count} times, last" : "";
        var outcome = last.ConfirmedBy is null ? last.Outcome : "confirmed by hand";
        return $"{outcome}{repeats} after {Seconds(ended - detected)}: {last.Detail}";
    }

    private static string Outage(ServiceOutage outage, string state)
    {
        var name = outage.IsPromoted ? $"{outage.Resource} (promoted)" : outage.Resource;
        var course = outage switch
        {
            { DurationMs: { } duration } => $"{outage.To}, without service for {Seconds(duration)} after detection",
            { To: not null } => $"{outage.To}, time without service unknown",
            { IsDeleted: true } => "deleted before it ran again",
            { IsDisabled: true } => "disabled before it ran again",
            _ when state == IncidentStates.Unknown => "unknown, because this node did not see the end",
            _ => "not seen running again",
        };
        return $"{name}: {outage.From} -> {course}";
    }

    private static string Seconds(long milliseconds) =>
        string.Create(CultureInfo.InvariantCulture, $"{milliseconds / 1000.0:0.00} s");
}
