using System.Globalization;
using System.Text.Json.Nodes;
using Mainstay.Hosts;

namespace Mainstay.Cli.Text.Metrics;

/// <summary>The disks of sbd and the volumes of DRBD, from what their own programs print.</summary>
internal static class StorageMetrics
{
    private const string SplitBrain = "drbd-split-brain-detected-";

    /// <summary>Adds the disks of sbd.</summary>
    /// <param name="set">Takes them.</param>
    /// <param name="dumps">Each disk with the answer of <c>sbd dump</c>.</param>
    public static void AddSbd(MetricSet set, IEnumerable<(string Disk, HostProgram Dump)> dumps)
    {
        var devices = set.Family(MetricCatalog.SbdDevices);
        var timeouts = set.Family(MetricCatalog.SbdTimeouts);
        foreach (var (disk, dump) in dumps)
        {
            devices.Add(1, disk, dump.Code == 0 ? "healthy" : "unhealthy");
            foreach (var words in dump.Output.Split('\n').Select(line => line.Split(['(', ')', ':'], StringSplitOptions.TrimEntries)))
            {
                if (words is ["Timeout", var type, "", var text] && int.TryParse(text, out var seconds)) timeouts.Add(seconds, disk, type);
            }
        }
    }

    /// <summary>Adds the volumes of DRBD.</summary>
    /// <param name="set">Takes them.</param>
    /// <param name="status">The answer of <c>drbdsetup status --json</c>.</param>
    /// <param name="marks">The names of the files that a handler of split brains has left.</param>
    public static void AddDrbd(MetricSet set, JsonNode? status, IEnumerable<string> marks)
    {
        var volumes = status.ItemsAt().SelectMany(resource => resource.ItemsAt("devices"), (resource, volume) => (resource, volume))
            .ToList();
        var states = set.Family(MetricCatalog.DrbdResources);
        var quorum = set.Family(MetricCatalog.DrbdQuorum);
        foreach (var (resource, volume) in volumes)
        {
            var (name, number) = (resource.TextAt("name"), volume.TextAt("volume"));
            states.Add(1, volume.TextAt("disk-state")?.ToLowerInvariant(), name, resource.TextAt("role"), number);
            quorum.Add(volume.IsTrueAt("quorum"), name, number);
        }

        (string Key, Metric Metric)[] figures =
        [
            ("written", MetricCatalog.DrbdWritten),
            ("read", MetricCatalog.DrbdRead),
            ("al-writes", MetricCatalog.DrbdAlWrites),
            ("bm-writes", MetricCatalog.DrbdBmWrites),
            ("upper-pending", MetricCatalog.DrbdUpperPending),
            ("lower-pending", MetricCatalog.DrbdLowerPending),
        ];
        foreach (var (key, metric) in figures)
        {
            var family = set.Family(metric);
            foreach (var (resource, volume) in volumes) family.Add(Number(volume, key), resource.TextAt("name"), volume.TextAt("volume"));
        }

        AddConnections(set, status);
        var split = set.Family(MetricCatalog.DrbdSplitBrain);
        foreach (var mark in marks.Where(mark => mark.StartsWith(SplitBrain, StringComparison.Ordinal)))
        {
            if (mark[SplitBrain.Length..].Split('-') is [.. { Length: > 0 } name, var volume]) split.Add(1, string.Join('-', name), volume);
        }
    }

    private static double Number(JsonNode? node, string key) =>
        double.TryParse(node.TextAt(key), CultureInfo.InvariantCulture, out var number) ? number : 0;

    private static void AddConnections(MetricSet set, JsonNode? status)
    {
        var ends = (
            from resource in status.ItemsAt()
            from peer in resource.ItemsAt("connections")
            from volume in peer.ItemsAt("peer_devices")
            select (Name: resource.TextAt("name"), Id: peer.TextAt("peer-node-id"), Role: peer.TextAt("peer-role"), Volume: volume))
                .ToList();
        var states = set.Family(MetricCatalog.DrbdConnections);
        foreach (var (name, id, role, volume) in ends)
        {
            states.Add(1, volume.TextAt("peer-disk-state")?.ToLowerInvariant(), id, role, name, volume.TextAt("volume"));
        }

        (string Key, Metric Metric)[] figures =
        [
            ("percent-in-sync", MetricCatalog.DrbdConnectionsSync),
            ("received", MetricCatalog.DrbdConnectionsReceived),
            ("sent", MetricCatalog.DrbdConnectionsSent),
            ("pending", MetricCatalog.DrbdConnectionsPending),
            ("unacked", MetricCatalog.DrbdConnectionsUnacked),
        ];
        foreach (var (key, metric) in figures)
        {
            var family = set.Family(metric);
            foreach (var (name, id, _, volume) in ends) family.Add(Number(volume, key), id, name, volume.TextAt("volume"));
        }
    }
}
