using System.Globalization;
using System.Text.Json.Nodes;
using Mainstay.Hosts;

namespace Mainstay.Cli.Text.Metrics;

/// <summary>The disks of sbd and the volumes of DRBD, from what their own programs print.</summary>
internal static class StorageMetrics
{
    private const string Drbd = "ha_cluster_drbd_";
    private const string SplitBrain = "drbd-split-brain-detected-";

    /// <summary>Adds the disks of sbd.</summary>
    /// <param name="set">Takes them.</param>
    /// <param name="dumps">Each disk with the answer of <c>sbd dump</c>.</param>
    public static void AddSbd(MetricSet set, IEnumerable<(string Disk, HostProgram Dump)> dumps)
    {
        var devices = set.Gauge("ha_cluster_sbd_devices", "A disk of sbd, and whether it can be read; always 1.", "device", "status");
        var timeouts = set.Gauge("ha_cluster_sbd_timeouts", "A timeout in its header, in seconds.", "device", "type");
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
        var states = set.Gauge(Drbd + "resources", "A volume with its states; always 1.", "disk_state", "resource", "role", "volume");
        var quorum = set.Gauge(Drbd + "quorum", "Whether it has quorum.", "resource", "volume");
        foreach (var (resource, volume) in volumes)
        {
            var (name, number) = (resource.TextAt("name"), volume.TextAt("volume"));
            states.Add(1, volume.TextAt("disk-state")?.ToLowerInvariant(), name, resource.TextAt("role"), number);
            quorum.Add(volume.IsTrueAt("quorum"), name, number);
        }

        foreach (var key in (string[])["written", "read", "al-writes", "bm-writes", "upper-pending", "lower-pending"])
        {
            var family = set.Gauge(Drbd + key.Replace('-', '_'), $"DRBD's figure '{key}' of a volume.", "resource", "volume");
            foreach (var (resource, volume) in volumes) family.Add(Number(volume, key), resource.TextAt("name"), volume.TextAt("volume"));
        }

        AddConnections(set, status);
        var split = set.Gauge(Drbd + "split_brain", "A volume that has had a split brain; always 1.", "resource", "volume");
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
        var states = set.Gauge(
            Drbd + "connections", "A volume of a peer with its states; always 1.",
            "peer_disk_state", "peer_node_id", "peer_role", "resource", "volume");
        foreach (var (name, id, role, volume) in ends)
        {
            states.Add(1, volume.TextAt("peer-disk-state")?.ToLowerInvariant(), id, role, name, volume.TextAt("volume"));
        }

        foreach (var key in (string[])["percent-in-sync", "received", "sent", "pending", "unacked"])
        {
            var family = set.Gauge(
                $"{Drbd}connections_{key.Split('-')[^1]}", $"DRBD's figure '{key}' of a peer's volume.", "peer_node_id", "resource",
                    "volume");
            foreach (var (name, id, _, volume) in ends) family.Add(Number(volume, key), id, name, volume.TextAt("volume"));
        }
    }
}
