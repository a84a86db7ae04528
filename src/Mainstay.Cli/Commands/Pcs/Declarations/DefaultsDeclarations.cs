using Mainstay.Cli.Commands.Pcs.Resources;
using Mainstay.Cli.Tools.Declarations;
using static Mainstay.Cli.Commands.Pcs.Declarations.CommonOptions;
using static Mainstay.Cli.Tools.Declarations.CommandOption;

namespace Mainstay.Cli.Commands.Pcs.Declarations;

/// <summary>The commands for one section of defaults. Both sections are found under two first words.</summary>
/// <param name="words">The words that all the commands begin with.</param>
/// <param name="kind">The section.</param>
internal sealed class DefaultsDeclarations(string words, DefaultsDeclarations.Kind kind)
{
    private static readonly Kind s_resources = new(
        "rsc_defaults",
        "resources",
        "A default is a meta attribute for every resource and fence device that does not set it itself.",
        "resource-stickiness=100",
        "resource ::IPaddr2");

    private static readonly Kind s_operations = new(
        "op_defaults",
        "operations",
        "A default applies to every operation, of resources and of fence devices, that does not set the option itself.",
        "timeout=60s",
        "op monitor");

    private static IReadOnlyList<CommandOption> ListOptions =>
    [
        Flag("all", "Also list the sets whose rules have expired."),
        Flag("no-expire-check", "List all sets, and do not evaluate their rules."),
        Flag("full", "Show the ids of the values and rules."),
        OutputFormat,
    ];

    private PcsCommand Default => new(
        words,
        "[config | NAME=VALUE...]",
        (session, args) => DefaultsCommands.ConfigOrUpdate(session, args, kind.Section))
    {
        Summary = $"Show or set the defaults of {kind.Subject}",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        ListsWithoutArguments = true,
        Description = $"This is the short form of `{words} config`, or with NAME=VALUE of `{words} update`.",
        Options = [.. ListOptions, DryRun],
        Examples = [new(words)],
    };

    private PcsCommand Config => new(
        words + " config", "[--full]", (session, args) => DefaultsCommands.Config(session, args, kind.Section))
    {
        Summary = $"Show the defaults of {kind.Subject}",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.Reads,
        Description = $"{kind.Meaning} The command shows each set of defaults with its id and its rule.",
        Options = ListOptions,
        Examples = [new(words + " config")],
    };

    private PcsCommand Update => new(
        words + " update", "NAME=VALUE...", (session, args) => DefaultsCommands.Update(session, args, kind.Section))
    {
        Summary = $"Set defaults of {kind.Subject}",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = $"""
            {kind.Meaning} An empty value removes a default. If there are several sets of defaults, use
            `{words} set update` instead.
            """,
        Options = [DryRun],
        Examples = [new($"{words} update {kind.Setting}")],
    };

    private PcsCommand SetCreate => new(
        words + " set create",
        "[OPTION=VALUE...] [meta NAME=VALUE...] [rule EXPRESSION]",
        (session, args) => DefaultsCommands.Create(session, args, kind.Section))
    {
        Summary = $"Create a set of defaults for some {kind.Subject}",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = """
            The set applies where its rule holds. A rule can name an agent (`resource STANDARD:PROVIDER:TYPE`, where
            a part may be empty) or dates. For operations, it can also name an action (`op NAME`). The options are
            `id` and `score`. If several sets have a value, the one with the highest score wins.
            """,
        Options = [DryRun],
        Examples = [new($"{words} set create id=special score=10 meta {kind.Setting} rule \"{kind.Rule}\"")],
    };

    private PcsCommand SetUpdate => new(
        words + " set update",
        "SETID [meta NAME=VALUE...]",
        (session, args) => DefaultsCommands.UpdateSet(session, args, kind.Section))
    {
        Summary = $"Change a set of defaults for {kind.Subject}",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = $"`{words} config` shows the ids of the sets. An empty value removes a default. The rule stays.",
        Options = [DryRun],
        Examples = [new($"{words} set update {kind.Section}-meta_attributes meta {kind.Setting}")],
    };

    private PcsCommand SetDelete => new(
        words + " set delete|remove",
        "SETID...",
        (session, args) => DefaultsCommands.Delete(session, args, kind.Section))
    {
        Summary = $"Delete sets of defaults for {kind.Subject}",
        Permission = CommandPermission.Configure,
        Effect = CommandEffect.EditsConfiguration,
        Description = $"Deletes the sets with their values and rules. `{words} config` shows their ids.",
        Options = [DryRun],
        Examples = [new($"{words} set delete {kind.Section}-meta_attributes")],
    };

    /// <summary>The commands under <c>resource defaults</c> and <c>resource op defaults</c>.</summary>
    public static PcsCommand[] OfResources() => Under("resource");

    /// <summary>The same commands under <c>stonith</c>.</summary>
    public static PcsCommand[] OfFenceDevices() => Under("stonith");

    private static PcsCommand[] Under(string group) =>
    [
        .. new DefaultsDeclarations(group + " defaults", s_resources).All(),
        .. new DefaultsDeclarations(group + " op defaults", s_operations).All(),
    ];

    private PcsCommand[] All() => [Default, Config, Update, SetCreate, SetUpdate, SetDelete];

    /// <summary>What tells the two sections apart.</summary>
    /// <param name="Section">The element in the CIB.</param>
    /// <param name="Subject">What the defaults are for.</param>
    /// <param name="Meaning">A sentence about where they apply.</param>
    /// <param name="Setting">A default for the examples.</param>
    /// <param name="Rule">A rule for the examples.</param>
    internal sealed record Kind(string Section, string Subject, string Meaning, string Setting, string Rule);
}
