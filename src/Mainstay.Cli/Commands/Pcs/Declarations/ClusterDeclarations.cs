using Mainstay.Cli.Commands.Pcs.Cluster;
using Mainstay.Cli.Commands.Pcs.Hosts;
using Mainstay.Cli.Commands.Pcs.Status;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>Setting up, starting and stopping a cluster.</summary>
internal static class ClusterDeclarations
{
    private static PcsCommand Setup => new(
        "cluster setup",
        "NAME (NODE [addr=ADDRESS]...)... [transport knet|udpu|udp [OPTION=VALUE...]] [link OPTION=VALUE...]..."
            + " [compression OPTION=VALUE...] [crypto OPTION=VALUE...] [totem OPTION=VALUE...] [quorum "
            + "OPTION=VALUE...] [--no-cluster-uuid] [--without-watchdog] [--failover-goal TIME] [--enable] "
            + "[--start [--wait[=N]]] | ... --corosync_conf FILE [--overwrite]",
        ClusterSetup.Run)
    {
        Summary = "Write the files of a new cluster, which is one step of cluster create",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.CreatesCluster,
        Files = FileUse.Always,
        Description = """
            Checks the hosts, then writes corosync.conf and new keys on all of them. Introduce the hosts to each other
            first, with `host invite` or `host auth`. If a step fails, the command rolls back all hosts that answer. If
            the hosts have this cluster already, nothing changes.

            Give each node several `addr=` to get several links. The default transport is knet, with encryption. The
            keywords `totem`, `crypto`, `compression`, `link` and `quorum` take options of corosync.conf.

            The command switches self-fencing on if every host has a watchdog that is known to reset it, except in a
            cluster of two nodes that each have quorum alone. Otherwise no resource starts until you create a fence
            device.
            """,
        Options =
        [
            Valued("name", "NAME", "The name of the cluster, as older versions of pcs took it."),
            Flag("enable", "Start the cluster and the node agent on the nodes whenever they boot."),
            Flag("start", "Start the cluster on the nodes now."),
            Flag("no-cluster-uuid", "Do not give the cluster a UUID."),
            Flag("without-watchdog", "Do not switch self-fencing on, even if the hosts have watchdogs."),
            Valued("failover-goal", "TIME", "Derive the timers from this goal. See `cluster failover-goal`."),
            Flag("no-keys-sync", "Do not create and distribute keys. You must install them yourself."),
            Flag("overwrite", "With --corosync_conf, replace the file if it exists."),
            WaitFor("With --start, wait until the nodes have joined. The default limit is 15 minutes."),
            Flag("dry-run", "Check the hosts and print corosync.conf instead of installing it.")
                with { Access = OptionAccess.LocalOnly },
            Valued("corosync_conf", "FILE", "Write only this file, and leave the hosts alone.")
                with { Access = OptionAccess.LocalOnly },
            Flag(
                "force",
                "Go on in spite of failed checks. This stops and replaces any cluster that the hosts belong to."),
        ],
        Examples =
        [
            new("cluster setup shop node1 node2 node3 --start --enable --wait"),
            new(
                "cluster setup shop node1 addr=10.0.1.1 addr=10.0.2.1 node2 addr=10.0.1.2 addr=10.0.2.2",
                "Use two networks"),
        ],
    };

    private static PcsCommand Start => new("cluster start", "[--all | NODE...] [--wait[=N]]", ClusterServices.Start)
    {
        Summary = "Start the cluster on nodes",
        Permission = CommandPermission.Operate,
        Effect = CommandEffect.StartsNodes,
        Crm = new("cluster start", OperandsMin: 0, OperandsMax: CrmEquivalent.Many) { TakesAll = true },
        Description = """
            Starts the ring and the manager on this host, on the named nodes, or on all. Without `--wait`, the command
            can return before the nodes have joined.
            """,
        Options =
        [
            Flag("all", "Start all nodes of the cluster."),
            WaitFor("Wait until the nodes have joined the running members. The default limit is 15 minutes."),
        ],
        Examples = [new("cluster start --all --wait")],
    };

    private static PcsCommand Stop => new("cluster stop", "[--all | NODE...]", ClusterServices.Stop)
    {
        Summary = "Stop the cluster on nodes",
        Permission = CommandPermission.Operate,
        Effect = CommandEffect.StopsNodes,
        Crm = new("cluster stop", OperandsMin: 0, OperandsMax: CrmEquivalent.Many) { TakesAll = true },
        Description = """
            Stops the cluster on this host, on the named nodes, or on all. The resources of a node stop first, and move
            to the nodes that stay.

            The command refuses to stop other nodes if the rest would lose quorum, because the rest would then stop its
            services too. If you stop only this host, it warns and goes on.
            """,
        Options =
        [
            Flag("all", "Stop all nodes of the cluster, and so all services."),
            WaitFor("Has no effect: the command always waits until the nodes have stopped."),
            Flag("force", "Stop the nodes even if the rest loses quorum, or the only complete copy of a volume."),
        ],
        Examples = [new("cluster stop node2")],
    };

    private static PcsCommand Kill => new("cluster kill", "", ClusterServices.Kill)
    {
        Summary = "End the cluster daemons on this host at once",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Plan = ClusterServices.PlanKill,
        Description = """
            Kills the manager, the quorum device client and the ring without stopping any resource. The other nodes see
            a failed node and fence it, and an armed watchdog resets this host. Unwritten data is then lost. Use
            `cluster stop` unless that hangs.
            """,
        Examples = [new("cluster kill")],
    };

