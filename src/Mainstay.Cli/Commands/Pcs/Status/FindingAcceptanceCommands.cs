using System.Globalization;
using Mainstay.Operations.Health;

namespace Mainstay.Cli.Commands.Pcs.Status;

/// <summary><c>health accept</c> and <c>health unaccept</c> (docs/operations/health.md).</summary>
internal static class FindingAcceptanceCommands
{
    private const int YearsMax = 10;

    private static readonly string[] s_dateFormats = ["yyyy-MM-dd", "yyyy-MM-dd HH:mm", "yyyy-MM-dd'T'HH:mm:ssK"];

    /// <summary><c>health accept KEY REASON --until DATE</c>.</summary>
    public static int Accept(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var name, var reason] || session.Options["until"] is not { } end) throw new UsageFailure();
        var context = session.Context;
        var until = ReadEnd(end, context.Now);
        var report = session.IsLive ? ClusterHealth.Check(context) : ClusterHealth.OfFile(context, session.Options.CibFile);
        var key = AcceptedFindings.ChooseKey(name, [.. report.Findings.Select(finding => finding.Key)]);
        var chosen = report.Findings.First(finding => finding.Key == key);
        AcceptedFindings.Accept(session.Cib, chosen, reason, until, context.Now);
        session.Push();
        session.Emit(Report.Info(
            "finding-accepted", $"Accepted until {LocalTime.Text(until.ToUnixTimeSeconds()):time}: {chosen.Summary:finding}"));
        return 0;
    }

    /// <summary><c>health unaccept KEY</c>.</summary>
    public static int Withdraw(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var name]) throw new UsageFailure();
        var accepted = new AcceptedFindings(CibTree.FindSection(session.Cib, "crm_config"), now: 0);
        AcceptedFindings.Withdraw(session.Cib, AcceptedFindings.ChooseKey(name, [.. accepted.Keys]));
        session.Push();
        return 0;
    }

    private static DateTimeOffset ReadEnd(string text, DateTimeOffset now)
    {
        var isDate = DateTimeOffset.TryParseExact(
            text, s_dateFormats, CultureInfo.InvariantCulture, DateTimeStyles.AssumeLocal, out var date);
        DateTimeOffset? end = isDate ? date : null;
        if (text is [.. var digits, 'd'] && ushort.TryParse(digits, out var days)) end = now.AddDays(days);
        return end <= now.AddYears(YearsMax) ? end.Value : throw CommandFailure.Of(
            "finding-end-invalid",
            $"'{text:value}' is not a date within {YearsMax:count} years: give YYYY-MM-DD, or a number of days such as 30d");
    }
}
