using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Explain;

/// <summary>Tries changes of the configuration, one at a time, and says which ones would make a difference.</summary>
public sealed class Alternatives(PlannedCluster cluster)
{
    private const int TrialsMax = 16;
    private const int DepthMax = 4;

    /// <summary>What would happen to a resource if one of the reasons did not hold.</summary>
    /// <param name="resource">The resource.</param>
    /// <param name="reasons">The reasons, the most direct first.</param>
    /// <param name="wanted">The node that is asked about: changes that lead elsewhere are not reported; null for any change.</param>
    public List<Message> Try(ClusterResource resource, IEnumerable<Reason> reasons, string? wanted)
    {
        string before = PlannedCluster.Outcome(cluster.Plan, resource.Id);
        var sentences = new List<Message>();
        var candidates = Candidates(reasons);
        foreach (var candidate in candidates)
        {
            if (cluster.With(candidate.Apply) is not { } plan) continue;
            string after = PlannedCluster.Outcome(plan, resource.Id);
            if (after == before || (wanted is not null && !Runs(plan, resource, wanted))) continue;
            sentences.Add(candidate.Leads(Would(plan, resource)));
        }

        if (sentences.Count == 0 && candidates.Count > 1)
        {
            var plan = cluster.With(copy => candidates.Aggregate(false, (any, c) => c.Apply(copy) | any));
            string after = plan is null ? before : PlannedCluster.Outcome(plan, resource.Id);
            if (after != before && (wanted is null || Runs(plan!, resource, wanted)))
            {
                var all = Message.Join(ListStyle.Clauses, candidates.Select(candidate => candidate.Clause));
                sentences.Add(Message.Of(
                    "why-all-changes",
                    $"No single change is enough; with all of these {Would(plan!, resource):outcome}: {all:changes}."));
            }
        }

        return sentences;
    }

    /// <summary>The least location preference that brings a resource to a node, if there is one, tried on a copy.</summary>
    public Message? Preference(ClusterResource resource, ClusterNode node, int gap)
    {
        var target = resource;
        while (target.Parent is { Variant: not ResourceVariant.Bundle } parent) target = parent;
        if (gap is < 0 or >= 1_000_000) return null;
        foreach (int gain in (int[])[gap, gap + 1])
        {
            int score = 0;
            var plan = cluster.With(copy => RaisePreference(copy, target.Id, node, gain, out score));
            if (gain == 0 || plan is null || !Runs(plan, resource, node.Name)) continue;
            string command = $"mainstay constraint location {target.Id} prefers {node}={PlannedCluster.Number(score)}";
            return Message.Of(
                "why-if-preference",
                $"A location preference of at least {score:score} would bring {resource:resource} to {node:node} "
                + $"('{command:command}').");
        }

        return null;
    }

    // The suggested command replaces the resource's present scores for the node, so its score has to include them.
    private static bool RaisePreference(CibDocument copy, string resource, ClusterNode node, int gain, out int score)
    {
        score = gain;
        if (copy.Section("constraints") is not { } constraints) return false;
        var replaced = constraints.Elements("rsc_location")
            .Where(location => location.Text("rsc") == resource && location.Text("node") == node.Name)
            .Where(location => location.Attribute("role") is null)
            .ToList();
        score = replaced.Aggregate(new Score(gain), (sum, location) => sum + Score.Parse(location.Text("score"))).Value;

        replaced.Remove();
        constraints.Add(new XElement(
            "rsc_location",
            new XAttribute("id", "explain-preference"),
            new XAttribute("rsc", resource),
            new XAttribute("node", node.Name),
            new XAttribute("score", score)));
        return true;
    }

    private List<Alternative> Candidates(IEnumerable<Reason> reasons)
    {
        var found = new List<Alternative>();
        var seen = new HashSet<Message>();
        var visited = new HashSet<ClusterResource>();
        foreach (var reason in reasons.SelectMany(r => Followed(r, visited, 0)))
        {
            if (Alternative.Of(reason, cluster.Text) is { } alternative && seen.Add(alternative.Text)) found.Add(alternative);
            if (found.Count == TrialsMax) break;
        }

        return found;
    }

    /// <summary>A reason, and where it points at another resource, that resource's reasons for not running.</summary>
    private IEnumerable<Reason> Followed(Reason reason, HashSet<ClusterResource> visited, int depth)
    {
        yield return reason;
        bool follows = reason.Kind is ReasonKind.Colocation or ReasonKind.Group or ReasonKind.Container or ReasonKind.OrderBlocks
            or ReasonKind.ColocationBlocks or ReasonKind.DependentWishes or ReasonKind.NodeOffline;
        if (!follows || depth == DepthMax || reason.Resource is not { } other || !visited.Add(other)) yield break;
        foreach (var primitive in ResourceStatus.Primitives(other))
        {
            foreach (var further in cluster.Explanation.NotRunning(primitive).Take(6))
            {
                foreach (var each in Followed(further, visited, depth + 1)) yield return each;
            }
        }
    }

    private static bool Runs(Plan plan, ClusterResource resource, string node) =>
        plan.State.FindResource(resource.Id) is { } again
        && ResourceStatus.Primitives(again).Any(p => Plan.WillRunOn(p)?.Name == node);

    private static Message Would(Plan plan, ClusterResource resource)
    {
        var places = PlannedCluster.Places(plan, resource.Id);
        return places.Arguments.Count == 0
            ? Message.Of("why-would-not-run", $"{resource:resource} would not run")
            : Message.Of("why-would-run", $"{resource:resource} would run on {places:nodes}");
    }
}
