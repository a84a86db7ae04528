using System.Globalization;
using Mainstay.Hosts;
using Mainstay.Operations.Local;
using Mainstay.Operations.Takeover;

namespace Mainstay.Cli.Commands.Takeover;

/// <summary><c>mainstay takeover</c>.</summary>
internal sealed class TakeoverTool : ITool
{
    private const string Usage = """
        Usage: mainstay takeover [--package FILE] [--to-pacemaker] [--yes] [--accept-changes] [--exclude-node NODE]...
                                 [--no-node-agent]
               mainstay takeover check [--package FILE | --to-pacemaker] [--xml-file FILE]
               mainstay takeover status
        All three also take --remote-shell COMMAND and --timeout SECONDS.
        The older names --back and --without mean --to-pacemaker and --exclude-node.
        """;

    private const int ExitUnknown = 3;
    private const int TimeoutMaxSeconds = 86400;

    private static readonly Option[] s_statusOptions = [Option.Valued("remote-shell"), Option.Valued("timeout")];
    private static readonly Option s_back = Option.Flag("back");
    private static readonly Option s_without = Option.Valued("without");

    private static readonly Option[] s_options =
        [.. s_statusOptions, Option.Valued("package"), s_back, s_back.Alias("to-pacemaker")];

    private static readonly Option[] s_changeOptions =
    [
        .. s_options, Option.Flag("yes"), Option.Flag("accept-changes"), Option.Flag("no-node-agent"),
        s_without, s_without.Alias("exclude-node"),
    ];

    /// <inheritdoc/>
    public int Run(ToolContext context, IReadOnlyList<string> args)
    {
        if (args.Any(word => word is "--help" or "-h"))
        {
            context.Out.WriteLine(Usage);
            return 0;
        }

        try
        {
            return args switch
            {
                ["check", ..] => Check(context, Read([.. s_options, Option.Valued("xml-file", 'x')], args.Skip(1))),
                ["status", ..] => Status(context, Read(s_statusOptions, args.Skip(1))),
                _ => Change(context, Read(s_changeOptions, args)),
            };
        }
        catch (CommandFailure failure)
        {
            foreach (var report in failure.Reports) context.Emit(report);
            return failure.ExitCode;
        }
        catch (HostException failure)
        {
            context.Emit(failure.ToReport());
            return 1;
        }
    }

    private static GivenOptions Read(Option[] options, IEnumerable<string> args)
    {
        var given = OptionReader.Read(options, [.. args]);
        if (given.Mistake is { } mistake) throw new CommandFailure(mistake, NativeExit.Usage);
        if (given.Rest.Count == 0) return given;
        var unexpected = Report.Error(
            "takeover-operand",
            $"the argument '{given.Rest[0]:value}' is not expected: see 'mainstay takeover --help'");
        throw new CommandFailure(unexpected, NativeExit.Usage);
    }

    private static TakeoverRequest RequestOf(GivenOptions given)
    {
        if (!int.TryParse(given["timeout"] ?? "600", CultureInfo.InvariantCulture, out var seconds)
            || seconds is < 1 or > TimeoutMaxSeconds)
        {
            var invalid = Report.Error(
                "takeover-timeout-invalid", $"--timeout needs a number of seconds from 1 to {TimeoutMaxSeconds:limit}");
            throw new CommandFailure(invalid, NativeExit.Usage);
        }

        var target = given.Has("back") ? ClusterStack.Pacemaker : ClusterStack.Mainstay;
        return new TakeoverRequest(target, TimeSpan.FromSeconds(seconds))
        {
            AcceptsChanges = given.Has("accept-changes"),
            SkipsNodeAgent = given.Has("no-node-agent"),
            Without = [.. given.All("without").Distinct(StringComparer.Ordinal)],
            Package = given["package"],
            RemoteShell = string.IsNullOrWhiteSpace(given["remote-shell"]) ? null : given["remote-shell"],
        };
    }

    private static ITakeoverHosts HostsOf(ToolContext context, TakeoverRequest request) =>
        context.StandIn<ITakeoverHosts>() ?? new ShellTakeoverHosts(context, request);

    private static int Check(ToolContext context, GivenOptions given)
    {
        var request = RequestOf(given);
        var findings = given["xml-file"] is { } file
            ? TakeoverCheck.OfFile(Load(context, file), request.Target)
            : TakeoverCheck.OfCluster(HostsOf(context, request), request.Target);
        foreach (var finding in findings) context.Out.WriteLine($"{finding.Severity}: {finding.Detail}");

        var worst = findings.Select(finding => finding.Severity).DefaultIfEmpty(TakeoverSeverity.Note).Min();
        var (verdict, exitCode) = worst switch
        {
            TakeoverSeverity.Problem => ($"The cluster is not ready for {request.Target}.", 1),
            TakeoverSeverity.Unknown =>
                ($"It is unknown whether the cluster is ready for {request.Target}.", ExitUnknown),
            _ => ($"The check has found nothing that prevents the change to {request.Target}.", 0),
        };
        context.Out.WriteLine(verdict);
        return exitCode;
    }

    private static TakeoverCib Load(ToolContext context, string file)
    {
        var loaded = CibLoad.OfInput(context, file);
        return new TakeoverCib(loaded.Document ?? throw loaded.ToFailure(), context.Now);
    }

    private static int Status(ToolContext context, GivenOptions given)
    {
        var progress = TakeoverProgress.Read(HostsOf(context, RequestOf(given)));
        context.Out.WriteLine(progress.Summary);
        foreach (var reason in progress.Unknown) context.Out.WriteLine($"Unknown: {reason}");
        if (progress.IsRunning || progress.Record is { Step: not TakeoverStep.Done }) return 1;
        return progress.Unknown.Count > 0 ? ExitUnknown : 0;
    }

    private static int Change(ToolContext context, GivenOptions given)
    {
        var request = RequestOf(given);
        if (!given.Has("yes")) Confirm(context, request);
        new TakeoverDriver(context, HostsOf(context, request), request).Run();
        return 0;
    }

    private static void Confirm(ToolContext context, TakeoverRequest request)
    {
        foreach (var node in request.Without)
        {
            context.Emit(Report.Warning(
                "takeover-without-danger",
                $"{node:node} must be powered off. If it is not, its services run twice, which destroys data."));
        }

        var target = request.Target;
        if (context.Terminal.IsInteractive)
        {
            context.Error.Write($"No service is recovered during the change. Change all nodes to {target}? [y/N] ");
            if (InputFile.ReadLine(context)?.Trim().ToLowerInvariant() is "y" or "yes") return;
        }

        throw CommandFailure.Of(
            "takeover-not-confirmed", $"nothing was changed: add --yes to change all nodes to {target:stack}");
    }
}
