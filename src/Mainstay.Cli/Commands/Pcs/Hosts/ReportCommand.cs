using Mainstay.Operations.Diagnosis;

namespace Mainstay.Cli.Commands.Pcs.Hosts;

/// <summary><c>report</c> and <c>cluster report</c>.</summary>
internal static class ReportCommand
{
    /// <summary><c>report [ARCHIVE [NODE...]]</c>.</summary>
    public static int Run(PcsSession session, IReadOnlyList<string> args)
    {
        session.RefuseFileOption();
        var options = session.Options;
        var now = session.Context.Now;
        var report = new ClusterReport(session.Hosts);
        var scope = ReportScope.OfPeriod(options["from"], options["to"], now) with
        {
            Hosts = options.Has("local") ? [session.Paths.Name] : [.. args.Skip(1)],
            KeepsSecrets = options.Has("show-secrets"),
        };

        // The node agent fetches the part of its host with this form of the command.
        if (args is [InputFile.StandardInput] && options.Has("local"))
        {
            return session.Print([Convert.ToBase64String(report.PackOwnPart(scope))]);
        }

        var name = args.Count > 0 ? args[0] : $"report-{now:yyyyMMdd-HHmmss}";
        var ending = options.Words[0] == "report" ? ClusterReport.GzipEnding : ClusterReport.Bzip2Ending;
        var file = ClusterReport.FileName(name, ending);
        report.Write(file, scope, overwrites: options.Has("overwrite"));
        if (!options.Has("quiet")) session.Emit(ClusterReport.Written(file, scope));
        return 0;
    }
}
