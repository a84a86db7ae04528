using Mainstay.Cli.Text.Native;
using Mainstay.Operations.Predictions;
using Mainstay.Operations.Resources;
using Mainstay.Scheduler;
using CibDuration = Mainstay.Cib.CibDuration;

namespace Mainstay.Cli.Commands.Crm.Levels;

/// <summary><c>resource</c> (spec/crmsh.md section 7). Each command takes effect at once.</summary>
internal static class ResourceLevel
{
    private const string Force = "force";
    private const string ValueUsage = "RESOURCE set|show|delete NAME [VALUE]";
    private const string MoveUsage = "RESOURCE [NODE] [LIFETIME] [force]";
    private const string CleanupUsage = "[RESOURCE] [NODE] [force]";

    /// <summary>The commands of the level.</summary>
    public static CrmCommand[] All() =>
    [
        new("status", "[RESOURCE...]", "Show the state of all resources, or where the named ones run",
            CrmEffect.Reads, Example: "status", Status) { Aliases = "show list" },
        new("locate", "[RESOURCE...]", "Show where resources run",
            CrmEffect.Reads, Example: "locate server", Status),
        new("start", "RESOURCE...",
            "Let resources start"
            + "\nThe command sets target-role=Started. Constraints or failures can still keep a resource stopped; "
            + "'mainstay explain' says why.",
            CrmEffect.EditsConfiguration, Example: "start server", ResourceSwitches.Start, 1),
        new("stop", "RESOURCE...",
            "Stop resources and keep them stopped"
            + "\nThe command sets target-role=Stopped. Resources that depend on these stop too.",
            CrmEffect.EditsConfiguration, Example: "stop server", ResourceSwitches.Stop, 1),
        new("restart", "RESOURCE...",
            "Stop resources and start them again"
            + "\nResources that depend on these restart too.",
            CrmEffect.EditsConfiguration, Example: "restart server", ResourceSwitches.Restart, 1),
        new("promote", "RESOURCE", "Let the cluster promote an instance of a promotable clone",
            CrmEffect.EditsConfiguration, Example: "promote db-clone", ResourceSwitches.Promote, 1, 1),
        new("demote", "RESOURCE", "Demote all instances of a promotable clone, and keep them unpromoted",
            CrmEffect.EditsConfiguration, Example: "demote db-clone", ResourceSwitches.Demote, 1, 1),
        new("manage", "RESOURCE", "Let the cluster start and stop a resource again",
            CrmEffect.EditsConfiguration, Example: "manage server", ResourceSwitches.Manage, 1, 1),
        new("unmanage", "RESOURCE",
            "Stop the cluster from starting and stopping a resource"
            + "\nThe resource stays as it is. The cluster still monitors it, but does not recover it.",
            CrmEffect.EditsConfiguration, Example: "unmanage server", ResourceSwitches.Unmanage, 1, 1),
        new("maintenance", "RESOURCE [on|off]",
            "Switch maintenance mode on or off for a resource"
            + "\nIn maintenance mode, the cluster does not start, stop, monitor or recover the resource.",
            CrmEffect.EditsConfiguration, Example: "maintenance server on", ResourceSwitches.Maintain, 1, 2),
        new("move", MoveUsage,
            "Move a resource to another node"
            + "\nThe command creates a location constraint, which stays until 'resource clear' or until LIFETIME has "
            + "passed. LIFETIME is an ISO 8601 duration, such as PT30M. With 'force' instead of NODE, the command "
            + "bans the resource from its present node.",
            CrmEffect.EditsConfiguration, Example: "move server node2 PT30M",
            (shell, args) => Move(shell, args, isBan: false), 1, 4) { Aliases = "migrate" },
        new("ban", MoveUsage,
            "Keep a resource off a node"
            + "\nThe resource will not run there even if no other node is left. The ban stays until 'resource clear' "
            + "or until LIFETIME has passed. LIFETIME is an ISO 8601 duration, such as PT30M.",
            CrmEffect.EditsConfiguration, Example: "ban server node1", (shell, args) => Move(shell, args, isBan: true),
            1, 4),
        new("clear", "RESOURCE",
            "Remove the constraints that 'move' and 'ban' have created"
            + "\nThe resource may then move back.",
            CrmEffect.EditsConfiguration, Example: "clear server", Clear, 1, 1) { Aliases = "unmove unmigrate unban" },
        new("cleanup", CleanupUsage,
            "Clear the failures of one resource, or of all"
            + "\nThe command resets the fail counts. The cluster may then start the resources or move them back, so "
            + "fix the cause first.",
            CrmEffect.ActsOnCluster, Example: "cleanup server node1",
            (shell, args) => CleanUp(shell, args, isRefresh: false), 0, 3),
        new("refresh", CleanupUsage,
            "Make the cluster detect the state of resources again"
            + "\nUse the command after you have started or stopped a service by hand.",
            CrmEffect.ActsOnCluster, Example: "refresh server", (shell, args) => CleanUp(shell, args, isRefresh: true),
            0, 3) { Aliases = "reprobe" },
        new("failcount", "RESOURCE set|show|delete NODE [NUMBER [OPERATION [INTERVAL]]]",
            "Show, set or reset the fail count of a resource on a node"
            + "\nThe resource leaves the node when the count reaches its migration-threshold.",
            CrmEffect.ActsOnCluster, Example: "failcount server show node1", FailCountCommand.Run, 3, 6),
        new("param", ValueUsage,
            "Show, set or delete a parameter of a resource"
            + "\nA change restarts the resource, unless its agent can reload the parameter.",
            CrmEffect.EditsConfiguration, Example: "param vip set ip 192.0.2.11", ResourceValueCommands.Parameter, 3,
            4),
        new("meta", ValueUsage,
            "Show, set or delete a meta attribute of a resource"
            + "\nMeta attributes, such as resource-stickiness, control how the cluster treats the resource.",
            CrmEffect.EditsConfiguration, Example: "meta server set resource-stickiness 100",
            ResourceValueCommands.Meta, 3, 4),
        new("utilization", ValueUsage,
            "Show, set or delete a capacity that a resource needs"
            + "\nThe value counts only if the property placement-strategy is not 'default'.",
            CrmEffect.EditsConfiguration, Example: "utilization server set cpu 2", ResourceValueCommands.Utilization, 3,
            4),
        new("secret", "RESOURCE set|stash|unstash|delete|show|check NAME [VALUE]",
            "Manage a parameter whose value is stored outside the configuration"
            + "\nThe value is kept in a file on each node, which only root can read. 'stash' moves a value there from "
            + "the configuration, and 'unstash' moves it back.",
            CrmEffect.ChangesSecrets, Example: "secret db stash password", ResourceValueCommands.Secret, 3, 4),
        new("trace", "RESOURCE [OPERATION [INTERVAL]] [DIRECTORY]",
            "Make a resource's agent write a trace of its actions"
            + "\nThe traces go to /var/lib/heartbeat/trace_ra, or to DIRECTORY. They can contain passwords.",
            CrmEffect.EditsConfiguration, Example: "trace server start", Tracing.Begin, 1, 4),
        new("untrace", "RESOURCE [OPERATION [INTERVAL]]", "Stop tracing a resource's agent",
            CrmEffect.EditsConfiguration, Example: "untrace server", Tracing.End, 1, 3),
        new("constraints", "RESOURCE", "Show the location and colocation constraints of a resource",
            CrmEffect.Reads, Example: "constraints server", ShowConstraints, 1, 1),
        new("operations", "[RESOURCE] [NODE]", "Show the recorded operations of resources, with their results",
            CrmEffect.Reads, Example: "operations server", ShowOperations, 0, 2),
        new("scores", "", "Show the scores of all resources on all nodes",
            CrmEffect.Reads, Example: "scores", ShowScores, 0, 0),
    ];

