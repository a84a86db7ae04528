using Mainstay.Api;
using Mainstay.Cib.Secrets;
using Mainstay.Cli.Commands.Explain;
using Mainstay.Cli.Commands.Explain.Resilience;
using Mainstay.Cli.Commands.Pcs;
using Mainstay.Cli.Commands.Pcs.Declarations;
using Mainstay.Cli.Commands.Pcs.OldForms;
using Mainstay.Cli.Commands.Programs;
using Mainstay.Cli.Text.Manual;
using Mainstay.Cli.Tools.Declarations;
using Mainstay.Operations.Changes;

namespace Mainstay.Cli.Api;

/// <summary>The commands that the API offers. Their declarations say which these are, and what each needs.</summary>
internal static class CommandCatalog
{
    /// <summary>All commands that the API offers.</summary>
    public static IReadOnlyList<CommandView> All => field ??=
    [
        .. PcsCommandTable.Topics.SelectMany(topic => topic.Commands())
            .Concat(ProgramTable.All)
            .Where(IsOffered)
            .Select(Describe),
    ];

    /// <summary>Whether a command is a tool of its own, whose arguments are passed as they are.</summary>
    public static bool IsNative(string command) => FindProgram(command) is not null;

    /// <summary>Whether a command is one of Mainstay's own tools that ask the scheduler.</summary>
    public static bool IsPlanner(string command) => FindProgram(command) is OwnCommand;

    /// <summary>Whether <c>explain</c> or <c>check</c> is asked about a file instead of the cluster.</summary>
    public static bool PlansFile(IReadOnlyList<string> words) => words.ToArray() switch
    {
        ["explain", .. var rest] => ExplainOptions.Parse(rest, out _)?.File is not null,
        ["check", _, .. var rest] => ResilienceOptions.Parse(rest, out _)?.File is not null,
        _ => false,
    };

    /// <summary>The declaration of the command that runs a step.</summary>
    public static CommandDeclaration DeclarationOf(CheckedStep step) =>
        Find([.. step.Name.Split(' '), .. step.Arguments]) ?? throw Unknown(step.Name);

    /// <summary>
    /// The command that the tool would find for a step's words, and the step in that spelling. The scope is that of
    /// the command that really runs: an argument may be a further word of a longer command, and an old form of pcs may
    /// stand for another command.
    /// </summary>
    public static CheckedStep Resolve(ChangeStep step)
    {
        var name = step.Command.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        List<string> words = [.. name, .. step.Arguments ?? []];
        var options = step.Options ?? new Dictionary<string, string>(StringComparer.Ordinal);
        if (words.Concat(options.Values).Any(word => word is null || word.Contains('\0', StringComparison.Ordinal)))
        {
            throw new ApiException(
                ApiCodes.InvalidRequest, Message.Of("step-has-nul", "arguments and options must be strings without NUL characters"));
        }

        // An old form that runs as it was typed gets its notice from the tool.
        var today = Rewritten(words, options).IsRewritten ? OldSyntax.Translate(words, options) : null;
        words = today?.Words ?? words;
        var declaration = Find(words);
        if (declaration is null || !IsOffered(declaration)) throw Unknown(step.Command);
        if (PlansFile(words))
        {
            var message = Message.Of("step-takes-no-file", $"'{declaration.Name:command}' takes no file here");
            throw new ApiException([ApiReport.Of("error", "option-unknown", message).WithParameter("option", "file")]);
        }

        var arguments = words[declaration.Pattern.Length..];
        Report[] notices = today?.Notice is { } notice ? [notice] : [];
        var resolved = new CheckedStep(Describe(declaration), declaration.Effect, arguments, today?.Options ?? options)
        {
            Hints = [.. notices, .. PastedCharacters.Find(arguments)],
            IsGroupWithOperands = declaration is PcsCommand { Pattern.Length: 1 } && arguments.Count > 0,
            HasMask = arguments.Exists(word => word.Contains(SecretMask.Mask, StringComparison.Ordinal)),
            IsQuery = declaration.Effect == CommandEffect.Reads || NativeQueries.IsQuery(declaration.Name, arguments),
            HasRequest = declaration is PcsCommand { Handler: not null },
        };
        CheckOptions(resolved);

        // The tool rewrites the line once more when it runs. That must not lead to a command with another scope.
        var again = Rewritten([.. resolved.Name.Split(' '), .. arguments], resolved.Options);
        if (again.IsRewritten && PcsCommandTable.Find(again.Words)?.Name != resolved.Name) throw Unknown(step.Command);
        return resolved;
    }

    /// <summary>A command as <c>GET /commands</c> shows it.</summary>
    public static CommandView Describe(CommandDeclaration command)
    {
        // A preview runs edits on a draft without asking for the scope 'hosts', so such a command is no edit here.
        var isEdit = command is PcsCommand { IsEdit: true, Permission: not CommandPermission.Hosts };
        var paragraphs = Paragraph.Parse(command.Description).Select(paragraph => paragraph.Text);
        return new CommandView(command.Name, command.Usage, OptionsOf(command), ScopeOf(command.Permission), isEdit)
        {
            Summary = command.Summary,
            Description = string.Join("\n\n", paragraphs),
            Examples = [.. command.Examples.Select(example => command.Prefix("mainstay") + example.Line)],
        };
    }

    private static bool IsOffered(CommandDeclaration command) => command.Permission != CommandPermission.LocalOnly;

    private static PcsOptions Rewritten(IEnumerable<string> words, IReadOnlyDictionary<string, string> options)
    {
        var line = new PcsOptions(words, options);
        OldSyntax.Rewrite(line);
        return line;
    }

    private static CommandDeclaration? Find(List<string> words) =>
        PcsCommandTable.Find(words) ?? FindProgram(words.FirstOrDefault());

    private static CommandDeclaration? FindProgram(string? name) =>
        ProgramTable.All.FirstOrDefault(command => command.Name == name && IsOffered(command));

    private static ApiException Unknown(string command)
    {
        var hint = Suggestion.For(command, All.Select(offered => offered.Command));
        return new ApiException("command-unknown", Message.Of(
            "step-command-unknown", $"the API has no command '{command:command}'{hint:hint}; /commands lists all"));
    }

    private static void CheckOptions(CheckedStep step)
    {
        var known = step.Command.Options;
        if (step.Options.Keys.Except(known, StringComparer.Ordinal).FirstOrDefault() is not { } other) return;
        throw new ApiException("option-unknown", Message.Of(
            "step-option-unknown",
            $"'{step.Name:command}' has no option '{other:option}' here: it has {string.Join(", ", known):options}"));
    }

    // The other tools read their options from their arguments.
    private static List<string> OptionsOf(CommandDeclaration command)
    {
        if (command is not PcsCommand) return [];
        var offered = command.Options.Concat(CommonOptions.Everywhere).Where(option => option.Access switch
        {
            OptionAccess.LikeCommand => true,
            OptionAccess.HostsPermission => command.Permission == CommandPermission.Hosts,
            _ => false,
        });
        return [.. offered.Select(option => option.Name).Distinct(StringComparer.Ordinal)];
    }

    private static string ScopeOf(CommandPermission permission) => permission switch
    {
        CommandPermission.Read => ApiScopes.Read,
        CommandPermission.Operate => ApiScopes.Operate,
        CommandPermission.Configure => ApiScopes.Configure,
        CommandPermission.Fence => ApiScopes.Fence,
        CommandPermission.Hosts => ApiScopes.Hosts,
        _ => throw new ArgumentOutOfRangeException(nameof(permission), permission, "The API has no such scope."),
    };
}
