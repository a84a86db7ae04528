using Mainstay.Manager.Core;
using Mainstay.Simulator.Excusing;

namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>
/// ACT-1: no action is begun twice. ACT-2: nothing is ordered for a copy of a service while its agent is still at work for an earlier order
/// of the same manager; a plan that does so has overlooked what is under way.
/// </summary>
internal sealed class ActionChecker : ManagerChecker
{
    private readonly Dictionary<uint, Orders> _orders = [];

    /// <summary>The actions that have waited for a hanging manager, by their keys.</summary>
    private readonly HashSet<string> _late = [with(StringComparer.Ordinal)];

    public override void Submitted(SimHost node, RunAction action)
    {
        if (!_orders.TryGetValue(node.Id, out var orders))
        {
            orders = new Orders([with(StringComparer.Ordinal)], [with(StringComparer.Ordinal)], [with(StringComparer.Ordinal)]);
            _orders[node.Id] = orders;
        }


        // A reload on a remote node first asks for the agent's meta-data, under the same key.
        if (action.Name != "meta-data" && !orders.Keys.Add(action.TransitionKey))
        {
            Report("ACT-1", $"{Describe(action)} on {node.Name} is ordered twice as {action.TransitionKey.TrimEnd()}");
        }

        if (action.Name == "monitor" || action.IntervalMs > 0) return;
        if (orders.Open.TryGetValue(action.ResourceId, out var earlier) && !AreOfTwoSides(node, earlier, action))
        {
            Report("ACT-2", $"{Describe(action)} on {node.Name} is ordered while {Describe(earlier)} is not over");
        }
        else if (orders.GivenUp.TryGetValue(action.ResourceId, out var late))
        {
            LetPass(Excuses.OrderBehindLateAction, $"{Describe(action)} on {node.Name} waits behind {Describe(late)}");
        }

        orders.Open[action.ResourceId] = action;
        if (node is SimNode member && member.HangEndedAtMs == Cluster.Now) _late.Add(action.TransitionKey);
    }

    /// <summary>The coordinator rightly gives up what a hanging manager begins too late. The next order queues behind it.</summary>
    public override void GivenUp(SimNode node, string transitionKey)
    {
        if (!_late.Contains(transitionKey) || !_orders.TryGetValue(node.Id, out var orders)) return;
        var action = orders.Open.Values.SingleOrDefault(candidate => candidate.TransitionKey == transitionKey);
        if (action is null) return;
        orders.Open.Remove(action.ResourceId);
        orders.GivenUp[action.ResourceId] = action;
    }

    public override void Ended(AgentRun run)
    {
        if (!_orders.TryGetValue(run.Node.Id, out var orders)) return;
        Close(orders.Open, run.Action);
        Close(orders.GivenUp, run.Action);
    }

    public override void PoweredOff(SimHost node) => Forget(node);

    /// <summary>A manager has gone, and all it had ordered with it.</summary>
    public override void ManagerGone(SimHost node) => Forget(node);

    /// <summary>A split during a hand-over leaves two owners that cannot know of each other's orders.</summary>
    private static bool AreOfTwoSides(SimHost node, RunAction earlier, RunAction later) =>
        node is SimRemoteHost remote
        && remote.Owners.DistinctBy(owner => owner.Component).Count() > 1
        && CoordinatorOf(earlier) != CoordinatorOf(later);

    private static string CoordinatorOf(RunAction action) => action.TransitionKey.Split(':')[^1];

    private static string Describe(RunAction action) => $"{action.Name} of {action.ResourceId}";

    private static void Close(Dictionary<string, RunAction> actions, RunAction ended)
    {
        if (actions.GetValueOrDefault(ended.ResourceId)?.TransitionKey == ended.TransitionKey) actions.Remove(ended.ResourceId);
    }

    private void Forget(SimHost node) => _orders.Remove(node.Id);

    /// <param name="Keys">The keys of all actions that a node was given.</param>
    /// <param name="Open">The action that is not over, by resource.</param>
    /// <param name="GivenUp">The late action that still runs although nobody waits for it, by resource.</param>
    private sealed record Orders(HashSet<string> Keys, Dictionary<string, RunAction> Open, Dictionary<string, RunAction> GivenUp);
}