    private static void ShowScores(CrmShell shell, string[] args)
    {
        var request = new PredictionRequest { IsLive = true, Plans = true, RecordsScores = true };
        CrmShell.Require(PredictionOutput.Print(shell.Context, request) == NativeExit.Ok);
    }

    private static void Status(CrmShell shell, string[] args)
    {
        if (args.Length == 0)
        {
            NativeWording.Resource.Run(shell.Context, output =>
                ResourceListText.Print(output, ResourceSelection.OpenOptional(output.Context, id: null).Snapshot));
            return;
        }

        var state = shell.ReadState();
        var ids = Array.ConvertAll(args, name => shell.Draft.Resource(name).Id());
        foreach (var id in ids)
        {
            var locations = ResourceStatus.Copies(ResourceStatus.Find(state, id)).Distinct().ToList();
            if (locations.Count == 0) shell.Context.Error.WriteLine($"resource {id} is NOT running");
            foreach (var (node, isPromoted) in locations)
            {
                shell.Context.Out.WriteLine($"resource {id} is running on: {node}{(isPromoted ? " Promoted" : "")}");
            }
        }
    }

    private static void ShowConstraints(CrmShell shell, string[] args) =>
        NativeWording.Resource.Run(shell.Context, output =>
        {
            var selection = ResourceSelection.Open(output.Context, args[0]);
            ResourceConstraintText.Print(output, selection, isRecursive: false, isForced: false);
        });

