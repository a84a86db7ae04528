using Mainstay.Cli.Commands.Pcs.Hosts;
using Mainstay.Cli.Commands.Pcs.Quorum;
using Mainstay.Cli.Commands.Pcs.Sites;
using Mainstay.Cli.Commands.Pcs.Status;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>Status.</summary>
internal static class StatusDeclarations
{
    private static PcsCommand Default => new(
        "status",
        "[--full] [--hide-inactive] [--watch] [--output-format text|json]",
        StatusCommand.Run)
    {
        Summary = "Show the state of the cluster",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        IsGroup = true,
        Description = """
            Shows the nodes, the resources and the failed actions, with warnings about the configuration. It is the
            short form of `status status`. The command fails if the cluster does not run on this host.
            """,
        Options =
        [
            HideInactive,
            Watch,
            TextOrJson,
            Flag("full", "Also show node attributes, fail counts, fencing history, tickets and the node agents."),
        ],
        Examples = [new("status"), new("status --watch")],
    };

    private static PcsCommand ShowStatus => new(
        "status status",
        "[--full] [--hide-inactive] [--watch] [--output-format text|json]",
        StatusCommand.Run)
    {
        Summary = "Show the state of the cluster",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            Shows the nodes, the resources, the failed actions, self-fencing and the daemons of this host, with warnings
            about the configuration. The command fails if the cluster does not run on this host.
            """,
        Options =
        [
            HideInactive,
            Watch,
            TextOrJson,
            Flag("full", "Also show node attributes, fail counts, fencing history, tickets and the node agents."),
        ],
        Examples = [new("status status --output-format json")],
    };

    private static PcsCommand ShowResources => new(
        "status resources",
        "[RESOURCE | TAG] [node=NODE] [--hide-inactive]",
        ResourceStatusCommand.Run)
    {
        Summary = "Show where resources run",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            This is another name of `resource status`. Shows all resources except fence devices, or one resource, or
            those of a tag. With `node=`, it shows those on that node. `mainstay explain` says why a resource is where
            it is.
            """,
        Options = [HideInactive],
        Examples = [new("status resources node=node1")],
    };

    private static PcsCommand ShowCluster => new("status cluster", "", StatusCommand.Cluster)
    {
        Summary = "Show a summary of the cluster and its nodes",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            This is another name of `cluster status`. Shows the coordinator, the quorum and the nodes, but no resources.
            If the hosts know each other, it also shows whether their node agents answer.
            """,
        Examples = [new("status cluster")],
    };

    private static PcsCommand ShowNodes => new("status nodes", "[corosync | both | config]", NodeStatusCommand.Run)
    {
        Summary = "List the nodes by state",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            Lists the nodes that are online, in standby, in maintenance and offline. `corosync` lists the members of the
            ring instead, and `both` shows both lists. `config` lists the nodes in corosync.conf.
            """,
        Examples = [new("status nodes")],
    };

    private static PcsCommand Corosync => new("status corosync", "", QuorumStatus.Members)
    {
        Summary = "List the members of the ring",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            Shows the nodes that this node sees, with their ids and votes. Under the name `mainstay` the command
            also shows whether they have quorum, as `quorum status` does.
            """,
        Options = [TextOrJson],
        Examples = [new("status corosync")],
    };

    private static PcsCommand ShowQuorum => new("status quorum", "", QuorumStatus.Run)
    {
        Summary = "Show the votes and whether this node has quorum",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            This is another name of `quorum status`. Shows the members that this node sees, their votes, and the number
            of votes that quorum needs. The exit status is 0 even without quorum.
            """,
        Options = [TextOrJson],
        Examples = [new("status quorum")],
    };

    private static PcsCommand QueryResource => new("status query resource", ResourceQuery.Usage, ResourceQuery.Run)
    {
        Summary = "Answer one question about a resource, for scripts",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            `exists` and the questions that begin with `is-` print True or False, with the exit status 0 or 2. The
            questions that begin with `get-` print a value. The exit status 1 means an error.

            TYPE is `primitive`, `group`, `clone` or `bundle`. STATE is `started`, `stopped`, `promoted`, `unpromoted`,
            `starting`, `stopping`, `promoting`, `demoting`, `migrating`, `monitoring`, `pending`, `active`, `blocked`,
            `enabled`, `disabled`, `failed`, `failure_ignored`, `managed`, `unmanaged`, `maintenance`, `orphaned` or
            `locked_to`.

            By default, a state must hold for all members of a group, and for any copy of a clone.
            """,
        Options = [Flag("quiet", "Do not print True or False.")],
        Examples =
        [
            new("status query resource web get-members"),
            new("status query resource web is-state started on-node node1 --quiet"),
        ],
    };

    private static PcsCommand Pcsd => new("status pcsd", "[NODE...]", NodeAgentCommands.Status)
    {
        Summary = "Show whether the node agents answer",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            This is another name of `pcsd status`. Shows for each named host, or each member, whether its agent is
            online, is offline, or refuses this host's token. The exit status is 2 unless all are online.
            """,
        Examples = [new("status pcsd")],
    };

    private static PcsCommand QdeviceNet => new("status qdevice net", "[--full] [CLUSTER]", ArbiterCommands.Status)
    {
        Summary = "Show the arbiter on this host and its clients",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            This is another name of `qdevice status net`. Shows the connected nodes of CLUSTER or of all clusters, and
            the vote that each gets.
            """,
        Options = [Flag("full", "Show more detail.")],
        Examples = [new("status qdevice net")],
    };

    private static PcsCommand Booth => new("status booth", "", BoothCommands.Status)
    {
        Summary = "Show the tickets, the peers and the booth daemon",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            This is another name of `booth status`. Asks the program `booth`, which must be installed on this host.
            """,
        Options = [BoothName],
        Examples = [new("status booth")],
    };

    private static PcsCommand Xml => new("status xml", "", StatusCommand.Xml)
    {
        Summary = "Print the state of the cluster as XML",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            Prints the same document as `crm_mon --output-as=xml`.
            """,
        Examples = [new("status xml")],
    };

    private static PcsCommand AwaitIdle => new("status wait", "[SECONDS]", StatusCommand.Wait)
    {
        Summary = "Wait until the cluster has settled",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            Returns when no action is running or due, and fails after SECONDS. The default limit is one hour. A cluster
            that has given up on a resource has settled too, so check the status afterwards.
            """,
        Examples = [new("status wait 120")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() =>
    [
        Default, ShowStatus, ShowResources, ShowCluster, ShowNodes, Corosync, ShowQuorum, QueryResource, Pcsd,
        QdeviceNet, Booth, Xml, AwaitIdle,
    ];
}
