using Mainstay.Cli.Commands.Pcs.Resources;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>Starting, stopping and moving resources.</summary>
internal static class ResourceControlDeclarations
{
    private static PcsCommand Enable => new("resource enable", "ID|TAG... [--wait[=N]]", ResourceState.Enable)
    {
        Summary = "Let resources start",
        Permission = CommandPermission.Operate,
        Effect = CommandEffect.EditsConfiguration,
        Crm = new("resource start", OperandsMax: CrmEquivalent.Many),
        Description = """
            Removes the meta attribute `target-role` from the resources, and from the groups and clones that hold them.
            Constraints or failures can still keep a resource stopped; `mainstay explain` says why.
            """,
        Options =
        [
            WaitFor(
                "Wait until the cluster has settled, and fail if a resource does not run. The default limit is "
                    + "one hour."),
            DryRun,
            Flag("force", "Go on although another enabled resource manages the same address."),
        ],
        Examples = [new("resource enable web --wait")],
    };

    private static PcsCommand Disable => new(
        "resource disable",
        "ID|TAG... [--safe [--no-strict]] [--simulate] [--brief] [--wait[=N]]",
        ResourceState.Disable)
    {
        Summary = "Stop resources and keep them stopped",
        Permission = CommandPermission.Operate,
        Effect = CommandEffect.EditsConfiguration,
        Crm = new("resource stop", OperandsMax: CrmEquivalent.Many),
        Description = """
            Sets `target-role=Stopped`. Resources that depend on these stop too, such as the later members of a group.
            Use `--simulate` to see them first.
            """,
        Options =
        [
            Simulate,
            Brief,
            NoStrict,
            Flag("safe", "Refuse if any other resource would start, stop, move or change its role."),
            WaitFor(
                "Wait until the cluster has settled, and fail if a resource still runs. The default limit is "
                    + "one hour."),
            DryRun,
        ],
        Examples =
        [
            new("resource disable web --wait"),
            new("resource disable mail --simulate --brief", "List the other resources that would be affected"),
        ],
    };

