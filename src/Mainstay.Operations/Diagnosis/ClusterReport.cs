using System.Text;
using Mainstay.Hosts.Calls;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using ArchiveFile = System.Collections.Generic.KeyValuePair<string, byte[]>;

namespace Mainstay.Operations.Diagnosis;

/// <summary>
/// Collects the archive of <c>mainstay report</c>. Every node packs its own part, and masks its secrets.
/// </summary>
public sealed class ClusterReport(HostSession session)
{
    /// <summary>The ending of an archive that is compressed with gzip.</summary>
    public const string GzipEnding = ".tar.gz";

    /// <summary>The ending of an archive that is compressed with bzip2, as those of pcs and crm are.</summary>
    public const string Bzip2Ending = ".tar.bz2";

    /// <summary>Appends an ending to a name, unless the name has the ending of an archive already.</summary>
    public static string FileName(string name, string ending)
    {
        var hasEnding = name.EndsWith(GzipEnding, StringComparison.Ordinal)
            || name.EndsWith(Bzip2Ending, StringComparison.Ordinal);
        return hasEnding ? name : name + ending;
    }

    /// <summary>Tells the user that an archive is written, and how carefully to treat it.</summary>
    public static Report Written(string file, ReportScope scope)
    {
        if (scope.KeepsSecrets)
        {
            return Report.Info(
                "report-has-secrets", $"{file:file} contains the whole configuration, including passwords: keep it confidential.");
        }

        return Report.Info(
            "report-written",
            $"{file:file} is written, without keys and without values whose names suggest a secret. Agents may have logged secrets: "
            + $"read the logs before you share the file.");
    }

    /// <summary>Writes the archive. The folder of a host that does not answer holds a file with the reason.</summary>
    /// <exception cref="CommandFailure">The file exists, and <paramref name="overwrites"/> is false.</exception>
    public void Write(string file, ReportScope scope, bool overwrites = false)
    {
        if (File.Exists(file) && !overwrites)
        {
            throw CommandFailure.Of(
                "report-file-exists",
                $"'{file:id}' already exists, use --overwrite to replace it",
                ReportCategory.AlreadyExists);
        }

        HostFile.Write(file, Pack(scope, isBzip2: file.EndsWith(Bzip2Ending, StringComparison.Ordinal)));
    }

    /// <summary>The bytes of the archive.</summary>
    public byte[] Pack(ReportScope scope, bool isBzip2) =>
        ReportArchive.Pack(Collect(scope).Select(file => new ArchiveFile("report/" + file.Key, file.Value)), isBzip2);

    /// <summary>Writes the files into a new folder instead of an archive.</summary>
    public void WriteFolder(string folder, ReportScope scope)
    {
        if (Path.Exists(folder))
        {
            throw CommandFailure.Of("native-report-exists", $"{folder:file} exists already: remove it, or give another name");
        }

        foreach (var (name, content) in Collect(scope)) HostFile.Write(Path.Combine(folder, name), content);
    }

    /// <summary>The files of the report, with a folder for each host.</summary>
    public List<ArchiveFile> Collect(ReportScope scope)
    {
        var hosts = scope.Hosts.Count > 0 ? scope.Hosts : session.Peers.Members;
        var files = new List<ArchiveFile>();
        foreach (var answer in Peers.Each(hosts, host => FetchPart(host, scope)))
        {
            if (answer.Problem is { } problem)
            {
                session.Emit(Report.Warning("report-lacks-host", $"not in the report: {problem:problem}"));
            }

            foreach (var (name, content) in answer.Value ?? [TextFile("error.txt", answer.Problem!.Text)])
            {
                files.Add(new ArchiveFile($"{answer.Name}/{name}", content));
            }

            if (answer.Value is not null && scope.Extras.LogFiles.Count > 0) files.AddRange(FetchLogFiles(answer.Name, scope));
        }

        return scope.Extras.ApplyTo(files);
    }

    /// <summary>Packs the part of this host, which its node agent sends to the host that collects the report.</summary>
    public byte[] PackOwnPart(ReportScope scope) =>
        ReportArchive.Pack(new LocalReportPart(session, scope).Collect(), isBzip2: false);

    internal static ArchiveFile TextFile(string name, string text) => new(name, Encoding.UTF8.GetBytes(text));

    internal static string PrintWithoutKey(CorosyncConf conf)
    {
        foreach (var section in conf.Sections) section.Set("key", null);
        return conf.Print();
    }

    private List<ArchiveFile> FetchPart(string host, ReportScope scope)
    {
        var request = new ReportPartRequest(MomentText.Print(scope.From), MomentText.Print(scope.To), scope.KeepsSecrets);
        var packed = session.Peers.AskIfKnown(host, OwnCalls.ReportPart.With(request));
        if (packed is null) return FetchPartOfPcsd(host);
        return ReportArchive.Unpack(packed, host);
    }

    private IEnumerable<ArchiveFile> FetchLogFiles(string host, ReportScope scope)
    {
        var mask = new LocalReportPart(session, scope).LearnSecrets();
        foreach (var path in scope.Extras.LogFiles)
        {
            if (TryReadLog(host, path) is not { } text) continue;
            var name = path.EndsWith(".log", StringComparison.Ordinal) ? path : path + ".log";
            yield return TextFile($"{host}/logs{name}", scope.KeepsSecrets ? text : mask.Apply(text));
        }
    }

    private string? TryReadLog(string host, string path)
    {
        try
        {
            return Encoding.UTF8.GetString(session.Peers.Ask(host, OwnCalls.ReadFile.With(path)));
        }
        catch (HostException failure)
        {
            session.Emit(Report.Warning("report-lacks-host", $"not in the report: {failure.ToReport().Message:problem}"));
            return null;
        }
    }

    private List<ArchiveFile> FetchPartOfPcsd(string host)
    {
        var peers = session.Peers;
        var conf = CorosyncConf.Parse(peers.Call(host, "get_corosync_conf"));
        return
        [
            TextFile("corosync.conf", PrintWithoutKey(conf)),
            TextFile("services.json", peers.Call(host, "check_host")),
            TextFile("quorum.txt", peers.Call(host, "get_quorum_info")),
        ];
    }
}
