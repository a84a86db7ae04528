using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Scheduler;
using static Mainstay.Api.HealthSeverity;
using RestartMark = Mainstay.Cib.RestartMark;

namespace Mainstay.Operations.Health.Rules;

/// <summary>Finds the services that should run and do not, and what is left of failures and moves.</summary>
internal sealed class ServiceRules(ClusterFacts cluster)
{
    private readonly ILookup<string, FailedOperation> _failures = cluster.State.FailedOperations
        .ToLookup(failure => ResourceStatus.BaseId(failure.ResourceId), StringComparer.Ordinal);

    private IEnumerable<XElement> Constraints => cluster.Cib.Section("constraints")?.Elements() ?? [];

    private ILookup<string, XElement> Histories => field ??= (cluster.Cib.Status?.Descendants("lrm_resource") ?? [])
        .ToLookup(history => ResourceStatus.BaseId(history.Id()), StringComparer.Ordinal);

    /// <summary>The outermost resources that wait for a ticket, which normally is at another site.</summary>
    private HashSet<(ClusterResource Service, bool OnlyToPromote)> WithoutTicket => field ??= FindWithoutTicket();

    public IEnumerable<HealthFinding> Find() =>
    [
        .. cluster.State.Resources.SelectMany(OfService),
        .. cluster.State.FailedOperations
            .Where(failure => !failure.IsMaskableProbe && !NodeRules.IsLostConnection(cluster.State, failure.ResourceId))
            .Select(OfFailure),
        .. ClaimChecks.Check(cluster.Cib.Section("resources")).Select(OfClaim),
        .. Constraints.Where(constraint => constraint.Id().StartsWith("cli-", StringComparison.Ordinal)).Select(OfMove),
    ];

    /// <summary>The finding of a failed operation.</summary>
    public static HealthFinding OfFailure(FailedOperation failure)
    {
        var resource = ResourceStatus.BaseId(failure.ResourceId);
        return Finding(resource, "operation-failed", Warning, "mainstay resource cleanup", Describe(failure)) with
        {
            Node = failure.Node.Name,
            Subject = failure.Key,
            Since = failure.LastChange > 0 ? failure.LastChange * 1000 : null,
        };
    }

    /// <summary>Which operation has failed where, and why.</summary>
    public static Message Describe(FailedOperation failure) => Message.Of(
        "problem-operation-failed",
        $"{OperationName.Of(failure.Task):operation} of {ResourceStatus.BaseId(failure.ResourceId):resource} has "
        + $"failed on {failure.Node:node}: {ReasonOf(failure):reason}");

    private static Message ReasonOf(FailedOperation failure)
    {
        if (failure.ExitReason is { Length: > 0 } exitReason) return Message.Verbatim(exitReason);
        return failure.ExecutionStatus == 0
            ? ResultText.ExitMessage(failure.ExitStatus)
            : ResultText.ExecutionMessage(failure.ExecutionStatus);
    }

    private static HealthFinding OfClaim(Report claim) =>
        Finding(claim.Message.ValueOf("id") ?? "", "claimed-twice", Warning, "mainstay resource config", claim.Message);

    private static HealthFinding OfMove(XElement constraint)
    {
        var resource = constraint.Text("rsc") ?? "";
        var summary = Message.Of(
            "problem-move-constraint", $"A move or ban still constrains {resource:resource}: {constraint.Id():constraint}");
        var finding = Finding(resource, "move-constraint", Warning, "mainstay resource clear", summary);
        return finding with { Subject = constraint.Id() };
    }

    private static HealthFinding Finding(
        string resource, string code, HealthSeverity severity, string command, Message summary) =>
        new(code, severity, HealthArea.Service, summary)
        {
            Resource = resource,
            Command = HealthRules.Command(command, resource),
        };

    private static bool Runs(ClusterResource primitive) =>
        !primitive.IsFailed && primitive.ActiveNodes.Any(node => node.Online);

    /// <summary>The cluster ends the second copy of a managed resource by itself, and a live migration is listed on both nodes.</summary>
    private static bool RunsTwice(ClusterResource primitive) =>
        primitive is { IsManaged: false, IsBlocked: false, IsFailed: false, IsRemoved: false, IsImplicit: false, AgentClass: not "stonith" }
        && primitive.ActiveNodes.Count(node => node.Online) > 1;

