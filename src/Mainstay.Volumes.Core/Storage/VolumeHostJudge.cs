namespace Mainstay.Volumes.Core.Storage;

/// <summary>Judges whether hosts can run a volume, apart from its storage. A message about one host follows its name.</summary>
public static class VolumeHostJudge
{
    /// <summary>The first minor that Mainstay takes. Hand-made resources usually count from 0.</summary>
    public const int FirstMinor = 1000;

    /// <summary>The first port that Mainstay takes. Hand-made resources usually have one from 7788 to 7799.</summary>
    public const int FirstPort = 7800;

    private static readonly string[] s_systemTrees =
    [
        "/bin", "/boot", "/dev", "/etc", "/lib", "/lib64", "/proc", "/root", "/run", "/sbin", "/sys", "/tmp", "/usr", "/var/lock",
        "/var/run", "/var/tmp", "/var/lib/corosync", "/var/lib/drbd", "/var/lib/mainstay", "/var/lib/pacemaker", "/var/lib/pcsd",
        "/var/lib/systemd", "/var/log/journal", VolumeNames.StateFolder,
    ];

    /// <summary>Whether a path is a folder or lies below it.</summary>
    public static bool IsWithin(string path, string folder) => $"{path}/".StartsWith($"{folder.TrimEnd('/')}/", StringComparison.Ordinal);

    /// <summary>Why no volume may be mounted on a path, or null.</summary>
    public static Message? MountProblem(string path)
    {
        var hasOddPart = path != "/" && path.Split('/').Skip(1).Any(part => part is "" or "." or "..");
        if (!path.StartsWith('/') || path.Any(char.IsControl) || hasOddPart)
        {
            return Message.Of("volume-mount-invalid", $"the mount point '{path:path}' must be an absolute path without . and ..");
        }

        var isInSystem = s_systemTrees.Any(tree => IsWithin(path, tree)) && !path.StartsWith("/usr/local/", StringComparison.Ordinal);
        var hidesSystem = s_systemTrees.Append(VolumeNames.UsualMount("")).Any(tree => IsWithin(tree, path));
        return isInSystem || hidesSystem
            ? Message.Of("volume-mount-system", $"{path:path} belongs to the system or to Mainstay: choose another --mount, as below /srv")
            : null;
    }

    /// <summary>What keeps one host from running a volume.</summary>
    public static IEnumerable<Message> Obstacles(VolumeHostFacts host, string volume, string mount)
    {
        if (host.DrbdVersion is null) yield return NoModule(host);
        if (host.MissingPrograms is [_, ..] programs) yield return Lacks(host.System, programs);
        if (host.Taken.Resources.Contains(VolumeNames.OnHost(volume), StringComparer.Ordinal))
        {
            yield return Message.Of(
                "volume-drbd-name-used", $"DRBD has a resource {VolumeNames.OnHost(volume):name} already: choose another name");
        }

        if (host.Mount is not { } place) yield break;
        if (place.Path != mount)
        {
            yield return Message.Of("volume-mount-link", $"{mount:path} is a link to {place.Path:target}: give that path to --mount");
        }
        else if (place.IsMountPoint)
        {
            yield return Message.Of(
                "volume-mount-used", $"{mount:path} is a mount point, now or in /etc/fstab: free it, or choose another --mount");
        }
        else if (place.IsOccupied)
        {
            yield return Message.Of(
                "volume-mount-not-empty",
                $"{mount:path} is no empty folder: choose another --mount, or move its files in with 'mainstay protect UNIT --data'");
        }
    }

    /// <summary>The obstacle of a host without some programs.</summary>
    public static Message Lacks(DrbdPlatform system, IReadOnlyList<string> programs) => Message.Of(
        "volume-programs-missing",
        $"it lacks {Message.Join(ListStyle.And, programs):programs}: run '{DrbdAdvice.InstallCommand(system, programs):command}'");

    /// <summary>Why the modules of two nodes cannot work together, or null.</summary>
    public static Message? VersionProblem(string node, string version, string peer, string peerVersion) =>
        IsUntested(version) == IsUntested(peerVersion) ? null : Message.Of(
            "volume-versions-differ",
            $"{node:node} has DRBD {version:version}, and {peer:peer} has {peerVersion:other}: install the same major version on both");

    /// <summary>Whether a module is newer than DRBD 8.4.</summary>
    public static bool IsUntested(string version) => !version.StartsWith("8.", StringComparison.Ordinal);

    /// <summary>The first number from <paramref name="first"/> that is not taken.</summary>
    public static int FirstFree(int first, IEnumerable<int> taken)
    {
        var numbers = taken.ToHashSet();
        var number = first;
        while (numbers.Contains(number)) number++;
        return number;
    }

    /// <summary>DRBD should outlast each pause that the ring outlasts.</summary>
    public static int PeerSecondsFor(long tokenMs) => (int)Math.Clamp((tokenMs + 999) / 1000, 3, VolumeParameters.PeerSecondsMax);

    private static Message NoModule(VolumeHostFacts host)
    {
        var error = host.ModuleError ?? "";
        var isRejected = error.Contains("Key was rejected", StringComparison.Ordinal)
            || error.Contains("key not available", StringComparison.Ordinal)
            || error.Contains("Operation not permitted", StringComparison.Ordinal);
        var remedy = isRejected && host.System.HasSecureBoot ? DrbdAdvice.ForKey() : DrbdAdvice.ForModule(host.System);
        return Message.Of(
            "volume-module-missing", $"the kernel {host.System.Kernel:kernel} cannot load DRBD ({error:reason}): {remedy:remedy}");
    }
}
