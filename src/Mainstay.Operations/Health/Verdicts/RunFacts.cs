using Mainstay.Api;
using Mainstay.Operations.Health.Rules;
using Mainstay.Operations.Resources;
using Mainstay.Scheduler;
using static Mainstay.Api.FactState;

namespace Mainstay.Operations.Health.Verdicts;

/// <summary>Gathers the facts that decide whether a service runs.</summary>
internal sealed class RunFacts(ClusterFacts cluster, HealthSurvey? survey, IReadOnlyList<DatabaseView> databases, StorageNeeds storage)
{
    private readonly WatchFacts _watch = new(cluster, survey);
    private readonly List<string> _missingFromRing = cluster.MissingFromRing;

    private readonly ILookup<string, AwaitedCopy> _copies = cluster.State.AwaitedCopies
        .ToLookup(CopyWaits.ResourceOf, StringComparer.Ordinal);

    /// <summary>Whether this node's knowledge counts at all.</summary>
    public VerdictFact View { get; } = ViewOf(cluster);

    public List<VerdictFact> Of(JudgedService service)
    {
        if (View.State != Holds) return [View];
        return [View, .. OfPrimary(service), .. storage.Blockages(service), .. service.Parts.SelectMany(OfPart), .. OfHeldBack(service)];
    }

    /// <summary>The nodes on which an instance of a part is active without evidence that it works.</summary>
    public IEnumerable<ClusterNode> DoubtfulNodes(ServicePart part) =>
        from instance in part.Instances
        from node in instance.ActiveNodes
        where Conclusions.AnswerOf(OfInstance(part, instance, node)) != VerdictAnswer.Yes
        select node;

    /// <summary>Whether a node has stopped reporting. The ring knows that a moment before the CIB does.</summary>
    public bool IsOutOfSight(ClusterNode node) => !node.Online || _missingFromRing.Contains(node.Name);

    /// <summary>The possible copy for which a part waits.</summary>
    public AwaitedCopy? AwaitedCopyOf(ServicePart part) =>
        _copies[ResourceStatus.BaseId(part.Id)].FirstOrDefault(copy => !CopyWaits.RunsElsewhere(copy));

    private static VerdictFact ViewOf(ClusterFacts cluster)
    {
        var (state, summary) = cluster switch
        {
            { Status: null } => (Holds, Message.Of("fact-view-recorded", "The answer is about a recorded state of the cluster.")),
            { Status: { Replica: not "member" } status } => (Outdated, Message.Of(
                "health-not-joined", $"{status.Node:node} has not joined the cluster, so its view may be outdated.")),
            { IsLimitedByAcls: true } when cluster.Cib.Status?.Elements().Any() != true => (Missing, Message.Of(
                "fact-view-hidden", "Access control lists hide the state of the services from this user.")),
            { Status: var status } => (Holds, Message.Of(
                "fact-view-current", $"{status.Node:node} is a member, and gets the results of all members as they occur.")),
        };
        return new VerdictFact(FactKind.View, state, FactSource.Manager, summary) { Node = cluster.Status?.Node, AgeMs = 0 };
    }

    private static VerdictFact Activity(ServicePart part, FactState state, Message summary, ClusterNode? node = null) =>
        new(FactKind.Active, state, FactSource.Agent, summary) { Resource = part.Id, Node = node?.Name };

    // Only the administrator knows whether the rest of a service is of any use to its clients.
    private static IEnumerable<VerdictFact> OfHeldBack(JudgedService service)
    {
        if (service.HeldBack.Count == 0) yield break;
        var names = HealthRules.Few(service.HeldBack);
        var summary = Message.Of(
            "fact-held-back", $"{service.Name:resource} runs only in part, because the configuration holds back {names:resources}.");
        yield return new VerdictFact(FactKind.Active, Missing, FactSource.Configuration, summary) { Resource = service.Name, AgeMs = 0 };
    }

    // The cluster calls an instance started while it recovers, copies or waits. Only the server knows whether it takes writes.
    private IEnumerable<VerdictFact> OfPrimary(JudgedService service)
    {
        if (!(service.IsDatabase || service.IsVolume) || !service.Parts.Exists(part => part.NeedsPromotion)) yield break;
        var (condition, primary, verdict) = service.IsVolume ? AskVolume(service.Name) : AskDatabase(service.Name);

        // The report of a node that waits for its fencing does not count, although its server may still serve.
        var isUnseen = !cluster.State.HasQuorum || service.Instances.Exists(instance =>
            instance.CurrentRole == Role.Promoted && instance.ActiveNodes.Any(node => node.Unclean || IsOutOfSight(node)));
        isUnseen |= _watch.IsBeingProbed(service.Instances[0]);
        var (state, summary) = condition switch
        {
            DatabaseCondition.Protected or DatabaseCondition.Degraded => (Holds, Message.Of(
                "fact-database-serves", $"The primary of {service.Name:resource} on {primary:node} accepts writes.")),
            DatabaseCondition.Unknown => (Missing, verdict),
            _ when primary is null && isUnseen => (Missing, Message.Of(
                "fact-primary-unseen", $"{service.Name:resource} has no primary on the nodes that can be reached.")),
            _ => (Fails, verdict),
        };
        yield return new VerdictFact(FactKind.Primary, state, service.IsVolume ? FactSource.Volume : FactSource.Database, summary)
        {
            Resource = service.Name,
            Node = primary,
            AgeMs = state == Holds ? _watch.AgeOfPrimary(service) : null,
        };
    }

