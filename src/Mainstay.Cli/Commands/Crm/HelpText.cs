using System.Text;
using Mainstay.Cli.Text.Manual;

namespace Mainstay.Cli.Commands.Crm;

/// <summary>Help on every word, from the tables of the levels.</summary>
internal static class HelpText
{
    private const int Width = 100;

    /// <summary>The help on words, as typed in the last of the levels.</summary>
    public static string Of(IReadOnlyList<CrmCommand> levels, IReadOnlyList<string> words)
    {
        var subject = levels[^1];
        var path = levels.Select(level => level.Name).ToList();
        foreach (var word in words.TakeWhile(_ => subject.Commands is not null))
        {
            subject = Interpreter.Find(subject, word) ?? throw UnknownCommand(subject, string.Join(' ', path), word);
            path.Add(subject.Name);
        }

        var text = new StringBuilder();
        foreach (var paragraph in subject.Help.Split('\n')) text.Append(Wrapped(paragraph, "")).Append('\n');
        text.Append(Wrapped($"Usage: {string.Join(' ', path)} {subject.Usage}", "    "));
        if (subject.Commands is null)
        {
            if (subject.Options.Count > 0) text.Append("\nOptions:\n").Append(HelpPage.OptionTable(subject.Options));
            text.Append($"\n{EffectText(subject.Effect)}\n");
            text.Append($"\nExample:\n  {string.Join(' ', ExamplePath(subject, path))} {subject.Example}\n");
            return text.ToString();
        }

        text.Append("\nCommands:\n");
        var sorted = subject.Commands.Value.OrderBy(command => command.Name, StringComparer.Ordinal);
        foreach (var command in sorted.Concat(Interpreter.Everywhere))
        {
            text.Append($"  {command.Name + (command.Commands is null ? "" : "/"),-21}{command.Help.Split('\n')[0]}\n");
        }

        if (path.Count > 1) return text.ToString();
        text.Append("\nOptions, before the first word:\n");
        foreach (var option in CrmTool.Options.Where(option => option.Help.Length > 0))
        {
            text.Append($"  {$"{(option.Short == '\0' ? "" : $"-{option.Short}, ")}--{option.Long} {option.Argument}",-25}{option.Help}\n");
        }

        return text.ToString();
    }

    /// <summary>The sentence that says what a command changes.</summary>
    public static string EffectText(CrmEffect effect) => effect switch
    {
        CrmEffect.Reads => "The command changes nothing in the cluster.",
        CrmEffect.ChangesSession => "The command affects only this run of crm.",
        CrmEffect.LeavesLevel => "The command can commit pending changes when it leaves configure.",
        CrmEffect.ChangesPreferences => "The command changes your preferences.",
        CrmEffect.ChangesShadow => "The command changes a shadow copy, not the cluster.",
        CrmEffect.EditsDraft => "The change takes effect at the next commit.",
        CrmEffect.EditsConfiguration => "A change takes effect at once, without a commit.",
        CrmEffect.ChangesSecrets => "The command can edit the configuration and files of hosts.",
        CrmEffect.ActsOnCluster => "The command can act on the running cluster.",
        CrmEffect.ChangesHosts => "The command can change files or services of hosts.",
        _ => throw new ArgumentOutOfRangeException(nameof(effect)),
    };

    // The examples of the commands that every level has are written for the top level.
    private static List<string> ExamplePath(CrmCommand command, List<string> path) =>
        Interpreter.Everywhere.Contains(command) ? path[..1] : path[..^1];

    private static string Wrapped(string paragraph, string indent)
    {
        List<string> lines = [""];
        foreach (var word in paragraph.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            if (lines[^1].Length + word.Length >= Width) lines.Add(indent + word);
            else lines[^1] += lines[^1].Length == 0 ? word : " " + word;
        }

        return string.Concat(lines.Select(line => line + "\n"));
    }

    private static CommandFailure UnknownCommand(CrmCommand level, string path, string word)
    {
        var hint = Suggestion.For(word, level.Commands!.Value.Select(command => command.Name));
        return CommandFailure.Of("crm-help-unknown", $"help: {path:level} has no command '{word:word}'{hint:hint}");
    }
}
