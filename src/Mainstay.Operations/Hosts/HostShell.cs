using System.Text.Json.Nodes;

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
        var call = HostCall.Of("mainstay_run", ("command", command));
        var answers = Peers.Each(peers.OrMembers(hosts), host => ReadResult(peers.Ask(host, call)));
        return answers.ConvertAll(FailByExitCode);
    }

    /// <summary>Copies a file with its mode to the same path on the other hosts.</summary>
    public List<PeerAnswer<string>> Copy(string path, IReadOnlyList<string> hosts)
    {
        var file = new FileInfo(path);
        if (!file.Exists || file.Length > FileSizeMax)
        {
            throw CommandFailure.Of(
                "copied-file-too-large", $"'{path:file}' has to be a file of at most {FileSizeMax >> 20:limit} MiB");
        }

        var call = HostCall.Of(
            "mainstay_put_path",
            ("path", file.FullName),
            ("mode", $"{(int)file.UnixFileMode}"),
            ("data", Convert.ToBase64String(HostFile.Read(file.FullName)!)));
        var peers = session.Peers;
        var others = peers.OrMembers(hosts).Where(host => !peers.IsLocal(host));
        return Peers.Each(others, host => peers.Call(host, call));
    }

    /// <summary>
    /// Reads a file on hosts for a comparison. This host comes first, and it is added if only one host is named.
    /// </summary>
    public List<HostFileContent> ReadForComparison(string path, IReadOnlyList<string> hosts)
    {
        var peers = session.Peers;
        var call = HostCall.Of("mainstay_get_path", ("path", Path.GetFullPath(path)));
        var compared = hosts.Count == 1
            ? hosts.Prepend(session.Paths.Name)
            : peers.OrMembers(hosts).OrderByDescending(peers.IsLocal);
        return Peers.All(compared, host => new HostFileContent(host, Convert.FromBase64String(peers.Call(host, call))));
    }

    /// <summary>Reads what a node agent answers about a program that it has run.</summary>
    internal static HostProgram ReadResult(JsonNode? answer) =>
        new((int)answer.NumberAt("code"), answer.TextAt("stdout") ?? "", answer.TextAt("stderr") ?? "");

    private static PeerAnswer<HostProgram> FailByExitCode(PeerAnswer<HostProgram> answer)
    {
        if (answer.Value is not { Code: not 0 } result) return answer;
        var reason = Message.Of("remote-command-failed", $"Exited with error code {result.Code:status}");
        return answer with { Failure = new HostException(reason) };
    }
}
