using System.Globalization;

namespace Mainstay.Scheduler;

/// <summary>
/// Tells a fence action whether its target is the primary of more volumes than the other node of a pair. After a split, each node
/// computes this from the history that both had, so their results are opposite.
/// </summary>
public static class VolumeLead
{
    /// <summary>The action's attribute in the graph: the target's promoted volumes less the other node's. Absent means 0.</summary>
    public const string Attribute = "CRM_meta_mainstay_volume_lead";

    private const string Meta = "mainstay-volume-lead";

    internal static void Record(ClusterState state, ClusterNode target, PlanAction action)
    {
        if (target.Kind != NodeKind.Cluster || state.NodeList.FindAll(node => node.Kind == NodeKind.Cluster) is not [_, _] pair) return;
        var lead = pair.Sum(node => node.Running.Count(IsPromotedVolume) * (node == target ? 1 : -1));
        if (lead != 0 || action.Meta.ContainsKey(Meta)) action.Meta[Meta] = lead.ToString(CultureInfo.InvariantCulture);
    }

    private static bool IsPromotedVolume(ClusterResource resource) =>
        resource is { Provider: "mainstay", AgentType: "Volume", CurrentRole: Role.Promoted };
}
