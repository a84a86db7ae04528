using System.Xml.Linq;
using Mainstay.Operations.Volumes;

namespace Mainstay.Cli.Commands.Pcs.Volumes;

/// <summary>Refuses commands that take a service's data away, unless they are given <c>--force</c>.</summary>
internal static class VolumeGuard
{
    /// <summary>Judges a change of the CIB. A command that writes several times is judged once.</summary>
    public static void CheckChange(PcsSession session, XDocument before, XDocument after)
    {
        if (session.HasReportedStrandedData || !session.Store.KnowsNodes) return;
        var reports = StrandedData.Check(session.Context, before, after, session.Options.Force);
        if (reports.Exists(report => report.Severity == ReportSeverity.Error)) throw new CommandFailure(reports);
        foreach (var report in reports) session.Emit(report);
        session.HasReportedStrandedData = reports.Count > 0;
    }

    /// <summary>Judges the removal of resources, before any of them is stopped.</summary>
    public static void CheckRemoval(PcsSession session, IEnumerable<XElement> resources)
    {
        var ids = resources.Select(resource => resource.Id()).ToHashSet(StringComparer.Ordinal);
        var after = new XDocument(session.Cib);
        CibTree.Resources(after).Where(resource => ids.Contains(resource.Id())).ToList().Remove();
        CheckChange(session, session.Cib, after);
    }
}
