using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib;
using Mainstay.Operations.Definitions;
using Mainstay.Operations.Explain.Resilience;
using Mainstay.Operations.Health;
using Mainstay.Operations.Health.Rules;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Changes;

/// <summary>Compares the health, the resilience and the objects of a cluster before and after a change.</summary>
/// <param name="before">The present cluster.</param>
/// <param name="after">The cluster at rest after the change.</param>
/// <param name="options">The circumstances of the plans.</param>
internal sealed class SafetyCheck(CibDocument before, CibDocument after, PlannerOptions options)
{
    // Each node costs a plan of all instances on all nodes, and a person waits for the preview.
    private const long SimulationSizeMax = 20_000;

    private readonly ClusterFacts _before = new(before, options.Now * 1000);
    private readonly ClusterFacts _after = new(after, options.Now * 1000);

    /// <summary>Makes the comparison. The facts cost calls to the hosts, so they are read only if needed.</summary>
    public SafetyComparison Compare(Func<LiveFacts?> factsBefore, Func<LiveFacts?> factsAfter)
    {
        List<ApiReport> risks = [.. NewFindings(), .. RiskySettings.Find(_before, _after)];
        var nodeCount = (long)_after.State.Nodes.Count;
        var size = nodeCount * nodeCount * _after.State.Resources.SelectMany(ResourceStatus.Primitives).Count();

        // The way out of an emergency must not wait for a simulation of further failures.
        var simulates = size <= SimulationSizeMax && !_before.IsFencingNeeded && _after.State.HasQuorum;
        if (simulates) risks.AddRange(NewLosses(factsBefore, factsAfter));
        return new SafetyComparison(risks, [.. Deletions()], simulates);
    }

    private static IReadOnlyList<HealthFinding> Findings(ClusterFacts cluster) =>
        [.. HealthRules.Evaluate(cluster, HealthMemory.Empty).Findings, .. OperationRules.Find(cluster)];

    private static IEnumerable<string> MembersOf(XElement holder) => holder.Descendants()
        .Where(part => part.Name.LocalName is "resource_ref" or "obj_ref" or "fencing-level")
        .Select(CibTree.Id);

    private IEnumerable<ApiReport> NewFindings()
    {
        var known = Findings(_before).Select(finding => finding.Key).ToHashSet(StringComparer.Ordinal);
        foreach (var finding in Findings(_after).Where(finding => IsWeakness(finding) && !known.Contains(finding.Key)))
        {
            var isGrave = finding is { Severity: HealthSeverity.Critical } or { Code: "fencing-off" };
            var message = Message.Of("safety-new-finding", $"After this change: {finding.Summary:finding}");
            yield return ApiReport.Of(isGrave ? "error" : "warning", finding.Code, message);
        }
    }

    private bool IsWeakness(HealthFinding finding) => finding switch
    {
        // The plan and its warnings already say what would not run.
        { Code: "service-down" or "service-unpromoted" or "operation-failed" or "no-quorum" } => false,
        { Code: "node-offline" } => _before.State.FindNode(finding.Node!) is { Online: true, Unclean: false },
        { Accepted: not null } => true,
        _ => finding.Severity is HealthSeverity.Warning or HealthSeverity.Critical,
    };

    private IEnumerable<ApiReport> NewLosses(Func<LiveFacts?> factsBefore, Func<LiveFacts?> factsAfter)
    {
        var later = new ResilienceCheck(after, options, QuorumAssumption.Majority, factsAfter());
        var outcomes = new ScenarioRunner(later, [.. later.Nodes.Select(node => new[] { node })]).Run();
        ResilienceCheck? earlier = null;
        foreach (var outcome in outcomes.Where(outcome => outcome.Services.Count > 0))
        {
            earlier ??= new ResilienceCheck(before, options, QuorumAssumption.Majority, factsBefore());
            var known = earlier.Evaluate(outcome.Lost).Services.Select(service => service.Resource);
            var exposed = outcome.Services.Select(service => service.Resource).Except(known, StringComparer.Ordinal);

            // A resource that does not run now has no protection that the change could take away.
            var services = exposed.SelectMany(id => ResourceStatus.Find(_before.State, id))
                .Where(ResourceStatus.IsActive)
                .Select(resource => ResourceFamily.TopOf(resource).Id)
                .Distinct(StringComparer.Ordinal)
                .ToList();
            if (services.Count == 0) continue;
            yield return ApiReport.Of("warning", "loss-stops-services", Message.Of(
                "safety-new-loss",
                $"{Message.Join(ListStyle.And, services):resources} would no longer survive the loss of "
                + $"{outcome.Lost[0]:node}."));
        }
    }

    private IEnumerable<Message> Deletions()
    {
        var changes = new ObjectChanges(before.Xml, after.Xml);

        // The end of a move or a ban only gives the cluster its freedom back.
        foreach (var removed in changes.Removed.Where(element => !IsMove(element)))
        {
            var id = CrmObject.Name(removed);
            yield return CrmObject.Section(removed) == "constraints"
                ? Message.Of("safety-constraint-deleted", $"The constraint {id:id} will be deleted.")
                : Message.Of("safety-object-deleted", $"{id:id} will be deleted.");
        }

        foreach (var holder in changes.Altered)
        {
            foreach (var member in MembersOf(changes.Old(holder)!).Except(MembersOf(holder), StringComparer.Ordinal))
            {
                yield return Message.Of(
                    "safety-member-removed", $"{member:member} will be removed from {CrmObject.Name(holder):id}.");
            }
        }
    }

    private static bool IsMove(XElement element) =>
        element.Name == "rsc_location" && CibTree.Id(element).StartsWith("cli-", StringComparison.Ordinal);
}
