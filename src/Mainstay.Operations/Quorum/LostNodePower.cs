using Mainstay.Cib;
using Mainstay.Client;
using Mainstay.Operations.Fencing;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Quorum;

/// <summary>
/// Switches the lost nodes off before a minority gets quorum. The cluster's own fencing would reboot them, and behind a broken
/// network they would then form a second cluster with quorum.
/// </summary>
internal static class LostNodePower
{
    /// <summary>The lost nodes that a device could switch on. A node that has left in order is not fenced.</summary>
    public static List<string> Switchable(ClusterState state, FencingMeans means) =>
    [
        .. from node in state.Nodes
           where node is { Unclean: true, Online: false, IsRemoteOrGuest: false }
           where means.Devices.Any(device => device.IsMeans && device.Covers(node.Name) != false)
           select node.Name,
    ];

    /// <summary>A failure is only a warning, because the cluster starts nothing until it has fenced that node.</summary>
    public static void SwitchOff(HostSession session)
    {
        var now = session.Context.Now.ToUnixTimeSeconds();
        var cib = CibUpgrade.UpgradeInPlace(new ManagerReading(session.Context, isBrief: true).ParseCib()).Document;
        var nodes = Switchable(Planner.ReadState(cib, new PlannerOptions { Now = now }), new FencingMeans(cib, now));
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
