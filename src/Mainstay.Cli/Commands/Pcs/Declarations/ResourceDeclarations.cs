using Mainstay.Cli.Commands.Pcs.Cluster;
using Mainstay.Cli.Commands.Pcs.Resources;
using Mainstay.Cli.Commands.Pcs.Status;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>Creating and changing resources.</summary>
internal static class ResourceDeclarations
{
    private static PcsCommand Default => new("resource", "[status]", ResourceStatusCommand.Run)
    {
        Summary = "Show where resources run",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        IsGroup = true,
        Description = """
            This is the short form of `resource status`. Shows all resources except fence devices, or one resource, or
            those of a tag. With `node=`, it shows those on that node. `mainstay explain` says why a resource is where
            it is.
            """,
        Options = [HideInactive],
        Examples = [new("resource")],
    };

    private static PcsCommand ShowStatus => new(
        "resource status",
        "[RESOURCE | TAG] [node=NODE] [--hide-inactive]",
        ResourceStatusCommand.Run)
    {
        Summary = "Show where resources run",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            Shows all resources except fence devices, or one resource, or those of a tag. With `node=`, it shows those
            on that node. `mainstay explain` says why a resource is where it is.
            """,
        Options = [HideInactive],
        Examples = [new("resource status web")],
    };

    private static PcsCommand Config => new(
        "resource config",
        "[RESOURCE...] [--output-format text|cmd|json]",
        ResourceConfig.Run)
    {
        Summary = "Show the configuration of resources",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        Description = """
            Shows the agent, the parameters, the meta attributes and the operations of the named resources, or of all.
            """,
        Options = [OutputFormat, ShowSecrets],
        Examples =
        [
            new("resource config web"),
            new("resource config --output-format cmd", "Print the commands that create the resources"),
        ],
    };

    private static PcsCommand List => new("resource list", "[FILTER] [--nodesc]", AgentListing.List)
    {
        Summary = "List the resource agents on this host",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            Lists the agents whose full name contains FILTER, or all, each with a short description.
            """,
        Options = [NoDescriptions],
        Examples = [new("resource list ocf:heartbeat")],
    };

    private static PcsCommand Describe => new(
        "resource describe",
        "[STANDARD:[PROVIDER:]]TYPE [--full]",
        AgentListing.Describe)
    {
        Summary = "Show the parameters of a resource agent",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.Reads,
        Description = """
            Runs the agent on this host to get its description, its parameters and its default operations. The type
            alone is enough if only one agent has that name.
            """,
        Options = [Flag("full", "Also show advanced and deprecated parameters.")],
        Examples = [new("resource describe ocf:heartbeat:IPaddr2")],
    };

    private static PcsCommand Standards => new("resource standards", "", AgentListing.Standards)
    {
        Summary = "List the kinds of resource agents",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            Lists the standards that this host supports, such as `ocf` and `systemd`. A standard is the first part of an
            agent's full name.
            """,
        Examples = [new("resource standards")],
    };

    private static PcsCommand Providers => new("resource providers", "", AgentListing.Providers)
    {
        Summary = "List the providers of OCF agents",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            Lists the providers that are installed on this host, such as `heartbeat`. A provider is the second part of
            an OCF agent's full name.
            """,
        Examples = [new("resource providers")],
    };

    private static PcsCommand Agents => new("resource agents", "[STANDARD[:PROVIDER]]", AgentListing.Agents)
    {
        Summary = "List the names of resource agents",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            Prints only the last part of each agent's name, for one standard or provider, or for all.
            """,
        Examples = [new("resource agents ocf:heartbeat")],
    };

    private static PcsCommand Create => new(
        "resource create",
        "ID [STANDARD:[PROVIDER:]]TYPE [OPTION=VALUE]... [op ACTION OPTION=VALUE...]... [meta NAME=VALUE...] "
            + "[clone [ID] [NAME=VALUE...] | promotable [ID] [NAME=VALUE...] | --group ID [--before ID | --after ID] "
            + "| bundle ID] [--disabled] [--no-default-ops] [--agent-validation] [--wait[=N]]",
        ResourceCreate.Run)
    {
        Summary = "Create a resource",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            A resource is a service that the cluster starts, monitors and moves by means of an agent. The cluster starts
            it at once on any node, unless you give `--disabled`. The command checks the parameters against the agent on
            this host; `resource describe` lists them.

            The resource gets the operations that the agent advises, and always a monitor. `op` replaces the advised
            operations of that name. `meta` sets options of the cluster for the resource, such as `resource-stickiness`
            and `migration-threshold`.

            `clone` runs the resource on several nodes. `promotable` does so with one copy in the promoted role.
            `bundle` puts it into an existing bundle.
            """,
        Options =
        [
            Valued("group", "ID", "Put the resource into this group, which is created if it does not exist."),
            Valued("before", "ID", "With --group, put the resource before this member."),
            Valued("after", "ID", "With --group, put the resource after this member."),
            Disabled,
            NoDefaultOperations,
            AgentValidation,
            Flag(
                "future",
                "Give the pairs of a `meta` after `clone` or `promotable` to the clone, not to the resource inside."),
            WaitFor(
                "Wait until the cluster has settled, and fail if the resource does not run. The default limit "
                    + "is one hour."),
            DryRun,
            Flag("force", "Accept an agent that is not installed here, and unknown or missing parameters."),
        ],
        Examples =
        [
            new("resource create shop-ip ocf:heartbeat:IPaddr2 ip=192.0.2.20 cidr_netmask=24 op monitor interval=10s"),
            new(
                "resource create admin-ip ocf:heartbeat:IPaddr2 ip=192.0.2.21 --group web --before server",
                "Add a second address to a group"),
        ],
    };

