using Mainstay.Cli.Commands.Pcs.Quorum;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>This host as an arbiter.</summary>
internal static class QdeviceDeclarations
{
    private static PcsCommand SetupModelNet => new(
        "qdevice setup model net",
        "[--enable] [--start]",
        ArbiterCommands.SetUp)
    {
        Summary = "Make this host an arbiter for other clusters",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Creates the certificate authority of the arbiter. Use a host that is not a node of those clusters, and open
            TCP port 5403. Then run `quorum device add` in each cluster.
            """,
        Options =
        [
            Flag("enable", "Start the arbiter whenever this host boots."),
            Flag("start", "Start the arbiter now."),
        ],
        Examples = [new("qdevice setup model net --enable --start")],
    };

    private static PcsCommand StatusNet => new("qdevice status net", "[--full] [CLUSTER]", ArbiterCommands.Status)
    {
        Summary = "Show the arbiter on this host and its clients",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.Reads,
        Description = """
            Shows the connected nodes of CLUSTER or of all clusters, and the vote that each gets.
            """,
        Options = [Flag("full", "Show more detail.")],
        Examples = [new("qdevice status net")],
    };

    private static PcsCommand StartNet => new("qdevice start net", "", ArbiterCommands.Control)
    {
        Summary = "Start the arbiter on this host",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Run `qdevice setup model net` first. The nodes of the clusters connect by themselves.
            """,
        Examples = [new("qdevice start net")],
    };

    private static PcsCommand StopNet => new("qdevice stop net", "", ArbiterCommands.Control)
    {
        Summary = "Stop the arbiter on this host",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            The command refuses while clusters are connected. A cluster that depends on the arbiter's vote loses quorum
            and stops its services.
            """,
        Options = [Flag("force", "Stop the arbiter although clusters use it.")],
        Examples = [new("qdevice stop net")],
    };

    private static PcsCommand KillNet => new("qdevice kill net", "", ArbiterCommands.Control)
    {
        Summary = "End the arbiter on this host at once",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            The command does not check whether clusters are connected. A cluster that depends on the arbiter's vote
            loses quorum and stops its services.
            """,
        Examples = [new("qdevice kill net")],
    };

    private static PcsCommand EnableNet => new("qdevice enable net", "", ArbiterCommands.Control)
    {
        Summary = "Start the arbiter when this host boots",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            The command does not start the arbiter now.
            """,
        Examples = [new("qdevice enable net")],
    };

    private static PcsCommand DisableNet => new("qdevice disable net", "", ArbiterCommands.Control)
    {
        Summary = "Do not start the arbiter when this host boots",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            A running arbiter keeps running.
            """,
        Examples = [new("qdevice disable net")],
    };

    private static PcsCommand DestroyNet => new("qdevice destroy net", "", ArbiterCommands.Control)
    {
        Summary = "Stop the arbiter and delete its certificates",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Stops and disables the arbiter, and deletes its certificate authority and its state. Clusters that used it
            lose its vote, and need new certificates for a new arbiter. The command refuses while clusters are
            connected.
            """,
        Options = [Flag("force", "Destroy the arbiter although clusters use it.")],
        Examples = [new("qdevice destroy net")],
    };

    private static PcsCommand NetClientSetup => new("qdevice net-client setup", "", ArbiterCommands.Client)
    {
        Summary = "Create this node's certificate store for an arbiter",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Reads the certificate of the arbiter's authority, in base64, from standard input. The command is for
            automation; `quorum device add` does this step by itself.
            """,
        Examples = [new("qdevice net-client setup")],
    };

    private static PcsCommand NetClientImportCertificate => new(
        "qdevice net-client import-certificate",
        "",
        ArbiterCommands.Client)
    {
        Summary = "Install the cluster's certificate for an arbiter on this node",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Reads the certificate with its key, as PKCS #12 in base64, from standard input. The command is for
            automation; `quorum device add` does this step by itself.
            """,
        Examples = [new("qdevice net-client import-certificate")],
    };

    private static PcsCommand NetClientDestroy => new("qdevice net-client destroy", "", ArbiterCommands.Client)
    {
        Summary = "Delete this node's certificates for an arbiter",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            The node cannot connect to the arbiter with TLS afterwards. The command is for automation; `quorum device
            delete` does this step by itself.
            """,
        Examples = [new("qdevice net-client destroy")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() =>
    [
        SetupModelNet, StatusNet, StartNet, StopNet, KillNet, EnableNet, DisableNet, DestroyNet, NetClientSetup,
        NetClientImportCertificate, NetClientDestroy,
    ];
}
