namespace Mainstay.Volumes.Core.Storage;

/// <summary>Says what to install for DRBD on a distribution.</summary>
public static class DrbdAdvice
{
    /// <summary>The programs that a volume with a file system needs on each of its nodes.</summary>
    public static IReadOnlyList<string> ProgramsFor(string fileSystem, BackingKind? kind) => kind switch
    {
        BackingKind.VolumeGroup => [.. ProgramsFor(fileSystem, kind: null), "lvm"],
        BackingKind.File => [.. ProgramsFor(fileSystem, kind: null), "losetup"],
        _ => ["drbdadm", "drbdsetup", "drbdmeta", $"mkfs.{fileSystem}"],
    };

    /// <summary>Describes a host.</summary>
    /// <param name="read">Returns the text of one of its files, or null.</param>
    public static DrbdPlatform PlatformOf(Func<string, string?> read)
    {
        var families = (read("/etc/os-release") ?? read("/usr/lib/os-release") ?? "").Split('\n')
            .Select(line => line.Trim().Split('=', 2))
            .Where(pair => pair is ["ID" or "ID_LIKE", _])
            .SelectMany(pair => pair[1].Split([' ', '"', '\''], StringSplitOptions.RemoveEmptyEntries));

        // Four bytes of attributes precede the value of a variable.
        var hasSecureBoot = read("/sys/firmware/efi/efivars/SecureBoot-8be4df61-93ca-11d2-aa0d-00e098032b8c") is [.., '\u0001'];
        return new DrbdPlatform(read("/proc/sys/kernel/osrelease")?.Trim() ?? "", [.. families], hasSecureBoot);
    }

    /// <summary>The command that installs the packages of some programs.</summary>
    public static string InstallCommand(DrbdPlatform system, IEnumerable<string> programs)
    {
        var packages = string.Join(' ', programs.Select(program => PackageOf(system, program)).Distinct(StringComparer.Ordinal));
        if (IsOf(system, "suse")) return $"zypper install {packages}";
        return IsOf(system, "rhel") || IsOf(system, "fedora") ? $"dnf install {packages}" : $"apt install {packages}";
    }

    /// <summary>How the kernel of <paramref name="system"/> gets the module.</summary>
    public static Message ForModule(DrbdPlatform system)
    {
        if (IsOf(system, "ubuntu"))
        {
            return Message.Of("volume-module-ubuntu", $"run 'apt install linux-modules-extra-{system.Kernel:kernel}'");
        }

        if (IsOf(system, "debian"))
        {
            return Message.Of("volume-module-debian", "install and boot Debian's standard kernel, such as linux-image-amd64");
        }

        if (IsOf(system, "suse")) return Message.Of("volume-module-suse", "run 'zypper install drbd-kmp-default'");
        if (!IsOf(system, "rhel")) return Message.Of("volume-module-other", "install a kernel with DRBD, or LINBIT's module for this one");
        var package = Message.Of("volume-module-el", "install kmod-drbd9x from ELRepo, or LINBIT's kmod-drbd, for this kernel");
        return system.HasSecureBoot ? Message.Of("volume-module-and-key", $"{package:remedy}, and {ForKey():key}") : package;
    }

    /// <summary>How a module from elsewhere gets past Secure Boot.</summary>
    public static Message ForKey() =>
        Message.Of("volume-module-key", "enrol the key that signs the module with 'mokutil --import', because Secure Boot is on");

    private static bool IsOf(DrbdPlatform system, string family) => system.Families.Contains(family, StringComparer.Ordinal);

    private static string PackageOf(DrbdPlatform system, string program) => program switch
    {
        "mkfs.ext4" => "e2fsprogs",
        "mkfs.xfs" => "xfsprogs",
        "lvm" => "lvm2",
        "losetup" => IsOf(system, "debian") ? "mount" : "util-linux",
        _ => IsOf(system, "rhel") ? "drbd9x-utils" : "drbd-utils",
    };
}
