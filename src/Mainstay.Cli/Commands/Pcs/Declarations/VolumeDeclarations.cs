using Mainstay.Cli.Commands.Pcs.Volumes;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>Replicated volumes.</summary>
internal static class VolumeDeclarations
{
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
        Status,
    ];
}
