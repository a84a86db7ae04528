using System.Text.RegularExpressions;

namespace Mainstay.Cli.Commands.Crm;

/// <summary>Colours, columns and the pager. A pipe gets plain text, unless <c>color-always</c> is wished.</summary>
internal sealed partial class Screen(ToolContext context, CrmSettings settings, string? style)
{
    /// <summary>A colour, as the terminal numbers them.</summary>
    public const int Red = 31, Green = 32, Yellow = 33, Magenta = 35, Cyan = 36;

    private bool HasColour => (style ?? settings["style"]).Split(',', ' ') is var words
        && (words.Contains("color-always") || (words.Contains("color") && context.Terminal.HasColour));

    /// <summary>A text in a colour.</summary>
    public string Paint(string text, int colour) => HasColour ? $"\e[{colour}m{text}\e[0m" : text;

    /// <summary>Definitions with their keywords, names, values and scores in colours.</summary>
    public string Coloured(string text) => !HasColour ? text : Tokens().Replace(text, match =>
        match.Groups["name"].Success ? $"{Paint(match.Groups["name"].Value, Cyan)}={Paint(match.Groups["value"].Value, Red)}"
        : Paint(match.Value, match.Groups["keyword"].Success ? Yellow : Magenta));

    /// <summary>Prints a text; through the pager where it is longer than the terminal.</summary>
    public void Page(string text)
    {
        var isLong = context.IsTyped && context.Terminal.IsInteractive && text.Count(letter => letter == '\n') >= (TerminalSize.Rows ?? 24);
        if (!isLong || !OutsidePrograms.TryPage(settings["pager"], text)) context.Out.Write(text);
    }

    /// <summary>Prints words in as many columns as fit.</summary>
    public void Columns(IEnumerable<string> words)
    {
        var all = words.ToList();
        var width = Math.Max(10, all.Select(word => word.Length).DefaultIfEmpty().Max() + 4);
        Page(string.Concat(all.Chunk(Math.Max(1, context.Terminal.Width / width))
            .Select(row => string.Concat(row.Select(word => word.PadRight(width))).TrimEnd() + "\n")));
    }

    [GeneratedRegex(
        """(?<name>[\w$.#-]+)=(?<value>"(?:[^"\\]|\\.)*"|\S*)|(?<keyword>^\t?[a-z_]+\b )|\B[-+]?(?:inf|\d+):|\b(?:inf|\d+):""",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex Tokens();
}
