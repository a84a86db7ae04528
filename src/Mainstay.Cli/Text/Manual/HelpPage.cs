using System.Text;
using Mainstay.Cli.Tools.Declarations;

namespace Mainstay.Cli.Text.Manual;

/// <summary>What <c>--help</c> prints for declared commands.</summary>
internal static class HelpPage
{
    private const int Width = 100;
    private const int OptionColumn = 28;

    /// <summary>Explains the command that the words name, and lists the commands that go on from there.</summary>
    /// <param name="program">The name under which the executable is called.</param>
    /// <param name="group">All commands that have the first word.</param>
    /// <param name="line">The words that were typed, perhaps with arguments.</param>
    public static string For(string program, IReadOnlyList<CommandDeclaration> group, IReadOnlyList<string> line)
    {
        // Arguments and mistyped words count for nothing.
        List<string> words = [.. line];
        while (words.Count > 0 && !group.Any(command => command.BeginsWith(words))) words.RemoveAt(words.Count - 1);

        var candidates = group.Where(command => command.BeginsWith(words)).ToList();
        if (candidates is [var only]) return Of(program, only);

        var text = new StringBuilder();
        if (candidates.Find(command => command.Pattern.Length == words.Count) is { } named)
        {
            text.Append(Of(program, named)).Append('\n');
            candidates.Remove(named);
        }

        text.Append("Commands:\n");
        foreach (var command in candidates)
        {
            text.Append(Hanging("  ", ManualEntry.SynopsisOf(program, command), "        "));
            text.Append(Hanging("      ", Quoted(command.Summary), "      "));
        }

        return text.Append("\nAdd --help to a command to see its description, options and examples.\n").ToString();
    }

    /// <summary>Options, each with its description beside it.</summary>
    public static string OptionTable(IEnumerable<CommandOption> options)
    {
        var margin = new string(' ', OptionColumn);
        var text = new StringBuilder();
        foreach (var option in options)
        {
            var name = $"  {option.Synopsis}  ".PadRight(OptionColumn);
            var lead = name.Length > OptionColumn ? $"{name.TrimEnd()}\n{margin}" : name;
            text.Append(Hanging(lead, Quoted(option.Description), margin));
        }

        return text.ToString();
    }

    private static string Of(string program, CommandDeclaration command)
    {
        var entry = ManualEntry.Of(program, command);
        if (program != "pcs") entry = entry with { Options = command.AcceptedOptions };
        var text = new StringBuilder(Hanging("Usage: ", entry.Synopsis, "         "));
        text.Append($"\n{Quoted(entry.Summary)}.\n");
        foreach (var paragraph in entry.Description)
        {
            text.Append('\n');
            if (paragraph.IsTable) text.Append(Indented(paragraph.Text.Split('\n')));
            else text.Append(Hanging("", Quoted(paragraph.Text), ""));
        }

        if (entry.Options.Count > 0) text.Append("\nOptions:\n").Append(OptionTable(entry.Options));
        return text.Append("\nExamples:\n").Append(Indented(entry.Examples)).ToString();
    }

    private static string Hanging(string lead, string text, string margin) =>
        lead + string.Join("\n" + margin, Paragraph.Wrap(text, Width - margin.Length)) + "\n";

    private static string Indented(IEnumerable<string> lines) => string.Concat(lines.Select(line => $"  {line}\n"));

    private static string Quoted(string text) => text.Replace('`', '\'');
}
