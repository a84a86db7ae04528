using Mainstay.Cli.Commands.Pcs.Declarations;

namespace Mainstay.Cli.Commands.Pcs;

/// <summary>All commands of the pcs grammar, by group; a group's table is made when the group is used.</summary>
internal static class PcsCommandTable
{
    private static readonly (string Name, string Summary, Func<PcsCommand[]> Commands)[] s_groups =
    [
        ("acl", "access control lists", AclDeclarations.All),
        ("alert", "programs that are run on events", AlertDeclarations.All),
        ("booth", "tickets between sites", BoothDeclarations.All),
        ("cib", "elements of the configuration", CibDeclarations.All),
        ("client", "commands as another user than root", ClientDeclarations.All),
        ("cluster", "set up, start, stop the cluster; its configuration", ClusterDeclarations.All),
        ("config", "the whole configuration", ConfigDeclarations.All),
        ("constraint", "where, with whom and after whom resources run", ConstraintDeclarations.All),
        ("doctor", "what is wrong between the hosts, and what to do", DoctorDeclarations.All),
        ("dr", "the status of a recovery site beside this one's", DrDeclarations.All),
        ("host", "hosts that this one may talk to", HostDeclarations.All),
        ("metrics", "values for Prometheus: print them, or have all nodes serve them", MetricsDeclarations.All),
        ("node", "nodes: standby, maintenance, attributes, utilization", NodeDeclarations.All),
        ("pcsd", "the node agent: its certificate and tokens", PcsdDeclarations.All),
        ("property", "options of the cluster", PropertyDeclarations.All),
        ("qdevice", "this host as the arbiter of other clusters", QdeviceDeclarations.All),
        ("quorum", "votes and quorum", QuorumDeclarations.All),
        ("report", "one archive of all nodes: recordings, configurations, logs, status", ReportDeclarations.All),
        ("resource", "resources: create, change, move, group, clone", ResourceDeclarations.All),
        ("status", "what runs where", StatusDeclarations.All),
        ("stonith", "fence devices and fencing", StonithDeclarations.All),
        ("tag", "names for sets of resources", TagDeclarations.All),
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