    private static PcsCommand Update => new(
        "resource update",
        "ID [OPTION=VALUE]... [op ACTION OPTION=VALUE...]... [meta NAME=VALUE...]",
        ResourceUpdate.Run)
    {
        Summary = "Change the parameters, operations or meta attributes of a resource",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            An empty value removes a parameter or a meta attribute. When a parameter changes, the cluster restarts the
            resource and those that depend on it, unless the agent can reload that parameter.

            `op` replaces the operation of that name and role as a whole, so repeat the options that you want to keep.
            `crm configure set ID.ACTION.OPTION VALUE` changes one option, and keeps the others.
            """,
        Options =
        [
            AgentValidation,
            Wait,
            DryRun,
            Flag("force", "Accept unknown parameters, and the removal of required ones."),
        ],
        Examples =
        [
            new("resource update address ip=192.0.2.11"),
            new("resource update address op monitor interval=30s timeout=40s"),
        ],
    };

    private static PcsCommand Delete => new("resource delete|remove", "ID... [--no-stop]", ResourceDelete.Run)
    {
        Summary = "Stop and delete resources",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.DeletesResources,
        Crm = new("configure delete", OperandsMax: CrmEquivalent.Many) { Before = "resource stop" },
        Description = """
            Stops the resources, waits for the cluster, and deletes them. A group or a clone goes with all its members.
            The command also removes the resources from constraints, tags and access control lists, and deletes a group
            or a clone that becomes empty.

            To keep the members, use `resource ungroup` or `resource unclone` instead.
            """,
        Options = [NoStop, Wait, DryRun, Flag("force", "Delete at once, as with --no-stop, and override refusals.")],
        Examples = [new("resource delete backup")],
    };

    private static PcsCommand Description => new("resource description", "ID [TEXT]", CibCommands.Description)
    {
        Summary = "Show or set the description of a resource",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Without TEXT, the command prints the description. An empty TEXT removes it.
            """,
        Options = [DryRun],
        Examples = [new("resource description web \"The shop's web server\"")],
    };

    private static PcsCommand Meta => new("resource meta", "ID NAME=VALUE...", ResourceUpdate.Meta)
    {
        Summary = "Set meta attributes of a resource",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Meta attributes tell the cluster how to treat a resource, a group, a clone or a bundle. An empty value
            removes one. These are the most common:

              resource-stickiness  the score for staying on the present node
              migration-threshold  the number of failures after which the resource leaves a node
              failure-timeout      the time after which failures are forgotten
              priority             which resources run if not all can
            """,
        Options = [Wait, DryRun],
        Examples = [new("resource meta web resource-stickiness=100")],
    };

    private static PcsCommand OpAdd => new("resource op add", "ID ACTION OPTION=VALUE...", ResourceOperations.Add)
    {
        Summary = "Add an operation to a resource",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            An operation sets how the cluster runs one action of the agent. Common options are `interval`, `timeout`,
            `on-fail`, `role` and `enabled`. Two operations of one action need different intervals.
            """,
        Options =
        [
            Wait,
            DryRun,
            Flag("force", "Accept a second monitor for the same role, or an action that the agent does not list."),
        ],
        Examples =
        [
            new("resource op add address monitor interval=60s OCF_CHECK_LEVEL=10", "Add a deeper check every minute"),
        ],
    };

    private static PcsCommand OpDelete => new(
        "resource op delete|remove",
        "ID ACTION [OPTION=VALUE...] | OPERATION-ID",
        ResourceOperations.Delete)
    {
        Summary = "Remove operations from a resource",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Removes all operations of ACTION that have the given options, or the operation with that id. Without a
            monitor, the cluster does not notice when the resource fails.
            """,
        Options = [Wait, DryRun],
        Examples = [new("resource op delete address monitor interval=10s")],
    };

    private static PcsCommand Utilization => new(
        "resource utilization",
        "[ID [NAME=VALUE...]]",
        ResourceUpdate.Utilization)
    {
        Summary = "Show or set the capacity that resources need",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Each value is an integer, named like a capacity of the nodes (`node utilization`). The cluster heeds the
            values only if the property `placement-strategy` is not `default`. An empty value removes one. Without
            NAME=VALUE, the command lists them.
            """,
        Options = [Valued("name", "NAME", "Has no effect."), Wait, DryRun],
        Examples = [new("resource utilization mail cpu=2 memory=4096")],
    };

    private static PcsCommand Relations => new("resource relations", "ID [--full]", ResourceRelations.Run)
    {
        Summary = "Show what is grouped or ordered with a resource",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            Draws a tree of the groups, clones and order constraints that lead from the resource to others. It does not
            show colocations.
            """,
        Options = [Flag("full", "Also show the agents and the ids of the constraints.")],
        Examples = [new("resource relations mail")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() =>
    [
        Default, ShowStatus, Config, List, Describe, Standards, Providers, Agents, Create, Update, Delete, Description,
        Meta, OpAdd, OpDelete, Utilization, Relations,
    ];
}
