using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Scheduler;

/// <summary>Tells whether an administrator has taken a resource out of the cluster's hands.</summary>
public static class ManagedState
{
    /// <summary>Whether a resource is neither unmanaged nor in maintenance on a node. A block after a failure does not count.</summary>
    /// <param name="cib">The CIB in the form of the newest schema. An excerpt for the resource is enough.</param>
    /// <param name="now">The time for rules.</param>
    /// <param name="resource">The id of the resource. One that the configuration lacks depends only on the node and the cluster.</param>
    /// <param name="node">The name of the node.</param>
    public static bool IsManagedOn(CibDocument cib, CibDateTime now, string resource, string node)
    {
        var state = new ClusterState { Now = now.EpochSeconds };
        var config = new ConfigReader(cib, now, state.ProblemList);
        OptionsPass.Run(state, config);
        NodesPass.Run(state, config);
        new ResourcesPass(state, config).Run();
        if (state.Options.MaintenanceMode || IsInMaintenance(state, config, node)) return false;
        return state.ResourceList.SelectMany(Within).Where(one => one.Config.Id() == resource).All(one => one.IsManaged);
    }

    private static IEnumerable<ClusterResource> Within(ClusterResource resource) => resource.ChildList.SelectMany(Within).Prepend(resource);

    private static bool IsInMaintenance(ClusterState state, ConfigReader config, string name)
    {
        if (!state.NodesByName.TryGetValue(name, out var node)) return false;
        var status = config.Cib.PackedRoot.Elements("status").Elements("node_state").FirstOrDefault(entry => entry.Id() == node.Id);
        if (status is not null) NodeStates.MergeAttributes(state, config, node, status);
        return CibBoolean.IsTrue(node.Attributes.GetValueOrDefault("maintenance"));
    }
}
