using Mainstay.Cli.Commands.Pcs.Hosts;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>The table of the client commands.</summary>
internal static class ClientDeclarations
{
    /// <summary>The commands of the group.</summary>
    public static PcsCommand[] All() => [new("client local-auth", "[PORT] [-u USER] [-p PASSWORD]", "u p", CommandRelay.LogIn)];
}
