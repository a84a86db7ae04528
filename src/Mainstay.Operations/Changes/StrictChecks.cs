using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib;
using Mainstay.CommandLine;
using Mainstay.Operations.Local;
using Mainstay.Operations.Ring;
using Mainstay.Operations.Sessions;
using Mainstay.Operations.Volumes;

namespace Mainstay.Operations.Changes;

/// <summary>
/// The checks of a draft that no command has checked: its schema, the strict policy and the means of fencing.
/// </summary>
internal static class StrictChecks
{
    /// <summary>Fits a draft to its schema and checks what it changes.</summary>
    /// <returns>The warnings.</returns>
    /// <exception cref="ApiException">There is an error.</exception>
    public static List<ApiReport> Check(ApiSession session, XDocument before, XDocument draft, bool isForced)
    {
        if (CibXml.CheckPrintable(CibTree.Configuration(draft)) is { } unprintable)
        {
            throw new CommandFailure(unprintable);
        }

        SchemaFit.Apply(before, draft);
        var policy = isForced ? CheckPolicy.Strict.Forced() : CheckPolicy.Strict;
        var host = new HostFacts(InstalledAgents.Open(session.Context))
        {
            Clock = session.Context.Clock,
            RingOwnerOf = address => RingOwners.Find(session.Context, address),
        };
        List<Report> reports =
        [
            .. ConfigurationChecks.Check(before, draft, host, policy),
            .. PastedValues(before, draft),
            .. RiskySettings.FindHarmfulClones(before, draft).Select(risk => new Report(ReportSeverity.Warning, risk)),
            .. PresentSituation.CheckDrbdFences(before, draft, isForced),
            .. StrandedData.Check(session.Context, before, draft, isForced),
        ];

        // The checks above explain most mistakes better than the schema does.
        var warnings = Accept(reports);
        CheckSchema(before, draft);
        warnings.AddRange(CheckFencing(session, before, draft, isForced));
        var added = PlanningErrors(session, draft).Except(PlanningErrors(session, before));
        return [.. warnings, .. Accept([.. added.Select(error => Overridable(error, isForced))])];
    }

    /// <summary>Refuses a draft that its schema does not allow.</summary>
    public static void CheckSchema(XDocument before, XDocument draft)
    {
        if (SchemaFit.CheckChange(before, draft) is not { Count: > 0 } invalid) return;
        throw new CommandFailure([.. invalid], NativeExit.Configuration);
    }

    /// <summary>Checks that a draft leaves the cluster a means to fence its nodes.</summary>
    /// <inheritdoc cref="Check"/>
    public static List<ApiReport> CheckFencing(ApiSession session, XDocument before, XDocument draft, bool isForced)
    {
        if (FencingLoss.Of(before, draft, session.Context.Now) is not { } loss) return [];
        return Accept([loss.NeedsForce ? Overridable(loss.Report.Message, isForced) : loss.Report.AsWarning()]);
    }

    /// <summary>The error for resources that cannot start because fencing is on without a device, or null.</summary>
    public static Report? FindMissingFenceDevice(ApiSession session, XDocument draft)
    {
        if (!CibTree.Resources(draft).Any()) return null;
        var problems = CibVerification.Check(CibDocument.FromRoot(new XElement(draft.Root!)), session.Context.Now);
        if (problems.FirstOrDefault(problem => problem.Cause?.Code == "verify-no-fence-device")?.Cause is not { } cause)
        {
            return null;
        }

        // The hint about force continues the sentence.
        return Overridable(cause with { Text = cause.Text.TrimEnd('.') }, isForced: false);
    }

    /// <summary>An error that force turns into a warning.</summary>
    public static Report Overridable(Message message, bool isForced)
    {
        var error = new Report(ReportSeverity.Error, message);
        return isForced ? error.AsWarning() : error.AsForceable();
    }

    /// <summary>The reports in the form of the API.</summary>
    /// <exception cref="ApiException">One of them is an error.</exception>
    public static List<ApiReport> Accept(IReadOnlyList<Report> reports)
    {
        List<ApiReport> converted = [.. reports.Select(report => ToolReports.Of(report, NativeExit.Error))];
        return reports.Any(report => report.Severity == ReportSeverity.Error)
            ? throw new ApiException(converted)
            : converted;
    }

    // A missing fence device is no error here, because objects may be written in any order.
    private static IEnumerable<Message> PlanningErrors(ApiSession session, XDocument cib) =>
        from problem in CibVerification.Check(
            CibDocument.FromRoot(new XElement(cib.Root!)), session.Context.Now, needsFencing: false)
        where problem.Severity == CibSeverity.Error
        where problem.Cause is null || !CheckPolicy.Strict.Table.ContainsKey(problem.Cause.Code)
        select (problem with { Line = 0 }).ToReport().Message;

    private static IEnumerable<Report> PastedValues(XDocument before, XDocument draft) =>
        Pairs(draft).Except(Pairs(before)).SelectMany(pair => PastedCharacters.FindInValue(pair.Name, pair.Value));

    private static IEnumerable<(string Name, string Value)> Pairs(XDocument cib) =>
        CibTree.Configuration(cib).Descendants("nvpair")
            .Select(pair => (pair.Text("name") ?? "", pair.Text("value") ?? ""));
}
