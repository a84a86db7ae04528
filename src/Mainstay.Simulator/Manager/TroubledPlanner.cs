using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Manager.Core;
using Mainstay.Scheduler;

namespace Mainstay.Simulator.Manager;

/// <summary>The scheduler, which throws now and then, and counts.</summary>
internal sealed class TroubledPlanner(ITransitionPlanner planner, ManagerMutation mutation) : ITransitionPlanner
{
    private long _failures;

    /// <summary>Plans made or tried.</summary>
    public long Count { get; private set; }

    /// <summary>The next plans fail.</summary>
    public void FailNext(long count) => _failures = count;

    /// <summary>No plan fails any more.</summary>
    public void Heal() => _failures = 0;

    /// <inheritdoc/>
    public TransitionGraph Plan(CibDocument cib, CibDateTime now)
    {
        Count++;
        Mutate(cib);
        if (_failures <= 0) return planner.Plan(cib, now);
        _failures--;
        if (mutation == ManagerMutation.FailedPlanIsEmpty) return new TransitionGraph { Synapses = [] };
        throw new InvalidOperationException("a defect of the scheduler");
    }

    private void Mutate(CibDocument cib)
    {
        switch (mutation)
        {
            case ManagerMutation.UnfencingForgotten:
                Forget(cib, "#node-unfenced");
                break;
            case ManagerMutation.NodesKnownById:
                foreach (var node in cib.Section("nodes")?.Elements("node") ?? []) node.SetAttributeValue("id", "imported-" + node.Id());
                break;
            case ManagerMutation.TransientUtilizationIgnored:
                cib.Root.Element("status")?.Descendants("utilization").ToList().ForEach(found => found.Remove());
                break;
            case ManagerMutation.GuestNodesPlanned:
                cib.Section("resources")?.Elements().First(resource => resource.Id() == "guest").Element("meta_attributes")?
                    .Add(XElement.Parse(ServicePlans.GuestSetting("guest")));
                break;
            case ManagerMutation.MigrationsGivenUp when HasBegunMigration(cib):
                Forget(cib, "allow-migrate", "configuration");
                break;
            case ManagerMutation.StickinessIgnored:
                Forget(cib, "resource-stickiness", "configuration");
                break;
            case ManagerMutation.InterleaveIgnored:
                Forget(cib, "interleave", "configuration");
                break;
            default:
                break;
        }
    }

    private static bool HasBegunMigration(CibDocument cib) =>
        cib.Root.Descendants("lrm_rsc_op").Any(operation => operation.Value("operation") == "migrate_to");

    private static void Forget(CibDocument cib, string attribute, string part = "status") => cib.Root.Element(part)?
        .Descendants("nvpair")
        .Where(found => string.Equals((string?)found.Attribute("name"), attribute, StringComparison.Ordinal))
        .ToList()
        .ForEach(found => found.Remove());
}
