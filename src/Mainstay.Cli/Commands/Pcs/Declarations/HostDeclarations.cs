using Mainstay.Cli.Commands.Pcs.Hosts;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>Introducing hosts to each other.</summary>
internal static class HostDeclarations
{
    private static PcsCommand Auth => new(
        "host auth",
        "(NODE [addr=ADDRESS[:PORT]] [fingerprint=SHA256])... [-u USER] [-p PASSWORD | --token FILE]",
        HostCommands.Authenticate)
    {
        Summary = "Log in at other hosts with a password",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Files = FileUse.WithToken,
        Description = """
            Gets a token from the node agent of each host, and stores it with the host's certificate. The user must be
            in the group haclient there; usually it is hacluster. The other members of this cluster get the tokens too.

            The first contact trusts any certificate, unless you give `fingerprint=`. `host fingerprint` prints it on
            the other host. `host invite` introduces hosts without a password.
            """,
        Options =
        [
            User,
            Password,
            Token,
            Flag("force", "Accept a certificate that has changed. Under the name pcs, the command always does."),
        ],
        Examples = [new("host auth node2 node3 -u hacluster")],
    };

    private static PcsCommand Deauth => new("host deauth", "[NODE...]", HostCommands.Forget)
    {
        Summary = "Forget other hosts",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Deletes the tokens and certificates of the named hosts, here and on the other members. Without names, it
            forgets all hosts. The tokens stay valid on the hosts that issued them; `pcsd deauth` there revokes them.
            """,
        Examples = [new("host deauth node4")],
    };

    private static PcsCommand Invite => new("host invite", "[addr=ADDRESS] [lifetime=TIME]", HostCommands.Invite)
    {
        Summary = "Invite another host, without a password",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Starts the node agent and prints a `host join` command to type on the other host. Each of the two can then
            administer the other as root, so keep the line secret. It works once, within 15 minutes or `lifetime` (at
            most 24h). `addr` is the address at which the other host reaches this one.
            """,
        Examples = [new("host invite lifetime=1h")],
    };

    private static PcsCommand Join => new(
        "host join",
        "NODE [addr=ADDRESS[:PORT]] invitation=SECRET fingerprint=SHA256",
        HostCommands.Join)
    {
        Summary = "Accept the invitation of another host",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Type the line that `host invite` printed on the other host. The command checks that host's certificate
            against the fingerprint and starts the node agent here. Each of the two hosts can then administer the other
            as root.
            """,
        Examples = [new("host join node1 invitation=SECRET fingerprint=SHA256")],
    };

    private static PcsCommand Fingerprint => new("host fingerprint", "", HostCommands.PrintFingerprint)
    {
        Summary = "Print the fingerprint of this host's certificate",
        Permission = CommandPermission.Read,
        Effect = CommandEffect.Reads,
        Description = """
            Compare it with the fingerprint that `host auth` or a browser shows. Clients of the API take it in
            `MAINSTAY_FINGERPRINT`.
            """,
        Examples = [new("host fingerprint")],
    };

    private static PcsCommand List => new("host list", "", HostCommands.ListKnown)
    {
        Summary = "List the hosts that this one knows",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.Reads,
        Description = """
            Prints the name, the address, the port and the certificate fingerprint of each host. It does not contact
            them; `pcsd status` does.
            """,
        Examples = [new("host list")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() => [Auth, Deauth, Invite, Join, Fingerprint, List, SyncDeclarations.Serve];
}
