using Mainstay.Cli.Commands.Pcs.Status;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>The table of the config commands.</summary>
internal static class ConfigDeclarations
{
    /// <summary>The commands of the group.</summary>
    public static PcsCommand[] All() =>
    [
        new("config", "[show] [--show-as pcs|crm]", "show-secrets show-as", ConfigCommands.Show, IsGroup: true),
        new("config show", "[--show-as pcs|crm]", "show-secrets show-as", ConfigCommands.Show),
        new("config backup", "[FILE]", "", ConfigArchives.Backup),
        new("config restore", "[--local] [FILE]", "local", ConfigArchives.Restore),
        new("config checkpoint", "[list]", "", ConfigCheckpoints.List, IsGroup: true),
        new("config checkpoint list", "", "", ConfigCheckpoints.List),
        new("config checkpoint view", "NUMBER", "", ConfigCheckpoints.View),
        new("config checkpoint diff", "NUMBER|live NUMBER|live", "", ConfigCheckpoints.Compare),
        new("config checkpoint restore", "NUMBER", "wait dry-run", ConfigCheckpoints.Restore),
    ];
}
