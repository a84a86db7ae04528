using Mainstay.Cli.Text.Listings;
using Mainstay.Cli.Text.Native;
using Mainstay.Cli.Text.Status;

namespace Mainstay.Cli.Commands.Native.Monitor;

/// <summary><c>crm_mon</c>: the status, once or again and again (spec/cli-crm.md section 4).</summary>
internal sealed class MonitorTool : ClusterTool
{
    private static readonly Option[] s_options =
    [
        new('1', "one-shot", null, "Print the status once"),
        new('X', "as-xml", null, "Old form of --output-as=xml"),
        new('i', "interval", "TIME", "Time between updates (5s)"),
        new('d', "daemonize", null, "Go on in the background, with --output-to or --external-agent"),
        new('p', "pid-file", "FILE", "Write the id of the background process to this file"),
        new('E', "external-agent", "FILE", "Run a program for each operation of a resource"),
        new('e', "external-recipient", "RCPT", "Recipient for that program"),
        new('W', "watch-fencing", null, "Run it for fencing, too"),
        new('x', "xml-file", "FILE", "Use a CIB file"),
        new('I', "include", "SECTIONS", "Sections to show"),
        new('U', "exclude", "SECTIONS", "Sections to hide"),
        new('\0', "node", "NAME", "Only this node or tag"),
        new('\0', "resource", "ID", "Only this resource or tag"),
        new('n', "group-by-node", null, "Resources under their nodes"),
        new('r', "inactive", null, "Inactive resources too"),
        new('f', "failcounts", null, "Fail counts"),
        new('o', "operations", null, "History of operations"),
        new('t', "timing-details", null, "History with times"),
        new('c', "tickets", null, "Tickets"),
        new('m', "fence-history", "LEVEL", "Fencing history: 0 none, 1 failed and pending, 2 successful too", IsOptional: true),
        new('L', "neg-locations", "PREFIX", "Negative location constraints", IsOptional: true),
        new('A', "show-node-attributes", null, "Node attributes"),
        new('D', "hide-headers", null, "No summary"),
        new('R', "show-detail", null, "Details: node ids, instances"),
        new('\0', "show-description", null, "Descriptions of resources"),
        new('b', "brief", null, "Numbers instead of names"),
        new('j', "pending", null, ""),
        new('\0', "html-title", "TITLE", "With --output-as=html: the title of the page"),
        new('\0', "html-stylesheet", "URI", "With --output-as=html: link to a style sheet"),
        new('\0', "html-cgi", null, "With --output-as=html: begin with the header that a web server expects"),
    ];

    /// <inheritdoc/>
    protected override string Name => "crm_mon";

    /// <inheritdoc/>
    protected override string Summary => "Show the status of the cluster";

    /// <inheritdoc/>
    protected override IReadOnlyList<Option> Options => s_options;

    /// <inheritdoc/>
    protected override IReadOnlyList<string> MoreFormats => ["console", "html"];

    /// <inheritdoc/>
    protected override int Execute(ToolContext context, GivenOptions options, NativeOutput output)
    {
        if (options.Rest.Count > 0)
        {
            return output.Usage(
                Report.Error("native-argument-unexpected", $"unexpected argument '{options.Rest[0]:word}'"));
        }

        var args = output.Arguments;
        var format = Format(options, output);
        var wanted = MonitorArguments.Read(options, isXml: format is StatusFormat.Xml or StatusFormat.OldXml);
        var agent = options.Has("external-agent") ? new ExternalAgent(context, options) : null;
        var keepsFile = options.Has("daemonize") && options["output-to"] is not (null or "-");
        if (agent is not null || keepsFile)
        {
            var interval = Interval(options["interval"]);
            return MonitorDaemon.Run(context, args, options, () =>
            {
                var following = agent is null ? Task.CompletedTask : Task.Run(() => agent.FollowAsync(interval));
                var code = keepsFile
                    ? PrintRepeatedly(context, args, options, Request(options, format, wanted))
                    : NativeExit.Ok;
                if (code == NativeExit.Ok) following.GetAwaiter().GetResult();
                return code;
            });
        }

        var isLive = options["output-as"] is null or "console"
            && !options.Has("one-shot")
            && !options.Has("xml-file")
            && context.Terminal.IsInteractive;
        var isForPeople = format == StatusFormat.Text && options["output-to"] is null or "-";
        if (isForPeople && (options.Has("daemonize") || isLive))
        {
            return LiveView.Run(context, options["xml-file"], wanted, Interval(options["interval"]));
        }

        var request = Request(options, format, wanted);
        return options.Has("daemonize")
            ? PrintRepeatedly(context, args, options, request)
            : StatusOutput.PrintOnce(context, request, output);
    }

    private static StatusFormat Format(GivenOptions options, NativeOutput output)
    {
        if (options.Has("as-xml") && !output.IsXml) return StatusFormat.OldXml;
        return options["output-as"] switch
        {
            "xml" => StatusFormat.Xml,
            "html" => StatusFormat.Html,
            "none" => StatusFormat.None,
            _ => StatusFormat.Text,
        };
    }

    private static StatusRequest Request(GivenOptions options, StatusFormat format, MonitorOptions wanted)
    {
        var isRefreshed = format == StatusFormat.Html && options.Has("daemonize");
        var page = new StatusPageOptions
        {
            Title = options["html-title"],
            StyleSheet = options["html-stylesheet"],
            IsCgi = options.Has("html-cgi"),
            Refresh = isRefreshed ? Interval(options["interval"]) : null,
        };
        return new StatusRequest(wanted, format) { File = options["xml-file"], Page = page };
    }

    private static int PrintRepeatedly(
        ToolContext context, IReadOnlyList<string> args, GivenOptions options, StatusRequest request)
    {
        do
        {
            // Who reads the file must not take the last good status for the present one.
            var output = NativeOutput.Create(context, "crm_mon", args, options);
            try
            {
                var code = StatusOutput.Print(context, request, output);
                if (code != NativeExit.Ok) return code;
            }
            catch (CommandFailure failure)
            {
                output.Line($"Waiting for the cluster: {failure.Reports[0]}");
                output.Finish(failure.ExitCode);
            }
        }
        while (context.Waiter.Pause(Interval(options["interval"])));
        return 0;
    }

    private static TimeSpan Interval(string? text) => text is null
        ? TimeSpan.FromSeconds(5)
        : TimeSpan.FromMilliseconds(DurationText.Milliseconds(text)
            ?? throw CommandFailure.Of(
                "native-interval-invalid", $"'{text:value}' is not a valid interval", exitCode: NativeExit.Usage));
}
