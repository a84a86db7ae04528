using Mainstay.Cli.Commands.Pcs.Status;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>The health of the cluster.</summary>
internal static class HealthDeclarations
{
    private static PcsCommand Default => new("health", "[--output-format text|json]", HealthCommands.Check)
    {
        Summary = "Say whether the cluster would survive a failure",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        IsGroup = true,
        Description = """
            Checks the services, votes, links and fencing, inspects the host of each member, and simulates the loss of
            each node. Each finding has its evidence, the time since which it holds, and a command to run. What cannot
            be checked is reported as unknown.

            The exit status is that of a monitoring plug-in: 0 ok, 1 warning, 2 critical, 3 unknown. Run the command
            as root, because other users cannot inspect the hosts.
            """,
        Options = [TextOrJson],
        Examples = [new("health"), new("health --output-format json")],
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
        Examples = [new("health inspect")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() => [Default, CheckDevices, Refresh, Inspect];
}
