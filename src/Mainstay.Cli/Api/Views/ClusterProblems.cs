using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cli.Cluster;
using Mainstay.Cli.Cluster.Editing;
using Mainstay.Cli.Text.Status;
using Mainstay.Client;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Api.Views;

/// <summary>What is wrong with a cluster, each with the way out.</summary>
internal static class ClusterProblems
{
    /// <summary>All of it, the gravest first.</summary>
    public static IEnumerable<ApiReport> Of(
        ClusterState state, ManagerStatus? status, List<ResourceView> resources, XElement? constraints,
        IReadOnlyList<string> withoutDeviceVote, IReadOnlyList<NodeWatchdog> watchdogs)
    {
        if (!state.HasQuorum)
        {
            yield return ApiReport.Error("no-quorum", "This partition has no quorum: start more nodes, or mend their links.");
        }

        if (status?.PlanningProblem is { } planning)
        {
            yield return ApiReport.Error("planning-fails", ManagerProblemText.Problem(planning), ("node", planning.Node));
        }

        if (status?.StorageError is { } storage) yield return ApiReport.Error("storage-fails", storage, ("node", status.Node));
        foreach (var fencing in status?.FencingProblems ?? [])
        {
            yield return ApiReport.Error("fencing-fails", ManagerProblemText.Problem(fencing), ("node", fencing.Node));
        }

        foreach (var node in state.Nodes.Where(node => node.Unclean))
        {
            yield return ApiReport.Error(
                "node-unclean", $"{node.Name} is lost: its resources wait until it is fenced.", ("node", node.Name));
        }

        var isFencing = state.Options.Values!.Boolean("fencing-enabled");
        if (isFencing && !resources.Exists(resource => resource.Kind == "fence-device") && !state.Options.Values.Boolean("have-watchdog"))
        {
            yield return ApiReport.Error("no-fence-device", "Nothing starts, because fencing is on and has no device: add one.");
        }

        foreach (var watchdog in watchdogs.Where(watchdog => !watchdog.CanBeFenced))
        {
            yield return ApiReport.Warning("node-unfenceable", WatchdogText.Problem(watchdog), ("node", watchdog.Node));
        }

        foreach (var blocked in resources.Where(resource => resource is { State: "blocked", Agent: not null }))
        {
            yield return ApiReport.Error(
                "resource-blocked", $"{blocked.Id} is blocked: make sure that it has stopped, then clean it up.", ("resource", blocked.Id));
        }

        if (withoutDeviceVote.Count > 0)
        {
            var nodes = string.Join(", ", withoutDeviceVote);
            yield return ApiReport.Warning(
                "device-vote-missing", ManagerProblemText.MissingVote(withoutDeviceVote), ("nodes", nodes));
        }

        foreach (var failure in state.FailedOperations.Where(failure => !failure.IsMaskableProbe)) yield return Of(failure);
        foreach (var node in state.Nodes.Where(node => node is { Online: false, Unclean: false, Pending: false, IsBundleNode: false }))
        {
            yield return ApiReport.Warning("node-offline", $"{node.Name} is offline.", ("node", node.Name));
        }

        if (!isFencing) yield return ApiReport.Warning("fencing-off", "Fencing is off: after a split a resource can run twice.");
        if (state.Options.Values.Boolean("maintenance-mode"))
        {
            yield return ApiReport.Warning("maintenance-mode", "The cluster is in maintenance: nothing is recovered.");
        }

        foreach (var move in (constraints?.Elements() ?? []).Where(one => one.Id().StartsWith("cli-", StringComparison.Ordinal)))
        {
            yield return ApiReport.Warning(
                "move-constraint", $"A move or ban still holds {move.Text("rsc")}: {move.Id()}",
                ("resource", move.Text("rsc") ?? ""), ("constraint", move.Id()));
        }
    }

    /// <summary>A failed operation.</summary>
    public static ApiReport Of(FailedOperation failure)
    {
        var (id, node) = (ResourceStatus.BaseId(failure.ResourceId), failure.Node.Name);
        var reason = failure.ExitReason is { Length: > 0 } told ? told
            : failure.ExecutionStatus == 0 ? ResultText.ExitStatus(failure.ExitStatus) : ResultText.Execution(failure.ExecutionStatus);
        return ApiReport.Warning(
            "operation-failed", $"{failure.Task} of {id} has failed on {node}: {reason}",
            ("resource", id), ("node", node), ("operation", failure.Task), ("reason", reason));
    }
}
