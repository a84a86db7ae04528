using Mainstay.Cli.Commands.Pcs.Hosts;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>The table of the host commands.</summary>
internal static class HostDeclarations
{
    /// <summary>The commands of the group.</summary>
    public static PcsCommand[] All() =>
    [
        new("host auth", "(NODE [addr=ADDRESS[:PORT]] [fingerprint=SHA256])... [-u USER] [-p PASSWORD | --token FILE]", "u p token",
            HostCommands.Authenticate),
        new("host deauth", "[NODE...]", "", HostCommands.Forget),
        new("host invite", "[addr=ADDRESS] [lifetime=TIME]", "", HostCommands.Invite),
        new("host join", "NODE [addr=ADDRESS[:PORT]] invitation=SECRET fingerprint=SHA256", "", HostCommands.Join),
        new("host fingerprint", "", "", HostCommands.PrintFingerprint),
        new("host list", "", "", HostCommands.ListKnown),
    ];
}