    private static PcsCommand SafeDisable => new(
        "resource safe-disable",
        "ID|TAG... [--no-strict] [--simulate] [--brief] [--wait[=N]]",
        ResourceState.Disable)
    {
        Summary = "Stop resources only if no others are affected",
        Permission = CommandPermission.Operate,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Works like `resource disable --safe`. It changes nothing if any other resource would start, stop, move or
            change its role.
            """,
        Options = [Simulate, Brief, NoStrict, Wait, DryRun, Flag("force", "Skip the check.")],
        Examples = [new("resource safe-disable backup")],
    };

    private static PcsCommand Manage => new("resource manage", "ID|TAG... [--monitor]", ResourceState.Manage)
    {
        Summary = "Let the cluster control resources again",
        Permission = CommandPermission.Operate,
        Effect = CommandEffect.EditsConfiguration,
        Crm = new("resource manage"),
        Description = """
            Removes the meta attribute `is-managed` from the resources, their members, and the groups and clones that
            hold them. The cluster then starts, stops or moves them to match the configuration.
            """,
        Options = [Flag("monitor", "Also enable the monitor operations."), Wait, DryRun],
        Examples = [new("resource manage web")],
    };

    private static PcsCommand Unmanage => new("resource unmanage", "ID|TAG... [--monitor]", ResourceState.Unmanage)
    {
        Summary = "Stop the cluster from starting and stopping resources",
        Permission = CommandPermission.Operate,
        Effect = CommandEffect.EditsConfiguration,
        Crm = new("resource unmanage"),
        Description = """
            Sets `is-managed=false`, so that you can work on a service by hand. The resources stay as they are. The
            cluster still monitors them and records failures, but does not recover them.
            """,
        Options = [Flag("monitor", "Also disable the monitor operations."), Wait, DryRun],
        Examples = [new("resource unmanage web")],
    };

    private static PcsCommand Restart => new("resource restart", "ID [NODE] [--wait=N]", ResourceUpkeep.Restart)
    {
        Summary = "Stop a resource and start it again",
        Permission = CommandPermission.Operate,
        Effect = CommandEffect.RestartsResource,
        InterimEdit = "resource disable",
        Crm = new("resource restart"),
        Description = """
            Resources that depend on it restart too. With NODE, only the copy of a clone on that node restarts. If the
            time runs out or you press Ctrl-C, the command enables the resource again. A lost terminal does not leave it
            disabled either. If `kill -9` or the loss of your node leaves it disabled, `mainstay health` warns of that.
            """,
        Options = [WaitFor("The limit for the stop, and again for the start. The default is one hour.")],
        Examples = [new("resource restart server")],
    };

    private static PcsCommand Move => new("resource move", "ID [NODE] [--promoted] [--wait[=N]]", ResourceMove.Move)
    {
        Summary = "Move a resource to another node",
        Permission = CommandPermission.Operate,
        Effect = CommandEffect.MovesOneResource,
        InterimEdit = "resource move-with-constraint",
        Crm = new("resource move", OperandsMin: 2, OperandsMax: 2) { After = "resource clear" },
        Description = """
            Moves the resource to NODE, or away from its present node. The service is interrupted unless its agent can
            migrate it. The command creates a location constraint, waits for the move, and removes the constraint again.

            If other settings prevent the move, nothing changes. If the resource would move back without the constraint,
            the constraint stays and the command fails. Raise `resource-stickiness` then, and run `resource clear`.

            The command first checks that the target could start the resource. `--force` skips that check.
            """,
        Options =
        [
            Promoted,
            Master,
            Flag("strict", "Refuse if any other resource would be affected."),
            WaitFor("The limit for each wait. The command always waits; the default limit is one hour."),
        ],
        Examples =
        [
            new("resource move web node2"),
            new("resource move db-clone node2 --promoted", "Promote the copy on node2"),
        ],
    };

    private static PcsCommand MoveWithConstraint => new(
        "resource move-with-constraint",
        "ID [NODE] [lifetime=DURATION] [--promoted]",
        ResourceMove.MoveWithConstraint)
    {
        Summary = "Move a resource and keep it there",
        Permission = CommandPermission.Operate,
        Effect = CommandEffect.EditsConfiguration,
        Crm = new("resource move", OperandsMin: 2, OperandsMax: 2),
        Description = """
            With NODE, the command makes the resource prefer that node with the score INFINITY. Without NODE, it bans
            the resource from its present node. The constraint stays until `resource clear`, or until `lifetime` has
            passed. DURATION is in ISO 8601, such as `PT2H` for two hours.
            """,
        Options = [Promoted, Master, Wait, DryRun],
        Examples = [new("resource move-with-constraint web node2 lifetime=PT2H")],
    };

    private static PcsCommand Ban => new("resource ban", "ID [NODE] [lifetime=DURATION] [--promoted]", ResourceMove.Ban)
    {
        Summary = "Keep a resource off a node",
        Permission = CommandPermission.Operate,
        Effect = CommandEffect.EditsConfiguration,
        Crm = new("resource ban", OperandsMin: 2, OperandsMax: 2),
        Description = """
            Creates a location constraint with the score -INFINITY for NODE, or for the node where the resource runs.
            The resource will not run there even if no other node is left. The ban stays until `resource clear`, or
            until `lifetime` has passed. DURATION is in ISO 8601, such as `PT30M` for 30 minutes.
            """,
        Options = [Promoted, Master, Wait, DryRun],
        Examples = [new("resource ban web node1 lifetime=PT30M")],
    };

    private static PcsCommand Clear => new("resource clear", "ID [NODE] [--promoted] [--expired]", ResourceMove.Clear)
    {
        Summary = "Remove the constraints of a move or a ban",
        Permission = CommandPermission.Operate,
        Effect = CommandEffect.EditsConfiguration,
        Crm = new("resource clear"),
        Description = """
            Removes the constraints that `resource ban` and the move commands created for the resource, on NODE or on
            all nodes. The resource may then move back. To forget failures, use `resource cleanup`.
            """,
        Options =
        [
            Flag("promoted", "Has no effect: the constraints of all roles are removed."),
            Flag("master", "The older name of --promoted."),
            Flag("expired", "Remove only the constraints whose lifetime has passed."),
            Wait,
            DryRun,
        ],
        Examples = [new("resource clear web")],
    };

    private static PcsCommand RelocateShow => new("resource relocate show", "", ResourceRelocation.Show)
    {
        Summary = "Show where resources would run without stickiness",
        Permission = CommandPermission.Operate,
        Effect = CommandEffect.Reads,
        Description = """
            Simulates the cluster with `resource-stickiness` 0 for all resources. Nothing changes.
            """,
        Examples = [new("resource relocate show")],
    };

    private static PcsCommand RelocateDryRun => new("resource relocate dry-run", "[ID...]", ResourceRelocation.DryRun)
    {
        Summary = "Show what `resource relocate run` would do",
        Permission = CommandPermission.Operate,
        Effect = CommandEffect.Reads,
        Description = """
            Prints the temporary constraints that would move the named resources, or all, to their preferred nodes.
            Nothing changes.
            """,
        Examples = [new("resource relocate dry-run")],
    };

    private static PcsCommand RelocateRun => new("resource relocate run", "[ID...]", ResourceRelocation.Run)
    {
        Summary = "Move resources back to their preferred nodes",
        Permission = CommandPermission.Operate,
        Effect = CommandEffect.MovesResources,
        Plan = ResourceRelocation.Plan,
        Description = """
            Moves the named resources, or all, to the nodes where they would run without stickiness. Each service that
            moves is interrupted. The command creates temporary constraints, waits for the cluster, and removes them.
            """,
        Examples = [new("resource relocate run web")],
    };

    private static PcsCommand RelocateClear => new("resource relocate clear", "", ResourceRelocation.Clear)
    {
        Summary = "Remove what an interrupted relocation has left",
        Permission = CommandPermission.Operate,
        Effect = CommandEffect.MovesResources,
        Plan = PreviewPlans.OnDraft(ResourceRelocation.Clear),
        Description = """
            Deletes the temporary constraints of `resource relocate run`. Their ids begin with `pcs-relocate-`.
            """,
        Examples = [new("resource relocate clear")],
    };

    private static PcsCommand Cleanup => new(
        "resource cleanup",
        "[ID] [node=NODE] [operation=ACTION [interval=TIME]]",
        ResourceUpkeep.Cleanup)
    {
        Summary = "Forget the failures of resources",
        Permission = CommandPermission.Operate,
        Effect = CommandEffect.ClearsFailures,
        Crm = new("resource cleanup", OperandsMin: 0),
        Description = """
            Resets the fail counts and removes the failed actions of one resource, or of all. The cluster checks their
            state again, and may start them or move them back. Fix the cause first. `node`, `operation` and `interval`
            narrow the choice.
            """,
        Options = [OnlyNamed, Wait],
        Examples = [new("resource cleanup server node=node1")],
    };

    private static PcsCommand Refresh => new("resource refresh", "[ID] [node=NODE]", ResourceUpkeep.Refresh)
    {
        Summary = "Make the cluster detect the state of resources again",
        Permission = CommandPermission.Operate,
        Effect = CommandEffect.ClearsFailures,
        Crm = new("resource refresh"),
        Description = """
            Forgets the whole history of one resource, or of all, whether or not it has failed. The cluster then asks
            the agents what runs. Use it after you started or stopped a service by hand. A service that may still run on an
            absent node starts nowhere else, until that node is back or you confirm that the service has stopped.
            """,
        Options =
        [
            OnlyNamed,
            Wait,
            Flag("confirm-stopped", "Confirm that the resources do not run on NODE. If they do, they can then run twice."),
        ],
        Examples = [new("resource refresh web")],
    };

    private static PcsCommand Failcount => new(
        "resource failcount",
        "[show [ID] [node=NODE] [operation=ACTION [interval=TIME]]] [--full]",
        ResourceUpkeep.FailCount)
    {
        Summary = "Show how often resources have failed",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            Shows the fail count of each resource on each node. A resource leaves a node when the count reaches its
            `migration-threshold`. `resource cleanup` resets the counts.
            """,
        Options = [Flag("full", "Show the count of each operation.")],
        Examples = [new("resource failcount show server")],
    };

