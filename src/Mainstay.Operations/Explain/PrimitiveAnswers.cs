using Mainstay.Scheduler;

namespace Mainstay.Operations.Explain;

/// <summary>Answers about one primitive.</summary>
public sealed class PrimitiveAnswers(PlannedCluster cluster)
{
    private const int NodesMax = 12;

    private readonly ReasonText _text = cluster.Text;
    private readonly Alternatives _alternatives = new(cluster);

    /// <summary>What is and what will be, in one sentence.</summary>
    public Message Summary(ClusterResource resource)
    {
        if (!resource.IsManaged) return LeftAlone(resource);
        var changes = cluster.Explanation.Changes(resource);
        if (changes.Count == 1) return ChangeSentences.Of(resource, changes[0]);
        if (changes.Count > 1)
        {
            return Message.Join(ListStyle.Sentences, changes.Select(change => ChangeSentences.Of(resource, change)));
        }

        if (Plan.WillRunOn(resource) is { } node)
        {
            return resource.NextRole == Role.Promoted ? AsPrimary(resource, node) : Runs(resource, node);
        }

        if (ActiveNodes(resource) is not { } nodes)
        {
            return Message.Of("why-stays-stopped", $"{resource:resource} is stopped and stays stopped.");
        }

        return Message.Of(
            "why-cannot-stop", $"{resource:resource} runs on {nodes:nodes}, should be stopped, but cannot be.");
    }

    /// <summary>That a resource stays on a node, or will run there.</summary>
    public static Message Runs(ClusterResource resource, ClusterNode node) => resource.ActiveNodes.Contains(node)
        ? Message.Of("why-stays", $"{resource:resource} runs on {node:node} and stays there.")
        : Message.Of("why-will-run", $"{resource:resource} will run on {node:node}.");

    /// <summary>The beginning of a long list, and the number of the items that are left out.</summary>
    public static Message AndMore(Message shown, int count) =>
        Message.Of("why-and-more", $"{shown:items} and {count:count} more");

    private static Message AsPrimary(ClusterResource resource, ClusterNode node) => resource.ActiveNodes.Contains(node)
        ? Message.Of("why-stays-promoted", $"{resource:resource} runs on {node:node}, promoted, and stays there.")
        : Message.Of("why-will-run-promoted", $"{resource:resource} will run on {node:node}, promoted.");

    private static Message? ActiveNodes(ClusterResource resource) => resource.ActiveNodes.Count == 0
        ? null
        : Message.Join(ListStyle.And with { Separator = " and " }, resource.ActiveNodes.Select(node => node.Name));

    private Message LeftAlone(ClusterResource resource)
    {
        var state = ActiveNodes(resource) is { } nodes
            ? Message.Of("why-runs-on", $"runs on {nodes:nodes}")
            : Message.Of("why-is-stopped", "is stopped");
        if (resource.IsBlocked)
        {
            return Message.Of(
                "why-left-blocked", $"{resource:resource} {state:state} and is left as it is: it is blocked.");
        }

        if (cluster.Explanation.Unmanaged(resource) is { Kind: ReasonKind.NoFenceDevice })
        {
            return Message.Of(
                "why-left-without-fencing",
                $"{resource:resource} {state:state} and is left as it is until the cluster has a fence device.");
        }

        return Message.Of(
            "why-left-unmanaged", $"{resource:resource} {state:state} and is left as it is: it is not managed.");
    }

