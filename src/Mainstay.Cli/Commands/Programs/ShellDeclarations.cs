using Mainstay.Cli.Tools.Declarations;

namespace Mainstay.Cli.Commands.Programs;

/// <summary>The crm shell.</summary>
internal static class ShellDeclarations
{
    private static NativeCommand Crm => new("crm")
    {
        Summary = "Configure and run the cluster with the commands of crmsh",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ActsOnCluster,
        Description = """
            Takes a command on its command line, from a file, or at its own prompt. The commands are arranged in levels,
            such as `configure` and `resource`. At the prompt, changes in `configure` take effect when you type
            `commit`.
            """,
        Examples = [new("crm configure show")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static NativeCommand[] All() => [Crm];
}
