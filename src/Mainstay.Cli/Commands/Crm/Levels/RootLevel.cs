using Mainstay.Cli.Commands.Crm.Cluster;
using Mainstay.Cli.Commands.Crm.Configure;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Commands.Crm.Levels;

/// <summary>The first words of <c>crm</c>, and the small level <c>maintenance</c>.</summary>
internal static class RootLevel
{
    /// <summary>The root.</summary>
    public static CrmCommand Entry { get; } =
        CrmCommand.Level("crm", "Configure and run the cluster with the commands of crmsh", Commands);

    private static CrmCommand[] Commands() =>
    [
        StatusViews.Entry,
        new("verify", "[scores]", "Check the configuration, and show what the cluster is about to do",
            CrmEffect.Reads, Example: "verify", Verify, 0, 1),
        CrmReportCommand.Entry,
        CrmCommand.Level("configure", "Define resources, constraints and options", ConfigureLevel.All),
        CrmCommand.Level("resource", "Start, stop and move resources", ResourceLevel.All),
        CrmCommand.Level("node",
            "Put nodes into standby or maintenance, fence them, and set their attributes", NodeLevel.All),
        CrmCommand.Level("cluster", "Set up, start and stop the cluster", ClusterLevel.All),
        CrmCommand.Level("corosync", "Show and change corosync.conf and the links of the ring", CorosyncLevel.All),
        CrmCommand.Level("sbd", "Show or switch off fencing by watchdogs and sbd", SbdLevel.All),
        CrmCommand.Level("script", "Configure common services from built-in scripts", ScriptLevel.All),
        CrmCommand.Level("maintenance", "Switch maintenance mode on and off", MaintenanceCommands),
        CrmCommand.Level("site", "Manage the tickets of this site", SiteLevel.All),
        CrmCommand.Level("options", "Show and set your preferences", PreferenceLevel.All),
        CibLevel.Entry,
        StatusSimulation.Entry,
        AgentLevel.Entry,
        HistoryLevel.Entry,
    ];

    private static void Verify(CrmShell shell, string[] args)
    {
        var isValid = CrmOperations.TryVerify(shell);
        StatusSimulation.Predict(shell, args);
        CrmShell.Require(isValid);
    }

    private static CrmCommand[] MaintenanceCommands() =>
    [
        new("on", "[RESOURCE]",
            "Switch maintenance mode on, for the cluster or for one resource"
            + "\nThe resources keep running, but the cluster does not start, stop, monitor or recover them.",
            CrmEffect.EditsConfiguration, Example: "on server", (shell, args) => SetMaintenance(shell, args, "true"), 0,
            1),
        new("off", "[RESOURCE]",
            "Switch maintenance mode off, for the cluster or for one resource"
            + "\nThe cluster then starts, stops or moves the resources to match the configuration.",
            CrmEffect.EditsConfiguration, Example: "off server", (shell, args) => SetMaintenance(shell, args, "false"),
            0, 1),
        new("action", "RESOURCE ACTION [ssh]",
            "Run an action of a resource's agent on this node, outside the cluster's control"
            + "\nThe action ignores all constraints. If you start or promote a service that runs elsewhere, the two "
            + "copies can corrupt their data. With 'ssh', the node agents run the action wherever the resource is active.",
            CrmEffect.ActsOnCluster, Example: "action server monitor",
            RunAction, 2, 3),
    ];

    private static void RunAction(CrmShell shell, string[] args)
    {
        switch (args)
        {
            case [var id, var verb]:
                CrmOperations.RunAgentAction(shell, id, verb);
                break;
            case [var id, var verb, "ssh"]:
                RunActionWhereActive(shell, shell.Draft.Resource(id).Id(), verb);
                break;
            default:
                throw new UsageMistake(Message.Of("crm-argument-unexpected", $"Unexpected argument {args[2]:argument}"));
        }
    }

    private static void RunActionWhereActive(CrmShell shell, string id, string verb)
    {
        shell.RequireLive();
        var instances = ResourceStatus.Find(shell.ReadState(), id).ToList();
        if (verb != "monitor" && instances.Exists(instance => instance.IsManaged))
        {
            throw CommandFailure.Of(
                "crm-action-needs-maintenance", $"the cluster manages {id:resource}: run 'crm maintenance on {id:_}' first");
        }

        var nodes = ResourceStatus.Copies(instances).Select(copy => copy.Node).Distinct(StringComparer.Ordinal).ToList();
        if (nodes.Count == 0) CrmOperations.RunAgentAction(shell, id, verb);
        else FileCommands.Run(shell, $"crm maintenance action {ShellScript.Quote(id)} {ShellScript.Quote(verb)}", nodes);
    }

    private static void SetMaintenance(CrmShell shell, string[] args, string value)
    {
        if (args is [var id])
        {
            CrmOperations.SetMetaAttribute(shell, id, "maintenance", value);
            return;
        }

        new Definitions(shell, shell.Draft).Create(shell.Syntax.Read(["property", "maintenance-mode=" + value]));
        Commit.Write(shell);
    }
}
