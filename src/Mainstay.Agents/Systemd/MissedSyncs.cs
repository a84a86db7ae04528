using Mainstay.Agents.Processes;
using Mainstay.Agents.Queueing;
using ProtectedUnits = Mainstay.Cib.ProtectedUnits;

namespace Mainstay.Agents.Systemd;

/// <summary>
/// Before a unit starts, gives this node the files of a sync that it has missed. If that fails, the unit starts with the files that
/// it has: no node with the newer ones has answered, and an outdated service is better than none.
/// </summary>
internal static class MissedSyncs
{
    private const int ShareOfTimeout = 4;

    private static readonly string s_variable = "CRM_meta_" + ProtectedUnits.SyncedMeta.Replace('-', '_');
    private static readonly TimeSpan s_longestWait = TimeSpan.FromSeconds(30);

    public static async Task CatchUpAsync(AgentRuntime runtime, ResourceAction action, CancellationToken cancellationToken)
    {
        if (runtime.Options.SyncStateDirectory is not { } folder) return;
        var share = ActionQueue.EffectiveTimeout(action, action.Parameters) / ShareOfTimeout;
        var limit = share < s_longestWait ? share.Value : s_longestWait;
        var attribute = action.Parameters.GetValueOrDefault(s_variable);
        foreach (var service in SyncMarks.ServicesBehind(folder, [attribute]))
        {
            if (attribute?.Split('/')[0] == service) await RunAsync(runtime, action, ["--", service], limit, cancellationToken);

            // A power cut, or the limit above, can have cut a change off.
            if (!new SyncMarks(folder, service).IsUnfinished) continue;
            await RunAsync(runtime, action, ["--local", "--", service], limit, cancellationToken);
        }
    }

    private static async Task RunAsync(
        AgentRuntime runtime, ResourceAction action, string[] arguments, TimeSpan limit, CancellationToken cancellationToken)
    {
        if (runtime.FindMainstayCommand() is not { } command) return;
        var tool = runtime.Processes.Start(new ProcessSpec
        {
            Path = command[0],
            Arguments = [.. command.Skip(1), "sync", "--catch-up", .. arguments],
            Environment = runtime.Environment.Base,
        });
        await using var killing = cancellationToken.Register(() => tool.Signal(NativeMethods.SIGKILL, isAgentOnly: false));
        try
        {
            var exit = await tool.Exited.WaitAsync(limit, runtime.Time, cancellationToken);
            if (exit.ExitStatus != 0) Warn(exit.StandardError.Trim());
        }
        catch (TimeoutException)
        {
            tool.Signal(NativeMethods.SIGKILL, isAgentOnly: false);
            Warn($"no answer within {limit.TotalSeconds:0} s");
        }

        void Warn(string reason) => runtime.Log(AgentLogLevel.Warning, action.ResourceId, $"it starts with outdated files: {reason}");
    }
}