    private static HealthFinding OfSecondCopy(ClusterResource service, ClusterResource primitive)
    {
        var nodes = Message.Join(ListStyle.And, primitive.ActiveNodes.Select(node => node.Name));
        return Finding(service.Id, "runs-twice", Critical, "mainstay explain", Message.Of(
            "health-runs-twice",
            $"{primitive.Id:resource} runs on {nodes:nodes} at once, and is not managed. Stop the copy with the older data by hand."));
    }

    private static bool IsWanted(ClusterResource primitive) =>
        primitive is { IsRemoved: false, IsImplicit: false, AgentClass: not "stonith" }
        && !ResourceStatus.IsDisabled(primitive);

    /// <summary>This may be on purpose, but a deletion that was killed leaves the same state.</summary>
    private static bool IsSwitchedOff(ClusterResource primitive) =>
        primitive is { IsRemoved: false, IsImplicit: false, AgentClass: not "stonith" } && ResourceStatus.IsDisabled(primitive);

    private static bool LacksPrimary(ClusterResource service, List<ClusterResource> primitives) =>
        service.IsPromotable
        && (service.Meta["promoted-max"] ?? service.Meta["master-max"]) != "0"
        && primitives.Exists(primitive => primitive.IsManaged && !ResourceStatus.IsHeldBack(primitive))
        && !primitives.Exists(primitive => Runs(primitive) && primitive.CurrentRole == Role.Promoted);

    private HealthFinding OfDisabled(ClusterResource service, List<ClusterResource> disabled)
    {
        var ids = disabled.Select(ResourceFamily.ConfiguredId).ToHashSet(StringComparer.Ordinal);
        var restarted = RestartMark.Holders(cluster.Cib.Configuration)
            .FirstOrDefault(holder => holder.DescendantsAndSelf("primitive").Any(member => ids.Contains(CibTree.Id(member))));
        if (restarted is null)
        {
            return Finding(service.Id, "service-disabled", Notice, "mainstay resource enable", Message.Of(
                "health-service-disabled", $"{service.Id:resource} is disabled, wholly or in part, so the cluster keeps it stopped."));
        }

        var id = CibTree.Id(restarted);
        return Finding(id, "restart-unfinished", Warning, "mainstay resource enable", Message.Of(
            "health-restart-unfinished",
            $"A restart has disabled {id:resource}, and has not ended. If that command no longer runs, enable the resource."));
    }

    private IEnumerable<HealthFinding> OfService(ClusterResource service)
    {
        var all = ResourceStatus.Primitives(service).ToList();
        foreach (var id in all.Where(primitive => primitive.IsBlocked).Select(ResourceFamily.ConfiguredId))
        {
            yield return Finding(id, "resource-blocked", Critical, "mainstay resource cleanup", Message.Of(
                "problem-resource-blocked", $"{id:resource} is blocked: make sure that it has stopped, then clean it up."));
        }

        if (all.Find(RunsTwice) is { } twice) yield return OfSecondCopy(service, twice);
        var wanted = all.FindAll(IsWanted);
        if (all.Exists(IsSwitchedOff)) yield return OfDisabled(service, all.FindAll(IsSwitchedOff));
        if (OfUnmanaged(service, wanted) is { } unmanaged) yield return unmanaged;
        if (cluster.State.Options.Values!.Boolean("stop-all-resources")) yield break;

        // The cluster does not know the state of what it does not manage.
        var down = wanted.Where(primitive => !NodeRules.IsLostConnection(cluster.State, primitive.Id))
            .GroupBy(ResourceStatus.Name, StringComparer.Ordinal)
            .Where(instances => !instances.Any(Runs) && instances.Any(instance => instance.IsManaged))
            .SelectMany(instances => instances)
            .ToList();
        if (down.Count > 0)
        {
            yield return Outage(service, "service-down", down, DescribeDown(service, down));
        }
        else if (LacksPrimary(service, wanted))
        {
            yield return Outage(service, "service-unpromoted", wanted, Message.Of(
                "health-service-unpromoted", $"{service.Id:resource} has no promoted instance."));
        }
    }

    private static Message DescribeDown(ClusterResource service, List<ClusterResource> down)
    {
        if (down.SelectMany(primitive => primitive.ActiveNodes).FirstOrDefault(node => !node.Online) is { } lost)
        {
            return Message.Of(
                "health-service-on-lost-node",
                $"{service.Id:resource} was on the lost node {lost:node}, so it is unknown whether it runs.");
        }

        var members = down.Select(ResourceStatus.Name).Distinct(StringComparer.Ordinal);
        return ResourceStatus.Primitives(service).Any(Runs)
            ? Message.Of(
                "health-service-partly-down",
                $"{service.Id:resource} runs without {Message.Join(ListStyle.And, members):members}.")
            : Message.Of("health-service-down", $"{service.Id:resource} should run, but it does not.");
    }

