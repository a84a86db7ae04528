using Mainstay.Client;
using Mainstay.Operations.Local;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Resources;

/// <summary>Makes the cluster forget failures or the history of resources (spec/manager.md section 11).</summary>
public static class ResourceCleanup
{
    /// <summary>Cleans up a resource together with its group or clone. In a file, nothing changes.</summary>
    /// <param name="context">The caller.</param>
    /// <param name="scope">What to forget.</param>
    /// <param name="isForced">Whether a member of a group or clone is cleaned up alone.</param>
    /// <exception cref="CommandFailure">The resource or the node is unknown, or the manager refuses.</exception>
    public static CleanupOutcome Run(OperationContext context, CleanupScope scope, bool isForced)
    {
        if (CibEditor.IsFile(context))
        {
            var inFile = ResourceSelection.OpenOptional(context, scope.Resource, scope.Node);
            return new CleanupOutcome([]) { Skipped = ListSkipped(inFile) };
        }

        if (scope.Resource is null) return new CleanupOutcome(RunExactly(context, scope));
        var selection = ResourceSelection.OpenOptional(context, scope.Resource);
        if (!isForced && selection.Instances() is [var resource, ..])
        {
            while (resource.Parent is { } parent) resource = parent;
            scope = scope with { Resource = resource.Id };
        }

        return new CleanupOutcome(RunExactly(context, scope)) { Selection = selection };
    }

    /// <summary>Has the manager forget what the scope names, and no more. The call ends when that is done.</summary>
    /// <exception cref="CommandFailure">The manager does not run, or refuses.</exception>
    public static IReadOnlyList<CleanedResource> RunExactly(OperationContext context, CleanupScope scope)
    {
        var request = new CleanupRequest { Resource = scope.Resource, Node = scope.Node, Client = context.InvokedName };
        if (scope.IsRefresh)
        {
            var refresh = request with { ConfirmsStopped = scope.ConfirmsStopped };
            return LocalManager.Ask(context, (client, token) => client.RefreshAsync(refresh, token)).Items;
        }

        var failures = request with { Operation = scope.Operation, IntervalMs = scope.IntervalMs };
        return LocalManager.Ask(context, (client, token) => client.CleanupAsync(failures, token)).Items;
    }

    /// <summary>Warns of the possible copies on a node that a refresh of that node has not settled.</summary>
    public static IEnumerable<Report> WarnOfCopies(OperationContext context, CleanupScope scope)
    {
        if (scope is not { IsRefresh: true, Node: { } node }) return [];
        return ResourceSelection.OpenOptional(context, id: null).State.UnreachableCopies
            .Where(copy => copy.Node.Name.Equals(node, StringComparison.OrdinalIgnoreCase))
            .Select(copy => Report.Warning("copy-remains", $"{CopyWaits.Describe(copy):wait} {CopyWaits.Advise(copy):advice}"));
    }

    private static List<(string? Resource, string? Node)> ListSkipped(ResourceSelection selection)
    {
        var named = selection.Node();
        if (selection.Id.Length == 0) return [(null, named?.Name)];
        var nodes = selection.State.Nodes.Where(node => named is null || node == named).ToList();
        var skipped = new List<(string? Resource, string? Node)>();
        foreach (var primitive in selection.Instances().SelectMany(ResourceStatus.Primitives))
        {
            foreach (var node in nodes) skipped.Add((primitive.Id, node.Name));
        }

        return skipped;
    }
}
