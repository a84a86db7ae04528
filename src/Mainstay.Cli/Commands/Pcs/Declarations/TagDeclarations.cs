using Mainstay.Cli.Commands.Pcs.Tags;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>The table of the tag commands.</summary>
internal static class TagDeclarations
{
    /// <summary>The commands of the group.</summary>
    public static PcsCommand[] All() =>
    [
        new("tag", "[config]", "output-format", TagCommands.Config, IsGroup: true),
        new("tag config", "[TAG...] [--output-format text|cmd|json]", "output-format", TagCommands.Config),
        new("tag create", "TAG ID...", "dry-run", TagCommands.Create),
        new("tag delete|remove", "TAG...", "dry-run", TagCommands.Delete),
        new("tag update", "TAG [add ID... [--before ID | --after ID]] [remove ID...]", "before after dry-run", TagCommands.Update),
    ];
}
