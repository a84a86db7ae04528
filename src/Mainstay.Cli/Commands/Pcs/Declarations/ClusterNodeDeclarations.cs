using Mainstay.Cli.Commands.Pcs.Cluster;
using Mainstay.Cli.Commands.Pcs.Resources;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>Adding and removing nodes.</summary>
internal static class ClusterNodeDeclarations
{
    private static PcsCommand NodeAdd => new(
        "cluster node add",
        "NODE [addr=ADDRESS]... [watchdog=PATH] [device=PATH]... [--enable] [--start [--wait[=N]]]",
        ClusterNodes.Add)
    {
        Summary = "Add a node to the cluster",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesNodeList,
        Description = """
            Run the command on a member that knows the new host (`host invite` or `host auth`). It checks the host,
            gives it the keys and files of the cluster, and adds it on all nodes while services run. Give one `addr=`
            for each link. `watchdog=` and `device=` are for a cluster that uses watchdogs or sbd.

            More nodes need more votes, so the command refuses if the running nodes would lose quorum. Remember to give
            the new node a fence device. `cluster add` does that too, and copies the files of the services.

            If the host runs a second copy of a service of `mainstay protect`, the command stops and disables it.
            """,
        Options =
        [
            EnableNode,
            StartNode,
            NoWatchdogValidation,
            WaitForNode,
            SkipOffline,
            Flag(
                "force",
                "Go on in spite of failed checks or a loss of quorum. This replaces any cluster that the host "
                    + "belongs to."),
        ],
        Examples = [new("cluster node add node4 --start --enable")],
    };

    private static PcsCommand NodeAddOutside => new(
        "cluster node add-outside",
        "MEMBER NODE [addr=ADDRESS]... [watchdog=PATH] [device=PATH]... [--enable] [--start [--wait[=N]]]",
        ClusterNodes.AddFromOutside)
    {
        Summary = "Add a node from a host that is not a member",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Asks MEMBER to run `cluster node add`. This host must know both MEMBER and the new node.
            """,
        Options = [EnableNode, StartNode, NoWatchdogValidation, WaitForNode],
        Examples = [new("cluster node add-outside node1 node4 --start")],
    };

    private static PcsCommand NodeRejoin => new("cluster node rejoin", "NODE [include=PATH]...", BackupCommands.Rejoin)
    {
        Summary = "Bring a reinstalled host back into the cluster",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Gives NODE the keys, secrets, settings and agents of this node, starts it, and checks the health. NODE
            keeps its addresses, attributes and constraints. Each `include=` copies a further file or folder.

            First introduce the host with `host invite`, and install your services there, because they can move back
            at once. Run the command on a node where the cluster runs. If it is interrupted, run it again.
            """,
        Options =
        [
            WaitFor("Wait at most this long for the node and the services. The default limit is 15 minutes."),
            Flag("force", "Go on although a check has failed, if its message offers that. Read the message first."),
        ],
        Examples = [new("cluster node rejoin node2")],
    };

    private static PcsCommand NodeReplace => new(
        "cluster node replace",
        "OLD NODE [addr=ADDRESS]... [watchdog=PATH] [device=PATH]... [--enable] [--start [--wait[=N]]]",
        ClusterNodes.Replace)
    {
        Summary = "Replace a node with another host",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesNodeList,
        Description = """
            Removes OLD and adds NODE. Location constraints, fencing levels and the host lists of fence devices get the
            new name. For a reinstalled host, use `cluster node rejoin`. Run the command on a node that stays.
            If that node starts the cluster at boot, the new one does so too.

            The attributes and capacities of OLD are lost. Fence devices keep their addresses and plugs, so check with
            `stonith test` that they switch the new host. `cluster replace` also takes care of fencing and the services' files.
            """,
        Options = [EnableNode, StartNode, NoWatchdogValidation, WaitForNode, SkipOffline],
        Examples =
        [
            new("cluster node replace node2 node4 --start --skip-offline", "Replace a node that is broken and off"),
        ],
    };

    private static PcsCommand NodeDelete => new(
        "cluster node delete|remove",
        "NODE... [--skip-offline]",
        ClusterNodes.Remove)
    {
        Summary = "Remove nodes from the cluster",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesNodeList,
        Plan = ClusterNodes.PlanRemoval,
        Description = """
            Stops the cluster on the nodes, removes them from corosync.conf and from the configuration, and deletes the
            cluster's files on them. Their resources move to the other nodes.

            The command refuses if the rest would lose quorum or its last means of fencing. It also refuses to remove a
            lost node that has not been fenced, because that node may still run services.
            """,
        Options =
        [
            Flag(
                "skip-offline",
                "Remove a node that does not answer. Run `cluster destroy` there before it starts again."),
            Flag(
                "force",
                "Override these refusals. A service of an unfenced node can then run twice and corrupt its data."),
        ],
        Examples = [new("cluster node delete node3")],
    };

    private static PcsCommand NodeClear => new("cluster node clear", "NODE", ClusterNodes.Clear)
    {
        Summary = "Remove a former node from the status",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ActsOnCluster,
        Description = """
            Deletes the entry of a node that is no longer in corosync.conf, with its attributes. Use it if `cluster node
            delete` could not finish, or if you edited corosync.conf by hand.
            """,
        Options = [Flag("force", "Clear a node that is still in corosync.conf.")],
        Examples = [new("cluster node clear node4")],
    };

