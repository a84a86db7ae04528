using Mainstay.Api;
using Mainstay.Operations.Health.Readiness;
using Mainstay.Operations.Health.Rules;
using Mainstay.Operations.Resources;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Health.Verdicts;

/// <summary>Derives from the state what keeps each service from running. It makes no plan, so it is quick.</summary>
/// <param name="cluster">The cluster.</param>
/// <param name="inputs">What the other parts of the check have found.</param>
/// <param name="all">All services.</param>
/// <param name="down">The services that need a recovery.</param>
internal sealed class ServiceBlockers(ClusterFacts cluster, VerdictInputs inputs, List<JudgedService> all, List<JudgedService> down)
{
    private readonly HashSet<string> _downNames = down.Select(service => service.Name).ToHashSet(StringComparer.Ordinal);
    private readonly Dictionary<string, List<Blocker>> _own = new(StringComparer.Ordinal);

    private PlacementBlockers Placement => field ??= new PlacementBlockers(cluster);

    /// <summary>For each primitive, the cause that it inherits from a resource that it needs.</summary>
    private Dictionary<string, List<Blocker>> Inherited => field ??= FindInherited();

    /// <summary>The causes, the root first. The list is empty for a service that needs no recovery.</summary>
    public List<Blocker> Of(JudgedService service)
    {
        if (!_downNames.Contains(service.Name)) return [];
        if (inputs.Blockers.OfAllServices is [{ Kind: BlockerKind.Quorum } quorum, ..]) return [quorum];
        var own = OwnOf(service);
        if (inputs.Blockers.OfAllServices is [_, ..] general)
        {
            // Nobody is fenced meanwhile, so a confirmation would only give up the fencing.
            return [.. general, .. own.Where(blocker => blocker.Kind > BlockerKind.Fencing)];
        }

        if (own.Count > 0) return own;
        if (service.Ids.Select(Inherited.GetValueOrDefault).OfType<List<Blocker>>().MinBy(list => list[0].Kind) is { } inherited)
        {
            return inherited;
        }

        // No service starts while a fencing is due.
        return inputs.Blockers.Fencings is [var fencing, ..] ? [fencing.Blocker] : [OfRest(service)];
    }

    private List<Blocker> OwnOf(JudgedService service)
    {
        if (_own.TryGetValue(service.Name, out var known)) return known;
        var fencings = inputs.Blockers.Fencings.Where(fencing => fencing.Node is null || service.Hosts.Contains(fencing.Node));
        var idle = service.Parts.FindAll(part => !part.Instances.Any(instance => Works(part, instance)));

        // A start that is under way shows that a node has taken the service, whatever has failed before.
        var isStarting = idle.Exists(part => part.Instances.Any(ServiceRules.IsStarting));
        var unplaced = idle.FindAll(part => !isStarting && !part.Instances.Any(IsHeldInPlace));
        List<Blocker> found =
        [
            .. OfManagement(service, idle),
            .. fencings.Select(fencing => fencing.Blocker),
            .. OfBlockedParts(service),
            .. OfPossibleCopies(service),
            .. OfDatabase(service),
            .. OfVolume(service),
            .. Placement.Of(service, unplaced),
        ];
        _own[service.Name] = [.. found.DistinctBy(blocker => blocker.Summary).OrderBy(blocker => blocker.Kind)];
        return _own[service.Name];
    }

    /// <summary>Whether an instance waits for a fencing or for an administrator. The cluster then does not look for another node.</summary>
    private static bool IsHeldInPlace(ClusterResource instance) =>
        instance.IsBlocked || (instance.IsFailed && instance.ActiveNodes.Any(node => node is { Unclean: true, Online: true }));

    private static bool Works(ServicePart part, ClusterResource instance) =>
        ServiceRules.Runs(instance) && (!part.NeedsPromotion || instance.CurrentRole == Role.Promoted);

