using Mainstay.Cli.Tools.Declarations;

namespace Mainstay.Cli.Text.Manual;

/// <summary>What help, a man page and the command reference say about one command.</summary>
/// <param name="Title">The command's words.</param>
/// <param name="Synopsis">The program, the words and the arguments.</param>
/// <param name="Summary">One line, without a full stop.</param>
/// <param name="Description">The paragraphs after the summary.</param>
internal sealed record ManualEntry(string Title, string Synopsis, string Summary, IReadOnlyList<Paragraph> Description)
{
    /// <summary>The options.</summary>
    public IReadOnlyList<CommandOption> Options { get; init; } = [];

    /// <summary>The lines of the examples, as a shell takes them.</summary>
    public IReadOnlyList<string> Examples { get; init; } = [];

    /// <summary>What the command changes, and who may run it through the API.</summary>
    public string? Access { get; init; }

    /// <summary>Whether the reference shows the command as an item of a list, without a heading.</summary>
    public bool IsBrief { get; init; }

    /// <summary>What a tool prints about its own options.</summary>
    public string? OwnHelp { get; init; }

    /// <summary>The entry of a declared command.</summary>
    /// <param name="program">The name under which the executable is called.</param>
    /// <param name="command">The declaration.</param>
    public static ManualEntry Of(string program, CommandDeclaration command) =>
        new(command.Name, SynopsisOf(program, command), command.Summary, Paragraph.Parse(command.Description))
        {
            Options = command.Options,
            Examples = [.. command.Examples.SelectMany(example => Lines(command.Prefix(program), example))],
            Access = $"{EffectText(command.Effect)} {PermissionText(command.Permission)}",
        };

    /// <summary>The usage line of a declared command.</summary>
    public static string SynopsisOf(string program, CommandDeclaration command) =>
        $"{command.Prefix(program)}{command.Words} {command.Usage}".TrimEnd();

    private static IEnumerable<string> Lines(string prefix, CommandExample example)
    {
        if (example.Purpose is not null) yield return "# " + example.Purpose;
        yield return prefix + example.Line;
    }

    private static string EffectText(CommandEffect effect) => effect switch
    {
        CommandEffect.Reads or CommandEffect.TestsFenceDevice => "The command changes nothing in the cluster.",
        CommandEffect.EditsConfiguration => "The command can edit the configuration.",
        CommandEffect.DeletesResources => "The command stops resources and edits the configuration.",
        CommandEffect.MovesResources or CommandEffect.MovesOneResource =>
            "The command acts on the running cluster through its configuration.",
        CommandEffect.ReplacesConfiguration => "The command can overwrite the configuration.",
        CommandEffect.ActsOnCluster or CommandEffect.RestartsResource or CommandEffect.ClearsFailures
            or CommandEffect.FencesNode or CommandEffect.ConfirmsFencing
            or CommandEffect.StartsNodes or CommandEffect.StopsNodes => "The command can act on the running cluster.",
        CommandEffect.ChangesHosts or CommandEffect.ChangesNodeList or CommandEffect.RunsDrill or CommandEffect.CreatesCluster =>
            "The command can change files or services of hosts.",
        _ => throw new ArgumentOutOfRangeException(nameof(effect)),
    };

    private static string PermissionText(CommandPermission permission) => permission == CommandPermission.LocalOnly
        ? "It cannot be a step in the API."
        : $"In the API, it needs the scope `{permission.ToString().ToLowerInvariant()}`.";
}
