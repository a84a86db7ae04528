using Mainstay.Operations.Health;

namespace Mainstay.Operations.Changes;

/// <summary>Tells an administrator that a standby has left no node for the services.</summary>
public static class LastNodeCheck
{
    /// <summary>Runs after the change, so that it never delays the move of a service.</summary>
    /// <param name="context">The caller.</param>
    /// <param name="nodes">The nodes that have just been put into standby.</param>
    public static void Warn(OperationContext context, IReadOnlyList<string> nodes)
    {
        if (!IsNoNodeLeft(context, nodes)) return;
        var command = $"mainstay node unstandby {ShellScript.Words([.. nodes])}";
        context.Emit(Report.Warning(
            "standby-of-last-node",
            $"all other nodes are offline or in standby, so all services stop. To undo this, run '{command:command}'"));
    }

    private static bool IsNoNodeLeft(OperationContext context, IReadOnlyList<string> nodes)
    {
        try
        {
            var state = ClusterFacts.ReadLive(context, isBrief: true).State;
            var others = state.Nodes.Where(node => !nodes.Contains(node.Name, StringComparer.Ordinal)).ToList();
            return others.Count > 0 && !others.Exists(node => node is { Online: true, Standby: false });
        }
        catch (CommandFailure)
        {
            // The change is stored, so the command has succeeded even if the caller may not read the status.
            return false;
        }
    }
}
