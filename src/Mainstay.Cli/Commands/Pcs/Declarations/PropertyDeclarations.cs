using Mainstay.Cli.Commands.Pcs.Properties;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>Properties of the cluster.</summary>
internal static class PropertyDeclarations
{
    private static PcsCommand Default => new("property", "[config]", PropertyCommands.Config)
    {
        Summary = "Show the cluster properties",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        IsGroup = true,
        Description = """
            This is the short form of `property config`. Shows the properties that are set, or those that you name.
            """,
        Options =
        [
            Flag("all", "Also show the defaults of the properties that are not set."),
            Flag("defaults", "Show only the defaults."),
            OutputFormat,
        ],
        Examples = [new("property")],
    };

    private static PcsCommand Config => new(
        "property config",
        "[NAME...] [--all | --defaults] [--output-format text|cmd|json]",
        PropertyCommands.Config)
    {
        Summary = "Show the cluster properties",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        Description = """
            Shows the properties that are set, or those that you name.
            """,
        Options =
        [
            Flag("all", "Also show the defaults of the properties that are not set."),
            Flag("defaults", "Show only the defaults."),
            OutputFormat,
        ],
        Examples = [new("property config --all")],
    };

    private static PcsCommand Show => new("property show", "[NAME...]", PropertyCommands.ShowAsBefore)
    {
        Summary = "Show the cluster properties in an older format",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        Description = """
            Prints `name: value`, which Puppet and Salt read. Use `property config` in new scripts.
            """,
        Examples = [new("property show")],
    };

    private static PcsCommand Defaults => new("property defaults", "[NAME...]", PropertyCommands.Defaults)
    {
        Summary = "Show the defaults of cluster properties",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        Description = """
            Shows the value that the cluster uses while a property is not set, for the named properties or for all.
            """,
        Examples = [new("property defaults no-quorum-policy")],
    };

    private static PcsCommand Describe => new("property describe", "[NAME...]", PropertyCommands.Describe)
    {
        Summary = "Show which values cluster properties take",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        Description = """
            Shows the allowed values and the default of the named properties, or of all.
            """,
        Options = [TextOrJson],
        Examples = [new("property describe no-quorum-policy")],
    };

    private static PcsCommand Set => new("property set", "NAME=VALUE... [--force]", PropertyCommands.Set)
    {
        Summary = "Set cluster properties",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            The command checks the names and the values. An empty value removes a property, so that its default applies.

            Two settings put data at risk. With `stonith-enabled=false`, the cluster starts the services of a lost node
            without making sure that the node is off. With `no-quorum-policy=ignore`, both halves of a split cluster go
            on.
            """,
        Options =
        [
            Wait,
            DryRun,
            Flag("force", "Accept an unknown name or value, or the loss of the last means of fencing."),
        ],
        Examples = [new("property set maintenance-mode=true", "Stop managing all resources, and leave them running")],
    };

    private static PcsCommand Unset => new("property unset", "NAME... [--force]", PropertyCommands.Unset)
    {
        Summary = "Reset cluster properties to their defaults",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Removes the properties from the configuration. `property defaults` shows the values that apply then.
            """,
        Options = [Wait, DryRun],
        Examples = [new("property unset maintenance-mode")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() => [Default, Config, Show, Defaults, Describe, Set, Unset];
}
