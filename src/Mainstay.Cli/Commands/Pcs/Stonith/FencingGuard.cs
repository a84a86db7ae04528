using System.Xml.Linq;
using Mainstay.Operations.Local;

namespace Mainstay.Cli.Commands.Pcs.Stonith;

/// <summary>Refuses commands that take the last means of fencing away, unless they are given <c>--force</c>.</summary>
internal static class FencingGuard
{
    /// <summary>Judges a change of the CIB. A command that writes several times is judged once.</summary>
    public static void CheckChange(PcsSession session, XDocument before, XDocument after)
    {
        session.Context.StandIn<FencingRights>()?.Check(before, after);
        if (!session.HasReportedFencingLoss) Report(session, FencingLoss.Of(before, after, session.Context.Now));
    }

    /// <summary>Judges the removal of resources, before any of them is stopped.</summary>
    public static void CheckRemoval(PcsSession session, IEnumerable<XElement> resources)
    {
        var ids = resources.Select(resource => resource.Id()).ToHashSet(StringComparer.Ordinal);
        var after = new XDocument(session.Cib);
        CibTree.Resources(after).Where(resource => ids.Contains(resource.Id())).ToList().Remove();
        CheckChange(session, session.Cib, after);
    }

    private static void Report(PcsSession session, FencingLoss? loss)
    {
        if (loss is null) return;
        if (loss.NeedsForce) session.Overridable(loss.Report);
        else session.Emit(loss.Report.AsWarning());
        session.HasReportedFencingLoss = true;
    }
}