    /// <summary>The whole answer: why it runs, moves or does not run, and what would have to change.</summary>
    public void Explain(ClusterResource resource, Answer answer, bool triesChanges)
    {
        var reasons = new List<Reason>();
        var trace = cluster.Explanation.Placement(resource);
        var runsOn = Plan.WillRunOn(resource);
        if (cluster.Explanation.Unmanaged(resource) is { } unmanaged)
        {
            reasons.Add(unmanaged);
            answer.WhyDetail.Add(cluster.Sentence(unmanaged));
        }
        else if (runsOn is null)
        {
            AddNotRunning(resource, trace, answer, reasons);
        }
        else if (trace is not null)
        {
            AddCauses(resource, answer, reasons);
            AddChoice(trace, runsOn, answer, reasons);
        }

        AddPromotion(resource, answer);
        if (trace is not null) answer.Scores.Add(ScoreTables.Of(trace, _text, null));
        answer.Reasons.AddRange(reasons.Select(_text.Structured));
        if (!triesChanges) return;
        answer.ChangesDetail.AddRange(_alternatives.Try(resource, reasons.Concat(Contributions(trace, runsOn)), null));
        if (answer.ChangesDetail.Count == 0 && runsOn is null) answer.ChangesDetail.Add(NoSimpleChange(resource));
    }

    private static Message NoSimpleChange(ClusterResource resource) => Message.Of(
        "why-no-change-helps",
        $"None of the simulated changes (constraints, options, node states, failures) would make {resource:resource} run.");

    private static IEnumerable<Reason> Contributions(PlacementTrace? trace, ClusterNode? runsOn) => trace is null ? []
        : trace.Changes.Where(c => c.Amount != 0 && (runsOn is null || c.Node == runsOn || c.Amount < 0)).Select(c => c.Reason);

    /// <summary>Why it does not run: once for everywhere, or node by node.</summary>
    private void AddNotRunning(ClusterResource resource, PlacementTrace? trace, Answer answer, List<Reason> reasons)
    {
        var found = cluster.Explanation.NotRunning(resource);
        reasons.AddRange(found);
        bool isByNode = found is [{ Kind: ReasonKind.NoNode or ReasonKind.OnlyNode }, ..] && trace is not null;
        if (!isByNode)
        {
            foreach (var reason in found.Where(r => r.Kind != ReasonKind.NotToRun))
            {
                answer.WhyDetail.Add(cluster.Sentence(reason));
            }

            AddDeeper(found, answer, reasons);
            return;
        }

        answer.WhyDetail.Add(Message.Of("why-no-node-for", $"No node can run {resource:resource}."));
        AddObstacles(trace!, answer, [.. trace!.Nodes.Select(n => n.Node)]);
        AddDeeper(found, answer, reasons);
    }

    /// <summary>Where the cause is that another resource does not run: why that one does not.</summary>
    private void AddDeeper(IReadOnlyList<Reason> found, Answer answer, List<Reason> reasons)
    {
        var others = found.Where(r => r.Kind is ReasonKind.Colocation or ReasonKind.Group or ReasonKind.Container or ReasonKind.OrderBlocks
            or ReasonKind.ColocationBlocks).Select(r => r.Resource).OfType<ClusterResource>().Distinct().Take(2);

        // The reasons that were found may be the list that grows here.
        foreach (var other in others.ToList())
        {
            if (ResourceStatus.Primitives(other).FirstOrDefault(p => Plan.WillRunOn(p) is null) is not { } primitive) continue;
            var deeper = cluster.Explanation.NotRunning(primitive);
            foreach (var reason in deeper.Where(r => r.Kind is not (ReasonKind.NoNode or ReasonKind.OnlyNode or ReasonKind.Bundle)).Take(6))
            {
                var cause = reason.Node is { } node ? _text.Obstacle(reason, primitive, node) : _text.Fact(reason);
                answer.AddWhyOnce(Message.Of(
                    "why-other-stopped", $"{primitive:resource} does not run: {cause:reason}."));
                if (!reasons.Contains(reason)) reasons.Add(reason);
            }
        }
    }

