using Mainstay.Operations.Local;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Explain;

/// <summary>Answers about a node: its state, whether and why it is fenced, what runs there and what does not.</summary>
public sealed class NodeAnswers(PlannedCluster cluster)
{
    private const int ResourcesMax = 20;

    private readonly ReasonText _text = cluster.Text;

    /// <summary>Explains a node.</summary>
    public Answer Explain(ClusterNode node, bool triesChanges)
    {
        var answer = new Answer { Subject = "node", Name = node.Name };
        var staying = Primitives().Where(p => Plan.WillRunOn(p) == node).ToList();
        answer.SummaryDetail.Add(Message.Of(
            "why-node-summary", $"{node:node} is {State(node):state}; {Resources(staying):resources} will run there."));
        if (node.IsRemoteOrGuest) answer.SummaryDetail.Add(Attachment(node));
        AddFencing(node, answer);
        var unavailable = cluster.Explanation.Unavailability(node);
        if (unavailable is not null)
        {
            Add(answer, unavailable);
            answer.WhyDetail.Add(Message.Of(
                "why-node-unavailable", "Nothing may be started there until that changes."));
            if (triesChanges && Alternative.Of(unavailable, _text) is { } change && cluster.With(change.Apply) is { } plan)
            {
                var there = Primitives(plan.State).Where(p => Plan.WillRunOn(p)?.Name == node.Name).ToList();
                var outcome = Message.Of("why-would-run-there", $"{Resources(there):resources} would run there");
                answer.ChangesDetail.Add(change.Leads(outcome));
            }
        }

        AddLeaving(node, answer);
        if (staying.Count == 0 && unavailable is null) AddAbsent(node, answer);
        return answer;
    }

    private IEnumerable<ClusterResource> Primitives() => Primitives(cluster.State);

    private static IEnumerable<ClusterResource> Primitives(ClusterState state) => state.Resources.SelectMany(ResourceStatus.Primitives);

    private static Message Resources(List<ClusterResource> resources) => resources.Count switch
    {
        0 => Message.Of("why-no-resources", "nothing"),
        <= ResourcesMax => Message.Join(ListStyle.Commas, resources.Select(resource => resource.Id)),
        _ => Message.Of("why-resource-count", $"{resources.Count:count} resources"),
    };

    private static Message State(ClusterNode node)
    {
        var words = new List<Message>();
        if (node.Unclean) words.Add(Message.Of("why-state-unclean", "unclean"));

        var isAwaited = IsAwaited(node);
        words.Add(node.Online && !isAwaited ? Message.Of("why-state-online", "online") : Message.Of("why-state-offline", "offline"));
        if (isAwaited) words.Add(Message.Of("why-state-connecting", "waiting for its connection to start"));
        if (node.Pending) words.Add(Message.Of("why-state-joining", "joining"));
        else if (node.Standby) words.Add(Message.Of("why-state-standby", "in standby"));
        if (node.Maintenance) words.Add(Message.Of("why-state-maintenance", "in maintenance"));
        if (node.ShuttingDown) words.Add(Message.Of("why-state-shutting-down", "shutting down"));
        return Message.Join(ListStyle.Commas, words);
    }

    // The plan counts a remote node as online as soon as it has a start of the node's connection.
    private static bool IsAwaited(ClusterNode node) =>
        node is { Online: true, Connection: { CurrentRole: not Role.Started } or { IsFailed: true } };

    private static Message Attachment(ClusterNode node)
    {
        var kind = node switch
        {
            { IsBundleNode: true } => Message.Of("why-node-kind-bundle", "the node of a bundle's container"),
            { IsGuest: true } => Message.Of("why-node-kind-guest", "a guest node"),
            _ => Message.Of("why-node-kind-remote", "a remote node"),
        };
        return !IsAwaited(node) && NodeConnections.OwnerOf(node) is { } owner
            ? Message.Of("why-node-owner", $"It is {kind:kind}, and its owner {owner:owner} holds the connection.")
            : Message.Of("why-node-unowned", $"It is {kind:kind}, and no member is connected to it.");
    }

    private static Message Fate(ActionExplanation fencing)
    {
        var done = fencing.Reasons[0].Kind == ReasonKind.Unfencing
            ? Message.Of("why-done-unfenced", "unfenced (given access again)")
            : Message.Of("why-done-fenced", "fenced");
        var change = ChangeSentences.Will(done, isBlocked: !fencing.IsInGraph);
        return Message.Of("why-node-fate", $"It {change:change}.");
    }

    private void AddFencing(ClusterNode node, Answer answer)
    {
        var fence = cluster.Explanation.AllActions()
            .Where(a => a.Task == "stonith" && a.Node == node && a is { IsRequired: true, Reasons.Count: > 0 })
            .ToList();
        foreach (var action in fence)
        {
            answer.SummaryDetail.Add(Fate(action));
            foreach (var reason in action.Reasons) Add(answer, reason);
        }

        bool isNeeded = node.Unclean || cluster.Explanation.Fencings(node).Count > 0;
        if (!isNeeded || fence.Exists(f => f.IsInGraph)) return;
        if (fence.Count == 0)
        {
            foreach (var reason in cluster.Explanation.Fencings(node)) Add(answer, reason);
        }

        if (cluster.Explanation.FencingObstacle(node) is { } obstacle)
        {
            answer.Reasons.Add(_text.Structured(obstacle));
            answer.WhyDetail.Add(Message.Of(
                "why-cannot-fence", $"It cannot be fenced: {_text.Fact(obstacle):reason}."));
        }
    }

    private void AddLeaving(ClusterNode node, Answer answer)
    {
        foreach (var primitive in Primitives().Where(p => p.ActiveNodes.Contains(node) && Plan.WillRunOn(p) != node).Take(ResourcesMax))
        {
            answer.WhyDetail.Add(Plan.WillRunOn(primitive) is { } next
                ? Message.Of("why-leaves-node", $"{primitive:resource} leaves it for {next:node}.")
                : Message.Of("why-will-be-stopped", $"{primitive:resource} will be stopped."));
        }
    }

    /// <summary>An available node without resources: what keeps each of them away.</summary>
    private void AddAbsent(ClusterNode node, Answer answer)
    {
        foreach (var primitive in Primitives().Take(ResourcesMax))
        {
            if (cluster.Explanation.Placement(primitive) is not { } trace) continue;
            if (trace.Obstacle(node) is { } obstacle)
            {
                answer.Reasons.Add(_text.Structured(obstacle));
                answer.WhyDetail.Add(Message.Of(
                    "why-resource-absent",
                    $"{primitive:resource}: {_text.Obstacle(obstacle, primitive, node):reason}."));
            }
            else if (trace.Chosen is { } chosen && trace.Standing(node)?.Score is { } own && trace.Standing(chosen)?.Score is { } best)
            {
                answer.WhyDetail.Add(Message.Of(
                    "why-other-chosen",
                    $"{primitive:resource}: {chosen:node} was chosen, with a score of "
                    + $"{ReasonText.Score(best):best} against {ReasonText.Score(own):score}."));
            }
        }
    }

    private void Add(Answer answer, Reason reason)
    {
        if (answer.AddWhyOnce(ReasonText.Sentence(_text.Fact(reason)))) answer.Reasons.Add(_text.Structured(reason));
    }
}