    private IEnumerable<Blocker> OfManagement(JudgedService service, List<ServicePart> idle)
    {
        var stuck = idle.SelectMany(part => part.Instances.Where(instance => IsLeftAlone(part, instance))).ToList();
        foreach (var node in stuck.SelectMany(JudgedService.HostsOf).Where(node => node.Maintenance).Distinct())
        {
            var summary = Message.Of("health-node-maintenance", $"{node:node} is in maintenance, so its services are not recovered.");
            yield return new Blocker(BlockerKind.Maintenance, summary, [Ways.EndMaintenance(node)]);
        }

        if (stuck.Find(instance => ServiceRules.IsUnmanagedByChoice(cluster.State, instance)) is not { } unmanaged) yield break;
        var cause = Message.Of(
            "health-resource-unmanaged", $"The cluster does not manage {service.Name:resource}, so it is not recovered.");
        var remedy = Message.Of("emergency-way-manage", $"Let the cluster manage {service.Name:resource} again");
        var way = Ways.Run(remedy, ServiceRules.StepToManage(unmanaged)) with { Resource = service.Name };
        yield return new Blocker(BlockerKind.Maintenance, cause, [way]);
    }

    // A standby on a node in maintenance does not keep another one from being promoted.
    private static bool IsLeftAlone(ServicePart part, ClusterResource instance) =>
        !instance.IsManaged && (instance.CurrentRole == Role.Promoted || !part.Instances.Any(other => other.IsManaged));

    private IEnumerable<Blocker> OfBlockedParts(JudgedService service) =>
        from id in service.Instances.Where(instance => instance.IsBlocked).Select(ResourceFamily.ConfiguredId)
            .Distinct(StringComparer.Ordinal)
        select new Blocker(BlockerKind.Blocked, ServiceRules.DescribeBlocked(id), [Ways.Explain(id), Ways.StopByHand(id)]);

    private IEnumerable<Blocker> OfPossibleCopies(JudgedService service) =>
        from copy in CopyWaits.Find(cluster.State)
        where service.Tops.Contains(ResourceFamily.TopOf(copy.Resource))
        select new Blocker(BlockerKind.PossibleCopy, CopyWaits.Describe(copy), CopyRules.WaysOut(copy));

    private IEnumerable<Blocker> OfDatabase(JudgedService service)
    {
        var database = service.IsDatabase ? inputs.Databases.FirstOrDefault(view => view.Name == service.Name) : null;
        if (database is not { Condition: DatabaseCondition.Waiting or DatabaseCondition.Blocked }) yield break;
        var waits = database.Condition == DatabaseCondition.Waiting;
        var names = waits ? database.WaitsFor : database.Copies.Select(copy => copy.Node).Where(node => node != database.Primary);
        if (WaysToCopies("database status", database.Name, waits, names) is not { } ways) yield break;
        var forceable = database.Copies.Where(copy => waits && copy.CanBeForced).Select(copy => copy.Node);
        ways.AddRange(forceable.Select(node => AcceptLoss("database promote", database.Name, node, Message.Of(
            "emergency-way-promote", $"Only if no complete copy will return, promote {node:node} and lose the commits that it lacks"))));
        yield return new Blocker(BlockerKind.DatabaseCopy, database.Verdict, ways);
    }

    private IEnumerable<Blocker> OfVolume(JudgedService service)
    {
        var volume = service.IsVolume ? inputs.Volumes.FirstOrDefault(view => view.Name == service.Name) : null;
        if (volume is not { Condition: DatabaseCondition.Waiting or DatabaseCondition.Blocked }) yield break;
        var waits = volume.Condition == DatabaseCondition.Waiting;
        var names = waits ? volume.WaitsFor : volume.Copies.Select(copy => copy.Node).Where(node => node != volume.Primary);
        if (WaysToCopies("volume status", volume.Name, waits, names) is not { } ways) yield break;
        var forceable = volume.Copies.Where(copy => waits && copy.CanBeForced).Select(copy => copy.Node);
        ways.AddRange(forceable.Select(node => AcceptLoss("volume promote", volume.Name, node, Message.Of(
            "volume-way-promote", $"Only if no complete copy will return, promote {node:node} and lose the writes that it lacks"))));
        yield return new Blocker(BlockerKind.VolumeCopy, volume.Verdict, ways);
    }

