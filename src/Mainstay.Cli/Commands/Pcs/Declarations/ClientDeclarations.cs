using Mainstay.Cli.Commands.Pcs.Hosts;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>Commands as another user than root.</summary>
internal static class ClientDeclarations
{
    private static PcsCommand LocalAuth => new(
        "client local-auth",
        "[PORT] [-u USER] [-p PASSWORD]",
        CommandRelay.LogIn)
    {
        Summary = "Log in at this host's node agent as a user other than root",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Stores a token in `~/.pcs`. The node agent then runs some commands that need root for you, such as `cluster
            start` and `cluster stop`, as far as your permissions allow. The user must be in the group haclient. PORT is
            the agent's port; the default is 2224.
            """,
        Options = [User, Password],
        Examples = [new("client local-auth -u ann")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() => [LocalAuth];
}
