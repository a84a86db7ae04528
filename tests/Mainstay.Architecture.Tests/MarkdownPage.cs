using System.Text.RegularExpressions;

namespace Mainstay.Architecture.Tests;

/// <summary>The links and anchors of a Markdown page, as GitHub renders it.</summary>
internal static partial class MarkdownPage
{
    /// <summary>The targets of the page's links.</summary>
    public static IEnumerable<string> Links(IEnumerable<string> lines) =>
        from line in OutsideCodeBlocks(lines)
        from Match match in LinkTarget().Matches(CodeSpan().Replace(line, "code"))
        select match.Groups["target"].Value;

    /// <summary>The anchors of the page's headings, and those that it sets in HTML.</summary>
    public static HashSet<string> Anchors(IEnumerable<string> lines)
    {
        var anchors = new HashSet<string>(StringComparer.Ordinal);
        foreach (var line in OutsideCodeBlocks(lines))
        {
            anchors.UnionWith(HtmlAnchor().Matches(line).Select(match => match.Groups[1].Value));
            if (Heading().Match(line) is not { Success: true } heading) continue;

            // GitHub numbers the headings that repeat an earlier one.
            var slug = Slug(heading.Groups[1].Value);
            var anchor = slug;
            for (var number = 1; !anchors.Add(anchor); number++) anchor = $"{slug}-{number}";
        }

        return anchors;
    }

    private static string Slug(string heading)
    {
        var text = InlineLink().Replace(heading, "$1").ToLowerInvariant();
        return Punctuation().Replace(text, "").Replace(' ', '-');
    }

    private static IEnumerable<string> OutsideCodeBlocks(IEnumerable<string> lines)
    {
        string? openFence = null;
        foreach (var line in lines)
        {
            var fence = Fence().Match(line).Groups[1].Value;
            if (openFence is null && fence.Length > 0) openFence = fence;
            else if (openFence is null) yield return line;
            else if (fence.StartsWith(openFence, StringComparison.Ordinal)) openFence = null;
        }
    }

    [GeneratedRegex(@"\]\((?<target>[^)\s]+)\)|^\[[^\]^]+\]: +(?<target>\S+)$")]
    private static partial Regex LinkTarget();

    [GeneratedRegex(@"\[([^\]]*)\]\([^)]*\)")]
    private static partial Regex InlineLink();

    [GeneratedRegex("`[^`]+`")]
    private static partial Regex CodeSpan();

    [GeneratedRegex(@"^ {0,3}#{1,6} +(.*?)(?: +#+)? *$")]
    private static partial Regex Heading();

    [GeneratedRegex("<a (?:id|name)=\"([^\"]+)\"")]
    private static partial Regex HtmlAnchor();

    [GeneratedRegex(@"^ *(`{3,}|~{3,})")]
    private static partial Regex Fence();

    [GeneratedRegex(@"[^\p{L}\p{M}\p{Nd}\p{Nl}\p{Pc} -]")]
    private static partial Regex Punctuation();
}
