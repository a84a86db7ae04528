using Mainstay.Cli.Commands.Pcs.Hosts;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>The table of the pcsd commands.</summary>
internal static class PcsdDeclarations
{
    /// <summary>The commands of the group.</summary>
    public static PcsCommand[] All() =>
    [
        new("pcsd status", "[NODE...]", "", NodeAgentCommands.Status),
        new("pcsd certkey", "CERTIFICATE KEY", "", NodeAgentCommands.ReplaceCertificate),
        new("pcsd sync-certificates", "", "", NodeAgentCommands.ShareCertificate),
        new("pcsd deauth", "[TOKEN...]", "", NodeAgentCommands.Revoke),
        new("pcsd accept-token|accept_token", "FILE", "", NodeAgentCommands.Accept),
    ];
}