    private (DatabaseCondition Condition, string? Primary, Message Verdict) AskDatabase(string name) =>
        databases.FirstOrDefault(database => database.Name == name) is { } view
            ? (view.Condition, view.Primary, view.Verdict)
            : (DatabaseCondition.Unknown, null, Message.Of(
                "fact-database-unasked", $"The servers of {name:resource} cannot be asked here."));

    private (DatabaseCondition Condition, string? Primary, Message Verdict) AskVolume(string name) => storage.ViewOf(name) is { } view
        ? (view.Condition, view.Primary, view.Verdict)
        : (DatabaseCondition.Unknown, null, StorageNeeds.Unasked(name));

    /// <summary>The facts about the instance with the best evidence, since one working instance is enough.</summary>
    private List<VerdictFact> OfPart(ServicePart part)
    {
        var places = part.Instances.Where(instance => !part.NeedsPromotion || instance.CurrentRole == Role.Promoted)
            .SelectMany(instance => instance.ActiveNodes, (instance, node) => OfInstance(part, instance, node))
            .ToList();
        if (places.Find(facts => Conclusions.AnswerOf(facts) == VerdictAnswer.Yes) is { } sound) return sound;
        if (AwaitedCopyOf(part) is { } copy) return [Activity(part, Missing, CopyWaits.Describe(copy), copy.Node)];

        // An instance that is only not watched says more than one on a lost node.
        var doubtful = places.FindAll(facts => Conclusions.AnswerOf(facts) == VerdictAnswer.Unknown);
        return doubtful.Find(facts => facts[0].State == Holds) ?? doubtful.FirstOrDefault() ?? places.FirstOrDefault() ?? [OfAbsence(part)];
    }

    private List<VerdictFact> OfInstance(ServicePart part, ClusterResource instance, ClusterNode node)
    {
        if (JudgedService.HostsOf(instance).FirstOrDefault(IsOutOfSight) is { } lost)
        {
            var unseen = Message.Of(
                "health-service-on-lost-node", $"{part.Id:resource} was on the lost node {lost:node}, so it is unknown whether it runs.");
            return [Activity(part, Missing, unseen, lost)];
        }

        var (state, summary) = instance switch
        {
            { PendingTask: "start" } => (Fails, Message.Of("fact-starting", $"{part.Id:resource} is starting on {node:node}.")),
            { IsFailed: true } when HasFailedStop(instance, node) => (Missing, Message.Of(
                "fact-stop-failed", $"The stop of {part.Id:resource} on {node:node} has failed, so it is unknown whether it runs.")),
            { IsFailed: true } => (Fails, Message.Of("fact-failed", $"{part.Id:resource} has failed on {node:node}.")),
            { PendingTask: "stop" or "demote" or "promote" or "migrate_to" or "migrate_from" } => (Missing, Message.Of(
                "fact-changing", $"The cluster is changing the state of {part.Id:resource} on {node:node}.")),
            _ when part.NeedsPromotion => (Holds, Message.Of("fact-promoted", $"{part.Id:resource} is promoted on {node:node}.")),
            _ => (Holds, Message.Of("fact-started", $"{part.Id:resource} is started on {node:node}.")),
        };
        var activity = Activity(part, state, summary, node);
        if (state != Holds) return [activity];
        var watch = _watch.Of(part.Id, instance, node);
        return [activity with { AgeMs = watch[0].AgeMs }, .. watch];
    }

    private bool HasFailedStop(ClusterResource instance, ClusterNode node) => cluster.State.FailedOperations.Any(failure =>
        failure.Task == "stop"
        && failure.Node == node
        && ResourceStatus.BaseId(failure.ResourceId) == ResourceFamily.ConfiguredId(instance));

    private VerdictFact OfAbsence(ServicePart part)
    {
        if (!cluster.State.HasQuorum)
        {
            return Activity(part, Missing, Message.Of(
                "fact-absent-without-quorum",
                $"{part.Id:resource} is down in this partition, which has no quorum and cannot see the others."));
        }

        var isManaged = part.Instances.Any(instance => instance.IsManaged);
        var (state, summary) = (isManaged, part.NeedsPromotion) switch
        {
            (false, _) when cluster.IsBusy => (Missing, Message.Of(
                "fact-being-probed", $"The cluster does not manage {part.Id:resource}, and may not have looked for it yet.")),
            _ when _watch.IsBeingProbed(part.Instances[0]) => (Missing, Message.Of(
                "fact-unprobed", $"The cluster has not yet looked for {part.Id:resource} on all nodes.")),
            (_, true) => (Fails, Message.Of("health-service-unpromoted", $"{part.Id:resource} has no promoted instance.")),
            (false, _) => (Fails, Message.Of("fact-last-seen-stopped", $"{part.Id:resource} was stopped when the cluster last looked.")),
            _ => (Fails, Message.Of("fact-stopped", $"{part.Id:resource} is stopped.")),
        };
        return Activity(part, state, summary);
    }
}
