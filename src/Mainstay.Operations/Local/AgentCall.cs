using Mainstay.Agents;
using Mainstay.Agents.Fencing;

namespace Mainstay.Operations.Local;

/// <summary>One action of an agent, run on this host as the executor runs it, without the cluster.</summary>
public static class AgentCall
{
    /// <summary>Runs it with the host's agents.</summary>
    public static ActionResult Run(OperationContext context, ResourceAction action) => RunAsync(context, action).GetAwaiter().GetResult();

    /// <summary>Runs it.</summary>
    public static async Task<ActionResult> RunAsync(AgentRuntime runtime, ResourceAction action, CancellationToken cancellation)
    {
        await using var executor = new Executor(runtime, new LocalFencer(runtime));
        executor.Submit(action);
        return await executor.Results.ReadAsync(cancellation).ConfigureAwait(false);
    }

    private static async Task<ActionResult> RunAsync(OperationContext context, ResourceAction action)
    {
        await using var runtime = new AgentRuntime(InstalledAgents.Options(context));
        return await RunAsync(runtime, action, context.Cancellation).ConfigureAwait(false);
    }
}
