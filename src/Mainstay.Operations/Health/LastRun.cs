using Mainstay.Incidents;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Health;

/// <summary>When a primitive last ran on a node, in milliseconds since 1970.</summary>
public sealed record LastRun(string Resource, string Node, long Time)
{
    /// <summary>Reads this node's time line. The CIB cannot tell, because a reboot erases a node's history.</summary>
    internal static List<LastRun> ReadAll(HostPaths paths, long now)
    {
        try
        {
            var book = IncidentFile.Read(paths.StateDir, selection: IncidentSelection.Placements);
            var spans = book.Entries.Select(entry => entry.Placement).OfType<Mainstay.Api.PlacementSpan>();
            return
            [
                .. spans.GroupBy(span => (Resource: ResourceStatus.BaseId(span.Resource), span.Node), span => span.To)
                    .Select(place => new LastRun(place.Key.Resource, place.Key.Node, Math.Min(place.Max(), now))),
            ];
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }
}
