using Mainstay.Api;
using Mainstay.Operations.Explain;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Changes;

/// <summary>The actions of a preview with their reasons, in the order in which the cluster takes them.</summary>
internal sealed class MoveList
{
    /// <summary>Explaining a resource walks through all that it depends on, so only this many are explained.</summary>
    public const int ExplainedMax = 100;

    private readonly HashSet<(string, string, string?, string?)> _blocked = [];

    /// <summary>The actions until now.</summary>
    public List<PlannedMove> Moves { get; } = [];

    /// <summary>The sentences that say why a resource runs where it does.</summary>
    public static List<Message> Why(PlannedCluster cluster, ClusterResource resource) =>
        new ResourceAnswers(cluster).Explain(resource, node: null, triesChanges: false).WhyDetail;

    /// <summary>Adds the actions of all transitions.</summary>
    /// <param name="forecast">The transitions.</param>
    /// <param name="options">The circumstances of the plan.</param>
    /// <param name="confirmed">The nodes that a person declares to be off, so that nobody fences them.</param>
    /// <param name="needless">The resources that a default stickiness would keep in place.</param>
    public void Add(ClusterForecast forecast, PlannerOptions options, List<string> confirmed, HashSet<string> needless)
    {
        foreach (var (input, changes) in forecast.Transitions)
        {
            foreach (var change in changes.Nodes)
            {
                if (confirmed.Contains(change.Node, StringComparer.OrdinalIgnoreCase)) continue;
                Add(Fencing(change, isBlocked: forecast.Unfenced.Contains(change.Node, StringComparer.Ordinal)));
            }

            var cluster = new Lazy<PlannedCluster>(() => new PlannedCluster(input, options, showsLines: false));
            foreach (var change in changes.Resources)
            {
                var move = Move(change, Why(Moves.Count < ExplainedMax ? cluster.Value : null, change));
                Add(move with { IsNeedless = needless.Contains(change.Resource) });
            }
        }
    }

    /// <summary>Shows a stop and a later start on the same node as one action, from a position on.</summary>
    public void JoinRestarts(int first)
    {
        for (var index = first; index < Moves.Count; index++)
        {
            if (Moves[index] is not { Action: "stop", IsBlocked: false } stop) continue;
            var start = Moves.FindIndex(index, move =>
                move is { Action: "start", IsBlocked: false } && move.Subject == stop.Subject && move.To == stop.From);
            if (start < 0) continue;
            Moves.RemoveAt(start);
            Moves[index] = new PlannedMove("restart", stop.Subject, stop.From, stop.From, IsBlocked: false, []);
        }
    }

    private static PlannedMove Fencing(PlannedNodeChange change, bool isBlocked) =>
        new("fence", change.Node, null, null, isBlocked, [change.Reason])
        {
            WhyDetail = [change.Cause ?? Message.Verbatim(change.Reason)],
        };

    private static PlannedMove Move(PlannedResourceChange change, List<Message> why)
    {
        var action = change.Change.ToLowerInvariant();
        var resource = ResourceStatus.BaseId(change.Resource);
        var texts = why.ConvertAll(sentence => sentence.Text);
        return new PlannedMove(action, resource, change.Origin, change.Destination, change.IsBlocked, texts)
        {
            WhyDetail = why,
        };
    }

    private static List<Message> Why(PlannedCluster? cluster, PlannedResourceChange change)
    {
        if (cluster?.Find(change.Resource) is { } resource && Why(cluster, resource) is { Count: > 0 } why)
        {
            return why;
        }

        return change.Cause is { } cause ? [Message.Of("why-due-to", $"Due to {cause:reason}.")] : [];
    }

    // What is blocked is planned again after each step.
    private void Add(PlannedMove move)
    {
        if (!move.IsBlocked || _blocked.Add((move.Action, move.Subject, move.From, move.To))) Moves.Add(move);
    }
}
