using Mainstay.Cli.Commands.Pcs.Tags;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>Tags.</summary>
internal static class TagDeclarations
{
    private static PcsCommand Default => new("tag", "[config]", TagCommands.Config)
    {
        Summary = "Show tags and their resources",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        IsGroup = true,
        Description = """
            This is the short form of `tag config`. Shows the named tags, or all.
            """,
        Options = [OutputFormat],
        Examples = [new("tag")],
    };

    private static PcsCommand Config => new(
        "tag config",
        "[TAG...] [--output-format text|cmd|json]",
        TagCommands.Config)
    {
        Summary = "Show tags and their resources",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        Description = """
            Shows the named tags, or all.
            """,
        Options = [OutputFormat],
        Examples = [new("tag config")],
    };

    private static PcsCommand Create => new("tag create", "TAG ID...", TagCommands.Create)
    {
        Summary = "Give a name to a set of resources",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            You can use the tag in constraints, and in commands such as `resource disable` and `resource status`. Unlike
            a group, a tag alone does not affect where or when its resources run.
            """,
        Options = [DryRun],
        Examples = [new("tag create shop web db-clone")],
    };

    private static PcsCommand Delete => new("tag delete|remove", "TAG...", TagCommands.Delete)
    {
        Summary = "Delete tags",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            The resources stay. The command refuses to delete a tag that a constraint names.
            """,
        Options = [DryRun],
        Examples = [new("tag delete office")],
    };

    private static PcsCommand Update => new(
        "tag update",
        "TAG [add ID... [--before ID | --after ID]] [remove ID...]",
        TagCommands.Update)
    {
        Summary = "Add resources to a tag, or remove them",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            Constraints that name the tag apply to the new members at once. At least one resource must stay in the tag.
            """,
        Options =
        [
            Valued("before", "ID", "Put the added resources before this member."),
            Valued("after", "ID", "Put the added resources after this member."),
            DryRun,
        ],
        Examples = [new("tag update office add web remove backup")],
    };

    /// <summary>The commands, in the order of the manual.</summary>
    public static PcsCommand[] All() => [Default, Config, Create, Delete, Update];
}
