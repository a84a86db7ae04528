using System.Text;
using System.Text.RegularExpressions;

namespace Mainstay.Architecture.Tests.HostPrograms;

/// <summary>Splits shell text into its simple commands. Words lose their quotes, and variables stay as they are written.</summary>
internal sealed partial class ShellReader
{
    private readonly string _text;
    private readonly List<string[]> _commands = [];
    private int _position;

    private ShellReader(string text) => _text = HereDocument.Replace(text, "${rest}").Replace("\\\n", "", StringComparison.Ordinal);

    [GeneratedRegex(@"<<-?['""]?(?<end>\w+)['""]?(?<rest>.*)\n(?:.*\n)*?\s*\k<end>$", RegexOptions.Multiline)]
    private static partial Regex HereDocument { get; }

    [GeneratedRegex(@"\G(?:\d?[<>]+&?|&>) *")]
    private static partial Regex Redirection { get; }

    // These hold no command: blanks, a comment, the head of a function, an array, arithmetic, and bash's test.
    [GeneratedRegex(@"\G(?:[ \t]+|#.*|\w+\(\)|\w+\+?=\([^()]*\)|\(\(.*?\)\)|\[\[ .*? \]\])")]
    private static partial Regex Filler { get; }

    [GeneratedRegex(@"\G(?:case .*? in|;;)(?:\s|#.*\n)*(?:esac\b|[^)]*\))")]
    private static partial Regex CasePattern { get; }

    [GeneratedRegex(@"^(?:if|then|elif|else|fi|while|until|do|done|esac|[!{}])$|^\w+\+?=")]
    private static partial Regex KeywordOrAssignment { get; }

    private bool HasMore => _position < _text.Length;

    public static List<string[]> Commands(string text)
    {
        var reader = new ShellReader(text);
        while (reader.HasMore) reader.ReadList(end: ')');
        return reader._commands;
    }

    private void ReadList(char end)
    {
        var words = new List<string>();
        while (HasMore && !Take($"{end}"))
        {
            if (Take(Filler)) continue;
            if (Take("(") || Take("<(")) ReadList(')');
            else if (Take(Redirection)) ReadWord(end);
            else if (Take(CasePattern) || Take(";") || Take("&") || Take("|") || Take("\n") || Take(")")) Finish(words);
            else words.Add(ReadWord(end));
        }

        Finish(words);
    }

    private void Finish(List<string> words)
    {
        var command = words.SkipWhile(word => KeywordOrAssignment.IsMatch(word)).ToArray();
        if (command is [not "for", ..]) _commands.Add(command);
        words.Clear();
    }

    private string ReadWord(char end)
    {
        var word = new StringBuilder();
        var separators = " \t\n;&|<>()" + end;
        while (HasMore && !separators.Contains(_text[_position], StringComparison.Ordinal))
        {
            if (Take("'")) word.Append(ReadUntil("'", ReadCharacter));
            else if (Take("\"")) word.Append(ReadUntil("\"", ReadPiece));
            else word.Append(ReadPiece());
        }

        return word.ToString();
    }

    private string ReadPiece()
    {
        if (Take("\\")) return ReadCharacter();
        if (Take("$((")) return "$" + ReadUntil("))", ReadPiece);
        if (Take("${")) return "$" + ReadUntil("}", ReadPiece);
        if (Take("$(")) ReadList(')');
        else if (Take("`")) ReadList('`');
        else return ReadCharacter();
        return "$output";
    }

    private string ReadCharacter() => HasMore ? _text[_position++].ToString() : "";

    private string ReadUntil(string end, Func<string> read)
    {
        var text = new StringBuilder();
        while (HasMore && !Take(end)) text.Append(read());
        return text.ToString();
    }

    private bool Take(string token)
    {
        var isNext = _text.AsSpan(_position).StartsWith(token, StringComparison.Ordinal);
        if (isNext) _position += token.Length;
        return isNext;
    }

    private bool Take(Regex pattern)
    {
        var match = pattern.Match(_text, _position);
        _position += match.Length;
        return match.Success;
    }
}
