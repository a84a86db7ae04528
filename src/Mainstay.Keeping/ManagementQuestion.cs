using Mainstay.Client;

namespace Mainstay.Keeping;

/// <summary>Asks whether an administrator has told the cluster to leave a resource alone on this node.</summary>
internal static class ManagementQuestion
{
    public static async Task<bool> IsUnmanagedAsync(ManagerClient manager, string resource, string node, CancellationToken limit)
    {
        try
        {
            return !(await manager.GetManagementAsync(resource, limit)).IsManaged;
        }
        catch (ManagerException refusal) when (refusal.Error.Detail?.Code == "manager-route-unknown")
        {
            return await AskCommandAsync(resource, node, limit);
        }
    }

    /// <summary>A manager of 0.4.0 does not know the question. The command reads the configuration as the scheduler does.</summary>
    private static async Task<bool> AskCommandAsync(string resource, string node, CancellationToken limit)
    {
        const int Yes = 0;
        const int No = 2;
        var start = KeeperTool.Prepare("mainstay", "status", "query", "resource", resource, "is-state", "unmanaged", "on-node", node);
        var exit = await new ProcessRunner(start, ProcessRunner.NoLimit).RunAsync(limit);
        return exit.ExitCode is Yes or No ? exit.ExitCode == Yes : throw KeeperTool.Failure(exit.ExitCode, exit.Error);
    }
}