    private static void ShowOperations(CrmShell shell, string[] args) =>
        NativeWording.Resource.Run(shell.Context, output =>
        {
            var id = args.ElementAtOrDefault(0);
            var node = args.ElementAtOrDefault(1);
            var selection = ResourceSelection.OpenOptional(output.Context, id, node);
            OperationHistoryText.Print(output, selection, includesPast: false);
        });

    private static void Move(CrmShell shell, string[] args, bool isBan)
    {
        var id = args[0];
        var isForced = args.AsSpan(1).Contains(Force) || shell.IsForced;
        var (node, lifetime) = ReadNodeAndLifetime(shell, args[1..]);
        if (node is null && !isBan && !isForced)
        {
            throw CommandFailure.Of(
                "crm-move-without-target", "No target node: Move requires either a target node or 'force'");
        }

        var options = new MoveOptions { IsBan = isBan, Lifetime = lifetime, IsForced = isForced };
        NativeWording.Resource.Run(shell.Context, output =>
        {
            var selection = ResourceSelection.Open(output.Context, id, node);
            if (isBan) ResourceMoves.Move(selection, options, created => MoveText.Print(output, created));
            else ResourceMoves.Move(selection, options);
        });
        shell.AwaitCluster();

        var verb = isBan ? "Ban" : "Move";
        shell.Reporter.Info(node is null
            ? Report.Info("crm-constraint-created", $"{verb:_} constraint created for {id:resource}")
            : Report.Info(
                "crm-constraint-created-on", $"{verb:_} constraint created for {id:resource} to {node:node}"));
        shell.Reporter.Info(
            Report.Info("crm-clear-advice", $"Use `crm resource clear {id:resource}` to remove this constraint"));
    }

    // The node and the lifetime may come in either order. A node's name can look like a duration.
    private static (string? Node, string? Lifetime) ReadNodeAndLifetime(CrmShell shell, string[] args)
    {
        var words = Array.FindAll(args, word => word != Force);
        var lifetime = Array.Find(words, word => IsDuration(word) && NodeSection.Find(shell.Draft.Cib, word) is null);
        var others = Array.FindAll(words, word => word != lifetime);
        if (others is [_, var surplus, ..])
        {
            throw CommandFailure.Of(
                "crm-lifetime-invalid",
                $"'{surplus:value}' is not a valid lifetime: write an ISO 8601 duration, such as PT5M for five minutes");
        }

        return (others.FirstOrDefault(), lifetime);
    }

    private static bool IsDuration(string word) => word.StartsWith('P') && CibDuration.TryParse(word, out _);

    private static void Clear(CrmShell shell, string[] args)
    {
        var id = args[0];
        NativeWording.Resource.Run(
            shell.Context, output => ResourceMoves.Clear(ResourceSelection.Open(output.Context, id)));
        shell.AwaitCluster();
        shell.Reporter.Info(Report.Info("crm-moves-cleared", $"Removed migration constraints for {id:resource}"));
    }

    private static void CleanUp(CrmShell shell, string[] args, bool isRefresh)
    {
        var names = Array.FindAll(args, word => word != Force);
        var scope = new CleanupScope
        {
            Resource = names.ElementAtOrDefault(0),
            Node = names.ElementAtOrDefault(1),
            IsRefresh = isRefresh,
        };
        NativeWording.Resource.Run(shell.Context, output =>
            CleanupText.Print(output, ResourceCleanup.Run(output.Context, scope, isForced: args.Contains(Force))));
        shell.AwaitCluster();
    }
}