    private static PcsCommand Enable => new("cluster enable", "[--all | NODE...]", ClusterServices.Enable)
    {
        Summary = "Start the cluster when nodes boot",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Enables the cluster services on this host, on the named nodes, or on all. It does not start them now. A node
            that was fenced by a reboot then rejoins by itself.
            """,
        Options = [Flag("all", "Enable all nodes of the cluster.")],
        Examples = [new("cluster enable --all")],
    };

    private static PcsCommand Disable => new("cluster disable", "[--all | NODE...]", ClusterServices.Disable)
    {
        Summary = "Do not start the cluster when nodes boot",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Disables the cluster services on this host, on the named nodes, or on all. A running cluster keeps running.
            """,
        Options = [Flag("all", "Disable all nodes of the cluster.")],
        Examples = [new("cluster disable node2")],
    };

    private static PcsCommand Destroy => new("cluster destroy", "[--all] [--yes]", ClusterServices.Destroy)
    {
        Summary = "Stop the cluster and delete its configuration",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Plan = ClusterServices.PlanDestruction,
        Description = """
            Stops the cluster on this host, then deletes corosync.conf, the keys, the configuration of all resources and
            the stored state. You cannot undo this; run `backup create` first. With `--all`, every service of the
            cluster stops.

            With `--all`, a running cluster also stops the daemons of its remote nodes and removes their keys. The
            command names each remote or guest node that it has not cleared.

            Without `--all`, the other nodes still count this host as a member. Use `cluster node delete` to take one
            node out.

            The command asks for confirmation. Under the name `pcs` it asks only at a terminal, so a script destroys the
            cluster without a question.
            """,
        Options = [Flag("all", "Destroy the cluster on all its nodes."), SkipOffline, Yes],
        Examples = [new("cluster destroy --all")],
    };

    private static PcsCommand Auth => new(
        "cluster auth",
        "[NODE...] [-u USER] [-p PASSWORD]",
        HostCommands.AuthenticateCluster)
    {
        Summary = "Log in at the nodes of this cluster",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Logs in at each node that does not accept this host's token, and then gives all nodes the tokens of all. Use
            it after `pcsd deauth`, or after a node was reinstalled. With names, it works like `host auth`.
            """,
        Options = [User, Password, Token],
        Examples = [new("cluster auth -u hacluster")],
    };

    private static PcsCommand ShowStatus => new("cluster status", "", StatusCommand.Cluster)
    {
        Summary = "Show a summary of the cluster and its nodes",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            Shows the coordinator, the quorum and the nodes, but no resources. If the hosts know each other, it also
            shows whether their node agents answer.
            """,
        Examples = [new("cluster status")],
    };

    private static PcsCommand Report => new(
        "cluster report",
        "[FILE] [NODE...] [--from TIME] [--to TIME] [--local] [--show-secrets] [--overwrite]",
        ReportCommand.Run)
    {
        Summary = "Collect logs, configuration and status of all nodes in one archive",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.Reads,
        Files = FileUse.Always,
        Description = """
            Works like `report`, but the archive is a `.tar.bz2` file unless FILE ends in `.tar.gz`.
            """,
        Options =
        [
            Valued("from", "TIME", "Begin at this time, or this long ago, such as 2H. The default is 12 hours ago."),
            Valued("to", "TIME", "End at this time. The default is now."),
            Flag("local", "Collect only from this host."),
            Flag("show-secrets", "Keep the passwords, and include the complete flight recordings.")
                with { Access = OptionAccess.HostsPermission },
            Flag("overwrite", "Replace FILE if it exists."),
            Flag("quiet", "Do not print the closing message."),
        ],
        Examples = [new("cluster report incident --from 2H")],
    };

    private static PcsCommand Run => new("cluster run", "COMMAND [NODE...]", RemoteCommands.Run)
    {
        Summary = "Run a shell command on nodes",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        PassesArgumentsOn = true,
        Description = """
            Runs COMMAND as root on the named nodes, or on all, at the same time. It prints the output of each node, and
            fails if the command fails on any. Quote a command of several words.
            """,
        Examples = [new("cluster run \"df -h /var\"")],
    };

    private static PcsCommand Copy => new("cluster copy", "FILE [NODE...]", RemoteCommands.Copy)
    {
        Summary = "Copy a file to other nodes",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Files = FileUse.Always,
        Description = """
            Writes the file to the same path on the named nodes, or on all others, with the same mode, owner and
            group. It replaces a file that is there. The limit is 16 MiB. For the files of a protected service, use
            'mainstay sync', which also tests them and reloads the service.

            The owner and the group go by name. A node that lacks one of them still gets the file, and the command
            warns. If the path is a link on a node, its target keeps the owner that it has.
            """,
        Examples = [new("cluster copy /etc/nginx/nginx.conf")],
    };

    private static PcsCommand Diff => new("cluster diff", "FILE [NODE...] [--checksum]", RemoteCommands.Compare)
    {
        Summary = "Compare a file between nodes",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.Reads,
        Files = FileUse.Always,
        Description = """
            Shows how the file differs on the named nodes, or on all. One named node is compared with this host. The
            exit status is 0 whether or not the files differ.
            """,
        Options = [Flag("checksum", "Print the SHA-256 sum of each node's file instead.")],
        Examples = [new("cluster diff /etc/nginx/nginx.conf")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() =>
    [
        GuidedDeclarations.CreateCluster, GuidedDeclarations.AddNode, GuidedDeclarations.ReplaceNode,
        Setup, Start, Stop, Kill, Enable, Disable, Destroy, Auth, ShowStatus, Report, Run, Copy, Diff,
    ];
}
