using System.Globalization;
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
    /// <param name="events">The answer of <c>drbdsetup events2 --now --statistics</c>, which DRBD 8.4 and 9 share.</param>
    /// <param name="marks">The names of the files that a handler of split brains has left.</param>
    public static void AddDrbd(MetricSet set, string events, IEnumerable<string> marks)
    {
        var objects = events.Split('\n').Select(DrbdObject.Parse).OfType<DrbdObject>().ToLookup(one => one.Kind, StringComparer.Ordinal);
        var states = set.Family(MetricCatalog.DrbdResources);
        var quorum = set.Family(MetricCatalog.DrbdQuorum);
        foreach (var device in objects["device"])
        {
            var role = device.Among(objects["resource"], "name")?["role"];
            states.Add(1, device["disk"]?.ToLowerInvariant(), device["name"], role, device["volume"]);

            // DRBD 8.4 has no quorum that it could lose.
            quorum.Add(device["quorum"] != "no", device["name"], device["volume"]);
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
            foreach (var device in objects["device"]) family.Add(device.Number(key), device["name"], device["volume"]);
        }

        AddConnections(set, objects);
        var split = set.Family(MetricCatalog.DrbdSplitBrain);
        foreach (var mark in marks.Where(mark => mark.StartsWith(SplitBrain, StringComparison.Ordinal)))
        {
            if (mark[SplitBrain.Length..].Split('-') is [.. { Length: > 0 } name, var volume]) split.Add(1, string.Join('-', name), volume);
        }
    }

    private static void AddConnections(MetricSet set, ILookup<string, DrbdObject> objects)
    {
        var states = set.Family(MetricCatalog.DrbdConnections);
        var inSync = set.Family(MetricCatalog.DrbdConnectionsSync);
        foreach (var peer in objects["peer-device"])
        {
            var role = peer.Among(objects["connection"], "name", "peer-node-id")?["role"];
            states.Add(1, peer["peer-disk"]?.ToLowerInvariant(), peer["peer-node-id"], role, peer["name"], peer["volume"]);
            var size = peer.Among(objects["device"], "name", "volume")?.Number("size") ?? 0;
            var percent = size > 0 ? Math.Floor(10_000 * Math.Max(0, size - peer.Number("out-of-sync")) / size) / 100 : 0;
            inSync.Add(percent, peer["peer-node-id"], peer["name"], peer["volume"]);
        }

        (string Key, Metric Metric)[] figures =
        [
            ("received", MetricCatalog.DrbdConnectionsReceived),
            ("sent", MetricCatalog.DrbdConnectionsSent),
            ("pending", MetricCatalog.DrbdConnectionsPending),
            ("unacked", MetricCatalog.DrbdConnectionsUnacked),
        ];
        foreach (var (key, metric) in figures)
        {
            var family = set.Family(metric);
            foreach (var peer in objects["peer-device"]) family.Add(peer.Number(key), peer["peer-node-id"], peer["name"], peer["volume"]);
        }
    }

    /// <summary>A line such as <c>exists device name:r0 volume:0 disk:UpToDate</c>.</summary>
    private sealed record DrbdObject(string Kind, Dictionary<string, string> Values)
    {
        public string? this[string key] => Values.GetValueOrDefault(key);

        public static DrbdObject? Parse(string line)
        {
            if (line.Split(' ', StringSplitOptions.RemoveEmptyEntries) is not ["exists", var kind, .. var words]) return null;
            var values = new Dictionary<string, string>(StringComparer.Ordinal);
            string? key = null;
            foreach (var word in words)
            {
                // DRBD does not quote a name with a space.
                if (word.Split(':', 2) is [var name, var value]) (key, values[name]) = (name, value);
                else if (key is not null) values[key] += $" {word}";
            }

            return new DrbdObject(kind, values);
        }

        public double Number(string key) => double.TryParse(this[key], CultureInfo.InvariantCulture, out var number) ? number : 0;

        /// <summary>The object that has the same values for some keys.</summary>
        public DrbdObject? Among(IEnumerable<DrbdObject> others, params string[] keys) =>
            others.FirstOrDefault(other => Array.TrueForAll(keys, key => other[key] == this[key]));
    }
}
