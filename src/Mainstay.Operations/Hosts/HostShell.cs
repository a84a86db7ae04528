using System.Text;
using Mainstay.Hosts.Calls;

namespace Mainstay.Operations.Hosts;

/// <summary>
/// Runs commands on hosts and copies files, through the node agents instead of ssh. An empty list of hosts means all
/// members of the cluster.
/// </summary>
public sealed class HostShell(HostSession session)
{
    private const int FileSizeMax = 16 << 20;

    /// <summary>
    /// Runs a shell command on all hosts at once. An answer has a failure too if the command's exit code is not zero.
    /// </summary>
    public List<PeerAnswer<HostProgram>> Run(string command, IReadOnlyList<string> hosts)
    {
        var peers = session.Peers;
        var call = OwnCalls.Run.With(command);
        var answers = Peers.Each(peers.OrMembers(hosts), host => peers.Ask(host, call));
        return answers.ConvertAll(FailByExitCode);
    }

    /// <summary>
    /// Copies a file, or a folder with its content, to the same path on the other hosts, with modes and owners. An answer has a
    /// warning for each owner that its host could not give.
    /// </summary>
    public List<PeerAnswer<List<Report>>> Copy(string path, IReadOnlyList<string> hosts)
    {
        List<FileSystemInfo> entries = Directory.Exists(path) ? [.. Tree(new DirectoryInfo(path))] : [CopiedFile(path)];
        var peers = session.Peers;
        var others = peers.OrMembers(hosts).Where(host => !peers.IsLocal(host));
        var answers = Peers.Each(others, host => SendAll(entries, host));
        foreach (var warning in answers.SelectMany(answer => answer.Value ?? [])) session.Emit(warning);
        return answers;
    }

    /// <summary>
    /// Reads a file on hosts for a comparison. This host comes first, and it is added if only one host is named.
    /// </summary>
    public List<HostFileContent> ReadForComparison(string path, IReadOnlyList<string> hosts)
    {
        var peers = session.Peers;
        var call = OwnCalls.ReadFile.With(Path.GetFullPath(path));
        var compared = hosts.Count == 1
            ? hosts.Prepend(session.Paths.Name)
            : peers.OrMembers(hosts).OrderByDescending(peers.IsLocal);
        return Peers.All(compared, host => new HostFileContent(host, peers.Ask(host, call)));
    }

    /// <summary>Reads a text file of a host. The result is null if there is no such file.</summary>
    /// <exception cref="HostException">The host does not answer.</exception>
    internal string? ReadText(string host, string path)
    {
        try
        {
            return Encoding.UTF8.GetString(session.Peers.Ask(host, OwnCalls.ReadFile.With(path)));
        }
        catch (HostException failure) when (failure.Layer == HostLayer.Request)
        {
            // Old agents have no code for a missing file.
            return null;
        }
    }

    // A link to a folder could lead in a circle, so it is refused like everything else that is no file.
    private static IEnumerable<FileSystemInfo> Tree(DirectoryInfo folder) => folder.GetFileSystemInfos()
        .SelectMany(entry => entry is DirectoryInfo { LinkTarget: null } inner ? Tree(inner) : [CopiedFile(entry.FullName)])
        .Prepend(folder);

    private static FileInfo CopiedFile(string path) => FileStatus.Find(path) is { IsRegular: true, Size: <= FileSizeMax }
        ? new FileInfo(path)
        : throw CommandFailure.Of("copied-file-too-large", $"'{path:file}' has to be a file of at most {FileSizeMax >> 20:limit} MiB");

    private List<Report> SendAll(List<FileSystemInfo> entries, string host)
    {
        var warnings = new Dictionary<string, Report>(StringComparer.Ordinal);
        entries.ForEach(entry => Send(entry, host));

        // A folder comes after its content, so that its new owner cannot put links in the way.
        foreach (var entry in Enumerable.Reverse(entries))
        {
            var status = FileStatus.Of(entry.FullName);
            var owner = OwnerOf(status);
            var change = session.Peers.Ask(host, OwnCalls.Run.With(OwnerCommand(entry.FullName, owner, status.Mode)));
            if (change.Code == 0) continue;
            warnings.TryAdd(owner, Report.Warning(
                "copied-owner-not-kept",
                $"{host:node} has '{entry.FullName:file}' now, but cannot give files to {owner:owner} ({change.Error.Trim():reason}): "
                + $"if that user or group is missing there, create it and copy again"));
        }

        return [.. warnings.Values];
    }

    // The hosts may have different numbers for one name.
    private static string OwnerOf(FileStatus status)
    {
        var accounts = new SystemUserDirectory();
        var user = accounts.FindUser(status.Owner)?.Name ?? $"{status.Owner}";
        var group = accounts.FindGroupName(status.Group) ?? $"{status.Group}";
        return $"{user}:{group}";
    }

    /// <summary>A command also works with the agents of earlier releases. It follows no link, which could give any file away.</summary>
    private static string OwnerCommand(string path, string owner, UnixFileMode mode)
    {
        var command = $"chown -h -- {ShellScript.Quote(owner)} {ShellScript.Quote(path)}";

        // A change of the owner clears these bits.
        var hasSetId = (mode & (UnixFileMode.SetUser | UnixFileMode.SetGroup)) != 0;
        return hasSetId ? $"{command} && chmod {Octal(mode)} {ShellScript.Quote(path)}" : command;
    }

    private static string Octal(UnixFileMode mode) => Convert.ToString((int)mode, toBase: 8);

    private void Send(FileSystemInfo entry, string host)
    {
        var path = entry.FullName;
        if (entry is FileInfo)
        {
            session.Peers.Call(host, OwnCalls.WriteFile.With(new FileUpload(path, entry.UnixFileMode, HostFile.Read(path)!)).Call);
            return;
        }

        session.Peers.Ask(host, OwnCalls.Run.With($"mkdir -p -m {Octal(entry.UnixFileMode)} {ShellScript.Quote(path)}")).OrFail("mkdir");
    }

    private static PeerAnswer<HostProgram> FailByExitCode(PeerAnswer<HostProgram> answer)
    {
        if (answer.Value is not { Code: not 0 } result) return answer;
        var reason = Message.Of("remote-command-failed", $"Exited with error code {result.Code:status}");
        return answer with { Failure = new HostException(reason) };
    }
}
