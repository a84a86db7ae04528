using System.Globalization;
using System.Text;
using Mainstay.Cli.Text;
using Mainstay.Cli.Text.Native;
using Mainstay.Hosts;
using Mainstay.Operations.Diagnosis;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;

namespace Mainstay.Cli.Commands.Native;

/// <summary><c>crm_report</c>: the archive of <c>mainstay report</c>, with the options of Pacemaker's tool.</summary>
internal sealed class CrmReportTool : ClusterTool
{
    private const string Extension = ".tar.bz2";

    /// <inheritdoc/>
    protected override string Name => "crm_report";

    /// <inheritdoc/>
    protected override string Summary =>
        "Collect configurations, logs and status into one archive: crm_report --from TIME [DEST]";

    /// <inheritdoc/>
    protected override IReadOnlyList<Option> Options { get; } =
    [
        new('f', "from", "TIME", "A time before the problem began, such as '2026-03-01 13:05:00' (required)"),
        new('t', "to", "TIME", "A time after the problem ended (default: now)"),
        new('n', "nodes", "NODES", "Only these nodes; may be repeated"),
        new('S', "single-node", null, "Only this node"),
        new('d', "as-directory", null, "Write a directory instead of an archive"),
        new('\0', "dest", "DEST", "The name of the result (default: pcmk-DATE in the home directory)"),
        new('\0', "as-text", null, "Print the configuration, the status and the logs instead of writing an archive"),
        new('l', "logfile", "FILE", "Also collect this log from each node; may be repeated"),
        new('p', "mask", "PATTERN", "Also hide the values whose names match this regular expression; may be repeated"),
        new('L', "analyze", "PATTERN", "List the log lines that match this regular expression in analysis.txt; may be repeated"),
        new('v', "version"),
        new('\0', "features", AliasOf: "version"),
        new('h', "", AliasOf: "help"),
        new('T', "cts", "TEST"),
        new('\0', "cts-log", "FILE"),

        // These say how to find the stack and its logs, which Mainstay knows.
        new('M', ""),
        new('C', "corosync"),
        new('c', "cluster", "TYPE"),
        new('D', "max-depth", "DEPTH"),
        new('\0', "sos-mode"),

        // The node agents bring the other nodes' parts, so that no remote shell is needed.
        new('u', "user", "USER"),
        new('e', "rsh", "COMMAND"),
    ];

    /// <inheritdoc/>
    protected override int Execute(ToolContext context, GivenOptions options, NativeOutput output)
    {
        if (options.Has("cts"))
        {
            return output.Usage(Report.Error(
                "native-report-cts", "Mainstay does not read the logs of Pacemaker's test lab: give a period with --from and --to"));
        }

        if (!options.Has("from"))
        {
            return output.Usage(
                Report.Error(
                    "native-report-start-missing", "say when the problem began: --from '2026-03-01 13:05:00'"));
        }

        if (options.Rest is [_, var extra, ..])
        {
            return output.Usage(
                Report.Error("native-report-word-unexpected", $"unexpected '{extra:word}'; put quotes around a time"));
        }

        if (options.Has("as-text")) return Collect(context, options, (report, scope) => Print(context.Out, report.Collect(scope)));
        var name = options["dest"] ?? options.Rest.FirstOrDefault() ?? DefaultName(context);
        var isFolder = options.Has("as-directory");
        var result = Path.GetFullPath(isFolder ? name : name + Extension);
        if (Path.Exists(result))
        {
            throw CommandFailure.Of(
                "native-report-exists", $"{result:file} exists already: remove it, or give another name");
        }

        var code = isFolder
            ? Collect(context, options, (report, scope) => WriteFolder(report, scope, result))
            : Collect(context, options, (report, scope) => report.Write(result, scope));
        if (code != NativeExit.Ok) return code;
        output.Line($"Collected results are available in {result}");
        output.Line("Keys and values whose names suggest a secret are left out. Read the logs before you share them.");
        return output.Finish(NativeExit.Ok);
    }

    private static string DefaultName(ToolContext context) => Path.Combine(
        context.Environment("HOME") ?? ".",
        string.Create(CultureInfo.InvariantCulture, $"pcmk-{context.Now:ddd-dd-MMM-yyyy}"));

    private static int Collect(ToolContext context, GivenOptions options, Action<ClusterReport, ReportScope> deliver)
    {
        try
        {
            using var hosts = new HostSession(context, new HostOptions { Purpose = "report" });
            var named = string.Join(' ', options.All("nodes")).Split(' ', StringSplitOptions.RemoveEmptyEntries);
            var scope = ReportScope.OfPeriod(options["from"], options["to"], context.Now) with
            {
                Hosts = options.Has("single-node") ? [hosts.Paths.Name] : named,
                Extras = ReportExtras.Of(options.All("logfile"), options.All("mask"), options.All("analyze")),
            };
            deliver(new ClusterReport(hosts), scope);
            return NativeExit.Ok;
        }
        catch (CommandFailure failure)
        {
            FailureText.Emit(context, failure);
            return failure.ExitCode;
        }
        catch (HostException failure)
        {
            context.Emit(failure.ToReport());
            return NativeExit.Error;
        }
    }

    private static void WriteFolder(ClusterReport report, ReportScope scope, string folder)
    {
        try
        {
            report.WriteFolder(folder, scope);
        }
        catch (HostException error)
        {
            throw CommandFailure.Of("system-error", $"{error.Message:reason}", exitCode: NativeExit.CannotCreate);
        }
    }

    // sos keeps only the end of a long output, so the logs come first.
    private static void Print(TextWriter output, List<KeyValuePair<string, byte[]>> files)
    {
        var shown = files
            .Where(file => file.Key.Split('/') is not [_, ReportArchive.Revisions or ReportArchive.Steps, ..])
            .OrderByDescending(file => file.Key.EndsWith(".log", StringComparison.Ordinal));
        foreach (var (name, content) in shown) output.Write($"==> {name} <==\n{Encoding.UTF8.GetString(content)}\n");
    }
}
