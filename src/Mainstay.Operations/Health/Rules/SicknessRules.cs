using Mainstay.Api;
using Mainstay.Manager.Core;
using Mainstay.Operations.Failover;
using Mainstay.Operations.Health.Inspection;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Health.Rules;

/// <summary>Finds the hosts that are members, but do not work well.</summary>
internal static class SicknessRules
{
    private const long FreeInodesMin = 100;
    private const long VolatileBytesMin = 4 << 20;

    /// <summary>The manager answers nothing while it plans, and systemd replaces one that is silent for 15 s.</summary>
    private const long PlanMsMax = 5000;

    public static IEnumerable<HealthFinding> Find(ClusterFacts cluster, IReadOnlyList<InspectedHost> hosts) =>
    [
        .. cluster.State.Nodes.Select(node => OfFencings(cluster, node)).OfType<HealthFinding>(),
        .. cluster.Ring.HeldOut.Select(OfHeldOut),
        .. hosts.Where(host => host.Inspection is not null).SelectMany(host => OfHost(cluster, host.Node, host.Inspection!)),
    ];

    private static HealthFinding Finding(string node, string code, HealthArea area, Message summary, string command) =>
        new(code, HealthSeverity.Warning, area, summary) { Node = node, Command = command };

    private static HealthFinding? OfFencings(ClusterFacts cluster, ClusterNode node)
    {
        var forget = HealthRules.Command("mainstay stonith history cleanup", node.Name);
        var advice = Message.Of("health-fencings-advice", "Find the cause with 'mainstay incidents' before you run the command.");
        if (node.QuarantinedUntil is { } until)
        {
            var quarantined = Message.Of(
                "health-quarantined",
                $"{node:node} has failed three times within an hour. Until {LocalTime.Text(until):time}, it gets a service "
                + $"only if no other node can run it.");
            return Finding(node.Name, "node-quarantined", HealthArea.Node, quarantined, forget) with { Evidence = [advice] };
        }

        var now = cluster.Time / 1000;
        var times = cluster.Fencing.Where(entry => entry.Target == node.Name)
            .Where(entry => NodeQuarantine.IsFailure(entry.State, entry.Action, entry.Client))
            .Select(entry => entry.Completed);
        if (NodeQuarantine.LastSeriesEnd(times, now) is not { } end || now - end >= NodeQuarantine.UsualSeconds) return null;
        var summary = Message.Of("health-fails-often", $"The cluster has had to fence {node:node} three times within an hour.");
        var offer = Message.Of(
            "health-quarantine-offer", "With the property node-quarantine-time, such a node gets services only as a last resort.");
        var finding = Finding(node.Name, "node-fails-often", HealthArea.Node, summary, forget);
        return finding with { Evidence = [advice, offer], Since = end * 1000 };
    }

    private static HealthFinding OfHeldOut(RingHoldOut held)
    {
        var summary = Message.Of(
            "health-held-out",
            $"{held.Node:node} has disturbed the ring repeatedly, so the ring holds it out for {held.SecondsLeft:seconds} s more.");
        return Finding(held.Node, "node-held-out", HealthArea.Node, summary, "mainstay ring status");
    }

    private static IEnumerable<HealthFinding> OfHost(ClusterFacts cluster, string node, HostInspection host)
    {
        foreach (var folder in host.Folders ?? [])
        {
            if (OfFolder(node, folder) is { } finding) yield return finding with { Subject = folder.Path };
        }

        var alerts = cluster.Cib.Section("alerts")?.Elements("alert").Select(CibTree.Id).ToList() ?? [];
        foreach (var failure in (host.AlertFailures ?? []).Where(failure => alerts.Contains(failure.Alert)))
        {
            var summary = Message.Of(
                "health-alert-fails",
                $"The last call of the alert {failure.Alert:alert} on {node:node} has failed: {failure.Reason:reason}");
            var finding = Finding(node, "alert-fails", HealthArea.Agent, summary, "journalctl -p warning -u mainstay-manager");
            yield return finding with { Subject = failure.Alert, Since = failure.Since * 1000 };
        }

        if (host.SlowestPlanMs is > PlanMsMax and var planMs)
        {
            var summary = Message.Of(
                "health-plan-slow",
                $"{node:node} has needed {FailoverBudget.Seconds(planMs):seconds} s for a plan, which delays a recovery.");
            yield return Finding(node, "planning-slow", HealthArea.Daemon, summary, "time crm_simulate --live-check --run --quiet");
        }
    }

    private static HealthFinding? OfFolder(string node, FolderState folder)
    {
        var path = folder.Path;
        return folder.Status switch
        {
            null => Disk("disk-hangs", "findmnt -T", Message.Of(
                "health-disk-hangs", $"The file system of {path:folder} on {node:node} does not answer.")),
            { IsReadOnly: true } => Disk("disk-read-only", "findmnt -T", Message.Of(
                "health-disk-read-only", $"{path:folder} on {node:node} is read-only.")),
            { FreeInodes: < FreeInodesMin and var inodes } => Disk("inodes-low", "df -i", Message.Of(
                "health-inodes-low", $"{node:node} has only {inodes:count} free inodes in {path:folder}.")),
            { FreeBytes: < VolatileBytesMin and var free } when folder.IsVolatile => Disk("disk-low", "df -h", Message.Of(
                "health-disk-low", $"{node:node} has only {free >> 20:free} MiB free in {path:folder}.")),
            _ => null,
        };

        HealthFinding Disk(string code, string command, Message summary) =>
            Finding(node, code, HealthArea.Disk, summary, HealthRules.Command(command, path));
    }
}
