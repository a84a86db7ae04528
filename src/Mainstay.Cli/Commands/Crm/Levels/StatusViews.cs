using Mainstay.Cli.Text.Native;
using Mainstay.Cli.Text.Status;

namespace Mainstay.Cli.Commands.Crm.Levels;

/// <summary><c>crm status</c> and the words that select its views.</summary>
internal static class StatusViews
{
    private static readonly View[] s_views =
    [
        new("full", "-ncrft", Full),
        new("bynode", "-n", options => options with { GroupByNode = true }),
        new("inactive", "-r", options => options with { ShowInactive = true }),
        new("ops", "-o", options => Including(options, StatusSections.Operations)),
        new("timing", "-t", options => Including(options, StatusSections.Operations) with { ShowTiming = true }),
        new("failcounts", "-f", options => Including(options, StatusSections.FailCounts)),
        new("verbose", "-V"),
        new("quiet", "-Q"),
        new("html", "--output-as=html", Format: StatusFormat.Html),
        new("xml", "--output-as=xml", Format: StatusFormat.Xml),
        new("tickets", "-c", options => Including(options, StatusSections.Tickets)),
        new("noheaders", "-D", options => options with { Sections = options.Sections & ~StatusSections.Summary }),
        new("detail", "-R", options => options with { ShowDetail = true, ShowDescription = true }),
        new("brief", "-b", options => options with { Brief = true }),
    ];

    /// <summary>The command.</summary>
    public static CrmCommand Entry =>
        new("status", $"[{string.Join('|', Words)}]... | simple",
            "Show the state of the nodes and resources"
            + "\nThe words add sections or choose a format. 'simple' prints one line, which judges only the nodes.",
            CrmEffect.Reads, Example: "status full", Show);

    private static IEnumerable<string> Words => s_views.Select(view => view.Word);

    private static void Show(CrmShell shell, string[] args)
    {
        if (args.Contains("simple") || args.Contains("-s"))
        {
            shell.Context.Out.WriteLine(SimpleStatus.Of(shell.ReadState()));
            return;
        }

        var views = args.DefaultIfEmpty("inactive").Select(FindView).ToList();
        var format = views.FindLast(view => view.Format is not null)?.Format ?? StatusFormat.Text;
        var options = format == StatusFormat.Xml ? StatusRequest.XmlDefaults : new MonitorOptions();
        foreach (var view in views) options = view.Change?.Invoke(options) ?? options;
        string[] quoted = ["-1", .. views.Select(view => view.Option)];
        var code = StatusOutput.PrintOnce(shell.Context, new StatusRequest(options, format), quoted);
        CrmShell.Require(code == NativeExit.Ok);
    }

    private static View FindView(string word)
    {
        if (Array.Find(s_views, view => view.Word == word || view.Option == word) is { } found) return found;
        var hint = Suggestion.For(word, Words.Append("simple"));
        throw new UsageMistake(Message.Of("crm-view-unknown", $"Unknown view {word:word}{hint:hint}"));
    }

    private static MonitorOptions Including(MonitorOptions options, StatusSections sections) =>
        options with { Sections = options.Sections | sections };

    private static MonitorOptions Full(MonitorOptions options) => options with
    {
        Sections = options.Sections | StatusSections.Tickets | StatusSections.FailCounts | StatusSections.Operations,
        GroupByNode = true,
        ShowInactive = true,
        ShowTiming = true,
    };

    /// <summary>A view. Users may also type the option that crm_mon has for it.</summary>
    private sealed record View(
        string Word, string Option, Func<MonitorOptions, MonitorOptions>? Change = null, StatusFormat? Format = null);
}
