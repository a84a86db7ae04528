using System.Xml.Linq;

namespace Mainstay.Cli.Commands.Pcs.OldForms;

/// <summary>A piece of the syntax of pcs 0.9 to 0.11, and the way from it to today's.</summary>
/// <param name="Words">The first words of the lines that can have it; <c>show|list</c> are synonyms.</param>
/// <param name="Rewrite">Changes a line that has the old syntax, and leaves any other line as it is.</param>
internal sealed record OldForm(string Words, Action<OldLine> Rewrite)
{
    private readonly string[][] _pattern = [.. Words.Split(' ').Select(word => word.Split('|'))];

    /// <summary>A command that only has another name today.</summary>
    public static OldForm Renamed(string words, string today) => new(words, line => line.Rename(today));

    /// <summary>Rewrites a line if it begins with <see cref="Words"/>.</summary>
    /// <param name="options">The line, which is changed in place.</param>
    /// <param name="readCib">Reads the configuration, for the forms whose meaning depends on it.</param>
    public void Apply(PcsOptions options, Func<XDocument>? readCib)
    {
        var words = options.Words;
        if (words.Count < _pattern.Length) return;
        if (_pattern.Zip(words).All(pair => pair.First.Contains(pair.Second, StringComparer.Ordinal)))
        {
            Rewrite(new OldLine(options, _pattern.Length, readCib));
        }
    }
}
