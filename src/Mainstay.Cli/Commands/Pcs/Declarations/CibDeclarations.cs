using Mainstay.Cli.Commands.Pcs.Cluster;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>Elements of the configuration.</summary>
internal static class CibDeclarations
{
    private static PcsCommand ElementDescription => new("cib element description", "ID [TEXT]", CibCommands.Description)
    {
        Summary = "Show or set the description of an element",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            ID names an element of the configuration, such as a resource or an alert. Without TEXT, the command prints
            the description. An empty TEXT removes it.
            """,
        Options = [DryRun],
        Examples = [new("cib element description web \"The shop's web server\"")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() => [ElementDescription];
}
