namespace Mainstay.Api;

/// <summary>Makes one incident of the repeated failures of a resource. The store keeps each failure by itself.</summary>
public static class IncidentSeries
{
    /// <summary>The longest time between two failures of one series.</summary>
    public const long GapMs = TimeSpan.MillisecondsPerHour;

    /// <summary>Joins the failures of each series. It stands in the place of its latest failure.</summary>
    public static List<IncidentView> Fold(IEnumerable<IncidentView> newestFirst)
    {
        var all = new List<List<IncidentView>>();
        var byResource = new Dictionary<string, List<IncidentView>>(StringComparer.Ordinal);
        foreach (var failure in newestFirst)
        {
            // A failure that has led to a fencing is too grave to disappear in a count.
            if (failure is not { Kind: IncidentKinds.ResourceFailed, Fencing: [] } || failure.Cause.ValueOf("resource") is not { } resource)
            {
                all.Add([failure]);
            }
            else if (byResource.TryGetValue(resource, out var series) && Math.Abs(series[^1].Detected - failure.Detected) <= GapMs)
            {
                series.Add(failure);
            }
            else
            {
                byResource[resource] = [failure];
                all.Add(byResource[resource]);
            }
        }

        return all.ConvertAll(Join);
    }

    /// <summary>Each failure by itself, the newest first.</summary>
    public static List<IncidentView> Unfold(IEnumerable<IncidentView> incidents) =>
        [.. incidents.SelectMany(incident => incident.Repeats?.Failures ?? [incident]).OrderByDescending(failure => failure.Detected)];

    private static IncidentView Join(List<IncidentView> failures)
    {
        if (failures is [var only]) return only;
        var latest = failures[0];
        var stillDown = failures.Skip(1)
            .Where(failure => failure.State == IncidentStates.Open)
            .SelectMany(failure => failure.Outages)
            .Where(outage => outage.To is null);
        return latest with
        {
            State = failures.Exists(failure => failure.State == IncidentStates.Open) ? IncidentStates.Open : latest.State,
            Outages = [.. stillDown, .. latest.Outages],
            Repeats = new IncidentRepeats(failures.Count, failures[^1].Detected, failures),
        };
    }
}
