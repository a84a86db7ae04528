using System.Text;

namespace Mainstay.CommandLine;

/// <summary>
/// Finds characters that came with a command from a web page or an input method. Values may be secrets, so a warning
/// names the parameter and the character, but never the value.
/// </summary>
public static class PastedCharacters
{
    private const char FullWidthEquals = '\uff1d';

    /// <summary>The warnings for the words of a command: one for each kind of character in each word.</summary>
    public static IEnumerable<Report> Find(IReadOnlyList<string> words)
    {
        for (var index = 0; index < words.Count; index++)
        {
            var word = words[index];

            // The tool refuses an option with a wrong dash, and it parses XML before it looks at the values.
            if (Ascii.IsValid(word) || word[0] == '<') continue;
            if (RefuseDash(word) is not null && !IsValue(words, index) && !FollowsOption(words, index)) continue;
            var name = NameOf(word);
            var subject = Message.Of("pasted-in-word", $"word {index + 1:number}");
            var isDescription = index > 0 && words[index - 1] == "--description";
            var warnings = name is null
                ? Warnings(subject, Suspects(word, isDescription))
                : FindInPair(name, word[name.Length], word[(name.Length + 1)..]);
            foreach (var warning in warnings) yield return warning;
        }
    }

    /// <summary>The warnings for the value of a parameter, an attribute or an option.</summary>
    public static IEnumerable<Report> FindInValue(string name, string value)
    {
        if (Ascii.IsValid(value)) return [];
        var isDescription = name.TrimStart('-') is "description" or "comment";
        return Warnings(Message.Of("pasted-in-value", $"the value of '{name:option}'"), Suspects(value, isDescription));
    }

    /// <summary>
    /// The error for an option or a negative score that begins with a wrong dash; null for other words.
    /// </summary>
    public static Report? RefuseDash(string word)
    {
        if (Ascii.IsValid(word)) return null;
        var dashes = word.TakeWhile(character => character == '-' || IsKind(character, LookalikeKind.Dash)).ToList();
        if (dashes.Select(LookalikeCharacter.Of).FirstOrDefault(found => found is not null) is not { } dash)
        {
            return null;
        }

        var name = word[dashes.Count..].Split('=')[0];
        var bare = name.TrimEnd(':');
        if (bare.Length == 0 || !bare.All(character => char.IsAsciiLetterOrDigit(character) || character is '-' or '_'))
        {
            return null;
        }

        var isScore = bare.All(char.IsAsciiDigit) || bare.ToUpperInvariant() is "INF" or "INFINITY";
        var plain = (isScore || bare.Length == 1 ? "-" : "--") + name;
        var typed = word[..(dashes.Count + name.Length)];
        return Report.Error(
            "pasted-dash",
            $"'{typed:word}' begins with {dash.Name:character} ({dash.CodePoint:codePoint}): type {plain:plain}");
    }

    /// <summary>
    /// Whether a word of crm's language is a value by its position, as in <c>set NAME VALUE</c> or <c>eq VALUE</c>.
    /// </summary>
    public static bool IsValue(IReadOnlyList<string> words, int index) =>
        (index >= 2 && words[index - 2] == "set")
        || (index >= 1 && words[index - 1].Split(':')[^1] is "eq" or "ne" or "lt" or "gt" or "lte" or "gte");

    // The parsers take the value of an option, and all words after "--", as they are.
    private static bool FollowsOption(IReadOnlyList<string> words, int index) =>
        index > 0 && (words[index - 1].StartsWith('-') || words.Take(index).Contains("--", StringComparer.Ordinal));

    private static string? NameOf(string word)
    {
        var end = word.AsSpan().IndexOfAny('=', FullWidthEquals);
        return end > 0 && Ascii.IsValid(word.AsSpan(0, end)) ? word[..end] : null;
    }

    private static IEnumerable<Report> FindInPair(string name, char separator, string value)
    {
        var inValue = FindInValue(name, value);
        if (separator == '=') return inValue;
        var subject = Message.Of("pasted-in-pair", $"the word that begins with '{name:option}'");
        return Warnings(subject, [separator]).Concat(inValue);
    }

    private static IEnumerable<Report> Warnings(Message subject, IEnumerable<char> suspects) =>
        from found in suspects.Select(LookalikeCharacter.Of).OfType<LookalikeCharacter>()
            .DistinctBy(found => found.Plain, StringComparer.Ordinal)
        select Report.Warning(
            "pasted-character",
            $"{subject:subject} has {found.Name:character} ({found.CodePoint:codePoint}): {found.Remedy:remedy}");

    /// <summary>
    /// The characters of a value that are probably mistakes. Descriptions and text in other scripts have their own
    /// punctuation, so only its position makes a character suspect there.
    /// </summary>
    private static IEnumerable<char> Suspects(string value, bool isDescription)
    {
        var hasOtherScript = value.Any(
            character => !char.IsAscii(character) && LookalikeCharacter.Of(character) is null);
        if (!isDescription && !hasOtherScript) return value;

        // Chinese prose may begin with a quotation, but a path in curly quotes is a mistake.
        var mayBeginWithQuote = isDescription && hasOtherScript;
        return value.Where((character, index) => LookalikeCharacter.Of(character)?.Kind switch
        {
            LookalikeKind.Quote => index == 0 && !mayBeginWithQuote && IsShellQuoting(value),
            LookalikeKind.Space =>
                HidesPair(value, index) || (!isDescription && (index == 0 || index == value.Length - 1)),
            LookalikeKind.Invisible => !isDescription,
            LookalikeKind.Other => !isDescription && (character is '\uff0c' or '\uff1b') && SeparatesList(value, index),
            _ => false,
        });
    }

    // The shell has split the value at a blank if the closing quote is missing.
    private static bool IsShellQuoting(string value) =>
        IsKind(value[^1], LookalikeKind.Quote) || value.Count(character => IsKind(character, LookalikeKind.Quote)) == 1;

    private static bool HidesPair(string value, int index) => NameOf(value[(index + 1)..]) is not null;

    // Mount options, paths and host names are separated by commas or semicolons.
    private static bool SeparatesList(string value, int index) =>
        index > 0 && index + 1 < value.Length
        && (value[index + 1] == '/' || (char.IsAscii(value[index - 1]) && char.IsAscii(value[index + 1])));

    private static bool IsKind(char character, LookalikeKind kind) => LookalikeCharacter.Of(character)?.Kind == kind;
}