    private static PcsCommand NodeRename => new("cluster node rename", "OLD NEW [--wait[=N]]", ClusterNodes.Rename)
    {
        Summary = "Change the name of a node",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Stops the node if it runs, renames it in corosync.conf and in the configuration, and starts it again. Its
            services move away meanwhile. Run the command on another node. It changes neither the addresses nor the host
            name of the machine.
            """,
        Options = [WaitFor("Wait until the node has joined again. The default limit is 15 minutes.")],
        Examples = [new("cluster node rename node2 db2")],
    };

    private static PcsCommand NodeRenameCorosync => new(
        "cluster node rename-corosync",
        "OLD NEW",
        ClusterNodes.RenameInRing)
    {
        Summary = "Change the name of a node in corosync.conf only",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            The node must be stopped. Run `cluster node rename-cib` before you start it again. `cluster node rename`
            does both steps.
            """,
        Examples = [new("cluster node rename-corosync node2 db2")],
    };

    private static PcsCommand NodeRenameCib => new("cluster node rename-cib", "OLD NEW", NodeRenaming.InCib)
    {
        Summary = "Change the name of a node in the configuration only",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Renames the node in location constraints, in rules about `#uname`, in fencing levels, and in
            `pcmk_host_list`, `pcmk_host_map` and `pcmk_delay_base` of fence devices. It warns about patterns and XPath
            queries, which you must check yourself.
            """,
        Options = [DryRun],
        Examples = [new("cluster node rename-cib node2 db2")],
    };

    private static PcsCommand NodeAddRemote => new(
        "cluster node add-remote",
        "NODE [ADDRESS] [OPTION=VALUE...] [op ...] [meta ...]",
        RemoteNodes.AddRemote)
    {
        Summary = "Add a remote node",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.EditsConfiguration,
        Plan = PreviewPlans.PartlyOnDraft(RemoteNodes.AddRemote),
        Description = """
            Run the command on a member that knows the new host (`host invite` or `host auth`). It checks the host,
            gives it the key, and enables and starts its daemon. It then creates the connection, which is a resource of
            the agent `ocf:pacemaker:remote`. The default ADDRESS is that of the known host, or else the name.

            `--skip-offline` adds a host that does not answer. You must then copy the key and start the daemon yourself.
            With `-f` the command changes only the file. Remember to give the new node a fence device.
            """,
        Options = [NoDefaultOperations, WaitFor("Wait until the node is online. The default limit is one hour."), DryRun],
        Examples = [new("cluster node add-remote edge2 192.0.2.52")],
    };

    private static PcsCommand NodeAddGuest => new(
        "cluster node add-guest",
        "NODE RESOURCE [OPTION=VALUE...]",
        RemoteNodes.AddGuest)
    {
        Summary = "Make a resource a guest node",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.EditsConfiguration,
        Plan = PreviewPlans.PartlyOnDraft(RemoteNodes.AddGuest),
        Description = """
            RESOURCE is the primitive that runs the virtual machine. The options are `remote-addr`, `remote-port` and
            `remote-connect-timeout`. The command prepares the running guest as `cluster node add-remote` prepares a
            host. With `-f` it changes only the file.
            """,
        Options = [WaitFor("Wait until the node is online. The default limit is one hour."), DryRun],
        Examples = [new("cluster node add-guest guest2 backup remote-addr=192.0.2.62")],
    };

    private static PcsCommand NodeDeleteRemote => new(
        "cluster node delete-remote|remove-remote",
        "NODE",
        RemoteNodes.DeleteRemote)
    {
        Summary = "Remove a remote node",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.EditsConfiguration,
        Plan = PreviewPlans.PartlyOnDraft(RemoteNodes.DeleteRemote),
        Description = """
            Deletes the node's connection resource and all that refers to it. NODE is the name or the address of the
            node.

            The command first disables the connection and waits until the node is offline. It then stops and disables
            the daemon on the host, and removes the key there. `--skip-offline` leaves out a host that does not answer.
            With `-f` the command changes only the file.
            """,
        Options = [Flag("no-stop", "Delete the connection without disabling it first."), Wait, DryRun],
        Examples = [new("cluster node delete-remote edge1")],
    };

    private static PcsCommand NodeDeleteGuest => new(
        "cluster node delete-guest|remove-guest",
        "NODE",
        RemoteNodes.DeleteGuest)
    {
        Summary = "Make a guest node an ordinary resource again",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.EditsConfiguration,
        Plan = PreviewPlans.PartlyOnDraft(RemoteNodes.DeleteGuest),
        Description = """
            Removes the meta attributes that make the resource a node. The resource stays. NODE is the name or the
            address of the node, or the id of the resource.

            The command first puts the node into standby and waits until its resources have left. When the connection
            has ended, it stops and disables the daemon in the guest, and removes the key there. `--skip-offline` leaves
            out a guest that does not answer. With `-f` the command changes only the file.
            """,
        Options = [Wait, DryRun],
        Examples = [new("cluster node delete-guest guest1")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() =>
    [
        NodeAdd, NodeAddOutside, NodeRejoin, NodeReplace, NodeDelete, NodeClear, NodeRename, NodeRenameCorosync,
        NodeRenameCib, NodeAddRemote, NodeAddGuest, NodeDeleteRemote, NodeDeleteGuest,
    ];
}
