using Mainstay.Client;
using Mainstay.Operations.Local;
using Mainstay.Operations.Resources;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Explain;

/// <summary>A plan says what the cluster will do. Only the coordinator knows why it has not begun.</summary>
internal static class WaitAnswers
{
    private const int SentencesMax = 5;

    /// <summary>Adds the present waits to an answer. Only a running cluster has actions that wait.</summary>
    public static Answer AddTo(Answer answer, OperationContext context, PlannedCluster cluster) =>
        AddTo(answer, cluster, CibSource.Of(context) is CibLiveSource ? Read(context) : []);

    /// <summary>Adds the waits of the actions that the answer is about, and of those that the plan orders before them.</summary>
    public static Answer AddTo(Answer answer, PlannedCluster cluster, IReadOnlyList<WaitingAction> waits)
    {
        var resources = ResourcesOf(answer, cluster);
        var copies = CopyWaits.Find(cluster.State)
            .Where(copy => answer.Subject == "node" ? copy.Node.Name == answer.Name : resources.Contains(CopyWaits.ResourceOf(copy)));
        answer.WhyDetail.InsertRange(0, copies.Take(SentencesMax).SelectMany(DescribeWithAdvice));
        if (waits.Count == 0) return answer;
        var asked = cluster.Plan.Graph.Synapses.Where(synapse => synapse.Actions.Any(IsAsked));
        var awaited = WithInputs(asked, cluster.Plan.Graph).Select(action => (Name(action.Resource?.Id), action.NodeName)).ToHashSet();
        var shown = waits.Where(IsOwn).Concat(waits.Where(wait => awaited.Contains((Name(wait.Resource), wait.Node))));
        answer.WhyDetail.InsertRange(0, shown.Distinct().Take(SentencesMax).Select(ProblemMessages.Describe));
        return answer;

        bool IsAsked(GraphAction action) =>
            answer.Subject == "action" ? action.Key == answer.Name : resources.Contains(Name(action.Resource?.Id));

        bool IsOwn(WaitingAction wait) => answer.Subject == "node" ? wait.Node == answer.Name : resources.Contains(Name(wait.Resource));
    }

    private static Message[] DescribeWithAdvice(AwaitedCopy copy) => [CopyWaits.Describe(copy), CopyWaits.Advise(copy)];

    /// <summary>The coordinator's plan may have given the instances of a clone other numbers.</summary>
    private static string Name(string? resource) => ResourceStatus.BaseId(resource ?? "");

    private static HashSet<string> ResourcesOf(Answer answer, PlannedCluster cluster) =>
        answer.Subject == "resource" && cluster.Find(answer.Name) is { } resource
            ? ResourceStatus.Primitives(resource).Select(primitive => Name(primitive.Id)).ToHashSet(StringComparer.Ordinal)
            : [with(StringComparer.Ordinal)];

    private static IEnumerable<GraphAction> WithInputs(IEnumerable<Synapse> first, TransitionGraph graph)
    {
        var byAction = graph.Synapses.ToDictionary(synapse => synapse.Actions[0].Id);
        var open = new Stack<Synapse>(first);
        var seen = new HashSet<Synapse>(open);
        while (open.TryPop(out var synapse))
        {
            yield return synapse.Actions[0];
            foreach (var number in synapse.Inputs)
            {
                if (byAction.TryGetValue(number, out var input) && seen.Add(input)) open.Push(input);
            }
        }
    }

    // An answer without the waits is better than none.
    private static IReadOnlyList<WaitingAction> Read(OperationContext context)
    {
        try
        {
            return LocalManager.Ask(context, static (client, token) => client.GetStatusAsync(token)).Transition.WaitingActions;
        }
        catch (CommandFailure)
        {
            return [];
        }
    }
}
