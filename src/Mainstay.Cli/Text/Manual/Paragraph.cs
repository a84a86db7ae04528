namespace Mainstay.Cli.Text.Manual;

/// <summary>A paragraph of a description.</summary>
/// <param name="Text">Sentences on one line, or the lines of a table.</param>
/// <param name="IsTable">Whether the lines are to be kept as they are.</param>
internal sealed record Paragraph(string Text, bool IsTable = false)
{
    private const string TableIndent = "  ";

    /// <summary>Splits the description of a declaration.</summary>
    public static IReadOnlyList<Paragraph> Parse(string description) =>
        [.. description.Split("\n\n", StringSplitOptions.RemoveEmptyEntries).Select(Read)];

    /// <summary>Breaks sentences into lines. A word that is longer than a line stays whole.</summary>
    public static List<string> Wrap(string text, int width)
    {
        List<string> lines = [];
        foreach (var word in text.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            if (lines.Count > 0 && lines[^1].Length + word.Length < width) lines[^1] += " " + word;
            else lines.Add(word);
        }

        return lines;
    }

    private static Paragraph Read(string text)
    {
        if (!text.StartsWith(TableIndent, StringComparison.Ordinal)) return new Paragraph(text.Replace('\n', ' '));
        var lines = text.Split('\n').Select(line => line[TableIndent.Length..]);
        return new Paragraph(string.Join('\n', lines), IsTable: true);
    }
}
