using System.Xml.Linq;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Keepers;

/// <summary>What a cluster must offer before it gets a database or a volume.</summary>
internal static class KeeperPreconditions
{
    /// <summary>An error for each of the nodes that could not start a copy now.</summary>
    public static IEnumerable<Report> UnavailableNodes(ClusterState state, IEnumerable<string> names) =>
        from name in names
        where state.Nodes.FirstOrDefault(node => node.Name == name)
            is not { Kind: NodeKind.Cluster, Online: true, Unclean: false, Standby: false, Maintenance: false }
        select Report.Error(
            "database-node-unavailable",
            $"'{name:node}' is no online cluster node, or is in standby or maintenance: see 'mainstay status'");

    public static bool HasFencing(OperationContext context, XDocument cib)
    {
        var means = new FencingMeans(Cib.CibDocument.FromRoot(new XElement(cib.Root!)), context.Now.ToUnixTimeSeconds());
        return means.IsEnabled && (means.Devices.Any(device => device.IsMeans) || means.AllowsWatchdogs);
    }

    public static bool StartsNewResources(ClusterState state) =>
        !state.Options.MaintenanceMode && state.Options.Values!.Boolean("symmetric-cluster");
}
