using Mainstay.Manager.Core;
using Mainstay.Simulator.Excusing;

namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>
/// UNF-1: a host that has been unfenced is not unfenced again, unless it has booted since, the devices have
/// changed, or members have come or gone. The joining of the host's own manager is no such reason.
/// </summary>
internal sealed class UnfencingChecker : ManagerChecker
{
    private readonly Dictionary<string, Unfencing> _last = new(StringComparer.Ordinal);

    public override void FencingBegun(SimNode by, RunFence fence)
    {
        if (fence.Action != "on" || !by.IsRunning || by.Core.State is not { } state) return;
        if (Cluster.Nodes.Find(node => node.Name == fence.Target) is not { } target) return;
        if (state.Data.Fencing.GetValueOrDefault(fence.FenceId) is not { } operation) return;
        var memberships = state.Data.MembershipCount;
        var isRepeated = _last.TryGetValue(target.Name, out var last)
            && last.Boot == target.Boot
            && last.Digests == operation.DigestsAll
            && last.Memberships == memberships
            && state.Data.FencingHistory.Exists(entry => entry.Id == last.FenceId && entry.State == "success");

        // A call for an earlier manager can wait behind a hanging device until the next manager has been unfenced.
        if (!operation.IsWanted || (state.IsMember(target.Id) && !state.IsCurrent(target.Name, operation.Incarnation)))
        {
            if (isRepeated) LetPass(Excuses.LateUnfencing, $"{target.Name} is unfenced a second time");
            return;
        }

        if (isRepeated) Report("UNF-1", $"{target.Name} is unfenced a second time, although nothing has changed");

        // A manager can crash between the order and the device's work. The next manager needs an unfencing of its own.
        var hadJoined = state.IsMember(target.Id) || state.FindNode(target.Name) is { IsManagerLost: true };
        var ownJoin = hadJoined ? 0 : 1;
        _last[target.Name] = new Unfencing(fence.FenceId, target.Boot, operation.DigestsAll, memberships + ownJoin);
    }

    /// <param name="FenceId">The operation.</param>
    /// <param name="Boot">The start of the host that it was for.</param>
    /// <param name="Digests">The definition of the devices.</param>
    /// <param name="Memberships">The count of membership changes once the host's manager has joined.</param>
    private sealed record Unfencing(string FenceId, int Boot, string? Digests, long Memberships);
}
