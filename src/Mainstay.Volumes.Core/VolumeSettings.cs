namespace Mainstay.Volumes.Core;

/// <summary>The parameters of a volume's resource, without its secret.</summary>
/// <param name="Id">The identity of the volume, which is also the UUID of its file system.</param>
/// <param name="First">One copy. The order means nothing, but it never changes.</param>
/// <param name="Second">The other copy.</param>
/// <param name="Minor">The number in <c>/dev/drbdN</c>.</param>
/// <param name="Port">The TCP port of replication.</param>
/// <param name="FileSystem">ext4 or xfs.</param>
/// <param name="Mount">Where the primary mounts the volume.</param>
public sealed record VolumeSettings(string Id, VolumeCopy First, VolumeCopy Second, int Minor, int Port, string FileSystem, string Mount)
{
    /// <summary>The seconds for which the peer may be silent before DRBD drops the connection.</summary>
    public int PeerSeconds { get; set; } = 5;

    /// <summary>The seconds for which the primary's disk may hang before its node is fenced.</summary>
    public int HangSeconds { get; set; } = 60;

    /// <summary>The days between two comparisons of the copies; 0 for none.</summary>
    public int VerifyDays { get; set; } = 30;

    /// <summary>The most that a resync may send, in MiB/s. Under load it keeps a fifth of that.</summary>
    public int ResyncRate { get; set; } = 100;

    /// <summary>The copy on a node, or null.</summary>
    public VolumeCopy? CopyOn(string node) => node == First.Node ? First : node == Second.Node ? Second : null;

    /// <summary>The copy that is not on a node.</summary>
    public VolumeCopy OtherThan(string node) => node == First.Node ? Second : First;
}

/// <summary>Where one copy lies.</summary>
/// <param name="Node">Its node.</param>
/// <param name="Backing">Its storage.</param>
/// <param name="Address">The IP address of that node for replication.</param>
public sealed record VolumeCopy(string Node, VolumeBacking Backing, string Address);

/// <summary>The kinds of storage for a copy.</summary>
public enum BackingKind
{
    /// <summary>A block device that the administrator has provided.</summary>
    Device,

    /// <summary>A logical volume that Mainstay makes in a volume group.</summary>
    VolumeGroup,

    /// <summary>A file that Mainstay makes in a folder, behind a loop device.</summary>
    File,
}

/// <summary>The storage of a copy.</summary>
/// <param name="Kind">Its kind.</param>
/// <param name="Place">The device's stable path, the volume group's name, or the folder of the file.</param>
public sealed record VolumeBacking(BackingKind Kind, string Place)
{
    /// <summary>Reads the text of a parameter. Returns null if it is malformed.</summary>
    public static VolumeBacking? Parse(string text) => text.Any(char.IsControl) ? null : text.Split(':', 2) switch
    {
        ["device", ['/', _, ..] path] => new(BackingKind.Device, path),
        ["vg", [not '-', ..] group] when group.All(IsOfGroupName) => new(BackingKind.VolumeGroup, group),
        ["file", ['/', ..] folder] => new(BackingKind.File, folder),
        _ => null,
    };

    /// <summary>The block device or the file that holds a volume.</summary>
    public string PathOf(string volume) => Kind switch
    {
        BackingKind.VolumeGroup => $"/dev/{Place}/{VolumeNames.OnHost(volume)}",
        BackingKind.File => $"{Place.TrimEnd('/')}/{VolumeNames.OnHost(volume)}.volume",
        _ => Place,
    };

    /// <summary>The text of a parameter, such as <c>vg:vg0</c>.</summary>
    public override string ToString() => Kind switch
    {
        BackingKind.VolumeGroup => $"vg:{Place}",
        BackingKind.File => $"file:{Place}",
        _ => $"device:{Place}",
    };

    private static bool IsOfGroupName(char letter) => char.IsAsciiLetterOrDigit(letter) || letter is '+' or '_' or '.' or '-';
}
