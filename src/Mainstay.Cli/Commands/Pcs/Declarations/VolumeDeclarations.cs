using Mainstay.Cli.Commands.Pcs.Volumes;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>Replicated volumes.</summary>
internal static class VolumeDeclarations
{
    private static PcsCommand Create => new("volume create", "NAME (--size SIZE | --device DEVICE) [--yes]", VolumeCreateCommand.Handler)
    {
        Summary = "Make a file system that two nodes mirror with DRBD",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Checks both hosts, shows its plan, and waits until the volume is protected. With `--size` alone, each node takes its one
            volume group with room, or else a file in /var/lib/mainstay-volumes. The cluster needs fencing, and both nodes need
            DRBD's module and tools. The command refuses a device that is in use or has a signature, and no option overrides that.
            If it is interrupted, run it again.
            """,
        Options = [.. VolumeOptions.All, DryRun with { Description = "Check the hosts and print the plan, and change nothing." }, Yes],
        Examples = [new("volume create data --size 10G"), new("volume create data --device node1=/dev/sdb,node2=/dev/sdc")],
    };

    private static PcsCommand Status => new("volume status", "[NAME]", VolumeStatusCommand.Run)
    {
        Summary = "Show the two copies, a resync, and whether a failover is possible",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            A volume is `protected` only if both copies are proven to be complete, and the cluster could fence the primary and
            promote the other node. Otherwise the first line says why not, or which node the cluster waits for.
            """,
        Options = [TextOrJson],
        Examples = [new("volume status")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() =>
    [
        Create,
        Status,
        .. VolumeUpkeepDeclarations.All(),
    ];
}
