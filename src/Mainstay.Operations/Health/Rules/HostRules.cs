using Mainstay.Api;
using Mainstay.Operations.Health.Inspection;
using static Mainstay.Api.HealthSeverity;

namespace Mainstay.Operations.Health.Rules;

/// <summary>Judges the daemons, disks, clocks and certificates of the hosts.</summary>
internal static class HostRules
{
    private const long FreeBytesMin = 128 << 20;
    private const string NodeAgent = "mainstay-node";

    public static IEnumerable<HealthFinding> Find(ClusterFacts cluster, IReadOnlyList<InspectedHost> hosts) =>
    [
        .. OfStorage(cluster, hosts),
        .. hosts.SelectMany(OfHost),
        .. OfBoot(hosts),
        .. MemberRules.OfVersions([.. GroupBy(hosts, inspection => inspection.Version)]),
        .. OfRingFiles(hosts),
    ];

    /// <summary>Groups the hosts by a digest, and names the hosts of each group. The digests are not shown.</summary>
    public static List<Message> Variants(IEnumerable<InspectedHost> hosts, Func<HostInspection, string?> digest) =>
    [
        .. GroupBy(hosts, digest).Select((group, index) => Message.Of(
            "health-variant", $"Variant {index + 1:number} is on {Message.Join(ListStyle.And, group):nodes}.")),
    ];

    private static IEnumerable<IGrouping<string?, string>> GroupBy(
        IEnumerable<InspectedHost> hosts, Func<HostInspection, string?> value) =>
        hosts.Where(host => host.Inspection is not null)
            .GroupBy(host => value(host.Inspection!), host => host.Node, StringComparer.Ordinal)
            .Where(group => group.Key is not null);

    private static IEnumerable<HealthFinding> OfStorage(ClusterFacts cluster, IReadOnlyList<InspectedHost> hosts)
    {
        if (cluster.Status is not { } status) return [];
        var others = hosts.Where(host => host.Node != status.Node);
        var errors = others.Select(host => (host.Node, host.Inspection?.StorageError));
        return errors.Prepend((status.Node, status.StorageError))
            .SelectMany(host => MemberRules.OfStorage(host.Node, host.StorageError, "/var/lib/mainstay"));
    }

    private static IEnumerable<HealthFinding> OfHost(InspectedHost host)
    {
        var node = host.Node;
        if (host.Inspection is not { } inspection)
        {
            var summary = Message.Of("health-host-unchecked", $"{node:node} could not be inspected.");
            var finding = Finding("host-unchecked", HealthArea.Inspection, summary, MemberRules.Doctor);
            yield return finding with { Severity = Unknown, Evidence = [host.Problem!] };
            yield break;
        }

        var outdated = inspection.Daemons.Where(daemon => daemon.IsOutdated).Select(daemon => daemon.Name).ToList();
        if (outdated.Count > 0)
        {
            var summary = Message.Of(
                "health-daemon-outdated",
                $"{node:node} still runs {Message.Join(ListStyle.And, outdated):daemons} of an earlier package.");
            var command = outdated is [NodeAgent] ? $"systemctl restart {NodeAgent}" : "mainstay cluster rolling restart";
            yield return Finding("daemon-outdated", HealthArea.Daemon, summary, command);
        }

        foreach (var (folder, free) in inspection.FreeBytes.Where(entry => entry.Value < FreeBytesMin))
        {
            var summary = Message.Of(
                "health-disk-low", $"{node:node} has only {free >> 20:free} MiB free in {folder:folder}.");
            var finding = Finding("disk-low", HealthArea.Disk, summary, HealthRules.Command("df -h", folder));
            yield return finding with { Subject = folder };
        }

        foreach (var finding in MemberRules.OfClock(node, host.SkewMs)) yield return finding;
        foreach (var finding in MemberRules.OfCertificate(node, inspection.CertificateProblem)) yield return finding;

        HealthFinding Finding(string code, HealthArea area, Message summary, string command) =>
            new(code, Warning, area, summary) { Node = node, Command = command };
    }

    private static IEnumerable<HealthFinding> OfBoot(IReadOnlyList<InspectedHost> hosts)
    {
        var daemons = hosts.SelectMany(host => host.Inspection?.Daemons ?? [], (host, daemon) => (host.Node, State: daemon))
            .ToList();
        if (daemons.Count == 0) yield break;

        // Many sites start the cluster by hand after a fencing. Only a node that differs from the rest is a mistake.
        if (!daemons.Exists(daemon => daemon.State is { Name: not NodeAgent, IsEnabled: true }))
        {
            var summary = Message.Of("health-none-enabled", "No node starts the cluster at boot.");
            yield return new HealthFinding("not-enabled", Notice, HealthArea.Daemon, summary)
            {
                Command = "mainstay cluster enable --all",
            };
            yield break;
        }

        var disabled = daemons.Where(daemon => !daemon.State.IsEnabled)
            .GroupBy(daemon => daemon.Node, daemon => daemon.State.Name, StringComparer.Ordinal);
        foreach (var names in disabled)
        {
            var summary = Message.Of(
                "health-not-enabled",
                $"{names.Key:node} does not start {Message.Join(ListStyle.And, names):daemons} at boot.");

            // The cluster fails over without the node agent.
            var isOnlyAgent = names.All(name => name == NodeAgent);
            yield return new HealthFinding("not-enabled", isOnlyAgent ? Notice : Warning, HealthArea.Daemon, summary)
            {
                Node = names.Key,
                Command = isOnlyAgent
                    ? $"systemctl enable {NodeAgent}"
                    : HealthRules.Command("mainstay cluster enable", names.Key),
            };
        }
    }

    private static IEnumerable<HealthFinding> OfRingFiles(IReadOnlyList<InspectedHost> hosts)
    {
        var files = Variants(hosts, inspection => inspection.RingDigest);
        if (files.Count > 1)
        {
            var summary = Message.Of(
                "health-ring-files-differ", "The nodes differ in corosync.conf or in the key of the ring.");
            yield return MemberRules.RingFilesDiffer(summary) with { Evidence = files };
        }
    }
}
