using System.Xml.Linq;
using Mainstay.Cli.Commands.Crm.Interactive;
using Mainstay.Cli.Commands.Pcs;
using Mainstay.Cli.Commands.Pcs.Declarations;
using Mainstay.Cli.Commands.Programs;
using Mainstay.Cli.Tools.Declarations;
using Mainstay.Operations.Local;

namespace Mainstay.Cli;

/// <summary><c>completion bash</c> prints the shell's script; <c>completion words|options ...</c> answers it.</summary>
internal sealed class CompletionTool : ITool
{
    /// <summary>The shell's part: asks for the words that may follow.</summary>
    public const string BashScript = """
        # bash completion for mainstay, pcs and crm; made by 'mainstay completion bash'
        _mainstay() {
            local IFS=$'\n' kind=words
            [[ ${COMP_WORDS[COMP_CWORD]} != -* ]] || kind=options
            local words=$(mainstay completion "$kind" "${COMP_WORDS[@]:1:COMP_CWORD-1}" 2>/dev/null)
            COMPREPLY=($(compgen -W "$words" -- "${COMP_WORDS[COMP_CWORD]}"))
        }
        complete -F _mainstay mainstay pcs

        # Words of crm have colons and equals signs, at which bash cuts them.
        _mainstay_crm() {
            local words begun= IFS=$' \t'
            read -ra words <<<"${COMP_LINE:0:COMP_POINT}"
            [[ ${COMP_LINE:COMP_POINT-1:1} = ' ' ]] || { begun=${words[-1]}; unset 'words[-1]'; }
            local word head=${begun%"${begun##*[:=]}"}
            COMPREPLY=()
            while IFS= read -r word; do
                [[ $word = "$begun"* ]] && COMPREPLY+=("${word#"$head"}")
            done < <(mainstay completion words crm "${words[@]:1}" 2>/dev/null)
            [[ ${COMPREPLY[0]} != *[:=] ]] || compopt -o nospace 2>/dev/null
            return 0
        }
        complete -o default -F _mainstay_crm crm
        """;

    /// <inheritdoc/>
    public int Run(ToolContext context, IReadOnlyList<string> args)
    {
        switch (args)
        {
            case ["bash"]:
                context.Out.WriteLine(BashScript);
                return 0;
            case ["words", ..]:
                context.Out.Write(string.Concat(Words(context, [.. args.Skip(1)]).Select(w => w + "\n")));
                return 0;
            case ["options", ..]:
                context.Out.Write(string.Concat(Options([.. args.Skip(1)]).Select(option => option + "\n")));
                return 0;
            default:
                context.Error.WriteLine("Usage: mainstay completion bash");
                return 1;
        }
    }

    /// <summary>The words that may follow, sorted: sub-commands, or else resources and nodes.</summary>
    internal static IEnumerable<string> Words(ToolContext context, IReadOnlyList<string> given)
    {
        if (given is ["crm", ..]) return Completion.ForShell(context, [.. given.Skip(1)]);
        var words = WithoutOptions(given);
        if (words.Count == 0)
        {
            return PcsCommandTable.GroupNames.Concat(ToolRegistry.Words.Select(w => w.Word)).Order(StringComparer.Ordinal);
        }

        if (words[0] == "explain")
        {
            return ExplainWords(context, words);
        }

        if (words is ["logs"]) return ResourceNames(context).Order(StringComparer.Ordinal);
        var group = Group(words[0]);
        var next = group.Where(command => command.Pattern.Length > words.Count && command.BeginsWith(words))
            .SelectMany(command => command.Pattern[words.Count])
            .Distinct(StringComparer.Ordinal)
            .Order(StringComparer.Ordinal)
            .ToList();
        return next.Count == 0 && group is [PcsCommand, ..] ? Names(context) : next;
    }

    /// <summary>The options of the command that the words name, sorted.</summary>
    internal static IEnumerable<string> Options(IReadOnlyList<string> given)
    {
        var words = WithoutOptions(given);
        var group = words is [var first, ..] ? Group(first) : [];
        var command = group.Where(candidate => candidate.Matches(words)).MaxBy(candidate => candidate.Pattern.Length);
        var common = words.Count == 0 || group is [PcsCommand, ..] ? CommonOptions.Everywhere : [];
        return common.Concat(command?.AcceptedOptions ?? [])
            .SelectMany(option => option.Spellings)
            .Append("--help")
            .Distinct(StringComparer.Ordinal)
            .Order(StringComparer.Ordinal);
    }

    private static IReadOnlyList<CommandDeclaration> Group(string word) =>
        PcsCommandTable.Group(word) ?? ProgramTable.Group(word);

    // Bash cuts --name=value into three words.
    private static List<string> WithoutOptions(IReadOnlyList<string> given)
    {
        var valued = CommonOptions.Everywhere.Where(option => option.Argument is not null)
            .Select(option => option.Dashed)
            .Append("=")
            .ToList();
        bool IsValue(int index) => index > 0 && valued.Contains(given[index - 1]);
        return [.. given.Where((word, index) => !word.StartsWith('-') && word != "=" && !IsValue(index))];
    }

    private static IEnumerable<string> ExplainWords(ToolContext context, List<string> words) => words switch
    {
        ["explain"] => ResourceNames(context).Concat(["action", "node"]).Order(StringComparer.Ordinal),
        ["explain", "node"] or [.., "on"] => NodeNames(context).Order(StringComparer.Ordinal),
        ["explain", "action"] => [],
        ["explain", _] => ["on"],
        _ => [],
    };

    private static IEnumerable<string> Names(ToolContext context) =>
        ResourceNames(context).Concat(NodeNames(context)).Order(StringComparer.Ordinal);

    private static IEnumerable<string> ResourceNames(ToolContext context) => Read(context, CibTree.Resources, r => r.Id() ?? "");

    private static IEnumerable<string> NodeNames(ToolContext context) => Read(context, CibTree.Nodes, n => n.Text("uname") ?? "");

    private static IEnumerable<string> Read(
        ToolContext context, Func<XDocument, IEnumerable<XElement>> elements, Func<XElement, string> name)
    {
        try
        {
            return [.. elements(CibSource.Of(context).Read()).Select(name)];
        }
        catch (CommandFailure)
        {
            return [];
        }
    }
}
