using Mainstay.Api;
using Mainstay.Operations.Health.Readiness.Probes;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Health.Rules;

/// <summary>Reports the gaps in the evidence that no other rule knows, so that they keep the cluster's verdict from being ok.</summary>
internal static class VerdictRules
{
    public const string Unwatched = "service-unwatched";

    private const string UnitSubject = "unit";

    public static IEnumerable<HealthFinding> Find(ClusterFacts cluster, IEnumerable<ServiceVerdict> services) =>
        from service in services
        from fact in service.Runs.Facts
        let command = CommandFor(cluster, fact)
        where command is not null
        select new HealthFinding(Unwatched, HealthSeverity.Unknown, HealthArea.Service, fact.Summary)
        {
            Resource = fact.Resource,
            Subject = fact.Kind == FactKind.Unit ? UnitSubject : "monitor",
            Evidence = fact.Kind == FactKind.Unit ? [AdviceFor(fact)] : [],
            Command = command,
        };

    /// <summary>Whether an administrator has accepted that a resource's unit has no process, as with the kernel's NFS server.</summary>
    public static bool HasNoProcess(ClusterFacts cluster, string resource) =>
        cluster.Acceptances.Covers($"{Unwatched}//{resource}/{UnitSubject}");

    /// <summary>Adds to the services that are down the time at which that began.</summary>
    public static ServiceVerdict Date(ServiceVerdict service, ILookup<string?, HealthFinding> findings, HealthMemory memory)
    {
        if (service.Blockers.Count == 0) return service;
        var outages = service.Resources.SelectMany(id => findings[id]).Where(ServiceRules.IsOutage);
        return service with { DownSince = outages.Select(outage => outage.Since).Append(memory.DownSince(service.Name)).Min() };
    }

    private static bool IsRepairable(VerdictFact fact) => fact.Summary.Code is "fact-unit-workers" or "fact-unit-processes";

    private static bool IsOverridden(VerdictFact fact) => fact.Summary.Code == "fact-unit-restarts";

    private static Message AdviceFor(VerdictFact fact)
    {
        if (IsRepairable(fact)) return Message.Of("health-unit-repair-advice", "The command adds the monitors, and restarts nothing.");
        if (IsOverridden(fact)) return Message.Of("health-unit-restarts-advice", "Remove Restart= from the last drop-in on each node.");
        return Message.Of(
            "health-unit-blind-advice", "Protect the unit that has the processes. If the service has none, accept this finding.");
    }

    private static string? CommandFor(ClusterFacts cluster, VerdictFact fact) => fact switch
    {
        _ when IsRepairable(fact) => HealthRules.Command("mainstay protect", UnitOf(cluster, fact)),
        _ when IsOverridden(fact) => HealthRules.Command("systemctl cat", UnitOf(cluster, fact)),

        // An accepted finding stays in the list, as a notice.
        { Kind: FactKind.Unit } and ({ State: FactState.Unwatched } or { Source: FactSource.Configuration }) =>
            HealthRules.Command("systemctl list-dependencies", UnitOf(cluster, fact)),
        { Kind: FactKind.Monitor, State: FactState.Outdated } =>
            HealthRules.Command("mainstay resource op add", ResourceStatus.BaseId(fact.Resource!)) + " monitor interval=30s"
            + (IsPromoted(cluster, fact) ? " role=Promoted" : "") + " --force",
        { Kind: FactKind.Monitor, State: FactState.Missing } when !cluster.IsBusy && cluster.Status is not null =>
            HealthRules.Command("mainstay explain", fact.Resource!),
        _ => null,
    };

    private static string UnitOf(ClusterFacts cluster, VerdictFact fact) =>
        UnitDefinition.NameOf(cluster.State.FindByHistory(fact.Resource!)?.AgentType ?? fact.Resource!);

    private static bool IsPromoted(ClusterFacts cluster, VerdictFact fact) =>
        ResourceStatus.Locations(ResourceStatus.Find(cluster.State, fact.Resource!)).Contains((fact.Node!, true));
}
