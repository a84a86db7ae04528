using Mainstay.Cli.Commands.Pcs.Properties;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>The table of the property commands.</summary>
internal static class PropertyDeclarations
{
    /// <summary>The commands of the group.</summary>
    public static PcsCommand[] All() =>
    [
        new("property", "[config]", "all defaults output-format", PropertyCommands.Config, IsGroup: true),
        new("property show", "[NAME...]", "", PropertyCommands.ShowAsBefore),
        new("property config", "[NAME...] [--all | --defaults] [--output-format text|cmd|json]", "all defaults output-format", PropertyCommands.Config),
        new("property defaults", "[NAME...]", "", PropertyCommands.Defaults),
        new("property describe", "[NAME...]", "output-format", PropertyCommands.Describe),
        new("property set", "NAME=VALUE... [--force]", "dry-run wait", PropertyCommands.Set),
        new("property unset", "NAME... [--force]", "dry-run wait", PropertyCommands.Unset),
    ];
}
