using Mainstay.Agents.Processes;
using Mainstay.Manager.Core;
using Mainstay.Ring.Client;
using Microsoft.Extensions.Logging;

namespace Mainstay.Manager;

/// <summary>Makes the first connection to the ring, which supplies this node's identity.</summary>
internal static class RingStart
{
    private static readonly TimeSpan RetryPeriod = TimeSpan.FromMilliseconds(50);

    /// <summary>
    /// Retries a request for a connection or a group until it succeeds. Each new failure reason is logged once.
    /// </summary>
    public static async Task<T> InsistAsync<T>(Func<CancellationToken, Task<T>> ask, ILogger logger, CancellationToken cancellationToken)
    {
        var last = "";
        while (true)
        {
            try
            {
                return await ask(cancellationToken).ConfigureAwait(false);
            }
            catch (RingException problem)
            {
                if (problem.Message != last) logger.RingUnreachable(problem.Message);
                last = problem.Message;
            }

            await Task.Delay(RetryPeriod, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>Whether <c>cluster setup</c> has chosen a feature for the new cluster.</summary>
    public static async Task<bool> IsChosenAsync(IRing ring, string feature, CancellationToken cancellationToken) =>
        await ring.GetSettingAsync($"mainstay.{feature}", cancellationToken).ConfigureAwait(false) == "yes";

    /// <summary>
    /// Gets this node's identity from the ring. Returns null and a reason if <c>--node</c> names another node.
    /// </summary>
    public static ManagerIdentity? Identify(RingIdentity identity, string? expectedName, out string problem)
    {
        var local = identity.Nodes.FirstOrDefault(node => node.NodeId == identity.LocalNodeId);
        var name = local?.Name ?? $"node{identity.LocalNodeId}";
        problem = "";
        if (expectedName is not null && !string.Equals(name, expectedName, StringComparison.OrdinalIgnoreCase))
        {
            problem = $"--node says '{expectedName}', but the ring daemon serves node '{name}' (id {identity.LocalNodeId}). "
                + "Give the run directory of its own daemon.";
            return null;
        }

        return new ManagerIdentity(identity.LocalNodeId, name, Guid.NewGuid().ToString(), identity.ClusterName)
        {
            Processors = Environment.ProcessorCount,
            Boot = HostBoot.Identify(),
        };
    }
}
