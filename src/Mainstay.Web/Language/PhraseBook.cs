using System.Text.RegularExpressions;

namespace Mainstay.Web.Language;

/// <summary>
/// The sentences of the cluster in another language. Daemons and tools speak English, for logs and scripts; this finds the pattern that a
/// sentence was made by, and fills its counterpart. docs/web.md describes the files.
/// </summary>
public sealed partial class PhraseBook
{
    /// <summary>The section of whole sentences and clauses.</summary>
    public const string Said = "said";

    private const int LengthMax = 4000;
    private const int TriesMax = 20_000;
    private readonly ILookup<string, Phrase> _sections;

    /// <summary>Reads lines of <c>[section]</c> and <c>English => other</c>.</summary>
    public PhraseBook(string text)
    {
        var (section, phrases) = (Said, new List<(string Section, Phrase Phrase)>());
        foreach (var line in text.ReplaceLineEndings("\n").Split('\n').Where(line => line is not ("" or ['#', ..])))
        {
            if (line is ['[', .. var name, ']']) section = name;
            else phrases.Add((section, Phrase.Parse(line)));
        }

        // Of two that fit, the one that says more is meant.
        _sections = phrases.OrderByDescending(one => one.Phrase.Words.Sum(words => words.Length))
            .ToLookup(one => one.Section, one => one.Phrase, StringComparer.Ordinal);
    }

    /// <summary>The book of Chinese.</summary>
    public static PhraseBook Chinese => field ??= new(string.Concat(typeof(PhraseBook).Assembly.GetManifestResourceNames()
        .Where(name => name.EndsWith(".zh.txt", StringComparison.Ordinal)).Order(StringComparer.Ordinal).Select(name =>
        {
            using var reader = new StreamReader(typeof(PhraseBook).Assembly.GetManifestResourceStream(name)!);
            return reader.ReadToEnd();
        })));

    /// <summary>A text in the book's language; null where the book does not have it.</summary>
    public string? Translate(string text, string section = Said) =>
        text.Length > LengthMax ? null : new Search(_sections).Find(section, text.Trim());

    // A hole between quotes takes any text, like one of the kind "text".
    [GeneratedRegex(@"\{([a-z])(?::([a-z]+))?\}")]
    private static partial Regex Hole();

    private sealed record Phrase(string[] Words, (string Name, string Kind)[] Holes, string Other)
    {
        public static Phrase Parse(string line)
        {
            if (line.Split(" => ", 2) is not [var english, var other]) throw new FormatException($"'{line}' has no ' => '");
            var holes = Hole().Matches(english).Select(hole => (hole.Groups[1].Value,
                hole.Groups[2].Success ? hole.Groups[2].Value : english[..hole.Index] is [.., '\'' or '"'] ? "text" : "word"));
            return new(Hole().Replace(english, "\n").Split('\n'), [.. holes], other);
        }

        // A clause may begin a sentence, and a sentence may become a clause.
        public bool MayFit(string text) => text.Length >= Words[0].Length
            && (Holes is [] || text.EndsWith(Words[^1], StringComparison.Ordinal))
            && (Words[0] is "" || (char.ToLowerInvariant(text[0]) == char.ToLowerInvariant(Words[0][0])
                && text.AsSpan(1).StartsWith(Words[0].AsSpan(1), StringComparison.Ordinal)));
    }

    private sealed class Search(ILookup<string, Phrase> sections)
    {
        private readonly Dictionary<(string, string), string?> _found = [];
        private int _tries;

        public string? Find(string kind, string text)
        {
            if (kind == "text") return text;
            if (kind == "word") return text is [.., not ('.' or ',' or ';' or ':')] && !text.AsSpan().Contains(' ') ? text : null;
            if (kind == "any") return Find(Said, text) ?? text;
            if (_found.TryGetValue((kind, text), out var known) || text.Length == 0 || ++_tries > TriesMax) return known;
            foreach (var phrase in sections[kind].Where(phrase => phrase.MayFit(text)))
            {
                var values = new Dictionary<string, string>(StringComparer.Ordinal);
                if (!Fill(phrase, 0, text, phrase.Words[0].Length, values)) continue;
                return _found[(kind, text)] = Hole().Replace(phrase.Other, hole => values[hole.Groups[1].Value]);
            }

            return _found[(kind, text)] = null;
        }

        private bool Fill(Phrase phrase, int hole, string text, int from, Dictionary<string, string> values)
        {
            if (hole == phrase.Holes.Length) return from == text.Length;
            var ((name, kind), next, isLast) = (phrase.Holes[hole], phrase.Words[hole + 1], hole + 1 == phrase.Holes.Length);
            for (var end = isLast ? text.Length - next.Length : Next(from); end >= from && ++_tries <= TriesMax; end = Next(end + 1))
            {
                // A name that stands twice is the same.
                if (Find(kind, text[from..end]) is { } value && !phrase.Holes[..hole].Any(one => one.Name == name && values[name] != value))
                {
                    values[name] = value;
                    if (Fill(phrase, hole + 1, text, end + next.Length, values)) return true;
                }

                if (isLast) break;
            }

            return false;

            int Next(int start) => start > text.Length ? -1 : text.IndexOf(next, start, StringComparison.Ordinal);
        }
    }
}
