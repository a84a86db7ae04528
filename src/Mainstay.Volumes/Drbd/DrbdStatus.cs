using System.Globalization;
using Mainstay.Volumes.Core.Keeping;

namespace Mainstay.Volumes.Drbd;

/// <summary>The output of <c>drbdsetup events2 --now --statistics</c> for one resource, which DRBD 8.4 and 9 share.</summary>
internal sealed class DrbdStatus
{
    private const long Kibibyte = 1024;

    private readonly Dictionary<string, string> _values = new(StringComparer.Ordinal);

    /// <summary>The number of the device; null if the resource has none.</summary>
    public string? Minor => _values.GetValueOrDefault("device minor");

    public bool IsPrimary => Text("resource role") == "Primary";

    public DiskState Disk => DiskOf(Text("device disk")) is var disk and not DiskState.Unknown ? disk : DiskState.Diskless;

    public static DrbdStatus Parse(string text)
    {
        var status = new DrbdStatus();
        foreach (var line in text.Split('\n'))
        {
            foreach (var (key, value) in PairsOf(line)) status._values[key] = value;
        }

        return status;
    }

    /// <summary>The values in one line. Each key begins with the kind of the line's object, as in <c>device disk</c>.</summary>
    public static IEnumerable<(string Key, string Value)> PairsOf(string line) => line.Split(' ') is [_, var kind, .. var words]
        ? words.Select(word => word.Split(':', 2)).Where(pair => pair.Length == 2).Select(pair => ($"{kind} {pair[0]}", pair[1]))
        : [];

    /// <summary>Reads the output of <c>get-gi</c>. Returns null if it has no identifiers.</summary>
    public static DataGeneration? GenerationOf(string text)
    {
        const ulong Blank = 4;
        var fields = text.Trim().Split(':').Take(4).Select(Identifier).ToList();
        return fields is [{ } current, { } bitmap, { } first, { } second]
            ? new DataGeneration(TextOf(current), TextOf(bitmap), [.. new[] { TextOf(first), TextOf(second) }.OfType<string>()])
            : null;

        // The lowest bit only tells the role.
        static ulong? Identifier(string field) =>
            ulong.TryParse(field, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var value) ? value & ~1UL : null;

        static string? TextOf(ulong value) => value is 0 or Blank ? null : $"{value:X16}";
    }

    /// <param name="isWriting">Whether DRBD's device has begun a write that has not ended.</param>
    public DrbdFacts ToFacts(bool isWriting = false)
    {
        // A disk can go on reading while its writes hang. A write that waits for the peer says nothing about this disk.
        var awaitsOwnWrite = isWriting && Number("peer-device pending") == 0;
        var progress = Number("device written") + (awaitsOwnWrite ? 0 : Number("device read"));
        var link = Text("connection connection") switch
        {
            "" or "StandAlone" => DrbdLink.StandAlone,

            // The connection counts only when the nodes have exchanged their states.
            "Connected" when Text("peer-device replication") != "Off" => DrbdLink.Connected,
            _ => DrbdLink.Connecting,
        };
        var isConnected = link == DrbdLink.Connected;
        return new DrbdFacts(Disk, link)
        {
            IsPrimary = IsPrimary,
            IsFrozen = IsPrimary && Text("resource suspended").Contains("fencing", StringComparison.Ordinal),
            PeerDisk = isConnected ? DiskOf(Text("peer-device peer-disk")) : DiskState.Unknown,
            IsPeerPrimary = isConnected && Text("connection role") == "Primary",
            Activity = isConnected ? ActivityOf(Text("peer-device replication")) : DrbdActivity.None,
            Bytes = Number("device size") * Kibibyte,
            OutOfSyncBytes = Number("peer-device out-of-sync") * Kibibyte,
            BusyDiskProgress = Number("device lower-pending") > 0 ? progress : null,
        };
    }

    private static DiskState DiskOf(string word) => word switch
    {
        "UpToDate" => DiskState.UpToDate,
        "Consistent" => DiskState.Consistent,
        "Outdated" => DiskState.Outdated,
        "Inconsistent" => DiskState.Inconsistent,
        "" or "DUnknown" => DiskState.Unknown,
        _ => DiskState.Diskless,
    };

    private static DrbdActivity ActivityOf(string word) => word switch
    {
        "Established" => DrbdActivity.None,
        "SyncSource" or "PausedSyncS" => DrbdActivity.Sending,
        "SyncTarget" or "PausedSyncT" => DrbdActivity.Receiving,
        "VerifyS" or "VerifyT" => DrbdActivity.Verifying,
        _ => DrbdActivity.Negotiating,
    };

    private string Text(string key) => _values.GetValueOrDefault(key, "");

    private long Number(string key) => long.TryParse(Text(key), CultureInfo.InvariantCulture, out var number) ? number : 0;
}
