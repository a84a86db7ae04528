using Mainstay.Cib;

namespace Mainstay.Scheduler;

/// <content>The manager's <see cref="CopyMark"/>s, which are read after all histories.</content>
internal sealed partial class HistoryPass
{
    /// <summary>Has a possible copy probed. While no probe can run, its resource counts as active there and is left alone.</summary>
    public void UnpackCopy(ClusterNode node, CopyMark mark)
    {
        if (FindMarked(mark.Resource) is not { } resource) return;
        var isReachable = node is { Online: true, Pending: false, Unclean: false };
        if (mark.OldName is not null)
        {
            var isActive = (resource.IsUnique ? resource : resource.Top).IsActiveAnywhere;
            if (resource.IsManaged && !isActive) state.AwaitedCopyList.Add(new AwaitedCopy(resource, node, mark));
            return;
        }

        // A service is handed back to its administrator by a maintenance without probes, a refresh and its deletion.
        var isLetGo = CibBoolean.IsTrue(resource.Meta["maintenance"]);
        if (!isLetGo && !IsKnownOn(node, mark)) node.AddDueProbe(mark.Resource);
        if (isReachable || (!resource.IsUnique && !mark.IsPromoted)) return;
        state.UnreachableCopyList.Add(new AwaitedCopy(resource, node, mark));
        if (!resource.IsManaged) return;

        // A resource that runs elsewhere must stay managed there, and waits for nothing yet.
        if (resource.IsUnique && resource.Active.Any(other => other != node)) return;
        state.AwaitedCopyList.Add(new AwaitedCopy(resource, node, mark));

        // The same plan may connect to a remote node, and then probe it.
        if (!resource.IsUnique || resource.IsActiveAnywhere || node.IsRemoteOrGuest) return;

        // What depends on the resource runs on, and is not stopped for a start that the manager would refuse. A fencing ends the copy.
        resource.IsManaged = node.Unclean && state.Options.FencingEnabled;
        resource.CurrentRole = mark.IsPromoted ? Role.Promoted : resource.Top.IsPromotable ? Role.Unpromoted : Role.Started;
        AddActive(resource, node, failed: false);
    }

    /// <summary>Whether the histories already show the copy in its role.</summary>
    private static bool IsKnownOn(ClusterNode node, CopyMark mark) => node.Running.Exists(active =>
        (active.IsUnique ? active.Id : active.BaseName) == mark.Resource && (!mark.IsPromoted || active.CurrentRole == Role.Promoted));

    /// <summary>The configured primitive with an id of the history, or the first instance of its anonymous clone.</summary>
    private ClusterResource? FindMarked(string id)
    {
        var resource = state.ResourcesById.GetValueOrDefault(id) ?? state.ResourcesById.GetValueOrDefault($"{id}:0");
        return resource is { IsPrimitive: true, IsRemoved: false } ? resource : null;
    }
}
