using Mainstay.Cli.Commands.Pcs.Guided;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>The commands for the files of a service.</summary>
internal static class SyncDeclarations
{
    public static CommandOption[] FileOptions =>
    [
        Valued("file", "PATH", "A further file or folder of the service. Give the option once for each."),
        Valued("node-file", "PATH", "A file or folder that differs on each node. It is neither compared nor copied."),
    ];

    public static PcsCommand Serve => new("host files", "read|change", SyncCommands.Serve)
    {
        Summary = "Answer another node about the files of services",
        Permission = CommandPermission.LocalOnly,
        Effect = CommandEffect.Reads,
        Description = """
            The node agent runs this command for `health` and `sync`. It reads the request from its input. The request
            and the answer are JSON that is internal to Mainstay. They can hold private keys, so do not pass them on.
            """,
        Examples = [new("host files read")],
    };

    private static PcsCommand Sync => new("sync", "SERVICE", SyncCommands.Sync)
    {
        Summary = "Make the files of a service equal on all nodes",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Description = """
            Run this after you have edited a configuration file or renewed a certificate. The command shows the
            differences, lets the server test the new files, and reloads the service. It then copies the files to the other
            nodes, with their owners, modes, ACLs and labels. It also removes the files that the source no longer has.
            A service that cannot reload, or whose unit has changed, is restarted.

            The source is the node on which the files have changed. If that is unclear, the command asks, or needs --from.
            Each node gets all changes or none. A node that is offline catches up when it returns.
            """,
        Options =
        [
            Valued("from", "NODE", "The node whose files all nodes get."),
            Flag("list", "Print the service's files and data folders, and change nothing."),
            Flag("rollback", "Give each node the files that it had before the last sync."),
            .. FileOptions,
            Valued("forget", "PATH", "Withdraw an earlier --file or --node-file."),
            Flag("no-reload", "Neither reload nor restart the service."),
            Flag("restart", "Restart the service, for a setting that a reload does not apply."),
            Flag("force", "Leave out the server's test of the files."),
            Flag("catch-up", "Only give this node the syncs that it has missed. The daemons do that by themselves."),
            Flag("local", "With --catch-up: only undo a change that was cut off on this node."),
            Flag("preview", "Show the plan, and change nothing."),
            Flag("yes", "Carry the plan out, and ask no questions."),
        ],
        Examples = [new("sync nginx")],
    };

    public static PcsCommand[] All() => [Sync];
}
