using Mainstay.Operations.Health;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Guided;

/// <summary>The means of fencing that the configuration gives each member. It does not say that they work.</summary>
internal sealed class FencingCoverage(ClusterFacts cluster)
{
    private static readonly TimeSpan s_armingLimit = TimeSpan.FromSeconds(15);

    /// <summary>The members, in the order of their names.</summary>
    public List<string> Nodes { get; } =
        [.. cluster.State.Nodes.Where(node => node.Kind == NodeKind.Cluster).Select(node => node.Name).Order(StringComparer.Ordinal)];

    /// <summary>The members that the cluster cannot fence.</summary>
    public List<string> Uncovered => Nodes.FindAll(node => !cluster.Means.IsEnabled || MeansOf(node).Count == 0);

    /// <summary>Whether all members reset themselves.</summary>
    public bool AreWatchdogsArmed => Nodes.TrueForAll(ResetsItself);

    /// <summary>Reads the running cluster. If that uses watchdogs, the nodes get a moment to arm them.</summary>
    public static FencingCoverage AwaitWatchdogs(OperationContext context)
    {
        ClusterFacts cluster = null!;
        context.Waiter.Until(s_armingLimit, () =>
        {
            cluster = ClusterFacts.ReadLive(context, isBrief: true);
            return !cluster.Means.AllowsWatchdogs || new FencingCoverage(cluster).AreWatchdogsArmed;
        });
        return new FencingCoverage(cluster);
    }

    /// <summary>A new means of fencing would be used at once against a member that is away.</summary>
    /// <exception cref="CommandFailure">A member is not online.</exception>
    public void RequireAllOnline()
    {
        if (Nodes.Except(cluster.Members.Select(node => node.Name), StringComparer.Ordinal).FirstOrDefault() is not { } absent) return;
        throw CommandFailure.Of("fencing-node-absent", $"{absent:node} is not online: start it first, or use 'mainstay stonith create'");
    }

    /// <summary>Whether a means is known to be for a node. Otherwise only the device knows.</summary>
    public bool IsNamed(string node) =>
        ResetsItself(node) || cluster.Means.Devices.Any(device => device.IsMeans && device.Covers(node) == true);

    /// <summary>The ids of a node's devices, and its watchdog.</summary>
    public List<string> MeansOf(string node)
    {
        var means = cluster.Means.Devices.Where(device => device.IsMeans && device.Covers(node) != false).Select(device => device.Id);
        return ResetsItself(node) ? [.. means, FencingMeans.Watchdog] : [.. means];
    }

    // A running sbd sets have-watchdog too, but nobody relies on its reset without the property for the timeout.
    private bool ResetsItself(string node) => cluster.Means.AllowsWatchdogs && cluster.Means.ResetsItself(node);
}