    /// <summary>Nodes with the same obstacle share a sentence.</summary>
    private void AddObstacles(PlacementTrace trace, Answer answer, List<ClusterNode> nodes)
    {
        var sentences = new List<(Message General, Message Text, bool IsAboutNode, List<ClusterNode> Nodes)>();
        foreach (var node in nodes)
        {
            if (trace.Obstacle(node) is not { Kind: not ReasonKind.Bundle } obstacle) continue;
            var text = _text.Obstacle(obstacle, trace.Resource, node);
            var general = _text.SeenFrom(node).Obstacle(obstacle, trace.Resource, node);
            int index = sentences.FindIndex(s => s.General == general || (s.Text == text && s.Nodes.Count == 1));
            if (index < 0)
            {
                sentences.Add((general, text, IsAboutNode(obstacle, node), [node]));
                continue;
            }

            // An event on one node can rule out others too. "There" would claim that it has happened on each.
            if (sentences[index].General != general) sentences[index] = sentences[index] with { General = text };
            sentences[index].Nodes.Add(node);
        }

        foreach (var (general, text, isAboutNode, where) in sentences.Take(NodesMax))
        {
            var cause = where.Count == 1 ? text : general;

            // A sentence whose subject is its node needs no introduction.
            answer.AddWhyOnce(where.Count == 1 && isAboutNode
                ? ReasonText.Sentence(cause)
                : Message.Of("why-not-on", $"Not on {Names(where):nodes}: {cause:reason}."));
        }
    }

    private static bool IsAboutNode(Reason obstacle, ClusterNode node) => obstacle.Kind switch
    {
        ReasonKind.Utilization => true,
        ReasonKind.NodeOffline or ReasonKind.NodeUnclean or ReasonKind.NodeStandby or ReasonKind.NodeMaintenance
            or ReasonKind.NodeShutdown or ReasonKind.NodePending or ReasonKind.Fencing => obstacle.Node == node,
        _ => false,
    };

    private static Message Names(List<ClusterNode> nodes)
    {
        const int Shown = 4;
        var names = nodes.Select(node => node.Name);
        return nodes.Count <= NodesMax
            ? Message.Join(ListStyle.And, names)
            : AndMore(Message.Join(ListStyle.Commas, names.Take(Shown)), nodes.Count - Shown);
    }

    /// <summary>Why something is done about a resource that goes on running.</summary>
    private void AddCauses(ClusterResource resource, Answer answer, List<Reason> reasons)
    {
        var actions = cluster.Explanation.Actions()
            .Where(a => a.Resource == resource && a.Task is ("stop" or "demote" or "reload-agent" or "migrate_to"));
        foreach (var reason in actions.SelectMany(a => a.Reasons))
        {
            bool isPlain = reason.Kind is ReasonKind.ToRun or ReasonKind.NotToRun or ReasonKind.Moves or ReasonKind.ToDemote
                or ReasonKind.ToPromote or ReasonKind.Restart;
            if (isPlain || reasons.Contains(reason)) continue;
            reasons.Add(reason);
            answer.AddWhyOnce(cluster.Sentence(reason));
        }
    }

    /// <summary>Why this node and not another.</summary>
    private void AddChoice(PlacementTrace trace, ClusterNode node, Answer answer, List<Reason> reasons)
    {
        if (trace.Chosen != node) return;
        var why = trace.Why;
        reasons.Add(why);
        string score = ReasonText.Score(trace.Standing(node)?.Score ?? 0);
        string rivalScore = why.Node is { } rival && trace.Standing(rival)?.Score is { } r ? ReasonText.Score(r) : "";
        switch (why.Kind)
        {
            case ReasonKind.HighestScore:
                answer.WhyDetail.Add(Message.Of(
                    "why-highest-score",
                    $"{node:node} has the highest score, {score:score}; next is {why.Node:rival} with "
                    + $"{rivalScore:rivalScore}."));
                AddDifference(trace, node, why.Node!, answer, reasons);
                break;
            case ReasonKind.Quarantine:
                answer.WhyDetail.Add(Message.Of(
                    "why-rival-quarantined", $"{why.Node:rival} is quarantined, and {node:node} is the best other node."));
                break;
            case ReasonKind.OnlyNode:
                answer.WhyDetail.Add(Message.Of(
                    "why-only-node", $"{node:node} is the only node where {trace.Resource:resource} can run."));
                break;
            case ReasonKind.Preferred:
                answer.WhyDetail.Add(Message.Of(
                    "why-looked-at-first",
                    $"{node:node} was considered first (the resource or its colocated resources run there); "
                    + $"no node has more than {score:score}."));
                break;
            default:
                answer.WhyDetail.Add(SameScore(node, why.Node, score, Tie(trace, node, why)));
                break;
        }

        AddObstacles(trace, answer, [.. trace.Nodes.Select(n => n.Node).Where(n => n != node)]);
    }

