using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Local;

/// <summary>What a change takes away from a cluster's means of fencing.</summary>
/// <param name="Report">The consequence, for the user.</param>
/// <param name="NeedsForce">False where other devices remain: a device is often deleted to be replaced.</param>
public sealed record FencingLoss(Report Report, bool NeedsForce)
{
    // Scripts for pcs know this sentence.
    private static readonly Report s_noMeans = Report.Error(
        "fencing-means-lost",
        "Requested action leaves the cluster with no enabled means to fence nodes, resulting in the cluster not "
        + "being able to recover from certain failure conditions");

    /// <summary>
    /// Compares two CIBs; null where every node that could be fenced still can be, or fencing is off.
    /// </summary>
    public static FencingLoss? Of(XDocument before, XDocument after, DateTimeOffset now)
    {
        var planned = WithoutOperations(after);
        var will = new FencingMeans(planned, now.ToUnixTimeSeconds());
        if (!will.IsEnabled) return null;
        var present = WithoutOperations(before);
        var was = new FencingMeans(present, now.ToUnixTimeSeconds());
        var plannedUse = new DeviceUse(planned, now);
        var presentUse = new DeviceUse(present, now);
        var nodes = Nodes(after);
        var bare = nodes.FindAll(node => !HasDevice(will, node, plannedUse) && !HasWatchdog(will, node));
        var hasWatchdogs = nodes.Count > 0 && bare.Count == 0;
        var losesLastDevice = was.Devices.Count > 0 && will.Devices.Count == 0;
        var losesLastMeans = !will.Devices.Any(device => device.IsMeans && plannedUse.HasUser(device, lost: null))
            && was.Devices.Any(device => device.IsMeans && presentUse.HasUser(device, lost: null));
        if ((losesLastDevice || losesLastMeans) && !hasWatchdogs) return new FencingLoss(s_noMeans, NeedsForce: true);
        if (bare.FindAll(node => HasWatchdog(was, node)) is { Count: > 0 } unwatched)
        {
            return new FencingLoss(
                Report.Error(
                    "self-fencing-lost",
                    $"This change switches self-fencing off, and no fence device covers "
                    + $"{Quoted(unwatched):nodes}: a lost node would not be recovered. Create a fence device first"),
                NeedsForce: true);
        }

        var uncovered = bare.FindAll(node => HasDevice(was, node, presentUse));
        if (uncovered.Count == 0) return null;
        return new FencingLoss(
            Report.Error(
                "fencing-coverage-lost",
                $"No fence device covers {Quoted(uncovered):nodes} after this change: a lost node would not be "
                + $"recovered"),
            NeedsForce: false);
    }

    /// <summary>The loss when the ring goes over to <c>two_node</c>, under which no node resets itself.</summary>
    /// <param name="cib">The cluster's CIB.</param>
    /// <param name="isRunning">False for a stored CIB, which does not say what the watchdogs will do.</param>
    /// <param name="nodes">The two nodes.</param>
    /// <param name="now">The time.</param>
    public static FencingLoss? OfTwoNode(XDocument cib, bool isRunning, IEnumerable<string> nodes, DateTimeOffset now)
    {
        var present = WithoutOperations(cib);
        var means = new FencingMeans(present, now.ToUnixTimeSeconds());
        if (!means.IsEnabled || !means.AllowsWatchdogs) return null;
        var all = nodes.ToList();
        var use = new DeviceUse(present, now);
        var bare = all.FindAll(node => !HasDevice(means, node, use));
        if (bare.Count == 0 || (isRunning && !all.Exists(means.ResetsItself))) return null;
        return new FencingLoss(
            Report.Error(
                "two-node-fencing-lost",
                $"Watchdogs cannot fence two nodes without a quorum device, and no fence device covers "
                + $"{Quoted(bare):nodes}: a lost node would not be recovered. Create a fence device first"),
            NeedsForce: true);
    }

    /// <summary>The parts of a CIB that decide about fencing.</summary>
    internal static CibDocument WithoutOperations(XDocument cib)
    {
        // The recorded operations are most of a large CIB, and say nothing about fencing.
        var states = cib.Root!.Elements("status").Elements("node_state")
            .Select(node => new XElement(node.Name, node.Attributes()));
        var root = new XElement(
            "cib", cib.Root.Attributes(), cib.Root.Element("configuration"), new XElement("status", states));
        return CibDocument.FromRoot(root);
    }

    /// <summary>The members where the CIB has any, because a node that is stopped has disarmed its watchdog.</summary>
    private static List<string> Nodes(XDocument cib)
    {
        var members = cib.Root!.Elements("status").Elements("node_state")
            .Where(node => node.Text("join") == "member").ToList();
        var nodes = members.Count > 0 ? members : CibTree.Nodes(cib);
        return [.. nodes.Select(node => node.Text("uname")).OfType<string>()];
    }

    private static bool HasDevice(FencingMeans means, string node, DeviceUse use) =>
        means.Devices.Any(device => device.IsMeans && device.Covers(node) != false && use.HasUser(device, lost: node));

    private static bool HasWatchdog(FencingMeans means, string node) =>
        means.AllowsWatchdogs && means.ResetsItself(node);

    private static string Quoted(List<string> nodes) => string.Join(", ", nodes.Select(node => $"'{node}'"));
}
