namespace Mainstay.Hosts.Setup;

/// <summary>Reads what a disk holds, and where it is mounted.</summary>
public static class DiskSurvey
{
    private const int NoSignature = 2;
    private static readonly TimeSpan s_limit = TimeSpan.FromSeconds(20);

    /// <summary>Whether a disk has no known signature, and begins with a mebibyte of zeros.</summary>
    /// <exception cref="HostException">The disk cannot be read.</exception>
    public static bool IsBlank(string device) => HostFile.Guarded("read", device, () =>
    {
        using var disk = File.OpenRead(device);
        var start = new byte[1 << 20];
        disk.ReadExactly(start);
        return !start.AsSpan().ContainsAnyExcept((byte)0) && Probe(device).Code == NoSignature;
    });

    internal static FileSystemIdentity? Identify(string device)
    {
        if (!device.StartsWith('/')) return null;
        var fields = AgentSettings.Assignments(Probe(device).Output).ToLookup(pair => pair.Key, pair => pair.Value, StringComparer.Ordinal);
        if (!fields["USAGE"].Contains("filesystem", StringComparer.Ordinal)) return null;
        return new FileSystemIdentity(fields["TYPE"].First(), fields["UUID"].FirstOrDefault());
    }

    internal static MountUse MountOf(string device, string directory)
    {
        var mounts = File.ReadLines("/proc/self/mounts")
            .Select(line => line.Split(' ').Select(field => field.Replace(@"\040", " ", StringComparison.Ordinal)).ToList())
            .Select(fields => (IsDevice: Resolve(fields[0]) == Resolve(device), IsDirectory: fields[1] == Resolve(directory)))
            .ToList();
        if (mounts.Exists(mount => mount.IsDevice && mount.IsDirectory)) return MountUse.Wanted;
        return mounts.Exists(mount => mount.IsDirectory || (mount.IsDevice && File.Exists(device))) ? MountUse.Other : MountUse.None;
    }

    private static HostProgram Probe(string device) => HostProgram.Run("blkid", ["-p", "-o", "export", device], limit: s_limit);

    private static string Resolve(string path) =>
        path.StartsWith('/') && Path.Exists(path) ? File.ResolveLinkTarget(path, returnFinalTarget: true)?.FullName ?? path : path;
}
