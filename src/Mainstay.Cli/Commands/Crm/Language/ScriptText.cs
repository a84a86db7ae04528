using System.Text;

namespace Mainstay.Cli.Commands.Crm.Language;

/// <summary>A command of a script, with its continuation lines joined.</summary>
/// <param name="Number">The line on which it begins.</param>
/// <param name="Text">The command.</param>
/// <param name="Comments">The comment lines before it.</param>
internal sealed record ScriptLine(int Number, string Text, IReadOnlyList<string> Comments);

/// <summary>From text to commands, from a command to words, and back (spec/crmsh.md sections 2 and 5).</summary>
internal static class ScriptText
{
    /// <summary>The commands, each as soon as it is complete: a pipe may wait for the answer to the last one.</summary>
    public static IEnumerable<ScriptLine> Lines(TextReader reader)
    {
        var (text, comments, first) = (new StringBuilder(), new List<string>(), 0);
        for (var number = 1; reader.ReadLine() is { } read; number++)
        {
            var line = read.Trim().TrimStart('\uFEFF');

            // A continued line may begin with a node attribute, such as #uname.
            if (text.Length == 0 && line is "" or ['#', ..])
            {
                if (line.Length > 0) comments.Add(line);
                continue;
            }

            if (text.Length == 0) first = number;
            if (line.EndsWith('\\'))
            {
                text.Append(line.AsSpan(..^1).TrimEnd()).Append(' ');
                continue;
            }

            yield return new ScriptLine(first, text.Append(line).ToString().TrimEnd(), comments);
            (text, comments) = (new StringBuilder(), []);
        }

        if (text.Length > 0) yield return new ScriptLine(first, text.ToString().TrimEnd(), comments);
    }

    /// <summary>The words of a command, with a shell's quotes and backslashes. XML has quotes of its own, and is one word.</summary>
    /// <exception cref="CommandFailure">A quote is not closed.</exception>
    public static List<string> Words(string line)
    {
        if (line.StartsWith("xml ", StringComparison.Ordinal) && line[4..].Trim() is ['<', ..] element) return ["xml", element];
        var (words, quote) = (new List<string>(), '\0');
        StringBuilder? word = null;
        for (var index = 0; index < line.Length; index++)
        {
            var letter = line[index];
            if (quote == '\0' && char.IsWhiteSpace(letter))
            {
                if (word is not null) words.Add(word.ToString());
                word = null;
                continue;
            }

            word ??= new StringBuilder();
            if (quote == '\0' ? letter is '"' or '\'' : letter == quote) quote = quote == '\0' ? letter : '\0';
            else if (line.AsSpan(index) is ['\\', var next, ..] && IsEscaped(next, quote)) word.Append(line[++index]);
            else word.Append(letter);
        }

        if (quote != '\0') throw new CommandFailure($"No closing quotation: add the {quote} that ends <{word}>");
        if (word is not null) words.Add(word.ToString());
        return words;
    }

    /// <summary>A value: in quotes unless it has only letters, digits, dashes, underscores and dots.</summary>
    public static string Value(string value) =>
        value.Length > 0 && value.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '_' or '.') ? value : Quoted(value);

    /// <summary>A word: in quotes only where it would be read as another.</summary>
    public static string Word(string word) =>
        word.Length > 0 && !word.Any(letter => char.IsWhiteSpace(letter) || letter is '"' or '\'' or '\\') ? word : Quoted(word);

    /// <summary>In quotes.</summary>
    public static string Quoted(string value)
    {
        var text = new StringBuilder("\"");
        foreach (var (index, letter) in value.Index())
        {
            var wouldEscape = letter == '\\' && (index + 1 == value.Length || IsEscaped(value[index + 1], '"'));
            text.Append(letter == '"' || wouldEscape ? "\\" : "").Append(letter);
        }

        return text.Append('"').ToString();
    }

    private static bool IsEscaped(char next, char quote) => quote == '\0' || (quote == '"' && next is '"' or '\\');
}
