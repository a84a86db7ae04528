using System.Security.Cryptography;
using System.Text;
using Mainstay.Operations.ServiceFiles.Learning;

namespace Mainstay.Operations.ServiceFiles.Host;

/// <summary>What was read of a file, and the state of its inode at that time.</summary>
public sealed record FileNote(string Stamp, FileEntry Entry, IReadOnlyList<NamedPath> Names, bool IsScript)
{
    /// <summary>The addresses on which the file lets a server listen.</summary>
    public IReadOnlyList<string> Addresses { get; set; } = [];

    /// <summary>The names from /etc/hosts that the file uses.</summary>
    public IReadOnlyList<ResolvedName> Hosts { get; set; } = [];
}

/// <summary>The notes of one service's files, and the answers of the package manager.</summary>
public sealed record FileCacheContent(
    Dictionary<string, FileNote> Files, string PackageStamp, Dictionary<string, IReadOnlyList<string>> Packages)
{
    /// <summary>The files that the present run of the service has proven.</summary>
    public ProvenFiles? Run { get; set; }
}

/// <summary>
/// Reads each file of a service only once for each change. Any change of a file's content or rights sets its change time, which no
/// program can set back. The notes are in the run directory, and only root can read them, because they hold digests of keys.
/// </summary>
internal sealed class FileCache
{
    private const int TextBytesMax = 1 << 20;
    private const int ProgramBytesMax = 64 << 20;

    // File systems round their times, so a second change within this time might leave the stamp as it was.
    private static readonly TimeSpan s_settlingTime = TimeSpan.FromSeconds(2);
    private static readonly string[] s_nameFiles = ["/etc/passwd", "/etc/group", HostNames.File];
    private static readonly string[] s_packageDatabases =
        ["/var/lib/dpkg/status", "/var/lib/rpm/Packages", "/var/lib/rpm/Packages.db", "/var/lib/rpm/rpmdb.sqlite"];

    private readonly string _file;
    private readonly TimeProvider _clock;
    private readonly FileCacheContent _content;
    private readonly Dictionary<string, FileNote> _used = new(StringComparer.Ordinal);
    private readonly RightsCodec _rights = new();

    // A note has the names of a file's owner, group and hosts, which can change without the file.
    private readonly string _names = string.Join(' ', s_nameFiles.Select(FileStatus.Find).OfType<FileStatus>().Select(StampOf));
    private bool _hasChanged;

    public FileCache(HostPaths paths, string service, TimeProvider clock)
    {
        _file = Path.Combine(paths.RunDir, "files", $"{Uri.EscapeDataString(service)}.json");
        _clock = clock;
        var stamp = string.Join(' ', s_packageDatabases.Select(FileStatus.Find).OfType<FileStatus>().Select(StampOf));
        var stored = FileJson.TryRead<FileCacheContent>(HostFile.ReadText(_file));
        _content = stored?.PackageStamp == stamp
            ? stored
            : new FileCacheContent(stored?.Files ?? new(StringComparer.Ordinal), stamp, new(StringComparer.Ordinal)) { Run = stored?.Run };
    }

    /// <summary>How many files were opened.</summary>
    public int ReadCount { get; private set; }

    public ProvenFiles? Run
    {
        get => _content.Run;
        set
        {
            _hasChanged |= !ReferenceEquals(value, _content.Run);
            _content.Run = value;
        }
    }

    private HostNames KnownHosts => field ??= HostNames.OfThisHost();

    private Func<string, bool> IsOwnAddress => field ??= HostNames.OwnAddressTest();

    /// <summary>Describes a file, a folder or a link.</summary>
    public FileNote Describe(string path, FileStatus status)
    {
        var stamp = $"{StampOf(status)} {_names}";
        if (_used.TryGetValue(path, out var note) && note.Stamp == stamp) return note;
        if (!_content.Files.TryGetValue(path, out note) || note.Stamp != stamp)
        {
            var isSettled = (_clock.GetUtcNow() - status.Changed).Duration() > s_settlingTime;
            note = Read(path, status) with { Stamp = isSettled ? stamp : "" };
            _hasChanged = true;
        }

        _used[path] = note;
        return note;
    }

    /// <summary>The addresses on which a file that was just described lets a server listen.</summary>
    public IReadOnlyList<string> AddressesIn(string path) => _used.GetValueOrDefault(path)?.Addresses ?? [];

    /// <summary>The names from /etc/hosts in a file that was just described.</summary>
    public IReadOnlyList<ResolvedName> HostsIn(string path) => _used.GetValueOrDefault(path)?.Hosts ?? [];

