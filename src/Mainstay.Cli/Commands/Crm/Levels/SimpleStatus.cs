using Mainstay.Scheduler;

namespace Mainstay.Cli.Commands.Crm.Levels;

/// <summary><c>status simple</c>: the line for monitoring plugins that crm_mon of Pacemaker 2 prints.</summary>
internal static class SimpleStatus
{
    /// <summary>The line. It is about nodes only, and says nothing about failed resources.</summary>
    public static string Of(ClusterState state)
    {
        var problems = new List<string>();
        if (state.Dc is null) problems.Add("No DC");
        var offline = state.Nodes.Where(node => !node.Online).Select(node => $"offline node: {node.Name}").ToList();
        if (offline.Count > 0) problems.Add(string.Join(' ', offline));
        if (problems.Count > 0) return $"CLUSTER WARN: {string.Join(", ", problems)}";

        var standby = state.Nodes.Count(node => node.Standby);
        var maintenance = state.Nodes.Count(node => node.Maintenance && !node.Standby);
        List<string> counts = [$"{Count(state.Nodes.Count - standby - maintenance, "node")} online"];
        if (standby > 0) counts.Add(Count(standby, "standby node"));
        if (maintenance > 0) counts.Add(Count(maintenance, "maintenance node"));
        counts.Add($"{Count(state.InstanceCounts.Total, "resource instance")} configured");
        return $"CLUSTER OK: {string.Join(", ", counts)}";
    }

    private static string Count(int number, string noun) => number == 1 ? $"1 {noun}" : $"{number} {noun}s";
}
