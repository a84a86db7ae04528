using Mainstay.Cli.Commands.Pcs.Status;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>The whole configuration, backups and checkpoints.</summary>
internal static class ConfigDeclarations
{
    private static PcsCommand Default => new("config", "[show] [--show-as pcs|crm]", ConfigCommands.Show)
    {
        Summary = "Show the whole configuration",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        IsGroup = true,
        Description = """
            This is the short form of `config show`. Shows the nodes, resources, fence devices, constraints, alerts,
            defaults, properties, tags and quorum options.
            """,
        Options = [ShowSecrets, ShowAs],
        Examples = [new("config")],
    };

    private static PcsCommand Show => new("config show", "[--show-as pcs|crm]", ConfigCommands.Show)
    {
        Summary = "Show the whole configuration",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        Description = """
            Shows the nodes, resources, fence devices, constraints, alerts, defaults, properties, tags and quorum
            options.
            """,
        Options = [ShowSecrets, ShowAs],
        Examples =
        [
            new("config show"),
            new("config show --show-as pcs", "Print the commands that create this configuration"),
        ],
    };

    private static PcsCommand Backup => new("config backup", "[FILE]", ConfigArchives.Backup)
    {
        Summary = "Save the cluster's configuration in an archive",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.Reads,
        Files = FileUse.Always,
        Description = """
            For a backup, use `mainstay backup create`. This command is for scripts that need the older archive.

            Packs the CIB, corosync.conf and the keys of this node into FILE, and adds `.tar.bz2` to the name if it is
            missing. Without FILE, the archive goes to standard output. It holds keys and passwords, so protect it. It
            holds no data of your services.

            The archive lacks the values of `cibsecret`, the certificate of a quorum device, watchdog settings, API
            tokens, your own agents and the start at boot. `backup create` saves these too, and encrypts them.
            """,
        Options = [Flag("force", "Replace FILE if it exists.")],
        Examples = [new("config backup /root/shop")],
    };

    private static PcsCommand Restore => new("config restore", "[--local] [FILE]", ConfigArchives.Restore)
    {
        Summary = "Restore the cluster's configuration from an archive",
        Permission = CommandPermission.Hosts,
        Effect = CommandEffect.ChangesHosts,
        Files = FileUse.Always,
        Description = """
            This command reads archives of `config backup`. For a whole backup, use `mainstay backup restore`.

            Overwrites the CIB, corosync.conf and the keys on all nodes that the archive names. All changes since the
            backup are lost. The cluster must be stopped on these nodes. Without FILE, the command reads standard input.
            """,
        Options = [Flag("local", "Restore only this host.")],
        Examples = [new("config restore /root/shop.tar.bz2")],
    };

    private static PcsCommand Checkpoint => new("config checkpoint", "[list]", ConfigCheckpoints.List)
    {
        Summary = "List earlier versions of the configuration",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        IsGroup = true,
        Description = """
            To see who changed what, use `mainstay history`.

            This is the short form of `config checkpoint list`. The manager keeps recent versions of the configuration.
            The command lists those of this node, with their numbers and times.
            """,
        Examples = [new("config checkpoint")],
    };

    private static PcsCommand CheckpointList => new("config checkpoint list", "", ConfigCheckpoints.List)
    {
        Summary = "List earlier versions of the configuration",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        Description = """
            To see who changed what, use `mainstay history`.

            The manager keeps recent versions of the configuration. The command lists those of this node, with their
            numbers and times.
            """,
        Examples = [new("config checkpoint list")],
    };

    private static PcsCommand CheckpointView => new("config checkpoint view", "NUMBER", ConfigCheckpoints.View)
    {
        Summary = "Show an earlier version of the configuration",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        Description = """
            Shows the checkpoint in the format of `config show`. The parts that come from corosync.conf are today's.
            """,
        Examples = [new("config checkpoint view 12")],
    };

    private static PcsCommand CheckpointDiff => new(
        "config checkpoint diff",
        "NUMBER|live NUMBER|live",
        ConfigCheckpoints.Compare)
    {
        Summary = "Compare two versions of the configuration",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        Description = """
            Shows what changed from the first version to the second. `live` is the present configuration.
            """,
        Examples = [new("config checkpoint diff 12 live")],
    };

    private static PcsCommand CheckpointRestore => new("config checkpoint restore", "NUMBER", ConfigCheckpoints.Restore)
    {
        Summary = "Roll the configuration back to an earlier version",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            To revert a change, use `mainstay undo`. This command also drops all later changes.

            Writes the checkpoint as a new version, and the cluster acts on it at once. Resources that were created
            since then are stopped and deleted. The list of nodes stays as it is today, but their attributes, such as
            standby, are rolled back too.
            """,
        Options = [Wait, DryRun],
        Examples = [new("config checkpoint restore 12 --dry-run", "See what would change")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() =>
    [
        Default, Show, Backup, Restore, Checkpoint, CheckpointList, CheckpointView, CheckpointDiff, CheckpointRestore,
    ];
}
