using System.Diagnostics;
using System.Runtime.InteropServices;
using Mainstay.Agents.Processes;

namespace Mainstay.Databases.Local;

/// <summary>
/// Does work as the server's user. Root never writes in that user's folders, where a link could lead it to any file of the host.
/// </summary>
internal sealed partial class ServerUser(string name, string database)
{
    /// <summary>The variable by which the programs of a dead keeper are found.</summary>
    public const string JobVariable = "MAINSTAY_DATABASE_JOB";

    private DirectoryUser Entry => field ??= new SystemUserDirectory().FindUser(name)
        ?? throw new KeeperException(Message.Of("database-user-missing", $"the user {name:user} does not exist: install the server"));

    /// <summary>The words that make a command run as this user.</summary>
    public string[] Prefix => ["setpriv", $"--reuid={Entry.Id}", $"--regid={Entry.Group}", "--init-groups", "--"];

    /// <summary>The variables that systemd gives the services of this user.</summary>
    public IEnumerable<(string Name, string Value)> Variables
    {
        get
        {
            const int HomeField = 5;
            var home = KeeperTool.Run(KeeperTool.Prepare("getent", "passwd", $"{Entry.Id}")).Split(':')[HomeField];
            return [("USER", name), ("LOGNAME", name), ("HOME", home)];
        }
    }

    /// <summary>The same as <see cref="Prefix"/>, with what a unit adds. An empty group stands for the user's own.</summary>
    public string[] PrefixWith(string group, IReadOnlyList<string> furtherGroups, IReadOnlyList<string> capabilities)
    {
        var main = group.Length > 0 ? GroupId(group) : Entry.Group;
        var groups = furtherGroups.Count == 0
            ? "--init-groups"
            : $"--groups={string.Join(',', new SystemUserDirectory().GroupsOf(Entry).Union(furtherGroups.Select(GroupId)))}";
        var list = string.Join(',', capabilities);
        string[] kept = capabilities.Count > 0 ? [$"--inh-caps={list}", $"--ambient-caps={list}"] : [];
        return ["setpriv", $"--reuid={Entry.Id}", $"--regid={main}", groups, .. kept, "--"];
    }

    public bool MayRead(FileStatus file) => file.Mode.HasFlag(UnixFileMode.OtherRead)
        || file.Owner == Entry.Id
        || (file.Mode.HasFlag(UnixFileMode.GroupRead) && new SystemUserDirectory().GroupsOf(Entry).Contains(file.Group));

    public bool Owns(string path) => FileStatus.Find(path)?.Owner == Entry.Id;

    /// <summary>Whether the user can write in a folder or above it, and could therefore make its path lead elsewhere.</summary>
    public bool Controls(string folder) => CanWriteAlong(folder) || CanWriteAlong(FolderFacts.RealPath(folder));

    public ProcessStartInfo Prepare(params IEnumerable<string> command)
    {
        var start = KeeperTool.Prepare([.. Prefix, .. command]);
        start.Environment[JobVariable] = database;
        return start;
    }

    /// <summary>Prepares a fixed script. Paths are its arguments, so they stay text.</summary>
    public ProcessStartInfo Script(string script, params IEnumerable<string> arguments) =>
        Prepare(["sh", "-ec", script, "sh", .. arguments]);

    /// <summary>The programs that keepers of this database have started, apart from the server.</summary>
    public List<ProcessIdentity> Jobs() => HostProcesses.Find(pid =>
        ProcessTable.StartEnvironment(pid).Contains($"{JobVariable}={database}", StringComparer.Ordinal)
        && HostProcesses.UserOf(pid) is { } user && (user == 0 || user == Entry.Id));

    public string ReadFile(string path) => KeeperTool.Run(Prepare("cat", "--", path));

    /// <summary>Writes a file that only the user can read. A crash leaves either the old content or the new.</summary>
    public void WriteFile(string path, byte[] content) => KeeperTool.Run(
        Script("""umask 077; base64 -d >"$1.new"; sync "$1.new"; mv "$1.new" "$1" """, path), Convert.ToBase64String(content));

    /// <summary>Gives the user a file in a folder of root.</summary>
    public void TakeOver(string path)
    {
        if (ChangeOwner(path, Entry.Id, Entry.Group) != 0) throw new IOException($"{path}: {Marshal.GetLastPInvokeErrorMessage()}");
    }

    /// <summary>Creates a folder that belongs to the user, unless it exists.</summary>
    public void CreateFolder(string path, string mode = "700")
    {
        if (Directory.Exists(path)) return;
        KeeperTool.Run(Controls(path)
            ? Prepare("install", "-d", "-m", mode, path)
            : KeeperTool.Prepare("install", "-d", "-m", mode, "-o", $"{Entry.Id}", "-g", $"{Entry.Group}", path));
    }

    private static uint GroupId(string group) => uint.TryParse(group, out var id)
        ? id
        : SystemUserDirectory.FindGroup(group)?.Id ?? throw new IOException($"the group {group} does not exist");

    private bool CanWriteAlong(string? folder) =>
        folder is not null && ((FileStatus.Find(folder) is { } status && CanWrite(status)) || CanWriteAlong(Path.GetDirectoryName(folder)));

    private bool CanWrite(FileStatus folder) => folder.Owner == Entry.Id
        || folder.Mode.HasFlag(UnixFileMode.OtherWrite)
        || (folder.Group == Entry.Group && folder.Mode.HasFlag(UnixFileMode.GroupWrite));

    [LibraryImport("libc", EntryPoint = "lchown", StringMarshalling = StringMarshalling.Utf8, SetLastError = true)]
    private static partial int ChangeOwner(string path, uint owner, uint group);
}
