using System.Xml.Linq;
using Mainstay.Operations.Local;
using Mainstay.Scheduler;
using CibDocument = Mainstay.Cib.CibDocument;
using CibUpgrade = Mainstay.Cib.CibUpgrade;

namespace Mainstay.Operations.Predictions;

/// <summary>What a configuration that is not yet written would do to the resources.</summary>
public sealed class ChangeEffects
{
    private readonly Plan _plan;

    /// <summary>Plans for a changed CIB. The document itself is not touched.</summary>
    /// <param name="context">The caller, whose clock gives the time.</param>
    /// <param name="cib">The changed CIB.</param>
    /// <param name="isLive">Whether it was read from the running cluster.</param>
    public ChangeEffects(OperationContext context, XDocument cib, bool isLive)
    {
        var input = isLive ? CibSource.Of(context).WithStatusForPrediction(cib) : cib;
        var document = CibUpgrade.Upgrade(CibDocument.FromRoot(new XElement(input.Root!))).Document;
        var now = context.Now.ToUnixTimeSeconds();
        var options = isLive ? PlanningInput.ManagerOptions(now) : PlanningInput.Circumstances(now, isSanitized: true);
        _plan = Planner.Plan(document, options);
    }

    /// <summary>The resources with the nodes that they would be placed on.</summary>
    public ClusterState State => _plan.State;

    /// <summary>Returns the sorted ids of the affected primitives that the change does not name.</summary>
    /// <param name="named">The resources that the change names. Their members count as named too.</param>
    /// <param name="isStrict">Whether every action counts. Otherwise only being stopped or demoted does.</param>
    public List<string> AffectedOthers(IEnumerable<XElement> named, bool isStrict)
    {
        var namedIds = named.DescendantsAndSelf().Where(CibTree.IsResource).Select(resource => resource.Id());
        return PrimitivesWithActions()
            .Where(resource => isStrict || IsStoppedOrDemoted(resource))
            .Select(resource => ResourceStatus.BaseId(resource.Id))
            .Except(namedIds, StringComparer.Ordinal)
            .Order(StringComparer.Ordinal)
            .ToList();
    }

    private static bool IsStoppedOrDemoted(ClusterResource resource) =>
        Plan.WillRunOn(resource) is null || resource.NextRole < resource.CurrentRole;

    private IEnumerable<ClusterResource> PrimitivesWithActions() => _plan.Graph.Synapses
        .SelectMany(synapse => synapse.Actions)
        .Where(action => action.Task is "start" or "stop" or "promote" or "demote" or "migrate_to")
        .Select(action => action.Resource)
        .OfType<GraphResource>()
        .SelectMany(resource => ResourceStatus.Find(State, resource.LongId ?? resource.Id))
        .Where(resource => resource.Variant == ResourceVariant.Primitive);
}
