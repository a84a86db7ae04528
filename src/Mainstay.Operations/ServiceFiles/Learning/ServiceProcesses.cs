using System.Globalization;

namespace Mainstay.Operations.ServiceFiles.Learning;

/// <summary>A user as whom a process of a service runs.</summary>
internal sealed record ProcessUser(uint Id, IReadOnlyList<uint> Groups)
{
    /// <summary>Whether the mode of a file lets this user write.</summary>
    public bool MayWrite(FileStatus file) => file.Owner == Id
        || (Groups.Contains(file.Group) && file.Mode.HasFlag(UnixFileMode.GroupWrite))
        || file.Mode.HasFlag(UnixFileMode.OtherWrite);
}

/// <summary>What the running processes of a service show of it.</summary>
internal sealed class ServiceProcesses
{
    private const int ProcessesMax = 200;
    private const int DescriptorsMax = 20_000;

    private static readonly string[] s_socketTables = ["tcp", "tcp6", "udp", "udp6"];

    private readonly HashSet<string> _sockets = new(StringComparer.Ordinal);
    private int _descriptors;

    public List<ProcessUser> Users { get; } = [];

    public HashSet<string> Programs { get; } = new(StringComparer.Ordinal);

    public HashSet<string> CommandLines { get; } = new(StringComparer.Ordinal);

    /// <summary>The plug-ins that the processes have loaded. Ordinary libraries have a version behind their .so.</summary>
    public HashSet<string> Modules { get; } = new(StringComparer.Ordinal);

    /// <summary>The open files, and whether they are open for writing.</summary>
    public Dictionary<string, bool> OpenFiles { get; } = new(StringComparer.Ordinal);

    /// <summary>Looks at the processes in the control groups of some units.</summary>
    public static ServiceProcesses Of(IReadOnlyList<UnitReading> units)
    {
        var found = new ServiceProcesses();
        var names = units.Select(unit => unit.Name).ToHashSet(StringComparer.Ordinal);
        var processes = Directory.EnumerateDirectories("/proc").Where(folder => Path.GetFileName(folder).All(char.IsAsciiDigit));
        var own = processes.Where(folder => Try(() => File.ReadAllText($"{folder}/cgroup").Split('/', '\n').Any(names.Contains)));
        foreach (var folder in own.Take(ProcessesMax)) Try(() => found.Add(folder));
        return found;
    }

    /// <summary>Whether one of the processes has a socket without a peer, as the tables of proc_net(5) show it.</summary>
    public bool Listens()
    {
        const int Peer = 2;
        const int Inode = 9;
        var tables = s_socketTables.Select(table => $"/proc/net/{table}").Where(File.Exists);
        return _sockets.Count > 0 && tables.SelectMany(File.ReadLines)
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .Any(fields => fields[Peer].EndsWith(":0000", StringComparison.Ordinal) && _sockets.Contains($"socket:[{fields[Inode]}]"));
    }

    // A process can end at any moment.
    private static bool Try(Func<bool> look)
    {
        try
        {
            return look();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    private static List<uint> NumbersOf(string[] status, string name) =>
    [
        .. status.Where(line => line.StartsWith(name, StringComparison.Ordinal))
            .SelectMany(line => line[name.Length..].Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries))
            .Select(word => uint.Parse(word, CultureInfo.InvariantCulture)),
    ];

    private bool Add(string folder)
    {
        // The paths of a container are not those of the host.
        if (File.ReadAllText($"{folder}/cgroup").Contains("libpod-payload", StringComparison.Ordinal)) return false;
        var status = File.ReadAllLines($"{folder}/status");
        if (NumbersOf(status, "Uid:") is [_, var user, ..] && !Users.Exists(known => known.Id == user))
        {
            Users.Add(new ProcessUser(user, [.. NumbersOf(status, "Gid:"), .. NumbersOf(status, "Groups:")]));
        }

        CommandLines.Add(File.ReadAllText($"{folder}/cmdline").Replace('\0', ' '));
        if (new FileInfo($"{folder}/exe").LinkTarget is { } program && Programs.Add(program.Split(" (deleted)")[0]))
        {
            var modules = File.ReadLines($"{folder}/maps").Where(line => line.EndsWith(".so", StringComparison.Ordinal));
            Modules.UnionWith(modules.Select(line => line[Math.Max(0, line.IndexOf('/', StringComparison.Ordinal))..]));
        }

        foreach (var link in Directory.EnumerateFileSystemEntries($"{folder}/fd").TakeWhile(_ => _descriptors++ < DescriptorsMax))
        {
            var target = new FileInfo(link).LinkTarget ?? "";
            if (target.StartsWith("socket:", StringComparison.Ordinal)) _sockets.Add(target);
            if (target is not ['/', ..] path || FileStatus.FindLink(link) is not { } descriptor) continue;
            OpenFiles[path] = OpenFiles.GetValueOrDefault(path) || descriptor.Mode.HasFlag(UnixFileMode.UserWrite);
        }

        return true;
    }
}
