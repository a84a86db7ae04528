using Mainstay.Operations.Health.Rules;

namespace Mainstay.Operations.Health.Readiness.Probes;

/// <summary>Checks the files and folders of a service, with the rights of its user. Null stands for root.</summary>
internal sealed class PathProbe(ServiceCheck probe, ServiceUser? user)
{
    private const long FreeBytesMin = 64 << 10;

    private static readonly string[] s_kernelFolders = ["/proc", "/sys", "/dev/null", "/dev/log", "/dev/pts"];
    private static readonly string[] s_volatileFolders = ["/run", "/tmp", "/var/tmp", "/dev/shm"];
    private static readonly string[] s_assembledDevices =
        ["/dev/drbd", "/dev/md", "/dev/mapper/", "/dev/dm-", "/dev/loop", "/dev/nbd", "/dev/rbd", "/dev/zvol/"];
    private static readonly string[] s_outputEndings = [".log", ".pid", ".sock", ".socket", ".lock", ".out", ".state"];
    private static readonly string[] s_codeEndings = [".jar", ".war", ".so", ".py", ".sh", ".pl", ".rb", ".js", ".php"];
    private static readonly string[] s_settingEndings =
        [".conf", ".cfg", ".cnf", ".ini", ".yaml", ".yml", ".toml", ".json", ".properties", ".env", ".xml"];

    public ServiceCheck Service => probe;

    public ServiceUser? User => user;

    /// <summary>Whether no part of the start runs as root. A missing folder of root's then stays missing.</summary>
    public bool IsUnprivileged { get; init; }

    /// <summary>Whether the service has a user other than root who does not exist now.</summary>
    public bool LacksUser { get; init; }

    /// <summary>Runs a program of the service with no more rights than the service would have.</summary>
    public HostProgram Run(string[] command, params IReadOnlyList<string> assignments) =>
        probe.Tools.RunAs(LacksUser ? ServiceUser.Nobody : user, command, assignments);

    /// <summary>Checks that something exists, and returns whether it can be read now.</summary>
    public bool CheckExists(string path, Need need) => Check(ObservationKind.Path, path, need, found =>
        (ReadProblem(path), Directory.Exists(found) ? DescribeFolder(found) : null));

    /// <summary>Checks a file that should be the same on all nodes, and returns whether it can be read now.</summary>
    public bool CheckFile(string path, Need need, ObservationKind kind = ObservationKind.Path) =>
        Check(kind, path, need, found => FileStatus.Of(found) is { IsRegular: true }
            ? (ReadProblem(path), probe.Tools.DigestOf(found))
            : (Message.Of("ready-not-a-file", $"{path:path} is not a regular file"), null));

    /// <summary>Checks a folder, and returns whether it can be entered now.</summary>
    public bool CheckFolder(string path, Need need) => Check(ObservationKind.Path, path, need, found =>
        Directory.Exists(found) ? (ReadProblem(path), DescribeFolder(found)) : (NotAFolder(path), null));

    /// <summary>Checks a folder in which the service creates files.</summary>
    public void CheckDataFolder(string path, Need need)
    {
        if (CheckFolder(path, need)) CheckWritable(path, Need.Expected);
    }

    /// <summary>Checks that the service could create a file, or append to it.</summary>
    public void CheckOutput(string path, Need need)
    {
        var (found, provider) = probe.Tools.Resolver.Resolve(path);
        if (Path.GetDirectoryName(path) is not { } folder || PathResolver.IsWithin(found, "/dev", "/proc")) return;
        if (provider is not null || Path.Exists(found)) CheckWritable(path, need);
        var isCreatedThere = provider is null && !Path.Exists(found);
        var isPublic = isCreatedThere && FileStatus.Find(folder) is { } status && status.Mode.HasFlag(UnixFileMode.OtherWrite);
        probe.HasOutputInPublicFolder |= isPublic;
        Check(ObservationKind.Write, folder, need, _ =>
            (isCreatedThere ? WriteProblem(folder) ?? FolderProblem(folder) : null, null));
    }

    /// <summary>Checks that the service could write to a file or a folder.</summary>
    public void CheckWritable(string path, Need need) =>
        Check(ObservationKind.Write, path, need, _ => (WriteProblem(path), null));

