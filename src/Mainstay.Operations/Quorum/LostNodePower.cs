using Mainstay.Client;
using Mainstay.Operations.Fencing;
using Mainstay.Operations.Health;
using Mainstay.Operations.Hosts;

namespace Mainstay.Operations.Quorum;

/// <summary>
/// Switches the lost nodes off before a minority gets quorum. The cluster's own fencing would reboot them, and behind a broken
/// network they would then form a second cluster with quorum.
/// </summary>
internal static class LostNodePower
{
    /// <summary>The lost nodes that a device could switch on. A node that has left in order is not fenced.</summary>
    public static List<string> Switchable(ClusterFacts cluster) =>
    [
        .. from node in cluster.State.Nodes
           where node is { Unclean: true, Online: false, IsRemoteOrGuest: false }
           where cluster.Means.Devices.Any(device => device.IsMeans && device.Covers(node.Name) != false)
           select node.Name,
    ];

    /// <summary>A failure is only a warning, because the cluster starts nothing until it has fenced that node.</summary>
    public static void SwitchOff(HostSession session)
    {
        var nodes = Switchable(ClusterFacts.ReadLive(session.Context, isBrief: true));
        foreach (var report in Peers.All(nodes, node => SwitchOff(session.Context, node))) session.Emit(report);
    }

    private static Report SwitchOff(OperationContext context, string node)
    {
        try
        {
            NodeFencing.Fence(context, node, new FenceRequest { Action = "off", Client = context.InvokedName });
            return Report.Info("lost-node-off", $"{node:node} is switched off. Switch it on when it can reach this node again.");
        }
        catch (CommandFailure failure)
        {
            return Report.Warning(
                "lost-node-not-off",
                $"{node:node} could not be switched off, so the cluster will try to reboot it: {failure.Reports[0].Message:reason}");
        }
    }
}
