using System.Text.RegularExpressions;
using Mainstay.Testing;

namespace Mainstay.Lab.Tests.Tutorials;

/// <summary>A command of a tutorial, with the output that the page shows for it.</summary>
/// <param name="Host">The name in the prompt: a node, <c>each</c> or <c>client</c>.</param>
/// <param name="Command">The text after the prompt, with its further lines.</param>
/// <param name="Output">The lines below the command.</param>
internal sealed record TutorialStep(string Host, string Command, string Output);

/// <summary>
/// Reads the fenced blocks of a page that are marked <c>console</c>. A command follows a prompt such as <c>node1# </c>, <c>each# </c>
/// or <c>client$ </c>. It may continue after a backslash or with a here-document. The lines up to the next prompt are its output.
/// </summary>
internal static partial class TutorialPage
{
    /// <summary>Reads a page whose path is relative to <c>docs</c>.</summary>
    public static List<TutorialStep> Read(string page) => Parse(File.ReadAllText(Path.Combine(Repository.Root, "docs", page)));

    public static List<TutorialStep> Parse(string markdown)
    {
        var steps = new List<TutorialStep>();
        foreach (Match block in ConsoleBlock().Matches(markdown))
        {
            var lines = new Queue<string>(block.Groups["text"].Value.Split('\n'));
            while (lines.Count > 0) steps.Add(TakeStep(lines));
        }

        // An indented block, for example, would be shown to the reader but never typed.
        var outside = ConsoleBlock().Replace(markdown, "").Split('\n');
        if (outside.FirstOrDefault(line => Prompt().IsMatch(line.TrimStart())) is { } untyped)
        {
            throw new FormatException($"This command is not in a console block: {untyped}");
        }

        return steps;
    }

    private static TutorialStep TakeStep(Queue<string> lines)
    {
        var first = lines.Dequeue();
        var prompt = Prompt().Match(first);
        if (!prompt.Success) throw new FormatException($"A console block must begin with a prompt: {first}");

        List<string> command = [first[prompt.Length..]];
        while (command[^1].EndsWith('\\')) command.Add(lines.Dequeue());
        if (HereDocument().Match(command[^1]) is { Success: true } document)
        {
            while (command[^1] != document.Groups["end"].Value) command.Add(lines.Dequeue());
        }

        var output = new List<string>();
        while (lines.TryPeek(out var next) && !Prompt().IsMatch(next)) output.Add(lines.Dequeue());
        return new TutorialStep(prompt.Groups["host"].Value, string.Join('\n', command), string.Join('\n', output));
    }

    [GeneratedRegex("^```console\n(?<text>.*?)\n```$", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex ConsoleBlock();

    [GeneratedRegex("^(?<host>[a-z]+[0-9]*)[#$] ")]
    private static partial Regex Prompt();

    [GeneratedRegex("<<'?(?<end>[A-Z]+)'?$")]
    private static partial Regex HereDocument();
}