    /// <summary>Checks a path whose purpose is unknown. The name has to tell what the service does with it.</summary>
    public void CheckNamed(string path, Need need = Need.Possible)
    {
        if (path == "/") return;
        var ending = Path.GetExtension(path);
        if (s_outputEndings.Contains(ending, StringComparer.Ordinal))
        {
            CheckOutput(path, need);
            return;
        }

        var isSetting = PathResolver.IsWithin(path, "/etc") || s_settingEndings.Contains(ending, StringComparer.Ordinal);
        var isCode = PathResolver.IsWithin(path, "/usr") || s_codeEndings.Contains(ending, StringComparer.Ordinal);
        var (found, provider) = probe.Tools.Resolver.Resolve(path);

        // Services create their own state at their first start, so the working node has files that nobody needs.
        var isState = PathResolver.IsWithin(path, "/var") || (ending.Length > 0 && !isSetting && !isCode);
        if (isState && provider is null && MayBeCreated(found)) need = Need.Optional;
        var isFile = provider is null && FileStatus.Find(found) is { IsRegular: true };
        if (isFile && !isState && isSetting) new ConfigurationScan(this, server: null).Read(path, need);
        else if (isFile && !isState && isCode) CheckFile(path, need);
        else if (CheckExists(path, need) && !isSetting && !isCode) CheckWritable(path, Need.Possible);
    }

    /// <summary>Observes a path. The function examines one that exists. Returns whether it is there and sound.</summary>
    public bool Check(
        ObservationKind kind, string path, Need need, Func<string, (Message? Problem, string? Value)> examine)
    {
        if (!path.StartsWith('/')) return false;
        var (found, provider) = probe.Tools.Resolver.Resolve(path);
        var observation = new HostObservation(kind, path, need, HealthRules.Command("namei -l", path));
        if (provider is not null)
        {
            probe.Add(observation with { Provider = provider });
            return false;
        }

        if (IsMadeAtStart(path, found, need)) return false;
        var (problem, value) = FileStatus.Find(found) is null
            ? (Message.Of("ready-path-missing", $"{path:path} does not exist"), null)
            : examine(found);
        var isVolatile = PathResolver.IsWithin(found, s_volatileFolders);
        probe.Add(observation with
        {
            Problem = problem,
            Value = isVolatile ? null : value,
            Mount = probe.Tools.Resolver.MountOf(found),
            Command = problem is null && File.Exists(found) ? HealthRules.Command("sha256sum", path) : observation.Command,
        });
        return problem is null;
    }

    /// <summary>Whether the kernel refuses the user a right. The letter is that of test(1).</summary>
    public bool IsDenied(char right, string path) =>
        user is not null && probe.Tools.DeniedRights(user, path).Contains(right, StringComparison.Ordinal);

    private static Message NotAFolder(string path) => Message.Of("ready-not-a-folder", $"{path:path} is not a folder");

    private static Message? FolderProblem(string path) => Directory.Exists(path) ? null : NotAFolder(path);

    private string DescribeFolder(string folder)
    {
        var status = FileStatus.Of(folder);
        return $"{status.Owner} {status.Group} {(int)status.Mode} {probe.Tools.Resolver.MountOf(folder) == folder}";
    }

    private bool IsMadeAtStart(string path, string found, Need need)
    {
        var exists = Path.Exists(found);
        if (PathResolver.IsWithin(path, probe.Created) || PathResolver.IsWithin(found, probe.Created)) return true;
        if (!exists && probe.Created.Exists(created => PathResolver.IsWithin(created, path))) return true;
        if (PathResolver.IsWithin(found, s_kernelFolders)) return need != Need.Required;
        if (PathResolver.IsWithin(found, s_volatileFolders))
        {
            return !exists && (probe.Question.FollowsUnknownProvider || (need != Need.Required && MayBeCreated(found)));
        }

        // A setting that names such a device may well tell the service to create it.
        var isAssembled = Array.Exists(s_assembledDevices, prefix => path.StartsWith(prefix, StringComparison.Ordinal));
        if (isAssembled && !exists && need <= Need.Possible) return true;

        // An earlier resource brings devices such as a volume or a mirror, and cannot stop while one is open.
        return PathResolver.IsWithin(found, "/dev") && probe.Question.FollowsUnknownProvider;
    }

    private bool MayBeCreated(string path)
    {
        if (!IsUnprivileged) return true;
        while (!Path.Exists(path) && Path.GetDirectoryName(path) is { } parent) path = parent;
        return !IsDenied('w', path);
    }

    private Message? ReadProblem(string path) => IsDenied(Directory.Exists(path) ? 'x' : 'r', path)
        ? Message.Of("ready-unreadable", $"the user {user!.Name:user} cannot read {path:path}")
        : null;

    private Message? WriteProblem(string path) => FileSystemStatus.Find(path) switch
    {
        { IsReadOnly: true } => Message.Of("ready-read-only", $"the file system of {path:path} is read-only"),
        { FreeBytes: < FreeBytesMin } => Message.Of("ready-full", $"the file system of {path:path} is full"),
        { FreeInodes: 0 } => Message.Of("ready-no-inodes", $"the file system of {path:path} has no free inodes"),
        _ when IsDenied('w', path) =>
            Message.Of("ready-unwritable", $"the user {user!.Name:user} cannot write to {path:path}"),
        _ => null,
    };
}