    private static PcsCommand DebugStart => new("resource debug-start", "ID [--full]", ResourceUpkeep.Debug)
    {
        Summary = "Start a resource on this host, outside the cluster's control",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Runs the agent's start action with the resource's parameters, and shows its output. The exit status is the
            agent's. The action ignores all constraints. Disable the resource first: a second copy of a service can
            corrupt its data.
            """,
        Options =
        [
            Flag("full", "Show more of the agent's output."),
            Flag("force", "Start a resource that is active on another node, or a clone that is active on this one."),
        ],
        Examples = [new("resource debug-start server --full")],
    };

    private static PcsCommand DebugStop => new("resource debug-stop", "ID [--full]", ResourceUpkeep.Debug)
    {
        Summary = "Stop a resource on this host, outside the cluster's control",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Runs the agent's stop action and shows its output. The exit status is the agent's. Resources that depend on
            this one are not stopped first. If the cluster runs the resource here, it sees a failure.
            """,
        Options = [Flag("full", "Show more of the agent's output.")],
        Examples = [new("resource debug-stop server")],
    };

    private static PcsCommand DebugPromote => new("resource debug-promote", "ID [--full]", ResourceUpkeep.Debug)
    {
        Summary = "Promote a resource on this host, outside the cluster's control",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Runs the agent's promote action and shows its output. The exit status is the agent's. Nothing demotes the
            copy on another node, and two promoted copies can corrupt their data.
            """,
        Options =
        [
            Flag("full", "Show more of the agent's output."),
            Flag("force", "Run the action on a clone although it is active on this node."),
        ],
        Examples = [new("resource debug-promote db")],
    };

    private static PcsCommand DebugDemote => new("resource debug-demote", "ID [--full]", ResourceUpkeep.Debug)
    {
        Summary = "Demote a resource on this host, outside the cluster's control",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Runs the agent's demote action and shows its output. The exit status is the agent's. Resources that depend
            on the promoted copy are not stopped first.
            """,
        Options =
        [
            Flag("full", "Show more of the agent's output."),
            Flag("force", "Run the action on a clone although it is active on this node."),
        ],
        Examples = [new("resource debug-demote db")],
    };

    private static PcsCommand DebugMonitor => new("resource debug-monitor", "ID [--full]", ResourceUpkeep.Debug)
    {
        Summary = "Check a resource on this host, outside the cluster's control",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Runs the agent's monitor action and shows its output. The exit status is the agent's: 0 means running, 7 not
            running, and 8 promoted. The cluster does not learn the result.
            """,
        Options = [Flag("full", "Show more of the agent's output.")],
        Examples = [new("resource debug-monitor server")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() =>
    [
        Enable, Disable, SafeDisable, Manage, Unmanage, Restart, Move, MoveWithConstraint, Ban, Clear, RelocateShow,
        RelocateDryRun, RelocateRun, RelocateClear, Cleanup, Refresh, Failcount, DebugStart, DebugStop, DebugPromote,
        DebugDemote, DebugMonitor,
    ];
}
