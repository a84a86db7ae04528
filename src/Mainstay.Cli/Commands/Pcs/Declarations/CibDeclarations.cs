using Mainstay.Cli.Commands.Pcs.Cluster;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>The table of the cib commands.</summary>
internal static class CibDeclarations
{
    /// <summary>The commands of the group.</summary>
    public static PcsCommand[] All() => [new("cib element description", "ID [TEXT]", "dry-run", CibCommands.Description)];
}
