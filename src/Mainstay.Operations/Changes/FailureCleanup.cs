using System.Xml.Linq;
using Mainstay.Operations.Resources;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Changes;

/// <summary>
/// Forgets failures in a draft's status, as the manager will. The manager also erases the successful operations and probes again.
/// Here they stay, and stand for what those probes would find.
/// </summary>
internal static class FailureCleanup
{
    /// <summary>Changes the status. It does nothing if the named resource does not exist.</summary>
    public static void Apply(XDocument cib, CleanupScope scope, PlannerOptions options)
    {
        var isMeant = ResourceFilter(cib, scope.Resource);
        var failures = Planner.ReadState(PlannedFuture.Upgraded(cib), options).FailedOperations;
        foreach (var state in cib.Root!.Elements("status").Elements())
        {
            var node = state.Text("uname") ?? "";
            if (scope.Node?.Equals(node, StringComparison.OrdinalIgnoreCase) == false) continue;
            if (scope.ConfirmsStopped) CopyWaits.Confirm(state, isMeant);
            var cleared = RemoveFailCounts(state, count => isMeant(count.Resource) && SelectsCount(scope, count));
            var calls = failures.Where(failure => failure.Node.Name == node)
                .Select(failure => (failure.Key, $"{failure.CallId}"))
                .ToHashSet();
            foreach (var history in state.Descendants("lrm_resource").Where(history => isMeant(CibTree.Id(history))).ToList())
            {
                var failed = history.Elements()
                    .Where(call => calls.Contains((call.Text("operation_key") ?? "", call.Text("call-id") ?? "")))
                    .ToList();

                // One selected failure erases all failed operations of the resource, but the other fail counts stay.
                if (cleared.Contains(CibTree.Id(history)) || failed.Exists(call => SelectsCall(scope, call))) failed.Remove();
            }
        }
    }

    private static Func<string, bool> ResourceFilter(XDocument cib, string? named)
    {
        if (named is null) return _ => true;
        var resources = CibTree.FindResource(cib, named)?.DescendantsAndSelf().Where(CibTree.IsResource) ?? [];
        var ids = resources.Select(CibTree.Id).ToHashSet(StringComparer.Ordinal);
        return instance => ids.Contains(ResourceStatus.BaseId(instance));
    }

    /// <summary>Removes fail counts of a node, and returns their resources.</summary>
    private static HashSet<string> RemoveFailCounts(XElement state, Func<FailCount, bool> selects)
    {
        var cleared = new HashSet<string>(StringComparer.Ordinal);
        foreach (var pair in state.Descendants("nvpair").ToList())
        {
            if (FailCountTable.Of(state, pair) is not { } count || !selects(count)) continue;
            cleared.Add(count.Resource);
            pair.Remove();
        }

        return cleared;
    }

    private static bool SelectsCount(CleanupScope scope, FailCount count)
    {
        // A count in the old form names no operation, and belongs to all of them.
        if (scope.Operation is null || count.Operation.Length == 0) return true;
        return count.Operation == scope.Operation && (scope.IntervalMs is null || count.IntervalMs == scope.IntervalMs);
    }

    private static bool SelectsCall(CleanupScope scope, XElement call) =>
        (scope.Operation is null || call.Text("operation") == scope.Operation)
        && (scope.IntervalMs is null || call.Text("interval") == $"{scope.IntervalMs}");
}
