using System.Globalization;
using Mainstay.Volumes.Core.Storage;

namespace Mainstay.Volumes.Storage;

/// <summary>A block device as sysfs describes it.</summary>
/// <param name="Folder">Its folder below /sys/devices.</param>
internal sealed record KernelDisk(string Folder)
{
    public string Name => Path.GetFileName(Folder);

    /// <summary>Its major and minor number, such as 8:16.</summary>
    public string Number => Read("dev");

    public long Bytes => long.Parse(Read("size"), CultureInfo.InvariantCulture) * 512;

    /// <summary>The name that device-mapper has for it, or that of the kernel.</summary>
    public string ShownName => Read("dm/name") is { Length: > 0 } name ? name : Name;

    /// <summary>Whether it has begun a write that has not ended.</summary>
    public bool IsWriting => Read("inflight").Split(' ', StringSplitOptions.RemoveEmptyEntries) is [_, not "0"];

    public IEnumerable<KernelDisk> Holders => Linked("holders");

    public IEnumerable<KernelDisk> Partitions =>
        Directory.GetDirectories(Folder, $"{Name}*").Select(folder => new KernelDisk(folder)).Where(part => part.IsPartition);

    private bool IsPartition => File.Exists(Path.Join(Folder, "partition"));

    private KernelDisk Whole => IsPartition ? new KernelDisk(Path.GetDirectoryName(Folder)!) : this;

    /// <summary>Returns null if the path is no block device.</summary>
    public static KernelDisk? At(string path) => OfNumber(FileStatus.Find(path)?.BlockDevice);

    public static KernelDisk? OfNumber(string? number) => number is not null && Directory.Exists($"/sys/dev/block/{number}")
        ? new KernelDisk(StorageCalls.Resolve($"/sys/dev/block/{number}"))
        : null;

    public static UnderlyingDisks Describe(IReadOnlyList<KernelDisk> devices)
    {
        var layers = devices.SelectMany(device => device.Layers()).ToList();
        var sectors = devices.Select(device => int.TryParse(device.Whole.Read("queue/logical_block_size"), out var size) ? size : 512);

        // Hypervisors give the same serial number to the disks of different machines, so only registered identifiers count.
        var ids = layers.SelectMany(layer => new[] { layer.Read("wwid"), layer.Read("device/wwid") })
            .Where(id => id.Split('.', 2) is ["naa" or "eui" or "uuid", var digits] && digits.Any(digit => digit is not ('0' or '-')));
        return new UnderlyingDisks(sectors.DefaultIfEmpty(512).Max(), [.. ids.Distinct(StringComparer.Ordinal)])
        {
            IsThin = layers.Exists(layer => layer.Read("dm/uuid").EndsWith("-tpool", StringComparison.Ordinal)),
            IsRemote = layers.Exists(layer => layer.Name.TrimEnd("0123456789".ToCharArray()) is "drbd" or "nbd" or "rbd"),
        };
    }

    /// <summary>The text of an attribute; empty if the device has none.</summary>
    public string Read(string attribute)
    {
        try
        {
            return File.ReadAllText(Path.Join(Folder, attribute)).Trim();
        }
        catch (IOException)
        {
            // A SCSI disk without an identifier has the file, and fails to read it.
            return "";
        }
    }

    private IEnumerable<KernelDisk> Layers() => Whole.Linked("slaves").SelectMany(lower => lower.Layers()).Prepend(Whole);

    private IEnumerable<KernelDisk> Linked(string kind)
    {
        var folder = Path.Join(Folder, kind);
        string[] links = Directory.Exists(folder) ? Directory.GetFileSystemEntries(folder) : [];
        return links.Select(link => new KernelDisk(StorageCalls.Resolve(link)));
    }
}
