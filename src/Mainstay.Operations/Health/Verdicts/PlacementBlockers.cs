using Mainstay.Api;
using Mainstay.Operations.Health.Rules;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Health.Verdicts;

/// <summary>Finds out why no node takes a service: its failures, a standby, a ban, or nodes that are off.</summary>
internal sealed class PlacementBlockers(ClusterFacts cluster)
{
    private readonly ILookup<string, FailedOperation> _failures = cluster.State.FailedOperations
        .Where(failure => !failure.IsMaskableProbe)
        .ToLookup(failure => ResourceStatus.BaseId(failure.ResourceId), StringComparer.Ordinal);

    private readonly ILookup<ClusterResource, LocationScore> _bans = cluster.State.LocationScores
        .Where(score => score.Score <= -Cib.Score.InfinityValue)
        .ToLookup(score => ResourceFamily.TopOf(score.Resource));

    /// <summary>The causes for the parts of a service that have no working instance.</summary>
    public IEnumerable<Blocker> Of(JudgedService service, List<ServicePart> idle) =>
        idle.SelectMany(part => OfFailures(service, part).Concat(OfNodes(service, part)));

    /// <summary>The last failure of a service for which no other cause is known.</summary>
    public Blocker? OfAnyFailure(JudgedService service) =>
        service.Ids.SelectMany(id => _failures[id]).MaxBy(failure => failure.LastChange) is { } failure ? Of(service, failure) : null;

    private static Blocker Of(JudgedService service, FailedOperation failure)
    {
        var id = service.Tops.FirstOrDefault(top => top.Id == failure.ResourceId)?.Id ?? service.Main.Id;
        var retry = Ways.CleanUp(id, Message.Of("emergency-way-retry", "Remove the cause, and then let the cluster try again"));
        var summary = Message.Of("emergency-failure", $"The {ServiceRules.Describe(failure):failure}");
        return new Blocker(BlockerKind.Failure, summary, [Ways.Explain(id), retry]);
    }

    // A failure from which the service has recovered stays in the history, and is not the cause of a later outage.
    private IEnumerable<Blocker> OfFailures(JudgedService service, ServicePart part) =>
        part.Instances.SelectMany(instance => FailuresOf(instance).Where(failure => instance.IsFailed || Bars(instance, failure)))
            .OrderByDescending(failure => failure.LastChange)
            .Take(1)
            .Select(failure => Of(service, failure));

    private IEnumerable<FailedOperation> FailuresOf(ClusterResource instance) => _failures[ResourceFamily.ConfiguredId(instance)];

    /// <summary>Whether a failure keeps an instance off its node. The exit codes 2 to 6 say that it cannot run as it is set up.</summary>
    private bool Bars(ClusterResource instance, FailedOperation failure)
    {
        if (failure is { Task: "start" or "promote" } or { ExitStatus: >= 2 and <= 6 }) return true;
        var threshold = Cib.Score.Parse(instance.Meta["migration-threshold"] ?? "INFINITY").Value;
        return threshold > 0 && cluster.State.FailCount(instance, failure.Node) >= threshold;
    }

    private IEnumerable<Blocker> OfNodes(JudgedService service, ServicePart part)
    {
        var instance = part.Instances[0];
        var top = ResourceFamily.TopOf(instance);
        var bans = _bans[top].Where(ban => ban.Role != Role.Promoted || part.NeedsPromotion).ToLookup(ban => ban.Node);
        var barred = FailuresOf(instance).Where(failure => Bars(instance, failure)).Select(failure => failure.Node).ToHashSet();
        var nodes = cluster.State.Nodes.Where(node => !node.IsBundleNode && !barred.Contains(node)).ToList();
        var allowed = nodes.FindAll(node => cluster.AllowedNodes.Includes(instance, node) && !bans.Contains(node));
        if (allowed.Exists(IsAvailable)) yield break;

        // A node that waits for its fencing is the cause itself, and a start there would not help.
        var paused = allowed.FindAll(node => node is { Online: true, Unclean: false, Maintenance: true });
        var resting = allowed.FindAll(node => node is { Online: true, Unclean: false, Standby: true, FailStandby: false });
        var absent = allowed.FindAll(node => node is { Online: false, Unclean: false });
        if (paused.Count > 0) yield return OfPaused(paused);
        if (resting.Count > 0) yield return OfStandby(resting);
        if (absent.Count > 0) yield return OfAbsent(absent);

        // An administrator's own constraints are meant to hold, unless nothing else explains the outage. A move is easily forgotten.
        var isOnlyCause = allowed.Count == 0 && barred.Count == 0;
        var effective = nodes.Where(IsAvailable).SelectMany(node => bans[node]).Where(ban => isOnlyCause || IsOfMove(ban)).ToList();
        if (effective.Count > 0) yield return OfBans(service, top, effective);
    }

    private static bool IsAvailable(ClusterNode node) => node is { Online: true, Unclean: false, Standby: false, Maintenance: false };

    private static bool IsOfMove(LocationScore ban) => ban.ConstraintId.StartsWith("cli-", StringComparison.Ordinal);

    private static Message Names(List<ClusterNode> nodes) => HealthRules.Few(nodes.ConvertAll(node => node.Name));

    private static Blocker OfPaused(List<ClusterNode> nodes)
    {
        var summary = Message.Of(
            "blocker-nodes-paused",
            $"{Names(nodes):nodes} {(nodes.Count == 1 ? "is" : "are"):_} in maintenance, and no other node can take over.");
        return new Blocker(BlockerKind.Maintenance, summary, nodes.ConvertAll(Ways.EndMaintenance));
    }

    private static Blocker OfStandby(List<ClusterNode> nodes)
    {
        var summary = Message.Of(
            "blocker-standby", $"{Names(nodes):nodes} {(nodes.Count == 1 ? "is" : "are"):_} in standby, and no other node can take over.");
        return new Blocker(BlockerKind.Standby, summary, nodes.ConvertAll(Ways.EndStandby));
    }

    private static Blocker OfAbsent(List<ClusterNode> nodes)
    {
        var summary = Message.Of(
            "blocker-offline", $"{Names(nodes):nodes} {(nodes.Count == 1 ? "is" : "are"):_} offline, and no other node can take over.");
        return new Blocker(BlockerKind.NodeOffline, summary, nodes.ConvertAll(Ways.Start));
    }

    private static Blocker OfBans(JudgedService service, ClusterResource top, List<LocationScore> bans)
    {
        var constraints = bans.Select(ban => ban.ConstraintId).Distinct(StringComparer.Ordinal).ToList();
        var summary = Message.Of(
            "blocker-ban",
            $"{service.Name:resource} is banned from {Names([.. bans.Select(ban => ban.Node).Distinct()]):nodes} "
            + $"by {HealthRules.Few(constraints):constraints}.");
        var clearings =
            from id in bans.Where(IsOfMove).Select(ban => ResourceFamily.ConfiguredId(ban.Resource)).Distinct(StringComparer.Ordinal)
            let remedy = Message.Of("emergency-way-clear", $"Clear the moves and bans of {id:resource}")
            select Ways.Run(remedy, ChangeStep.Of("resource clear", id)) with { Resource = id };
        return new Blocker(BlockerKind.Ban, summary, [.. clearings, Ways.Explain(top.Id)]);
    }
}
