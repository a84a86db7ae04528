namespace Mainstay.Scheduler;

/// <summary>Formats nodes for the status output (spec/scheduler-output.md section 5.1).</summary>
public static class NodeWords
{
    private static readonly string[] s_hiddenAttributes = ["fail-count", "last-failure", "shutdown", "terminate", "standby", "#"];
    private static readonly string[] s_titles = ["Online", "OFFLINE", "RemoteOnline", "RemoteOFFLINE", "GuestOnline"];

    /// <summary>Whether a node has a state to show other than online or offline.</summary>
    /// <param name="node">The node.</param>
    public static bool IsUnusual(ClusterNode node) =>
        node.Unclean || node.Pending || (node.FailStandby && node.Online) || node.Standby || node.Maintenance
            || node.Health != NodeHealth.Green;

    /// <summary>The kind of a node, as it stands before the name.</summary>
    /// <param name="node">The node.</param>
    public static string Kind(ClusterNode node) => node.Kind switch
    {
        NodeKind.Remote => "RemoteNode",
        NodeKind.Guest => "GuestNode",
        _ => "Node",
    };

    /// <summary>State and health in words.</summary>
    /// <param name="node">The node.</param>
    public static string Text(ClusterNode node) => State(node) + node.Health switch
    {
        NodeHealth.Red => " (health is RED)",
        NodeHealth.Yellow => " (health is YELLOW)",
        _ => "",
    };

    /// <summary>
    /// Groups nodes in a normal state into titled lists and omits empty lists. Offline guest nodes are not listed,
    /// because their containers are not running.
    /// </summary>
    /// <param name="nodes">The nodes, in order.</param>
    public static IEnumerable<KeyValuePair<string, IReadOnlyList<string>>> Lists(IEnumerable<ClusterNode> nodes)
    {
        var lists = new List<string>[s_titles.Length];
        foreach (var node in nodes)
        {
            int index = node.Kind switch
            {
                NodeKind.Cluster => node.Online ? 0 : 1,
                NodeKind.Remote => node.Online ? 2 : 3,
                _ => node.Online ? 4 : -1,
            };
            if (index >= 0) (lists[index] ??= []).Add(node.Name);
        }

        for (int i = 0; i < lists.Length; i++)
        {
            if (lists[i] is { } names) yield return new(s_titles[i], names);
        }
    }

    /// <summary>A node's attributes sorted by name, without the cluster's internal attributes.</summary>
    /// <param name="node">The node.</param>
    public static IEnumerable<KeyValuePair<string, string>> Attributes(ClusterNode node) => node.Attributes
        .Where(a => !Array.Exists(s_hiddenAttributes, prefix => a.Key.StartsWith(prefix, StringComparison.Ordinal)))
        .OrderBy(a => a.Key, StringComparer.Ordinal);

    private static string State(ClusterNode node)
    {
        if (node.Unclean) return node.Online ? "UNCLEAN (online)" : node.Pending ? "UNCLEAN (pending)" : "UNCLEAN (offline)";
        if (node.Pending) return "pending";
        if (node.FailStandby && node.Online) return "standby (on-fail)";
        if (node.Standby && !node.Online) return "OFFLINE (standby)";
        if (node.Standby) return node.Running.Count == 0 ? "standby" : "standby (with active resources)";
        if (node.Maintenance) return node.Online ? "maintenance" : "OFFLINE (maintenance)";
        return node.Online ? "online" : "OFFLINE";
    }
}