    /// <summary>The harmless ways to the copies on some nodes. It is null while an administrator has nothing to decide.</summary>
    private List<WayOut>? WaysToCopies(string statusCommand, string name, bool lacksPrimary, IEnumerable<string> awaited)
    {
        // The election comes only after the fencing, and it may well find a complete copy.
        if (lacksPrimary && cluster.IsFencingNeeded) return null;
        var nodes = awaited.Distinct(StringComparer.Ordinal).Select(cluster.State.FindNode).OfType<ClusterNode>().ToList();

        // Copies that are only starting need no decision.
        if (cluster.IsBusy && nodes.TrueForAll(node => node is { Online: true, Standby: false })) return null;
        var status = Message.Of("emergency-way-copies", $"See the state of each copy of {name:resource}");
        return
        [
            .. nodes.Where(node => node.Standby).Select(Ways.EndStandby),
            .. nodes.Where(node => !node.Online).Select(Ways.Start),
            Ways.Run(status, ChangeStep.Of(statusCommand, name)) with { Resource = name },
        ];
    }

    private static WayOut AcceptLoss(string command, string name, string node, Message summary)
    {
        var step = ChangeStep.Of(command, name, node).With("accept-data-loss");
        return Ways.Run(summary, step) with { Resource = name, Node = node, IsDangerous = true };
    }

    private Dictionary<string, List<Blocker>> FindInherited()
    {
        var disabled =
            from service in all
            from primitive in service.Tops.SelectMany(ResourceStatus.Primitives)
            where ResourceStatus.IsDisabled(primitive)
            select (Ids: (IEnumerable<string>)[ResourceFamily.ConfiguredId(primitive)], Blockers: (List<Blocker>)[OfDisabled(primitive)]);
        var blocked = down.Select(service => (Ids: (IEnumerable<string>)service.Ids, Blockers: OwnOf(service)));
        var causes = blocked.Concat(disabled).Where(cause => cause.Blockers.Count > 0).OrderBy(cause => cause.Blockers[0].Kind).ToList();
        var inherited = new Dictionary<string, List<Blocker>>(StringComparer.Ordinal);
        if (causes.Count == 0) return inherited;

        // All causes share what has been reached, so that a long chain is walked once.
        var relations = new ServiceRelations(cluster);
        var reached = new HashSet<string>(StringComparer.Ordinal);
        foreach (var (ids, blockers) in causes)
        {
            foreach (var follower in relations.Needing(ids, reached)) inherited[follower] = blockers;
        }

        return inherited;
    }

    private static Blocker OfDisabled(ClusterResource primitive)
    {
        var top = ResourceFamily.TopOf(primitive);
        var id = ResourceStatus.Primitives(top).All(ResourceStatus.IsDisabled) ? top.Id : ResourceFamily.ConfiguredId(primitive);
        var summary = Message.Of("blocker-disabled", $"{id:resource} is disabled, and others need it.");
        var way = Ways.Run(Message.Of("emergency-way-enable", $"Enable {id:resource}"), ChangeStep.Of("resource enable", id));
        return new Blocker(BlockerKind.Dependency, summary, [way with { Resource = id }]);
    }

    private Blocker OfRest(JudgedService service)
    {
        var explain = Ways.Explain(service.Main.Id);
        if (cluster.IsBusy) return new Blocker(BlockerKind.Starting, Message.Of("blocker-starting", "The cluster is at work."), [explain]);
        return Placement.OfAnyFailure(service) ?? new Blocker(
            BlockerKind.Other, Message.Of("health-service-down", $"{service.Name:resource} should run, but it does not."), [explain]);
    }
}
