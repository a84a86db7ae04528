using Mainstay.Cli.Commands.Pcs.Status;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>The health of the cluster.</summary>
internal static class HealthDeclarations
{
    private static PcsCommand Default => new("health", "[--brief] [--output-format text|json]", HealthCommands.Check)
    {
        Summary = "Say whether the cluster would survive a failure",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        IsGroup = true,
        Description = """
            Says for each service whether it runs, and whether it would survive the loss of its node. For this, the command
            checks the votes, links and fencing, inspects the host of each member, and simulates the loss of each node.
            Each finding has its evidence, the time since which it holds, and a command to run. What cannot be checked is
            reported as unknown.

            A terminal gets one line for each service, and then only the exceptions. A pipe also gets the readiness and the
            fencing of all nodes, and the parts of the failover time. `--full` shows those too, and adds the key of each finding.

            The exit status is that of a monitoring plug-in: 0 ok, 1 warning, 2 critical, 3 unknown. Run the command
            as root, because other users cannot inspect the hosts.
            """,
        Options = [Brief with { Description = "Print only the services and the exceptions, also into a pipe." }, TextOrJson],
        Examples = [new("health"), new("health --output-format json")],
    };

    private static PcsCommand Facts => new("health facts", "[SERVICE] [--output-format text|json]", HealthCommands.Facts)
    {
        Summary = "Show the facts behind the answers for a service",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            Lists the facts from which `health` concludes that a service runs, and that it would survive the loss of its
            node. Each fact has its source and its age. An answer is yes only if all its facts hold. It is unknown if a
            fact is missing, too old or not being watched. Without SERVICE, the command shows all services.
            """,
        Options = [TextOrJson],
        Examples = [new("health facts")],
    };

    private static PcsCommand CheckDevices => new(
        "health check-devices", "[--output-format text|json]", HealthCommands.CheckDevices)
    {
        Summary = "Check all fence devices from all nodes, and report the health",
        Permission = CommandPermission.Fence,
        Effect = CommandEffect.Reads,
        Description = """
            One node after the other logs in to the fence devices that it may use, and asks for the power of the
            nodes. Nothing is switched. The nodes do this by themselves once a day, so use the command after you have
            repaired a device. No device is checked while a node waits to be fenced.
            """,
        Options = [TextOrJson],
        Examples = [new("health check-devices")],
    };

    private static PcsCommand Refresh => new("health refresh", "", HealthCommands.Refresh)
    {
        Summary = "Update the health that status, metrics and the API show",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        Description = """
            Inspects the hosts again if the cluster has changed, or if the last inspection is five minutes old. The
            command prints nothing. The node agent runs it every minute.
            """,
        Examples = [new("health refresh")],
    };

    private static PcsCommand Inspect => new("health inspect", "[none|due|all [AGENT...]]", HealthCommands.Inspect)
    {
        Summary = "Print the facts of this host for another node's health check",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        Description = """
            The node agent runs this command when another member asks. The word says which fence devices are checked
            first, and the default is none. The JSON is internal to Mainstay. It holds digests of secrets, so do not
            pass it on. A preview names each AGENT that the host has to look for besides those of the configuration.
            """,
        Options = [CommandOption.Valued("spare", "DEVICE,...", "Do not log in to these fence devices.")],
        Examples = [new("health inspect")],
    };

    private static PcsCommand Probe => new("health probe", "", HealthCommands.Probe)
    {
        Summary = "Check for another node whether this host could run its services",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        Description = """
            The node agent runs this command when a member asks. It reads the question from its input, and answers within
            15 s. Both are JSON that is internal to Mainstay. The answer holds digests of keys, so do not pass it on.
            """,
        Examples = [new("health probe")],
    };

    private static PcsCommand Accept => new("health accept", "KEY REASON --until DATE", FindingAcceptanceCommands.Accept)
    {
        Summary = "Accept a finding until a date",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.ActsOnCluster,
        Description = """
            The finding becomes a notice on all nodes, and shows your reason. It no longer changes the verdict or stops
            rolling work. Previews and moves ignore an accepted defect of a node. A critical finding cannot be accepted.

            `health --full` shows the keys. The first parts of a key are enough if they fit only one finding.
            """,
        Options = [CommandOption.Valued("until", "DATE", "The end: YYYY-MM-DD, or a number of days such as 30d.")],
        Examples = [new("health accept fencing-unproven 'the drill is planned' --until 30d")],
    };

    private static PcsCommand Unaccept => new("health unaccept", "KEY", FindingAcceptanceCommands.Withdraw)
    {
        Summary = "End the acceptance of a finding",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.ActsOnCluster,
        Description = "The finding gets its severity back. The command fails if the finding was not accepted.",
        Examples = [new("health unaccept fencing-unproven")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() => [Default, Facts, CheckDevices, Accept, Unaccept, Refresh, Inspect, Probe];
}
