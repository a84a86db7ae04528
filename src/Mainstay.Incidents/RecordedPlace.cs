using Mainstay.Cib;
using Mainstay.Scheduler;

namespace Mainstay.Incidents;

/// <summary>A resource that serves on a node. A promoted instance has two places, one for each role.</summary>
public sealed record RecordedPlace(string Resource, bool IsPromoted, string Node)
{
    /// <summary>The places of all sound resources on sound nodes.</summary>
    internal static IEnumerable<RecordedPlace> AllOf(CibDocument cib, long time)
    {
        var state = Planner.ReadState(CibUpgrade.UpgradeInPlace(cib).Document, new PlannerOptions { Now = time / 1000 });
        var primitives = state.Resources.SelectMany(ResourceStatus.Primitives);
        var sound = primitives.Where(primitive => primitive is { IsFailed: false, PendingTask: not "start" });
        foreach (var primitive in sound)
        {
            var id = ResourceStatus.BaseId(primitive.Id);
            var isPromoted = primitive is { CurrentRole: Role.Promoted, PendingTask: not "promote" };
            foreach (var node in primitive.ActiveNodes.Where(node => node is { Online: true, Unclean: false }))
            {
                yield return new RecordedPlace(id, IsPromoted: false, node.Name);
                if (isPromoted) yield return new RecordedPlace(id, IsPromoted: true, node.Name);
            }
        }
    }
}
