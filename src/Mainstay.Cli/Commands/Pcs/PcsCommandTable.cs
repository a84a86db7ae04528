using Mainstay.Cli.Commands.Pcs.Declarations;

namespace Mainstay.Cli.Commands.Pcs;

/// <summary>All commands of the pcs grammar, by group; a group's table is made when the group is used.</summary>
internal static class PcsCommandTable
{
    private static readonly (string Name, string Summary)[] s_groups =
    [
        ("acl", "access control lists"),
        ("alert", "programs that are run on events"),
        ("backup", "the whole cluster in one encrypted file, and back"),
        ("booth", "tickets between sites"),
        ("cib", "elements of the configuration"),
        ("client", "commands as another user than root"),
        ("cluster", "set up, start, stop the cluster; its configuration"),
        ("config", "the whole configuration"),
        ("constraint", "where, with whom and after whom resources run"),
        ("database", "PostgreSQL, MariaDB and MySQL that fail over and heal by themselves"),
        ("doctor", "the hosts before a setup, or while the cluster is down; otherwise use 'health'"),
        ("dr", "the status of a recovery site beside this one's"),
        ("drill", "prove fencing and measure failovers, now or on a schedule"),
        ("fencing", "find, test and configure a way to cut off a failed node"),
        ("health", "whether the cluster would survive a failure"),
        ("host", "hosts that this one may talk to"),
        ("metrics", "values for Prometheus: print them, or have all nodes serve them"),
        ("node", "nodes: standby, maintenance, attributes, utilization"),
        ("notify", "report failures by mail, chat or webhook"),
        ("pcsd", "the node agent: its certificate and tokens"),
        ("property", "options of the cluster"),
        ("protect", "keep a systemd service running on one of the nodes"),
        ("qdevice", "this host as the arbiter of other clusters"),
        ("quorum", "votes and quorum"),
        ("report", "one archive of all nodes: recordings, configurations, logs, status"),
        ("resource", "resources: create, change, move, group, clone"),
        ("status", "what runs where"),
        ("stonith", "fence devices and fencing"),
        ("sync", "make the files of a service equal on all nodes"),
        ("tag", "names for sets of resources"),
        ("unprotect", "take a service out of the cluster, and leave it running"),
        ("volume", "file systems that two nodes mirror, for services with data"),
    ];

    /// <summary>The parts of all groups.</summary>
    public static IReadOnlyList<PcsTopic> Topics { get; } =
    [
        new("acl", "acl", "Access control lists", AclDeclarations.All),
        new("alert", "alert", "Alerts", AlertDeclarations.All),
        new("backup", "backup", "Encrypted backups of the whole cluster", BackupDeclarations.All),
        new("booth", "booth", "Tickets between sites", BoothDeclarations.All),
        new("cib", "cib", "Elements of the configuration", CibDeclarations.All),
        new("client", "client", "Commands as another user than root", ClientDeclarations.All),
        new("cluster", "cluster", "Setting up, starting and stopping a cluster", ClusterDeclarations.All),
        new("cluster", "cluster-ring", "Settings, keys and links of the ring", ClusterRingDeclarations.All),
        new("cluster", "cluster-node", "Adding and removing nodes", ClusterNodeDeclarations.All),
        new("cluster", "cluster-rolling", "Rolling restarts, reboots and upgrades", RollingDeclarations.All),
        new("cluster", "cluster-cib", "The configuration as XML", ClusterCibDeclarations.All),
        new("config", "config", "The whole configuration, backups and checkpoints", ConfigDeclarations.All),
        new("constraint", "constraint", "Constraints, and where resources run", ConstraintDeclarations.All),
        new(
            "constraint", "constraint-relations", "Order, colocation and ticket constraints",
            ConstraintRelationDeclarations.All),
        new("database", "database", "Replicated databases", DatabaseDeclarations.All),
        new("doctor", "doctor", "Finding problems between hosts", DoctorDeclarations.All),
        new("dr", "dr", "Recovery sites", DrDeclarations.All),
        new("drill", "drill", "Drills of fencing and failover", DrillDeclarations.All),
        new("fencing", "fencing", "Setting up fencing", () => [GuidedDeclarations.SetUpFencing]),
        new("health", "health", "The health of the cluster", HealthDeclarations.All),
        new("host", "host", "Introducing hosts to each other", HostDeclarations.All),
        new("metrics", "metrics", "Metrics for Prometheus", MetricsDeclarations.All),
        new("node", "node", "Standby, maintenance and attributes of nodes", NodeDeclarations.All),
        new("notify", "notify", "Notifications by mail, chat or webhook", NotifyDeclarations.All),
        new("pcsd", "pcsd", "The node agent", PcsdDeclarations.All),
        new("property", "property", "Properties of the cluster", PropertyDeclarations.All),
        new("protect", "protect", "Protecting a service", () => [GuidedDeclarations.Protect]),
        new("qdevice", "qdevice", "This host as an arbiter", QdeviceDeclarations.All),
        new("quorum", "quorum", "Votes, quorum and the quorum device", QuorumDeclarations.All),
        new("report", "report", "Reports for troubleshooting", ReportDeclarations.All),
        new("resource", "resource", "Creating and changing resources", ResourceDeclarations.All),
        new("resource", "resource-control", "Starting, stopping and moving resources", ResourceControlDeclarations.All),
        new("resource", "resource-groups", "Groups, clones and bundles", ResourceCollectionDeclarations.All),
        new("resource", "resource-defaults", "Defaults of resources and operations", DefaultsDeclarations.OfResources),
        new("status", "status", "Status", StatusDeclarations.All),
        new("stonith", "stonith", "Fence devices", StonithDeclarations.All),
        new("stonith", "stonith-fencing", "Fencing nodes, levels and history", StonithFencingDeclarations.All),
        new("stonith", "stonith-watchdog", "Watchdogs and sbd", SelfFencingDeclarations.All),
        new("stonith", "stonith-defaults", "Defaults, under the name stonith", DefaultsDeclarations.OfFenceDevices),
        new("sync", "sync", "The files of a service", SyncDeclarations.All),
        new("tag", "tag", "Tags", TagDeclarations.All),
        new("unprotect", "unprotect", "Giving a service back", () => [GuidedDeclarations.Unprotect]),
        new("volume", "volume", "Replicated volumes", VolumeDeclarations.All),
    ];

    /// <summary>The groups, sorted.</summary>
    public static IEnumerable<string> GroupNames => s_groups.Select(group => group.Name);

    /// <summary>A few words about a group.</summary>
    public static string Summary(string name) => s_groups.First(group => group.Name == name).Summary;

    /// <summary>The commands of a group, or <see langword="null"/> where there is no such group.</summary>
    public static PcsCommand[]? Group(string name)
    {
        PcsCommand[] commands = [.. Topics.Where(topic => topic.Group == name).SelectMany(topic => topic.Table())];
        return commands.Length > 0 ? commands : null;
    }

    /// <summary>The command with the most words that begin the line.</summary>
    public static PcsCommand? Find(IReadOnlyList<PcsCommand> table, IReadOnlyList<string> line) =>
        table.Where(command => command.Matches(line)).MaxBy(command => command.Pattern.Length);

    /// <summary>The same in the group that the first word names.</summary>
    public static PcsCommand? Find(IReadOnlyList<string> line) =>
        line is [var name, ..] && Group(name) is { } table ? Find(table, line) : null;
}
