using System.Xml.Linq;
using Mainstay.Cli.Cluster;
using Mainstay.Cli.Cluster.Editing;
using Mainstay.Cli.Commands.Pcs.Cluster;

namespace Mainstay.Cli.Commands.Pcs.Stonith;

/// <summary>Refuses commands that take the last means of fencing away, unless they are given <c>--force</c>.</summary>
internal static class FencingGuard
{
    /// <summary>Judges a change of the CIB. A command that writes several times is judged once.</summary>
    public static void CheckChange(PcsSession session, XDocument before, XDocument after)
    {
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

    /// <summary>Judges switching self-fencing off.</summary>
    public static void CheckWithoutWatchdogs(PcsSession session)
    {
        if (ClusterCib(session, out _) is not { } before) return;
        var after = new XDocument(before);
        CibTree.FindSection(after, "crm_config")?.Descendants("nvpair")
            .Where(pair => pair.Text("name") is "stonith-watchdog-timeout" or "fencing-watchdog-timeout")
            .Remove();
        CheckChange(session, before, after);
    }

    /// <summary>Judges a change of corosync.conf, before any node is stopped for it.</summary>
    public static void CheckRing(PcsSession session, RingChange change) => Report(session, RingLoss(session, change));

    /// <summary>The same for a step towards a larger cluster, which is never refused.</summary>
    public static void WarnOfRing(PcsSession session, RingChange change)
    {
        if (RingLoss(session, change) is { } loss) session.Emit(loss.Report.AsWarning());
    }

    private static FencingLoss? RingLoss(PcsSession session, RingChange change)
    {
        if (session.Options.Has("corosync_conf") || change.Conf.Find("quorum")?["two_node"] != "1") return null;
        if (ClusterConfig.Read(session).Find("quorum")?["two_node"] == "1") return null;
        return ClusterCib(session, out var isRunning) is { } cib
            ? FencingLoss.OfTwoNode(cib, isRunning, change.Conf.NodeNames, session.Context.Now)
            : null;
    }

    /// <summary>The CIB of the running cluster, else the one on this host's disk; null where there is none.</summary>
    private static XDocument? ClusterCib(PcsSession session, out bool isRunning)
    {
        isRunning = session.Peers.Local.Status() is not null;
        if (isRunning) return new CibLiveSource(session.Context, user: null).Read();
        return CibLoad.OfFile(Path.Combine(session.Paths.CibDir, "cib.xml")).Document?.Xml;
    }

    private static void Report(PcsSession session, FencingLoss? loss)
    {
        if (loss is null) return;
        if (loss.NeedsForce) session.Overridable(loss.Report);
        else session.Emit(loss.Report.AsWarning());
        session.HasReportedFencingLoss = true;
    }
}
