using Mainstay.Manager.Core;
using Mainstay.Simulator.Excusing;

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
        Excuse? used = null;
        foreach (var (fence, run) in _calls)
        {
            // A manager that ran before the call may only now get to an order that was given in good time.
            if (fence.Target != node.Name || run == node.Run) continue;
            if (ExcuseOf(member, action, fence) is { } excuse) used = excuse;
            else Report("ACT-3", $"{action.Name} of {action.ResourceId} begins on {node.Name} while {fence.Device} is still fencing it");
        }

        if (used is not null) LetPass(used, $"{action.Name} of {action.ResourceId} begins on {node.Name} during its fencing");
    }

    private static Excuse? ExcuseOf(SimNode member, RunAction action, RunFence fence)
    {
        if (!member.Core.GetStatus().IsQuorate && action.Name is not ("start" or "promote")) return Excuses.ActionWithoutQuorum;
        var isPending = member.Core.GetFencingHistory().Any(entry => entry.Id == fence.FenceId && entry.State == "pending");
        return isPending ? null : Excuses.FencingUnknownToNode;
    }
}
