using Mainstay.Operations.Local;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Text.Status;

/// <summary>A ping resource sets an attribute of its node to its multiplier for every host that answers.</summary>
internal static class Connectivity
{
    /// <summary>The value when all hosts answer; null if no ping resource on the node sets the attribute.</summary>
    public static long? Expected(ClusterSnapshot snapshot, ClusterNode node, string attribute)
    {
        foreach (var resource in node.ActiveResources.Where(active => active.AgentType is "ping" or "pingd"))
        {
            var id = ResourceStatus.BaseId(resource.Id);
            if (CibTree.Resources(snapshot.Cib).FirstOrDefault(element => element.Id() == id) is not { } ping) continue;
            string? Parameter(string name) => ping.Effective().Parameter(name);
            if ((Parameter("name") ?? "pingd") != attribute) continue;
            var hosts = (Parameter("host_list") ?? "").Split(' ', StringSplitOptions.RemoveEmptyEntries).Length;
            return hosts * (long.TryParse(Parameter("multiplier"), out var multiplier) ? multiplier : 1);
        }

        return null;
    }

    /// <summary>What stands behind the value when hosts do not answer.</summary>
    public static string Remark(ClusterSnapshot snapshot, ClusterNode node, string attribute, string value)
    {
        if (Expected(snapshot, node, attribute) is not { } expected) return "";
        if (!long.TryParse(value, out var reached) || reached <= 0) return "\t: Connectivity is lost";
        return reached < expected ? $"\t: Connectivity is degraded (Expected={expected})" : "";
    }
}
