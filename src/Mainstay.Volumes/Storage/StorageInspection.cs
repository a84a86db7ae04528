using System.Globalization;
using System.Text.RegularExpressions;
using Mainstay.Volumes.Core.Hosting;
using Mainstay.Volumes.Core.Storage;
using Mainstay.Volumes.Drbd;
using Mainstay.Volumes.Mounts;

namespace Mainstay.Volumes.Storage;

/// <summary>Collects the facts of this host for a new copy, and allocates its storage.</summary>
internal static partial class StorageInspection
{
    private const string TimeWait = "06";

    [GeneratedRegex(
        """(\bminor\s+|/dev/drbd)(?<minor>[0-9]{1,7})\b|(:|\bport\s+)(?<port>[0-9]{1,5})\s*;|\bresource\s+"?(?<name>[^\s"{]+)""",
        RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant)]
    private static partial Regex DrbdSetting { get; }

    public static VolumeHostFacts Describe(InspectStorage request)
    {
        var backing = request.Backing;
        var (version, error) = LoadModule();
        var system = DrbdAdvice.PlatformOf(path => File.Exists(path) ? File.ReadAllText(path) : null);
        var looksAtGroups = backing is null or { Kind: BackingKind.VolumeGroup } && IsInstalled("lvm");
        var folder = backing is null ? VolumeNames.StateFolder : backing.Kind == BackingKind.File ? backing.Place : null;
        return new VolumeHostFacts(system, ReadTaken())
        {
            DrbdVersion = version,
            ModuleError = error,
            MissingPrograms = [.. DrbdAdvice.ProgramsFor(request.FileSystem, backing?.Kind).Where(program => !IsInstalled(program))],
            Device = backing is { Kind: BackingKind.Device } ? DeviceInspection.Describe(backing.Place) : null,
            Groups = looksAtGroups ? VolumeGroups.Describe(request.Volume) : [],
            Folder = folder is null ? null : BackingFiles.Describe(folder, request.Volume),
            Mount = DescribeMountPoint(request.Mount),
        };
    }

    public static VolumeHostAnswer Allocate(AllocateStorage request)
    {
        if (request.Backing.Kind == BackingKind.VolumeGroup) VolumeGroups.Allocate(request);
        else if (request.Backing.Kind == BackingKind.File) BackingFiles.Allocate(request);
        else DeviceInspection.RequireUnused(request.Backing.Place);
        return new VolumeHostAnswer([], []);
    }

    /// <summary>Reads the text of DRBD's files. It does not ask drbdadm, which one syntax error would keep from answering.</summary>
    public static TakenNumbers ParseDrbdFiles(string text)
    {
        var matches = DrbdSetting.Matches(text);
        return new TakenNumbers([.. Values("minor").Select(Number)], [.. Values("port").Select(Number)], [.. Values("name")]);

        IEnumerable<string> Values(string group) => matches.Select(match => match.Groups[group].Value).Where(value => value.Length > 0);
    }

    private static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);

    private static bool IsInstalled(string program) =>
        KeeperTool.Prepare(program).Environment["PATH"]!.Split(':').Any(folder => File.Exists(Path.Join(folder, program)));

    private static (string? Version, string? Error) LoadModule()
    {
        try
        {
            return (DrbdModule.Load(), null);
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            return (null, KeeperException.ReasonOf(error, password: null).Text);
        }
    }

    private static TakenNumbers ReadTaken()
    {
        string[] folders = ["/etc/drbd.d", "/var/lib/linstor.d"];
        var files = folders.Where(Directory.Exists).SelectMany(Directory.GetFiles).Append("/etc/drbd.conf");
        var texts = files.Where(file => FileStatus.Find(file) is { IsRegular: true }).Select(File.ReadAllText);
        var devices = Directory.GetFileSystemEntries("/sys/block", "drbd*").Select(device => $"/dev/{Path.GetFileName(device)}");
        var taken = ParseDrbdFiles(string.Join('\n', texts.Concat(devices)));
        var ports = SystemTables.Rows("/proc/net/tcp").Skip(1).Concat(SystemTables.Rows("/proc/net/tcp6").Skip(1))
            .Where(row => row[3] != TimeWait)
            .Select(row => Convert.ToInt32(row[1].Split(':')[1], 16));
        return taken with { Ports = [.. taken.Ports.Union(ports)] };
    }

    private static MountPointFacts DescribeMountPoint(string given)
    {
        var path = StorageCalls.Resolve(given);
        var existing = path;
        while (FileStatus.FindLink(existing) is null) existing = Path.GetDirectoryName(existing)!;
        var isOccupied = !Directory.Exists(existing) || (existing == path && Directory.EnumerateFileSystemEntries(path).Any());
        var isMountPoint = KernelMounts.Read().Exists(mount => mount.Path == path)
            || SystemTables.Rows("/etc/fstab").Exists(row => row.ElementAtOrDefault(1)?.TrimEnd('/') == path);
        return new MountPointFacts(path, isOccupied, isMountPoint);
    }
}
