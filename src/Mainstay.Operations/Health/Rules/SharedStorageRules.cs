using System.Globalization;
using Mainstay.Api;
using Mainstay.Operations.Fencing;
using Mainstay.Operations.Health.Inspection;
using Mainstay.Scheduler;
using static Mainstay.Api.HealthSeverity;

namespace Mainstay.Operations.Health.Rules;

/// <summary>Judges what keeps two writers apart besides a power switch: DLM, sbd, SCSI reservations and tickets.</summary>
internal static class SharedStorageRules
{
    public static IEnumerable<HealthFinding> Find(ClusterFacts cluster, IReadOnlyList<InspectedHost> hosts) =>
    [
        .. OfDlm(cluster, hosts),
        .. hosts.SelectMany(OfSbd),
        .. OfReservations(cluster),
        .. OfTickets(cluster),
    ];

    /// <summary>The resource that runs DLM, or null.</summary>
    public static string? FindDlm(ClusterFacts cluster) =>
        cluster.Prerequisites.Find(needed => needed.Agent.Type == "controld")?.Resource;

    private static IEnumerable<HealthFinding> OfDlm(ClusterFacts cluster, IReadOnlyList<InspectedHost> hosts)
    {
        if (FindDlm(cluster) is not { } dlm) yield break;
        foreach (var host in hosts.Where(host => host.Inspection?.LacksDlmFencing == true))
        {
            var summary = Message.Of(
                "health-dlm-cannot-fence",
                $"{host.Node:node} lacks the library libstonithd, so DLM's locks would stay blocked after a node failure.");
            yield return new HealthFinding("dlm-cannot-fence", Critical, HealthArea.Fencing, summary)
            {
                Node = host.Node,
                Evidence = [Message.Of("health-dlm-packages", "Install the package libstonithd26 on Debian 12, or else pacemaker-libs.")],
                Command = "ldconfig --print-cache",
            };
        }

        if (cluster.State.Options.Values!.Choice("no-quorum-policy") is "stop" or "demote")
        {
            var summary = Message.Of(
                "health-dlm-policy", $"{dlm:resource} cannot stop without quorum, so a node that loses quorum would fail to stop it.");
            var repair = ChangeStep.Of("property set", "no-quorum-policy=freeze");
            yield return HealthRules.Repairable("dlm-quorum-policy", Warning, HealthArea.Cluster, summary, repair) with { Resource = dlm };
        }
    }

    private static IEnumerable<HealthFinding> OfSbd(InspectedHost host)
    {
        if (host.Inspection?.Sbd is not { } sbd) yield break;
        var node = host.Node;
        if (!sbd.IsRunning || sbd.Disks.Count == 0)
        {
            yield return Finding("sbd-not-watching", Critical, "mainstay stonith sbd status", Message.Of(
                "health-sbd-not-watching", $"No sbd watches a disk on {node:node}, so a fencing would not reset that node."));
            yield break;
        }

        foreach (var disk in sbd.Unreadable)
        {
            // A fencing needs more than half of the disks.
            var severity = 2 * sbd.Unreadable.Count >= sbd.Disks.Count ? Critical : Warning;
            var summary = Message.Of("health-sbd-disk", $"{node:node} cannot read the sbd disk {disk:device}.");
            var command = HealthRules.Command("sbd -d", disk) + " dump";
            yield return Finding("sbd-disk-unreadable", severity, command, summary) with { Subject = disk };
        }

        if (!sbd.AsksManager)
        {
            yield return Finding("sbd-needs-disks", Notice, "mainstay stonith sbd config", Message.Of(
                "health-sbd-needs-disks", $"{node:node} would reset if it lost its sbd disks: set SBD_PACEMAKER=yes in sbd's settings."));
        }

        // The manager vouches for a node without disks until the ring has formed, and the ring waits for the arbiter's vote.
        var voteMs = host.Inspection.Timing?.Timers.DeviceSyncTimeoutMs;
        if (sbd.AsksManager && voteMs > 0 && voteMs >= sbd.WatchdogSeconds * 1000L)
        {
            yield return Finding("sbd-timeout-too-short", Critical, "mainstay stonith sbd status --full", Message.Of(
                "health-sbd-timeout-too-short",
                $"{node:node} is not safe without its sbd disks: make sbd's watchdog timeout longer than quorum.device.sync_timeout."));
        }

        HealthFinding Finding(string code, HealthSeverity severity, string command, Message summary) =>
            new(code, severity, HealthArea.Fencing, summary) { Node = node, Command = command };
    }

    private static IEnumerable<HealthFinding> OfReservations(ClusterFacts cluster)
    {
        var devices = cluster.State.Resources.SelectMany(ResourceStatus.Primitives)
            .Where(primitive => !primitive.IsRemoved && ScsiDiskUpdate.IsSupported(primitive.AgentType))
            .Where(device => !string.Equals(device.Meta["provides"], "unfencing", StringComparison.OrdinalIgnoreCase));
        foreach (var id in devices.Select(ResourceFamily.ConfiguredId))
        {
            var summary = Message.Of(
                "health-scsi-no-unfencing", $"{id:device} does not provide unfencing, so nothing registers the nodes with its disks.");
            var repair = ChangeStep.Of("stonith meta", id, "provides=unfencing");
            var finding = HealthRules.Repairable("scsi-without-unfencing", Critical, HealthArea.Fencing, summary, repair);
            yield return finding with { Resource = id };
        }
    }

    // Booth renews the date in the CIB long before it passes, and revokes the ticket when it does.
    private static IEnumerable<HealthFinding> OfTickets(ClusterFacts cluster)
    {
        foreach (var ticket in cluster.State.Tickets.Values.Where(ticket => ticket.IsGranted))
        {
            var lease = ticket.Attributes.GetValueOrDefault("expires");
            var hasLease = long.TryParse(lease, CultureInfo.InvariantCulture, out var expires) && expires > 0;
            if (!hasLease || expires >= cluster.Time / 1000) continue;
            var summary = Message.Of(
                "health-ticket-expired",
                $"This site still uses the ticket {ticket.Id:ticket}, although booth has not renewed it. Another site may have it too.");
            yield return new HealthFinding("ticket-expired", Critical, HealthArea.Cluster, summary)
            {
                Subject = ticket.Id,
                Since = expires * 1000,
                Command = "mainstay booth status",
            };
        }
    }
}
