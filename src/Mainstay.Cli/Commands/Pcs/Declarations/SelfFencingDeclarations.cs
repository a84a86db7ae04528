using Mainstay.Cli.Commands.Pcs.Stonith;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>Watchdogs and sbd.</summary>
internal static class SelfFencingDeclarations
{
    private static PcsCommand WatchdogStatus => new(
        "stonith watchdog status",
        "[NODE...] [--output-format text|json]",
        WatchdogCommands.Status)
    {
        Summary = "Show whether the watchdogs are known to reset their hosts",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            A watchdog counts for self-fencing if its driver is known to reset the host, if it has passed a test, or if
            you trust it. The command asks the named nodes, or all, and works before a cluster exists. The exit status
            is 1 only if a node does not answer.
            """,
        Options = [TextOrJson],
        Examples = [new("stonith watchdog status")],
    };

    private static PcsCommand WatchdogTest => new(
        "stonith watchdog test",
        "NODE [--yes] [--wait=N]",
        WatchdogCommands.Test)
    {
        Summary = "Prove a watchdog by letting it reset its host",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Stops the cluster on NODE, starts the watchdog, and does not feed it. The host resets without a shutdown, so
            its other programs lose unwritten data. Run the command on another node, which waits for the result. The
            exit status is 0 if the test passed.
            """,
        Options =
        [
            WaitFor("How long to wait for the host to boot and report. The default is 15 minutes."),
            Yes,
            Flag("force", "Go on even if the other nodes lose quorum, and do not ask for confirmation."),
        ],
        Examples = [new("stonith watchdog test node2")],
    };

    private static PcsCommand WatchdogTrust => new("stonith watchdog trust", "NODE...", WatchdogCommands.Trust)
    {
        Summary = "Vouch for the watchdogs of nodes without a test",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            The cluster then assumes that a lost node has been reset, and starts its services elsewhere. If the watchdog
            does not really reset the host, the services run twice and can corrupt their data. Prefer `stonith watchdog
            test`. A failed test outweighs your word.
            """,
        Examples = [new("stonith watchdog trust node2")],
    };

    private static PcsCommand WatchdogForget => new("stonith watchdog forget", "NODE...", WatchdogCommands.Forget)
    {
        Summary = "Discard the tests of watchdogs and your trust in them",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            The watchdog of each node then counts only if its driver is known to reset the host. Use the command after
            you change the hardware or its firmware settings.
            """,
        Examples = [new("stonith watchdog forget node2")],
    };

    private static PcsCommand SbdEnable => new(
        "stonith sbd enable",
        "[watchdog=PATH[@NODE]]... [device=PATH[@NODE]]... [SBD_OPTION=VALUE]...",
        SbdCommands.Enable)
    {
        Summary = "Set up fencing by watchdogs, with or without shared disks",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Writes the settings on all nodes. They apply after you restart the cluster. Without `device=`, Mainstay's
            manager feeds the watchdog itself; a cluster that has run before also needs `property set
            stonith-watchdog-timeout=-1`. With one to three shared disks, the program sbd runs, and you need a fence
            device of the agent `fence_sbd`.

            `@NODE` limits a path to one node. The options are `SBD_WATCHDOG_TIMEOUT` (5 seconds), `SBD_DELAY_START`,
            `SBD_STARTMODE` and `SBD_TIMEOUT_ACTION`.

            An even number of nodes without disks or a quorum device needs `auto_tie_breaker`. The command sets it, and
            the cluster must be stopped for that.
            """,
        Options = [NoWatchdogValidation],
        Examples = [new("stonith sbd enable watchdog=/dev/watchdog SBD_WATCHDOG_TIMEOUT=10")],
    };

    private static PcsCommand SbdDisable => new("stonith sbd disable", "", SbdCommands.Disable)
    {
        Summary = "Switch off fencing by watchdogs and sbd",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Sets `stonith-watchdog-timeout` to 0 at once, and disables sbd and the watchdogs from the next restart of
            the cluster. The command refuses to take away the last means of fencing.
            """,
        Options = [Flag("force", "Switch off even the last means of fencing.")],
        Examples = [new("stonith sbd disable")],
    };

    private static PcsCommand SbdStatus => new("stonith sbd status", "[--full]", SbdCommands.Status)
    {
        Summary = "Show whether sbd runs on the nodes",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.Reads,
        Description = """
            Shows for each node whether sbd is installed, enabled and running, and lists the messages on the shared
            disks. Without disks, Mainstay needs no sbd; use `stonith watchdog status` then.
            """,
        Options = [Flag("full", "Also show the header of each disk.")],
        Examples = [new("stonith sbd status")],
    };

    private static PcsCommand SbdConfig => new("stonith sbd config", "", SbdCommands.Config)
    {
        Summary = "Show the settings of sbd",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.Reads,
        Description = """
            Shows the options of the first node, and the watchdog and the disks of each node.
            """,
        Options = [Flag("skip-offline", "Leave out the nodes that do not answer.")],
        Examples = [new("stonith sbd config")],
    };

    private static PcsCommand SbdDeviceSetup => new(
        "stonith sbd device setup",
        "device=PATH... [watchdog-timeout|allocate-timeout|loop-timeout|msgwait-timeout=SECONDS]... [--yes]",
        SbdCommands.Format)
    {
        Summary = "Format shared disks for sbd",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Overwrites the beginning of each disk, which destroys any file system or data on it. Check the path, and use
            a name that is the same on all nodes. Run the command on one node only. `msgwait-timeout` should be at least
            twice `watchdog-timeout`.
            """,
        Options = [Yes],
        Examples = [new("stonith sbd device setup device=/dev/disk/by-id/scsi-shared1")],
    };

    private static PcsCommand SbdDeviceMessage => new(
        "stonith sbd device message",
        "DEVICE NODE test|reset|off|crashdump|exit|clear",
        SbdCommands.SendMessage)
    {
        Summary = "Write a message for a node to an sbd disk",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            `reset`, `off` and `crashdump` bring the node down at once, without a shutdown and without asking, so its
            unwritten data is lost. `exit` ends its sbd, and `test` only makes it log a line. `clear` removes a message,
            so that a fenced node may start again.
            """,
        Examples = [new("stonith sbd device message /dev/disk/by-id/scsi-shared1 node2 clear")],
    };

    private static PcsCommand SbdWatchdogList => new("stonith sbd watchdog list", "", SbdCommands.ListWatchdogs)
    {
        Summary = "List the watchdog devices of this host",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.Reads,
        Description = """
            Asks the program sbd, which must be installed.
            """,
        Examples = [new("stonith sbd watchdog list")],
    };

    private static PcsCommand SbdWatchdogTest => new(
        "stonith sbd watchdog test",
        "[PATH] [--yes]",
        SbdCommands.TestWatchdog)
    {
        Summary = "Let sbd reset this host through its watchdog",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            The host resets without stopping the cluster or any service, so its unwritten data is lost. The result is
            not recorded. `stonith watchdog test` stops the cluster first and records the result.
            """,
        Options = [Yes],
        Examples = [new("stonith sbd watchdog test /dev/watchdog")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() =>
    [
        WatchdogStatus, WatchdogTest, WatchdogTrust, WatchdogForget, SbdEnable, SbdDisable, SbdStatus, SbdConfig,
        SbdDeviceSetup, SbdDeviceMessage, SbdWatchdogList, SbdWatchdogTest,
    ];
}
