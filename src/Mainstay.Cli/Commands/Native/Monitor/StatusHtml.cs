using System.Globalization;
using System.Net;
using System.Text;
using Mainstay.Cli.Text.Status;

namespace Mainstay.Cli.Commands.Native.Monitor;

/// <summary>The text of the status as a page, with the classes that style sheets for crm_mon use (spec/cli-crm.md section 4.3).</summary>
internal static class StatusHtml
{
    private const string Style = ".online, .rsc-ok { color: green } .offline, .rsc-failed, .warning { color: red } "
        + ".maint, .standby, .rsc-managed { color: blue } .warning { font-weight: bold }";

    /// <summary>The whole page; with an interval the browser loads it again and again.</summary>
    public static string Print(IEnumerable<StatusBlock> blocks, GivenOptions options, TimeSpan? interval)
    {
        var page = new StringBuilder(options.Has("html-cgi") ? "Content-Type: text/html\n\n" : "");
        page.Append("<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n");
        Element(page, "title", options["html-title"] ?? "Cluster Status");
        Element(page, "style", Style);
        if (interval is { TotalSeconds: var seconds })
        {
            page.Append(CultureInfo.InvariantCulture, $"<meta http-equiv=\"refresh\" content=\"{Math.Ceiling(seconds)}\">\n");
        }

        if (options["html-stylesheet"] is { } sheet)
        {
            page.Append("<link rel=\"stylesheet\" href=\"").Append(WebUtility.HtmlEncode(sheet)).Append("\">\n");
        }

        page.Append("</head>\n<body>\n");
        foreach (var (title, lines) in blocks)
        {
            if (title is null)
            {
                Element(page, "p", string.Join(' ', lines).Trim(), "warning");
                continue;
            }

            Element(page, "h2", title);
            List(page, new Queue<string>(lines), depth: 0);
        }

        return page.Append("</body>\n</html>\n").ToString();
    }

    private static void List(StringBuilder page, Queue<string> lines, int depth)
    {
        int Next() => lines.TryPeek(out var line) ? line.Length - line.TrimStart(' ').Length : -1;

        page.Append("<ul>\n");
        while (Next() >= depth)
        {
            var text = lines.Dequeue().TrimStart(' ', '*');
            Element(page.Append("<li>"), "span", text, ClassOf(text));
            if (Next() > depth) List(page, lines, Next());
            page.Append("</li>\n");
        }

        page.Append("</ul>\n");
    }

    private static string? ClassOf(string line)
    {
        var words = line.Split([' ', '\t', '(', ')', ',', ':']);
        bool Says(params string[] any) => words.Intersect(any, StringComparer.Ordinal).Any();

        if (line.Contains("):\t", StringComparison.Ordinal))
        {
            return Says("unmanaged", "maintenance") ? "rsc-managed" : Says("FAILED", "Stopped", "UNCLEAN") ? "rsc-failed" : "rsc-ok";
        }

        if (Says("WITHOUT", "NONE", "MIXED-VERSION")) return "warning";
        if (Says("OFFLINE", "RemoteOFFLINE", "UNCLEAN")) return "offline";
        if (Says("online", "Online", "RemoteOnline", "GuestOnline")) return "online";
        return Says("standby") ? "standby" : Says("maintenance") ? "maint" : null;
    }

    private static void Element(StringBuilder page, string name, string text, string? style = null) => page.Append(
        CultureInfo.InvariantCulture, $"<{name}{(style is null ? "" : $" class=\"{style}\"")}>{WebUtility.HtmlEncode(text)}</{name}>\n");
}
