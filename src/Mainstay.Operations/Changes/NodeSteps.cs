using Mainstay.Api;
using Mainstay.Operations.Sessions;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Changes;

/// <summary>What the steps of a task, which have all been taken, mean for the members of the cluster.</summary>
internal sealed class NodeSteps(ApiSession session, IReadOnlyList<CheckedStep> steps, IReadOnlyList<StepRequest> done)
{
    private static readonly TimeSpan s_joinLimit = TimeSpan.FromMinutes(2);

    /// <summary>Whether the task ends with the stop of all nodes, which waits for the resources itself.</summary>
    public bool StopsAll =>
        steps is [.., { Effect: CommandEffect.StopsNodes }] && done is [.., StopNodesStep { Nodes.IsAll: true }];

    private IReadOnlyList<string> Configured => field ??= [.. session.Paths.ReadConf()?.NodeNames ?? []];

    /// <summary>Whether a step may have fenced a node on purpose.</summary>
    public bool Fences(string node) => steps.Any(step => step.Effect == CommandEffect.RunsDrill)
        || done.SelectMany(FencedBy).Contains(node, StringComparer.OrdinalIgnoreCase);

    /// <summary>Waits for the started nodes, because the cluster plans nothing for them until they join.</summary>
    /// <param name="before">The state before the task; null if the cluster did not run on this node.</param>
    /// <exception cref="CommandFailure">The task must not wait, so its outcome is unknown.</exception>
    /// <exception cref="ApiException">A node has not joined.</exception>
    public void AwaitStarted(ClusterState? before)
    {
        var late = Started();
        if (late.Count == 0) return;

        // A cluster that gains quorum fences the absent nodes. The caller may be about to start them one by one.
        var absent = Configured.Where(node => !late.Contains(node) && !HasJoined(before, node)).ToList();
        if (before?.HasQuorum != true && absent.Count > 0)
        {
            throw CommandFailure.Of(
                "change-nodes-absent",
                $"this node had no quorum, and the task has not started {Message.Join(ListStyle.And, absent):nodes}");
        }

        Waiter.Uninterrupted.Until(s_joinLimit, () =>
        {
            var state = TryReadState();
            late.RemoveAll(node => HasJoined(state, node));
            return late.Count == 0;
        });
        if (late.Count == 0) return;
        throw new ApiException(ChangeFollower.ActionsFailed, Message.Of(
            "change-nodes-late",
            $"{Message.Join(ListStyle.And, late):nodes} did not join within {s_joinLimit.TotalMinutes:minutes} "
            + $"minutes: 'mainstay doctor' looks for the reason"));
    }

    private static bool HasJoined(ClusterState? state, string node) =>
        state?.FindNode(node) is { Online: true, Pending: false };

    private static IEnumerable<string> FencedBy(StepRequest request) => request switch
    {
        FenceNodeStep fencing => [fencing.Node],
        ConfirmOffStep confirmation => [confirmation.Node],
        _ => [],
    };

    private List<string> Started()
    {
        var started = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        foreach (var request in done)
        {
            switch (request)
            {
                case StartNodesStep start: started.UnionWith(NamesOf(start.Nodes)); break;
                case AddNodeStep { Start: { } start }: started.UnionWith(NamesOf(start.Nodes)); break;
                case StopNodesStep stop: started.ExceptWith(NamesOf(stop.Nodes)); break;
                default: started.ExceptWith(FencedBy(request)); break;
            }
        }

        return [.. Configured.Where(started.Contains)];
    }

    private IEnumerable<string> NamesOf(ChosenNodes nodes) => nodes.Among(Configured, session.Context);

    private ClusterState? TryReadState()
    {
        try
        {
            var present = session.CibAt(moment: null);
            return Planner.ReadState(present.Upgraded, present.Planning);
        }
        catch (CommandFailure)
        {
            // The manager of this node may still be starting.
            return null;
        }
    }
}