    private static Message SameScore(ClusterNode node, ClusterNode? rival, string score, Message tie) => Message.Of(
        "why-same-score", $"{node:node} and {rival:rival} have the same score, {score:score}; {tie:reason}.");

    private static Message Tie(PlacementTrace trace, ClusterNode node, Reason why)
    {
        string Count(ClusterNode n) => PlannedCluster.Number(trace.Standing(n)?.AssignedCount ?? 0);
        return why.Kind switch
        {
            ReasonKind.TieCurrentNode => Message.Of("why-tie-current", $"it stays on {node:node}, where it runs"),
            ReasonKind.TieCapacity => Message.Of("why-tie-capacity", $"{node:node} has more capacity left"),
            ReasonKind.TieFewerResources => Message.Of(
                "why-tie-resources",
                $"{node:node} has fewer resources at this point ({Count(node):count} against "
                + $"{Count(why.Node!):rivalCount})"),
            _ => Message.Of("why-tie-name", $"the name of {node:node} comes first"),
        };
    }

    private void AddDifference(PlacementTrace trace, ClusterNode winner, ClusterNode loser, Answer answer, List<Reason> reasons)
    {
        var won = trace.ChangesFor(winner).Where(IsContribution).ToList();
        var lost = trace.ChangesFor(loser).Where(IsContribution).ToList();
        var parts = new List<Message>();
        AddParts(won, lost, winner);
        AddParts(lost, won, loser);
        if (parts.Count == 0) return;
        answer.WhyDetail.Add(Message.Of(
            "why-difference", $"The difference: {Message.Join(ListStyle.Clauses, parts):parts}."));

        void AddParts(List<ScoreChange> own, List<ScoreChange> other, ClusterNode node)
        {
            foreach (var change in own)
            {
                var cause = _text.Cause(change);
                if (other.Exists(o => o.Amount == change.Amount && _text.Cause(o) == cause)) continue;
                parts.Add(Message.Of(
                    "why-difference-part", $"{cause:cause} ({ScoreTables.Amount(change):amount} on {node:node})"));
                reasons.Add(change.Reason);
            }
        }
    }

    private static bool IsContribution(ScoreChange change) => change.Amount != 0 || change.Operation == ScoreOperation.Set;

    /// <summary>Why (not) on one node.</summary>
    public void ExplainOn(ClusterResource resource, ClusterNode node, Answer answer, bool triesChanges)
    {
        var trace = cluster.Explanation.Placement(resource);
        if (trace is null || cluster.Explanation.Unmanaged(resource) is not null || Plan.WillRunOn(resource) == node)
        {
            Explain(resource, answer, triesChanges);
            return;
        }

        var reasons = new List<Reason>();
        int gap = -1;
        if (trace.Obstacle(node) is { } obstacle)
        {
            reasons.Add(obstacle);
            answer.WhyDetail.Add(Message.Of(
                "why-cannot-run-on",
                $"{resource:resource} cannot run on {node:node}: {_text.Obstacle(obstacle, resource, node):reason}."));
            AddFurtherBans(trace, node, obstacle, answer, reasons);
        }
        else if (trace.Chosen is { } chosen && chosen != node)
        {
            gap = AddGap(trace, chosen, node, answer, reasons);
        }
        else
        {
            AddNotRunning(resource, trace, answer, reasons);
        }

        AddDeeper(reasons, answer, reasons);
        answer.Scores.Add(ScoreTables.Of(trace, _text, node));
        answer.Reasons.AddRange(reasons.Select(_text.Structured));
        if (!triesChanges) return;
        var all = reasons.Concat(trace.ChangesFor(node).Where(c => c.Amount < 0).Select(c => c.Reason))
            .Concat(trace.Chosen is null ? [] : trace.ChangesFor(trace.Chosen).Where(c => c.Amount != 0).Select(c => c.Reason));
        answer.ChangesDetail.AddRange(_alternatives.Try(resource, all, node.Name));
        if (gap >= 0 && _alternatives.Preference(resource, node, gap) is { } preference)
        {
            answer.ChangesDetail.Add(preference);
        }

        if (answer.ChangesDetail.Count > 0) return;
        answer.ChangesDetail.Add(Message.Of(
            "why-no-change-moves", $"None of the simulated changes would bring {resource:resource} to {node:node}."));
    }

