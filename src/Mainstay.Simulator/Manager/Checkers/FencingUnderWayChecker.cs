using Mainstay.Manager.Core;

namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>
/// ACT-3: a node that has come back gets no action while the device that is to take it down has not answered. The
/// rule holds where the node's own status shows that fencing as pending: a partition cannot know what another one does.
/// </summary>
internal sealed class FencingUnderWayChecker : ManagerChecker
{
    /// <summary>The calls that have not returned, each with the run of the target's manager when it began.</summary>
    private readonly List<(RunFence Fence, int Run)> _calls = [];

    public override void FencingBegun(SimNode by, RunFence fence)
    {
        if (fence.Action == "on") return;
        if (Cluster.Nodes.Find(node => node.Name == fence.Target) is { } target) _calls.Add((fence, target.Run));
    }

    public override void FencingAnswered(SimNode by, RunFence fence) => _calls.RemoveAll(call => call.Fence == fence);

    public override void Submitted(SimHost node, RunAction action)
    {
        if (node is not SimNode member) return;
        foreach (var (fence, run) in _calls)
        {
            // A manager that ran before the call may only now get to an order that was given in good time.
            if (fence.Target != node.Name || run == node.Run) continue;

            // A node without quorum has to find and stop its resources, whatever else is under way.
            if (!member.Core.GetStatus().IsQuorate && action.Name is not ("start" or "promote")) continue;
            var history = member.Core.GetFencingHistory();
            if (!history.Any(entry => entry.Id == fence.FenceId && entry.State == "pending")) continue;
            Report(
                "ACT-3",
                $"{action.Name} of {action.ResourceId} begins on {node.Name} while {fence.Device} is still fencing it");
        }
    }
}