    private HealthFinding? OfUnmanaged(ClusterResource service, List<ClusterResource> wanted)
    {
        // Maintenance of the cluster or of a node is a finding of its own.
        if (cluster.State.Options.MaintenanceMode) return null;

        // So is a possible copy, for which the scheduler leaves a resource alone.
        var awaited = cluster.State.AwaitedCopies.Select(copy => copy.Resource).ToHashSet();
        var primitive = wanted.Find(primitive =>
            primitive is { IsManaged: false, IsBlocked: false }
            && !awaited.Contains(primitive)
            && !primitive.ActiveNodes.Any(node => node.Maintenance));
        if (primitive is null) return null;

        // So is an unfinished 'unprotect'. The end of its maintenance would stop the service.
        var release = $"{service.Id}-{Cib.ProtectedUnits.ReleaseSuffix}";
        if (Constraints.Any(constraint => constraint.Id() == release)) return null;

        var summary = Message.Of(
            "health-resource-unmanaged", $"The cluster does not manage {service.Id:resource}, so it is not recovered.");
        var finding = Finding(service.Id, "resource-unmanaged", Warning, "mainstay resource manage", summary);
        if (!primitive.IsInMaintenance) return finding;
        var owner = service.IsInMaintenance ? service.Id : ResourceFamily.ConfiguredId(primitive);
        return finding with { Command = HealthRules.Command("mainstay resource meta", owner) + " maintenance=" };
    }

    private HealthFinding Outage(ClusterResource service, string code, List<ClusterResource> affected, Message summary)
    {
        var isUnpromoted = code == "service-unpromoted";
        if (WithoutTicket.Contains((service, false)) || WithoutTicket.Contains((service, isUnpromoted)))
        {
            return Finding(service.Id, "ticket-elsewhere", Notice, "mainstay explain", Message.Of(
                "health-ticket-elsewhere", $"{service.Id:resource} waits for a ticket that this site does not have."));
        }

        var ids = affected.Select(ResourceFamily.ConfiguredId).Distinct(StringComparer.Ordinal).ToList();
        var failures = ids.SelectMany(id => _failures[id]).Select(Describe).ToList();

        // Every start and every move has a moment without the service, which must not wake anybody.
        var mayBeStarting = failures.Count == 0 && cluster.Status is { Transition.IsRunning: true };
        return Finding(service.Id, code, mayBeStarting ? Warning : Critical, "mainstay explain", summary) with
        {
            Evidence = failures,
            Since = UnchangedSince(ids) * 1000,
        };
    }

    /// <summary>The time of the last event that can have changed the state of some primitives.</summary>
    private long? UnchangedSince(List<string> ids)
    {
        if (cluster.IsBrief) return null;

        // The loss of a node ends services without an operation. Only its fencing leaves a time.
        var nodes = cluster.State.Nodes;
        var hasEveryFencing = cluster.Means.IsEnabled && cluster.Status is not null;
        if (nodes.Any(node => node.Unclean || (!node.Online && !hasEveryFencing))) return null;

        var times = cluster.Fencing.Select(entry => entry.Completed).ToList();
        var operations = ids.SelectMany(id => Histories[id]).Elements("lrm_rsc_op").ToList();
        foreach (var operation in operations)
        {
            if (uint.TryParse(operation.Text("last-rc-change"), out var time)) times.Add(time);
        }

        var last = times.DefaultIfEmpty().Max();
        return operations.Count > 0 && last > 0 ? last : null;
    }

    private HashSet<(ClusterResource Service, bool OnlyToPromote)> FindWithoutTicket()
    {
        var waiting = new HashSet<(ClusterResource Service, bool OnlyToPromote)>();
        foreach (var constraint in Constraints.Where(constraint => constraint.Name == "rsc_ticket"))
        {
            var ticket = cluster.State.Tickets.GetValueOrDefault(constraint.Text("ticket") ?? "");
            if (ticket is { IsGranted: true, IsStandby: false }) continue;
            var members = constraint.Descendants("resource_ref")
                .Select(member => (Id: member.Id(), Role: member.Parent!.Text("role")));
            foreach (var (id, role) in members.Append((constraint.Text("rsc") ?? "", constraint.Text("rsc-role"))))
            {
                var services = ResourceStatus.Find(cluster.State, id).Select(ResourceFamily.TopOf);
                waiting.UnionWith(services.Select(service => (service, role is "Promoted" or "Master")));
            }
        }

        return waiting;
    }
}
