using Mainstay.Cli.Commands.Pcs.Nodes;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>Standby, maintenance and attributes of nodes.</summary>
internal static class NodeDeclarations
{
    private static PcsCommand Attribute => new(
        "node attribute",
        "[[NODE] [--name NAME] | NODE NAME=VALUE...] [--output-format text|cmd|json]",
        NodeCommands.Attribute)
    {
        Summary = "Show or set attributes of nodes",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Rules can use these attributes to place resources. They stay when the node restarts. An empty value removes
            an attribute. Without NAME=VALUE, the command lists the attributes of NODE or of all nodes.
            """,
        Options = [Valued("name", "NAME", "List only this attribute."), OutputFormat, Wait, DryRun],
        Examples = [new("node attribute node1 rack=a"), new("node attribute --name rack")],
    };

    private static PcsCommand Utilization => new(
        "node utilization",
        "[[NODE] [--name NAME] | NODE NAME=VALUE...] [--output-format text|cmd|json]",
        NodeCommands.Utilization)
    {
        Summary = "Show or set the capacities of nodes",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            A capacity is an integer with a name of your choice. `resource utilization` says how much of it a resource
            needs. The cluster heeds capacities only if the property `placement-strategy` is not `default`. An empty
            value removes a capacity. Without NAME=VALUE, the command lists them.
            """,
        Options = [Valued("name", "NAME", "List only this capacity."), OutputFormat, Wait, DryRun],
        Examples = [new("node utilization node1 cpu=8 memory=32768")],
    };

    private static PcsCommand Standby => new(
        "node standby",
        "[--all | NODE...] [--wait[=N]]",
        (session, args) => NodeCommands.Switch(session, args, "standby", "on"))
    {
        Summary = "Move all resources off nodes",
        Permission = CommandPermission.Operate,
        Effect = CommandEffect.EditsConfiguration,
        Crm = new("node standby"),
        Description = """
            The resources move to other nodes, or stop if none can take them. The node stays a member and keeps its
            vote. Standby lasts until `node unstandby`, also across a reboot. The default is this node.
            """,
        Options =
        [
            Flag("all", "Put all nodes into standby, which stops all resources."),
            Flag("force", "Go on although a node has the only complete copy of a volume."),
            Wait,
            DryRun,
        ],
        Examples = [new("node standby node2 --wait")],
    };

    private static PcsCommand Unstandby => new(
        "node unstandby",
        "[--all | NODE...] [--wait[=N]]",
        (session, args) => NodeCommands.Switch(session, args, "standby", ""))
    {
        Summary = "Let nodes run resources again",
        Permission = CommandPermission.Operate,
        Effect = CommandEffect.EditsConfiguration,
        Crm = new("node online"),
        Description = """
            Resources move back if their scores for the node outweigh their stickiness. The default is this node.
            """,
        Options = [Flag("all", "End the standby of all nodes."), Wait, DryRun],
        Examples = [new("node unstandby node2")],
    };

    private static PcsCommand Maintenance => new(
        "node maintenance",
        "[--all | NODE...] [--wait[=N]]",
        (session, args) => NodeCommands.Switch(session, args, "maintenance", "on"))
    {
        Summary = "Stop managing the resources on nodes",
        Permission = CommandPermission.Operate,
        Effect = CommandEffect.EditsConfiguration,
        Crm = new("node maintenance"),
        Description = """
            The resources keep running, but the cluster does not monitor, start or stop them there. It does not recover
            one that fails. The default is this node.
            """,
        Options = [Flag("all", "Put all nodes into maintenance."), Wait, DryRun],
        Examples = [new("node maintenance node2")],
    };

    private static PcsCommand Unmaintenance => new(
        "node unmaintenance",
        "[--all | NODE...] [--wait[=N]]",
        (session, args) => NodeCommands.Switch(session, args, "maintenance", ""))
    {
        Summary = "Manage the resources on nodes again",
        Permission = CommandPermission.Operate,
        Effect = CommandEffect.EditsConfiguration,
        Crm = new("node ready"),
        Description = """
            The cluster monitors the resources again, and starts, stops or moves them to match the configuration. The
            default is this node.
            """,
        Options = [Flag("all", "End the maintenance of all nodes."), Wait, DryRun],
        Examples = [new("node unmaintenance node2")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() => [Attribute, Utilization, Standby, Unstandby, Maintenance, Unmaintenance];
}
