using Mainstay.Api;
using Mainstay.Operations.Backups;
using Mainstay.Operations.Diagnosis;
using Mainstay.Operations.History;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Objects;
using Mainstay.Operations.Records;
using Mainstay.Operations.Routines;
using Mainstay.Operations.Sessions;

namespace Mainstay.Operations.Api.Views;

/// <summary>The progress of routine work, and the files of reports and backups.</summary>
internal static class UpkeepViews
{
    // In base64, such a file stays below what the API's client takes.
    private const int ArchiveSizeMax = 40 << 20;

    /// <summary>The latest rolling work or drill, if there was any.</summary>
    public static IReadOnlyList<RoutineProgress> Routines(ApiSession session)
    {
        if (!session.Source.IsLive) return [];
        using var hosts = new HostSession(session.Context, new HostOptions { RequestTimeout = TimeSpan.FromSeconds(5) });
        var control = new RoutineControl(session.Context, hosts);
        if (control.Latest() is not { } record) return [];
        var steps = RoutinePlan.Steps(record).ToList();
        var progress = new RoutineProgress(
            RoutinePlan.Command(record.Kind),
            RoutinePlan.Condition(record, control.IsDriven(record)),
            record.Began * 1000,
            record.Nodes,
            steps.ConvertAll(RoutinePlan.Describe),
            record.Done,
            Math.Max(0, steps.IndexOf(record.Step)),
            [.. record.Results.Select(result => result.Describe(record.Service))],
            record.Problem);
        return [progress];
    }

    /// <summary>The archive of <c>mainstay report</c>, without secrets.</summary>
    public static ArchiveView MakeReport(ApiSession session, string? from, string? to)
    {
        session.DemandNoAcls(Message.Of("report-subject", "making a report"));
        var scope = ReportScope.OfPeriod(from: null, to: null, session.Context.Now);
        if (from is not null) scope = scope with { From = MomentOf(session, from) };
        if (to is not null) scope = scope with { To = MomentOf(session, to) };
        var name = $"report-{session.Context.Now:yyyyMMdd-HHmmss}{ClusterReport.GzipEnding}";
        return Make(session, name, new HostOptions(), (context, hosts) =>
        {
            var archive = new ClusterReport(hosts).Pack(scope, isBzip2: false);
            context.Emit(ClusterReport.Written(name, scope));
            return archive;
        });
    }

    /// <summary>The file of <c>mainstay backup create</c>.</summary>
    public static ArchiveView MakeBackup(ApiSession session, BackupRequest request)
    {
        session.DemandNoAcls(Message.Of("backup-subject", "making a backup"));
        BackupFile.CheckNewPassphrase(request.Passphrase);
        var name = $"cluster-{session.Context.Now:yyyyMMdd-HHmmss}.backup";
        return Make(session, name, new HostOptions { SkipOffline = request.SkipOffline == true }, (context, hosts) =>
        {
            var included = DefinitionShape.Items("include", request.Include);
            var backup = new BackupCreation(context, hosts).Collect(included);
            foreach (var gap in BackupGaps.Of(backup)) context.Emit(gap);
            return BackupFile.Seal(name, backup, request.Passphrase);
        });
    }

    private static DateTimeOffset MomentOf(ApiSession session, string moment)
    {
        var time = Math.Min(RecordedPast.TimeOf(session, moment), DateTimeOffset.MaxValue.AddDays(-1).ToUnixTimeMilliseconds());
        return DateTimeOffset.FromUnixTimeMilliseconds(time).ToLocalTime();
    }

    private static ArchiveView Make(ApiSession session, string name, HostOptions options, Func<OperationContext, HostSession, byte[]> make)
    {
        var reports = new List<Report>();
        var context = new ApiContext(session.Context.Environment)
        {
            StandIns = session.Context.StandIns,
            Clock = session.Context.Clock,
            ReportSink = reports,
        };
        using var hosts = new HostSession(context, options);
        var content = make(context, hosts);
        if (content.Length > ArchiveSizeMax)
        {
            throw new ApiException(ApiCodes.InvalidRequest, Message.Of(
                "archive-too-large", $"the file is larger than {ArchiveSizeMax >> 20:limit} MiB: make it with the command on a node"));
        }

        return new ArchiveView(name, Convert.ToBase64String(content), [.. reports.Select(report => ToolReports.Of(report, NativeExit.Ok))]);
    }
}
