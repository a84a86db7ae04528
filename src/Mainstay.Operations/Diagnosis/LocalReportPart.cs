using Mainstay.Cib.Secrets;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;
using ArchiveFile = System.Collections.Generic.KeyValuePair<string, byte[]>;

namespace Mainstay.Operations.Diagnosis;

/// <summary>Gathers the files that this host contributes to a report.</summary>
internal sealed class LocalReportPart(HostSession session, ReportScope scope)
{
    private const int LogLines = 20_000;

    // In base64, recordings of this size stay below what a node agent may answer.
    private const int RecordingSizeMax = 40 << 20;

    private readonly LocalHost _host = session.Peers.Local;
    private readonly SecretMask _mask = new();
    private readonly List<(string Name, string Text)> _texts = [];

    private string RecordingFolder => Path.Combine(_host.Paths.StateDir, "flight");

    /// <summary>Returns the files by their names in the host's folder of the archive.</summary>
    public List<ArchiveFile> Collect()
    {
        AddRevisions();
        AddConfiguration();
        AddStatus();
        foreach (var daemon in new[] { _host.Ring, _host.Manager, _host.Agent, _host.Qdevice })
        {
            _texts.Add((daemon.Name + ".log", daemon.Log(LogLines)));
        }

        // A recording contains the configuration, and does not replay with masked values. Its steps take its place.
        var segments = FindSegments();
        if (!scope.KeepsSecrets && segments.Count > 0) AddSteps();

        // The mask has learnt the secrets from the configurations by now, so it finds them in the logs too.
        var files = new List<ArchiveFile>();
        foreach (var (name, text) in _texts)
        {
            files.Add(ClusterReport.TextFile(name, scope.KeepsSecrets ? text : _mask.Apply(text)));
        }

        if (scope.KeepsSecrets) files.AddRange(ReadSegments(segments));
        return files;
    }

    /// <summary>Returns a mask that knows the secrets of the period's configurations.</summary>
    public SecretMask LearnSecrets()
    {
        AddRevisions();
        AddConfiguration();
        return _mask;
    }

    private static IEnumerable<ArchiveFile> ReadSegments(List<FileInfo> segments)
    {
        long size = 0;
        foreach (var segment in segments)
        {
            size += segment.Length;
            if (size > RecordingSizeMax) yield break;
            yield return new ArchiveFile("flight/" + segment.Name, HostFile.Read(segment.FullName) ?? []);
        }
    }

    private static IEnumerable<FileInfo> NewestFirst(string path, string pattern)
    {
        var folder = new DirectoryInfo(path);
        if (!folder.Exists) return [];
        return folder.GetFiles(pattern).OrderByDescending(file => file.Name, StringComparer.Ordinal);
    }

    // The report has the revisions of the period and the one that was in force at its beginning. They are read from
    // the disk, because the manager may be down.
    private void AddRevisions()
    {
        foreach (var file in NewestFirst(session.Paths.CibDir, "revision-*.cib"))
        {
            var text = HostFile.ReadText(file.FullName) ?? "";
            var xmlStart = Math.Max(0, text.IndexOf('<', StringComparison.Ordinal));
            if (Cib.CibDocument.Parse(text[xmlStart..]).Document?.Xml is not { } cib) continue;
            if (!scope.KeepsSecrets) _mask.Apply(cib);

            var written = file.LastWriteTimeUtc;
            if (written <= scope.To.UtcDateTime)
            {
                var number = Path.GetFileNameWithoutExtension(file.Name).Split('-')[1].TrimStart('0');
                _texts.Add(($"{ReportArchive.Revisions}/{number}-{written:yyyyMMddTHHmmss}Z.xml", CibXml.Print(cib)));
            }

            if (written < scope.From.UtcDateTime) return;
        }
    }

    private void AddConfiguration()
    {
        if (ReadCib() is { } cib)
        {
            var shown = scope.KeepsSecrets ? cib : CibXml.Print(_mask.Apply(CibXml.Parse(cib, "the CIB")));
            _texts.Add(("cib.xml", shown));
        }

        if (_host.Paths.ReadConf() is { } conf) _texts.Add(("corosync.conf", ClusterReport.PrintWithoutKey(conf)));
    }

    private string? ReadCib()
    {
        if (_host.Tool("cibadmin", "--query") is { Code: 0, Output: var live }) return live;
        return StoredCib.Read(_host.Paths) is { } stored ? Cib.CibDocument.Parse(stored, "cib.xml").Document?.ToXml() : null;
    }

    private void AddStatus()
    {
        _texts.Add(("services.json", session.Peers.Call(_host.Paths.Name, "check_host")));
        AddOutput("status.txt", _host.Tool("crm_mon", "-1", "-rfAR"));
        AddOutput("quorum.txt", _host.Tool("corosync-quorumtool", "-s"));
        AddOutput("links.txt", _host.Tool("corosync-cfgtool", "-s"));
        AddOutput("incidents.txt", _host.Tool("incidents", "--from", MomentText.Print(scope.From), "--to", MomentText.Print(scope.To)));
    }

    private void AddOutput(string name, HostProgram result) => _texts.Add((name, result.Output + result.Error));

    private List<FileInfo> FindSegments() =>
        [.. NewestFirst(RecordingFolder, "*.flight").Where(file => file.LastWriteTimeUtc >= scope.From.UtcDateTime)];

    private void AddSteps()
    {
        var from = MomentText.Print(scope.From);
        var to = MomentText.Print(scope.To);
        var replay = _host.ToolWithoutLimit("replay", Path.GetFullPath(RecordingFolder), "--json", "--from", from, "--to", to);
        _texts.Add((ReportArchive.Steps, replay.Output));
    }
}
