using Mainstay.Cli.Commands.Pcs.Sites;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>Recovery sites.</summary>
internal static class DrDeclarations
{
    private static PcsCommand Config => new("dr config", "", RecoverySites.Config)
    {
        Summary = "Show the primary and the recovery site",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.Reads,
        Description = """
            Shows the role of this cluster, and the role and the nodes of the other one.
            """,
        Examples = [new("dr config")],
    };

    private static PcsCommand SetRecoverySite => new("dr set-recovery-site", "NODE", RecoverySites.Pair)
    {
        Summary = "Name another cluster as the recovery site",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            NODE is a node of the other cluster. This host must know all nodes of both clusters. The command only lets
            `dr status` show both; it copies no data and moves no service.
            """,
        Examples = [new("dr set-recovery-site standby1")],
    };

    private static PcsCommand ShowStatus => new("dr status", "[--full] [--hide-inactive]", RecoverySites.Status)
    {
        Summary = "Show the status of both sites",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.Reads,
        Description = """
            Asks the nodes of each site and prints the status of both clusters. It fails if no node of a site answers.
            """,
        Options = [HideInactive, Flag("full", "Show more detail, as `status --full` does.")],
        Examples = [new("dr status")],
    };

    private static PcsCommand Destroy => new("dr destroy", "", RecoverySites.Destroy)
    {
        Summary = "End the pairing of the two sites",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Removes the record of the sites from the nodes of both clusters. The clusters and their services stay as
            they are.
            """,
        Options = [Flag("skip-offline", "Leave out the nodes that do not answer.")],
        Examples = [new("dr destroy")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() => [Config, SetRecoverySite, ShowStatus, Destroy];
}