    private void AddFurtherBans(PlacementTrace trace, ClusterNode node, Reason first, Answer answer, List<Reason> reasons)
    {
        foreach (var change in trace.ChangesFor(node).Where(c => c.Amount < 0 && c.Reason != first && !reasons.Contains(c.Reason)))
        {
            reasons.Add(change.Reason);
            var cause = _text.Obstacle(change.Reason, trace.Resource, node);
            answer.AddWhyOnce(Message.Of("why-also", $"Also: {cause:reason}."));
        }
    }

    private int AddGap(PlacementTrace trace, ClusterNode chosen, ClusterNode node, Answer answer, List<Reason> reasons)
    {
        int own = trace.Standing(node)?.Score ?? 0;
        int best = trace.Standing(chosen)?.Score ?? 0;
        if (own < best)
        {
            var less = best >= 1_000_000 ? null : Message.Of("why-less", $", {best - own:gap} less");
            answer.WhyDetail.Add(Message.Of(
                "why-lower-score",
                $"{node:node} has a score of {ReasonText.Score(own):score}, {chosen:chosen} has "
                + $"{ReasonText.Score(best):best}{less:gap}."));
            AddDifference(trace, chosen, node, answer, reasons);
        }
        else if (trace.Why.Node == node && trace.Why.Kind != ReasonKind.Preferred)
        {
            answer.WhyDetail.Add(SameScore(node, chosen, ReasonText.Score(own), Tie(trace, chosen, trace.Why)));
        }
        else
        {
            answer.WhyDetail.Add(Message.Of(
                "why-later-in-order",
                $"{node:node} has the same score as {chosen:chosen}, {ReasonText.Score(own):score}, but comes after it in order."));
        }

        return best >= 1_000_000 ? -1 : best - own;
    }

    private void AddPromotion(ClusterResource resource, Answer answer)
    {
        var instance = cluster.Explanation.Promotion(resource) is not null ? resource : resource.Parent;
        if (instance is null || cluster.Explanation.Promotion(instance) is not { Node: { } node } trace) return;
        answer.WhyDetail.Add(Promotion(resource, node, trace.Score));
        answer.Scores.Add(ScoreTables.Of(trace, _text));
    }

    private static Message Promotion(ClusterResource resource, ClusterNode node, int promotionScore)
    {
        string score = ReasonText.Score(promotionScore);
        if (resource.NextRole == Role.Promoted)
        {
            return Message.Of("why-promoted", $"It is promoted: its promotion score on {node:node} is {score:score}.");
        }

        if (promotionScore < 0)
        {
            return Message.Of(
                "why-promotion-negative",
                $"It is not promoted: its promotion score on {node:node} is {score:score}, which is below 0.");
        }

        return Message.Of(
            "why-promotion-limit",
            $"It is not promoted: its promotion score on {node:node} is {score:score}, "
            + $"and the maximum number of instances is already promoted.");
    }
}