    /// <summary>The stored answer of the package manager, or null. It holds until a package is installed or removed.</summary>
    public IReadOnlyList<string>? Recall(string question) => _content.Packages.GetValueOrDefault(question);

    public IReadOnlyList<string> Remember(string question, IReadOnlyList<string> answer)
    {
        _content.Packages[question] = answer;
        _hasChanged = true;
        return answer;
    }

    /// <summary>Stores the notes. A failure only costs time at the next check.</summary>
    public void Save()
    {
        if (!_hasChanged) return;
        var files = _content.Files.Count > 2 * FileList.CountMax ? new(StringComparer.Ordinal) : _content.Files;
        foreach (var (path, note) in _used) files[path] = note;
        try
        {
            Directory.CreateDirectory(Path.GetDirectoryName(_file)!, BlobStore.PrivateFolder);
            var text = FileJson.Write(_content with { Files = files });
            DurableFile.Write(_file, Encoding.UTF8.GetBytes(text), FileWriteOptions.Secret with { Flushes = false });
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The run directory is full.
        }
    }

    private static string StampOf(FileStatus status) =>
        $"{status.Identity.Device}.{status.Identity.Inode}.{status.Size}.{status.Changed.UtcTicks}";

    private FileNote OfText(FileEntry entry, byte[] content)
    {
        var text = Encoding.Latin1.GetString(content);
        if (!ConfigurationText.IsConfiguration(entry.Path, text))
        {
            // A package's tools generate lists in /var/lib, which the configuration then includes.
            var mayName = ServicePaths.IsWithin(entry.Path, "/var/lib") && !ServicePaths.HasCredentialsName(entry.Path);
            var lines = mayName ? ConfigurationText.Statements(text) : [];
            var packaged = ConfigurationText.Names(lines).FindAll(name => ServicePaths.IsOfDistribution(name.Path));
            return new FileNote("", entry, packaged, IsScript: false);
        }

        var statements = ConfigurationText.Statements(text);
        var meaning = Convert.ToHexStringLower(SHA256.HashData(Encoding.Latin1.GetBytes(string.Join('\n', statements))));

        // The lines of a key can look like paths.
        var hasKey = text.Contains("-----BEGIN ", StringComparison.Ordinal);
        var readable = statements.Select(line => Encoding.UTF8.GetString(Encoding.Latin1.GetBytes(line)));
        var names = ConfigurationText.Names(hasKey ? readable.Where(line => line.AsSpan().ContainsAny(' ', '\t')) : readable);
        names.AddRange(ConfigurationText.CommandsOf(statements));
        return new FileNote("", entry with { Meaning = meaning }, names, ConfigurationText.IsScript(entry.Path, text))
        {
            Addresses = ConfigurationText.ListenAddresses(statements),
            Hosts = KnownHosts.UsedBy(statements, IsOwnAddress),
        };
    }

    private FileNote Read(string path, FileStatus status)
    {
        using var place = new LinkFreePath(path);
        var modified = status.Modified.ToUnixTimeMilliseconds();
        if (status.IsLink)
        {
            var target = new FileInfo(place.Name).LinkTarget ?? throw new IOException($"{path} has just changed");
            var link = new FileEntry(path, EntryKind.Link, _rights.Describe(status), target) { Modified = modified };
            return new FileNote("", link, [], IsScript: false);
        }

        using var handle = place.Open();
        if (FileStatus.Of(handle).Identity != status.Identity) throw new IOException($"{path} has just changed");
        var entry = new FileEntry(path, EntryKind.Folder, _rights.Describe(handle), Content: "") { Modified = modified };
        if (status.IsFolder) return new FileNote("", entry, [], IsScript: false);
        ReadCount++;
        using var stream = new FileStream(handle, FileAccess.Read, bufferSize: 0);
        var digest = Convert.ToHexStringLower(SHA256.HashData(stream));
        entry = entry with { Kind = EntryKind.File, Content = digest, Size = stream.Position };
        var header = new byte[4];
        var isProgram = RandomAccess.Read(handle, header, 0) > 0 && header is [0x7f, (byte)'E', (byte)'L', (byte)'F'];
        if (entry.Size > (isProgram ? ProgramBytesMax : TextBytesMax)) return new FileNote("", entry, [], IsScript: false);
        var content = new byte[entry.Size];
        RandomAccess.Read(handle, content, 0);
        if (isProgram) return new FileNote("", entry, ConfigurationText.NamesInProgram(content), IsScript: true);
        return content.Contains((byte)0) ? new FileNote("", entry, [], IsScript: false) : OfText(entry, content);
    }
}
