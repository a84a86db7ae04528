using Mainstay.Cli.Commands.Pcs.Acls;
using Mainstay.Cli.Commands.Pcs.Alerts;
using Mainstay.Cli.Commands.Pcs.Cluster;
using Mainstay.Cli.Commands.Pcs.Constraints;
using Mainstay.Cli.Commands.Pcs.Hosts;
using Mainstay.Cli.Commands.Pcs.Metrics;
using Mainstay.Cli.Commands.Pcs.Nodes;
using Mainstay.Cli.Commands.Pcs.Properties;
using Mainstay.Cli.Commands.Pcs.Quorum;
using Mainstay.Cli.Commands.Pcs.Resources;
using Mainstay.Cli.Commands.Pcs.Sites;
using Mainstay.Cli.Commands.Pcs.Status;
using Mainstay.Cli.Commands.Pcs.Stonith;
using Mainstay.Cli.Commands.Pcs.Tags;

namespace Mainstay.Cli.Commands.Pcs;

/// <summary>All commands of the pcs grammar, by group; a group's table is made when the group is used.</summary>
internal static class PcsCommandTable
{
    private static readonly (string Name, string Summary, Func<PcsCommand[]> Commands)[] s_groups =
    [
        ("acl", "access control lists", AclCommands.All),
        ("alert", "programs that are run on events", AlertCommands.All),
        ("booth", "tickets between sites", BoothCommands.All),
        ("cib", "elements of the configuration", CibCommands.All),
        ("client", "commands as another user than root", CommandRelay.All),
        ("cluster", "set up, start, stop the cluster; its configuration", ClusterCommands.All),
        ("config", "the whole configuration", ConfigCommands.All),
        ("constraint", "where, with whom and after whom resources run", ConstraintCommands.All),
        ("doctor", "what is wrong between the hosts, and what to do", Doctor.All),
        ("dr", "the status of a recovery site beside this one's", RecoverySites.All),
        ("host", "hosts that this one may talk to", HostCommands.All),
        ("metrics", "values for Prometheus: print them, or have all nodes serve them", MetricsCommands.All),
        ("node", "nodes: standby, maintenance, attributes, utilization", NodeCommands.All),
        ("pcsd", "the node agent: its certificate and tokens", NodeAgentCommands.All),
        ("property", "options of the cluster", PropertyCommands.All),
        ("qdevice", "this host as the arbiter of other clusters", ArbiterCommands.All),
        ("quorum", "votes and quorum", QuorumCommands.All),
        ("report", "one archive of all nodes: recordings, configurations, logs, status", ClusterReport.All),
        ("resource", "resources: create, change, move, group, clone", ResourceCommands.All),
        ("status", "what runs where", StatusCommands.All),
        ("stonith", "fence devices and fencing", StonithCommands.All),
        ("tag", "names for sets of resources", TagCommands.All),
    ];

    /// <summary>The groups, sorted.</summary>
    public static IEnumerable<string> GroupNames => s_groups.Select(g => g.Name);

    /// <summary>A few words about a group.</summary>
    public static string Summary(string group) => s_groups.First(g => g.Name == group).Summary;

    /// <summary>The commands of a group, or <see langword="null"/> where there is no such group.</summary>
    public static PcsCommand[]? Group(string name) =>
        Array.Find(s_groups, g => g.Name == name) is { Commands: { } commands } ? commands() : null;

    /// <summary>The command with the most words that begin the line.</summary>
    public static PcsCommand? Find(IReadOnlyList<PcsCommand> table, IReadOnlyList<string> line) =>
        table.Where(c => c.Matches(line)).MaxBy(c => c.Pattern.Length);
}
