using Mainstay.Cli.Commands.Pcs.Sites;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>The table of the dr commands.</summary>
internal static class DrDeclarations
{
    /// <summary>The commands of the group.</summary>
    public static PcsCommand[] All() =>
    [
        new("dr config", "", "", RecoverySites.Config),
        new("dr set-recovery-site", "NODE", "", RecoverySites.Pair),
        new("dr status", "[--full] [--hide-inactive]", "hide-inactive", RecoverySites.Status),
        new("dr destroy", "", "", RecoverySites.Destroy),
    ];
}
