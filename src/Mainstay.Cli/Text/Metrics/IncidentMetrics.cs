using Mainstay.Api;
using Mainstay.Incidents;

namespace Mainstay.Cli.Text.Metrics;

/// <summary>The incidents that this node has recorded.</summary>
internal static class IncidentMetrics
{
    /// <summary>Adds those of the last day. A store that cannot be read gives no value, and does not spoil the other metrics.</summary>
    public static void Collect(MetricSet set, string stateDirectory, long now)
    {
        // Without a store, the incidents would be derived from the whole flight recording at each scrape.
        if (!File.Exists(IncidentFile.PathIn(stateDirectory))) return;
        var begin = now - TimeSpan.MillisecondsPerDay;
        List<IncidentView> incidents;
        try
        {
            var book = IncidentFile.Read(stateDirectory, selection: new IncidentSelection(begin, long.MaxValue, HasPlacements: false));
            incidents = [.. book.Incidents.Where(incident => incident.Detected >= begin)];
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return;
        }

        var counts = set.Family(MetricCatalog.IncidentsLastDay);
        foreach (var (kind, count) in incidents.CountBy(incident => incident.Kind, StringComparer.Ordinal)) counts.Add(count, kind);
    }
}
