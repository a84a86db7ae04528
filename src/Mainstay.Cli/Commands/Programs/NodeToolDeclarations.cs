using Mainstay.Cli.Tools.Declarations;

namespace Mainstay.Cli.Commands.Programs;

/// <summary>Pacemaker's tools for nodes and fencing.</summary>
internal static class NodeToolDeclarations
{
    private static NativeCommand CrmAttribute => new("crm_attribute")
    {
        Summary = "Query and change node attributes and cluster properties",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ActsOnCluster,
        Description = """
            Works on cluster properties, permanent node attributes, and node attributes that last until the node leaves.
            Agents also use it to set promotion scores.
            """,
        Examples = [new("crm_attribute --node node1 --name rack --update a")],
    };

    private static NativeCommand AttrdUpdater => new("attrd_updater")
    {
        Summary = "Query and change transient node attributes",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ActsOnCluster,
        Description = """
            A transient attribute lasts until its node leaves the cluster. Agents use such attributes to report
            measurements, on which rules can act.
            """,
        Examples = [new("attrd_updater --query --name pingd")],
    };

    private static NativeCommand CrmMaster => new("crm_master")
    {
        Summary = "Query and change a promotion score",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.ActsOnCluster,
        Description = """
            Older agents use this tool. New ones use `crm_attribute --promotion`.
            """,
        Examples = [new("crm_master --resource db --query")],
    };

    private static NativeCommand CrmStandby => new("crm_standby")
    {
        Summary = "Query and change the standby mode of a node",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            A node in standby stays a member, but runs no resources.
            """,
        Examples = [new("crm_standby --node node2 --query")],
    };

    private static NativeCommand CrmNode => new("crm_node")
    {
        Summary = "Show this node, its peers and the quorum",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ActsOnCluster,
        Description = """
            Prints the name and the id of this node, the members, or whether there is quorum. It can also remove a
            former node from the configuration.
            """,
        Examples = [new("crm_node --list")],
    };

    private static NativeCommand Crmadmin => new("crmadmin")
    {
        Summary = "Query the cluster manager",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        Description = """
            Shows the coordinator of the cluster, the nodes, or the state of one node's manager.
            """,
        Examples = [new("crmadmin --dc_lookup")],
    };

    private static NativeCommand StonithAdmin => new("stonith_admin")
    {
        Summary = "Query and use the fence devices",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ActsOnCluster,
        Description = """
            Lists devices and the fencing history, and fences nodes without asking. `--confirm` tells the cluster that a
            node is off, and nothing checks that. If the node still runs, its services run twice and can destroy their
            data.
            """,
        Examples = [new("stonith_admin --history node2")],
    };

    private static NativeCommand FenceWatchdog => new("fence_watchdog")
    {
        Summary = "Describe fencing by watchdogs as a fence agent",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        Description = """
            A fence device of this agent says which nodes may be fenced by their watchdogs. The program only describes
            the agent; the manager does the fencing.
            """,
        Examples = [new("fence_watchdog -o metadata")],
    };

    private static NativeCommand FenceMainstayProcess => new("fence_mainstay_process")
    {
        Summary = "Fence a node that is a process on this machine",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.ActsOnCluster,
        HelpOption = null,
        Description = """
            This fence agent is for the demo and for tests. It takes `name=value` lines on standard input and no
            arguments. It cannot fence a real host.
            """,
        Examples = [new("fence_mainstay_process")],
    };

    private static NativeCommand Pacemakerd => new("pacemakerd")
    {
        Summary = "Print the version of Pacemaker that Mainstay stands in for",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        Description = """
            Agents and automation read this version. The program starts no daemon; `mainstay cluster start` does.
            """,
        Examples = [new("pacemakerd --features")],
    };

    private static NativeCommand Pcsd => new("pcsd")
    {
        Summary = "Print the version of pcsd that Mainstay stands in for",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.ChangesHosts,
        HelpOption = null,
        Description = """
            Automation reads this version. With other arguments, the program runs the commands of `mainstay pcsd`. The
            daemon is `mainstay-node`.
            """,
        Examples = [new("pcsd --version")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static NativeCommand[] All() =>
    [
        CrmAttribute, AttrdUpdater, CrmMaster, CrmStandby, CrmNode, Crmadmin, StonithAdmin, FenceWatchdog,
        FenceMainstayProcess, Pacemakerd, Pcsd,
    ];
}
