using System.Reflection;
using System.Text.RegularExpressions;
using Mainstay.Cli.Commands.Crm;
using Mainstay.Cli.Commands.Crm.Levels;
using Mainstay.Cli.Commands.Pcs;
using Mainstay.Cli.Commands.Pcs.Declarations;
using Mainstay.Cli.Commands.Programs;
using Mainstay.Cli.Tests.Declarations;
using Mainstay.Cli.Tools.Declarations;
using Mainstay.CommandLine;

namespace Mainstay.Cli.Tests.Baselines;

/// <summary>The commands of mainstay, pcs, crm and the native tools, with their other names and their options.</summary>
internal static partial class CommandPromises
{
    private const BindingFlags AnyMember = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Static | BindingFlags.Instance;

    public static IEnumerable<Promise> All() =>
    [
        .. Declared.All.SelectMany(OfDeclaration),
        .. Of("mainstay (every command)", Spellings(CommonOptions.Everywhere)),
        .. Of("mainstay (parser)", ParserOptions(typeof(PcsOptions), tool: null)),
        .. RootLevel.Entry.Commands!.Value.Concat(Interpreter.Everywhere).SelectMany(command => OfCrm("crm", command)),
    ];

    private static IEnumerable<Promise> OfDeclaration(CommandDeclaration command)
    {
        var aliases = command.Pattern.SelectMany(words => words.Skip(1).Select(alias => $"{alias} for {words[0]}"));
        List<string> details = [.. aliases, .. Spellings(command.Options), .. OptionsIn(command.Usage)];
        details.AddRange(Keyword().Matches(command.Usage).Select(match => match.Value));
        if (command is not NativeCommand native) return Of($"mainstay {command.Name}", details);
        if (ToolRegistry.FindNative(native.Name) is not { } tool) return [];

        details.AddRange(ParserOptions(tool.GetType(), tool));
        if (native.HelpOption is { } help) details.AddRange(OptionsIn(Declared.Run(native.Name, [help]).Text));
        return Of(native.Name, details);
    }

    private static IEnumerable<Promise> OfCrm(string level, CrmCommand command)
    {
        var name = $"{level} {command.Name}";
        var aliases = command.Aliases.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(alias => $"{alias} for {command.Name}");
        var inner = command.Commands?.Value ?? [];
        return Of(name, [.. aliases, .. Spellings(command.Options), .. OptionsIn(command.Usage)])
            .Concat(inner.SelectMany(next => OfCrm(name, next)));
    }

    // The private tables of a parser also have the old spellings, which no help text shows.
    private static IEnumerable<string> ParserOptions(Type type, object? tool)
    {
        var tables = type.GetFields(AnyMember).Where(field => field.IsStatic).Select(field => field.GetValue(null));
        if (tool is not null) tables = tables.Append(type.GetProperty("Options", AnyMember)?.GetValue(tool));
        foreach (var option in tables.OfType<IEnumerable<Option>>().SelectMany(table => table))
        {
            if (option.Short != '\0') yield return $"-{option.Short}";
            if (option.Long.Length > 0) yield return $"--{option.Long}";
        }
    }

    private static IEnumerable<string> Spellings(IEnumerable<CommandOption> options) =>
        options.SelectMany(option => option.Letter is { } letter ? option.Spellings.Append($"-{letter}") : option.Spellings);

    private static IEnumerable<string> OptionsIn(string text) => DashedWord().Matches(text).Select(match => match.Value);

    private static IEnumerable<Promise> Of(string command, IEnumerable<string> details) =>
        details.Prepend("").Select(detail => new Promise(command, detail));

    [GeneratedRegex(@"(?<![\w-])(?:--[a-z][\w-]*|-[A-Za-z?$](?![\w-]))")]
    private static partial Regex DashedWord();

    [GeneratedRegex(@"(?<![\w-])[a-z][\w-]*=")]
    private static partial Regex Keyword();
}
