namespace Mainstay.Operations.Health.Readiness.Probes;

/// <summary>A line of fstab(5).</summary>
internal sealed record FstabEntry(string Device, string MountPoint, IReadOnlyList<string> Options)
{
    public bool MountsAtBoot => !Options.Contains("noauto", StringComparer.Ordinal);

    /// <summary>Whether the boot ends in emergency mode if the device is missing.</summary>
    public bool HoldsUpBoot =>
        MountPoint.StartsWith('/') && !Options.Any(option => option is "noauto" or "nofail" or "_netdev" or "x-systemd.automount");
}

/// <summary>Reads fstab, and finds devices by their labels.</summary>
internal static class MountTable
{
    public static List<FstabEntry> ReadFstab(HostPaths paths) =>
    [
        .. (HostFile.ReadText(paths.InEtc("fstab")) ?? "").Split('\n')
            .Select(line => line.Split([' ', '\t', '\r'], StringSplitOptions.RemoveEmptyEntries))
            .Where(fields => fields is [not ['#', ..], _, ..])
            .Select(fields => new FstabEntry(
                Unescape(fields[0]), Unescape(fields[1]).TrimEnd('/'), fields.ElementAtOrDefault(3)?.Split(',') ?? [])),
    ];

    /// <summary>A device in the form <c>UUID=...</c> or <c>LABEL=...</c>; null if it is named in another way.</summary>
    public static string? TagOf(string device) => device.Replace("\"", "", StringComparison.Ordinal) switch
    {
        ['-', 'U', .. var uuid] => $"UUID={uuid.Trim()}",
        ['-', 'L', .. var label] => $"LABEL={label.Trim()}",
        var tag when tag.Split('=') is ["UUID" or "LABEL" or "PARTUUID" or "PARTLABEL", _] => tag,
        _ => null,
    };

    /// <summary>Looks for a tag. The disks themselves are read only if udev does not know it.</summary>
    public static bool HasDevice(ProbeTools tools, string tag)
    {
        var parts = tag.Split('=', 2);
        return Path.Exists($"/dev/disk/by-{parts[0].ToLowerInvariant()}/{parts[1]}")
            || tools.Run("blkid", "-c", "/dev/null", "-t", tag).Code == 0;
    }

    public static Message NoDevice(string device) => Message.Of("ready-device-missing", $"there is no device {device:device}");

    private static string Unescape(string field) => field.Replace(@"\040", " ", StringComparison.Ordinal);
}
