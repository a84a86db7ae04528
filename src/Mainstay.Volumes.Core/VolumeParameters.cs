namespace Mainstay.Volumes.Core;

/// <summary>Reads and writes the parameters of <c>ocf:mainstay:Volume</c>.</summary>
public sealed class VolumeParameters(Func<string, string?> valueOf) : AgentParameters(valueOf)
{
    /// <summary>The parameter with which the two nodes authenticate each other.</summary>
    public const string Secret = "secret";

    /// <summary>The longest <see cref="VolumeSettings.PeerSeconds"/> that DRBD accepts.</summary>
    public const int PeerSecondsMax = 30;

    private const int MinorMax = (1 << 20) - 1;
    private const int DaySeconds = 86_400;
    private const int VerifyDaysMax = 3650;
    private const int ResyncRateMax = 4000;

    /// <summary>Whether an agent is <c>ocf:mainstay:Volume</c>.</summary>
    public static bool IsVolume(string? provider, string? type) => provider == "mainstay" && type == VolumeNames.Agent;

    /// <summary>The parameters of a new resource, without its secret.</summary>
    public static IEnumerable<(string Name, string Value)> Write(VolumeSettings settings) =>
    [
        ("uuid", settings.Id),
        .. Write(settings.First, 1),
        .. Write(settings.Second, 2),
        ("minor", $"{settings.Minor}"),
        ("port", $"{settings.Port}"),
        ("fstype", settings.FileSystem),
        ("mount", settings.Mount),
        ("peer_timeout", $"{settings.PeerSeconds}"),
    ];

    /// <summary>Reads what identifies the volume and its copies. A problem with these keeps the resource from starting.</summary>
    public VolumeSettings ReadLayout()
    {
        var id = Required("uuid");
        if (id.Length > 0 && !Guid.TryParseExact(id, "D", out _)) Refuse("uuid", Message.Of("volume-a-uuid", "a UUID"));
        var fileSystem = Text("fstype") ?? "ext4";
        if (fileSystem is not ("ext4" or "xfs")) Refuse("fstype", Message.Join(ListStyle.Or, ["ext4", "xfs"]));
        Required("minor");
        Required("port");
        var minor = Number("minor", MinorMax, least: 0) ?? 0;
        var port = Number("port", ushort.MaxValue) ?? 0;
        return new VolumeSettings(id.ToLowerInvariant(), ReadCopy(1), ReadCopy(2), minor, port, fileSystem, RequiredPath("mount"));
    }

    /// <summary>Adds the timers and rates. A mistyped one has its default.</summary>
    public VolumeSettings ReadPolicy(VolumeSettings layout) => layout with
    {
        PeerSeconds = Number("peer_timeout", PeerSecondsMax) ?? layout.PeerSeconds,
        HangSeconds = Number("hang_timeout", DaySeconds, least: 5) ?? layout.HangSeconds,
        VerifyDays = Number("verify_days", VerifyDaysMax, least: 0) ?? layout.VerifyDays,
        ResyncRate = Number("resync_rate", ResyncRateMax) ?? layout.ResyncRate,
    };

    /// <summary>Reads all parameters.</summary>
    public VolumeSettings Read() => ReadPolicy(ReadLayout());

    private static (string Name, string Value)[] Write(VolumeCopy copy, int number) =>
        [($"node{number}", copy.Node), ($"disk{number}", $"{copy.Backing}"), ($"address{number}", copy.Address)];

    private VolumeCopy ReadCopy(int number)
    {
        var disk = Required($"disk{number}");
        var backing = VolumeBacking.Parse(disk);
        if (backing is null && disk.Length > 0)
        {
            Refuse($"disk{number}", Message.Join(ListStyle.Or, ["device:PATH", "vg:GROUP", "file:FOLDER"]));
        }

        var address = Required($"address{number}");
        if (!address.All(letter => char.IsAsciiHexDigit(letter) || letter is '.' or ':'))
        {
            Refuse($"address{number}", Message.Of("volume-an-address", "an IP address"));
        }

        return new VolumeCopy(Required($"node{number}"), backing ?? new(BackingKind.Device, ""), address);
    }
}
