using Mainstay.Cli.Commands.Pcs.Cluster;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>Work on one node after the other.</summary>
internal static class RollingDeclarations
{
    /// <summary>The options of all commands that begin a routine.</summary>
    public static IReadOnlyList<CommandOption> RoutineOptions =>
    [
        Flag("return", "After each node, move the services back to where they ran. This interrupts them once more.")
            with { UsualName = "failback" },
        WaitFor("Wait at most this long for services, a boot or a command. The default limit is 30 minutes."),
        Flag("force", "Begin although the health is critical or a service would stop. The quorum is always kept."),
    ];

    private static PcsCommand Restart => new("cluster rolling restart", "[NODE...] [--failback]", RollingCommands.Restart)
    {
        Summary = "Restart the cluster daemons on one node after the other",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Plan = RollingCommands.PlanRestart,
        Description = """
            Moves the services away from a node, restarts its daemons, and checks the health of the cluster before it
            goes to the next node. Without arguments, it works on all nodes. Each move interrupts a service briefly.

            The command stops at the first unexpected result, and may then leave one node in standby. The node on which
            you run it comes last, and another node controls that step.
            """,
        Options = RoutineOptions,
        Examples = [new("cluster rolling restart"), new("cluster rolling restart node2 node3 --failback")],
    };

    private static PcsCommand Reboot => new("cluster rolling reboot", "[NODE...] [--failback]", RollingCommands.Reboot)
    {
        Summary = "Reboot one node after the other",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Plan = RollingCommands.PlanReboot,
        Description = """
            Works like `cluster rolling restart`, but reboots each host. When this host reboots, your session ends and
            another node completes the work. `cluster rolling status` shows the result.
            """,
        Options = RoutineOptions,
        Examples = [new("cluster rolling reboot --failback")],
    };

    private static PcsCommand Run => new(
        "cluster rolling run", "COMMAND [NODE...] [--reboot] [--failback]", RollingCommands.Run)
    {
        Summary = "Run a command, such as an upgrade, on one node after the other",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Plan = RollingCommands.PlanRun,
        PassesArgumentsOn = true,
        Description = """
            Works like `cluster rolling restart`, and runs a shell command as root while the node's daemons are stopped.
            Quote the command as one word. It has no terminal and no input.

            If the command fails, the node stays out of the cluster. `cluster rolling resume` runs it there again.
            """,
        Options = [Flag("reboot", "Reboot each host after the command."), .. RoutineOptions],
        Examples = [new("cluster rolling run /usr/local/sbin/upgrade-host --reboot")],
    };

    private static PcsCommand Status => new(
        "cluster rolling status", "[--output-format text|json]", RollingCommands.Status)
    {
        Summary = "Show the progress of the latest rolling work or drill",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = "Shows which nodes are done, which step is under way, and why the work has stopped.",
        Options = [TextOrJson],
        Examples = [new("cluster rolling status")],
    };

    private static PcsCommand Resume => new("cluster rolling resume", "[--force]", RollingCommands.Resume)
    {
        Summary = "Continue rolling work or a drill that has stopped",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Repeats the unfinished step and goes on. It works on any node that is online. It is refused while another
            process still does the work.
            """,
        Options =
        [
            WaitFor("Use this limit for each wait from now on."),
            Flag("force", "Accept the findings that stopped the work, or take over from a node that cannot be asked."),
        ],
        Examples = [new("cluster rolling resume")],
    };

    private static PcsCommand Abort => new("cluster rolling abort", "[--force]", RollingCommands.Abort)
    {
        Summary = "End rolling work or a drill early",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ActsOnCluster,
        Description = """
            Work that still runs brings its present node back and then ends. Work that has stopped ends at once. If the
            work had gone beyond moving the services away, the node stays in standby, and the command says how to bring
            it back.
            """,
        Options = [Flag("force", "End running work at once. A command that has begun on a host is not killed.")],
        Examples = [new("cluster rolling abort")],
    };

    private static PcsCommand Rescue => new("cluster rolling rescue", "", RollingCommands.Rescue)
    {
        Summary = "End the standby of a drained node after the loss of the directing node",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.ActsOnCluster,
        Description = """
            The node agent runs this by itself. It acts only if the node that directs the work is down, a service runs
            nowhere, and the drained node cannot be half upgraded. The work then stops, and you can resume it later.
            """,
        Examples = [new("cluster rolling rescue")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() => [Restart, Reboot, Run, Status, Resume, Abort, Rescue];
}
