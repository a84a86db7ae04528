using Mainstay.Cli.Commands.Pcs.Cluster;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>Encrypted backups of a whole cluster.</summary>
internal static class BackupDeclarations
{
    private static PcsCommand Create => new(
        "backup create", "FILE [passphrase-file=PATH] [include=PATH]... [--overwrite]", BackupCommands.Create)
    {
        Summary = "Save what the cluster keeps on all its nodes in one encrypted file",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Files = FileUse.Always,
        Description = """
            Saves the configuration, keys, secrets, settings, API tokens and your own agents. Each `include=` adds a
            file or a folder from all nodes. The backup holds no data of your services.

            Without `passphrase-file=`, the command reads the passphrase from the terminal or from a pipe. Nobody can
            open the backup without it. The command is refused while a commit-confirm change waits for its confirmation.
            """,
        Options =
        [
            Flag("overwrite", "Replace FILE if it exists."),
            Flag("skip-offline", "Leave out the nodes that do not answer. A restore gives them this node's files."),
            Flag("force", "Save the configuration of a node that is stopped or has no quorum."),
        ],
        Examples = [new("backup create /root/shop.backup passphrase-file=/root/passphrase include=/etc/nginx")],
    };

    private static PcsCommand Verify => new(
        "backup verify", "FILE [passphrase-file=PATH] [--full]", BackupCommands.Verify)
    {
        Summary = "Check a backup, and list what it contains",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.Reads,
        Files = FileUse.Always,
        Description = "Decrypts the backup in memory. It needs no cluster, changes nothing and prints no secret.",
        Options = [Flag("full", "List every file.")],
        Examples = [new("backup verify /root/shop.backup --full")],
    };

    private static PcsCommand Restore => new(
        "backup restore", "FILE [passphrase-file=PATH] [--start] [--yes]", BackupCommands.Restore)
    {
        Summary = "Restore a whole cluster on fresh or stopped hosts",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Files = FileUse.Always,
        Description = """
            Run it on one of the nodes, after you have introduced the others with `host invite`. The hosts need the
            names and addresses of the old ones. All must answer, and none may run a cluster. An old host that still
            runs elsewhere can destroy shared data, so switch it off first.

            Replaced files are kept in /var/lib/mainstay. If the command is interrupted, run it again.
            """,
        Options =
        [
            Flag("start", "Start the cluster, wait for its services and check its health."),
            WaitFor("With --start, wait at most this long for nodes and services. The default limit is 15 minutes."),
            Flag("force", "Go on although a check has failed, if its message offers that. Read the message first."),
            Yes,
        ],
        Examples = [new("backup restore /root/shop.backup --start")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() => [Create, Verify, Restore];
}
