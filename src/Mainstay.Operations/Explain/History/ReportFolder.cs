using System.Globalization;
using System.Xml.Linq;
using Mainstay.Hosts.Calls;
using Mainstay.Operations.Local;

namespace Mainstay.Operations.Explain.History;

/// <summary>A configuration that a report has kept.</summary>
/// <param name="Number">Its number on the node that has kept it.</param>
/// <param name="Time">When it was written.</param>
/// <param name="File">The path of its CIB.</param>
public sealed record ReportRevision(int Number, DateTimeOffset Time, string File);

/// <summary>Reads an extracted archive of <c>mainstay report</c>.</summary>
public sealed class ReportFolder(string path)
{
    private const string CibFile = "cib.xml";

    /// <summary>Returns the names of the nodes that the report has.</summary>
    public List<string> Nodes() => NodeFolders().ConvertAll(folder => Path.GetFileName(folder));

    /// <summary>Returns the status of the cluster at the time of the report.</summary>
    /// <exception cref="CommandFailure">No node has given it.</exception>
    public string Status() => ReadFromFirstNode("status.txt");

    /// <summary>Returns the CIB at the time of the report.</summary>
    /// <exception cref="CommandFailure">No node has given it.</exception>
    public XDocument PresentCib(string title) => CibXml.Parse(ReadFromFirstNode(CibFile), title);

    /// <summary>Returns the CIB of a revision.</summary>
    /// <exception cref="CommandFailure">The report has no such revision.</exception>
    public XDocument CibOfRevision(string number)
    {
        var revision = Revisions().Find(kept => kept.Number.ToString(CultureInfo.InvariantCulture) == number)
            ?? throw CommandFailure.Of(
                "crm-revision-unknown", $"there is no revision {number:revision}: 'revisions' lists them");
        return CibXml.Parse(File.ReadAllText(revision.File), number);
    }

    /// <summary>Returns the revisions of the node that has kept most. Each node numbers its own revisions.</summary>
    public List<ReportRevision> Revisions()
    {
        var files = NodeFolders()
            .Select(folder => Path.Combine(folder, ReportArchive.Revisions))
            .Where(Directory.Exists)
            .Select(Directory.GetFiles)
            .MaxBy(kept => kept.Length);
        return [.. (files ?? []).Select(RevisionOf).OrderBy(revision => revision.Number)];
    }

    /// <summary>Returns the names of the resources and nodes of all configurations in the report.</summary>
    public HashSet<string> KnownNames()
    {
        var files = Revisions().Select(revision => revision.File).Concat(FilesNamed(CibFile).Take(1));
        var names = new HashSet<string>(StringComparer.Ordinal);
        foreach (var file in files)
        {
            var cib = CibXml.Load(InputFile.Read(file), file);
            names.UnionWith(CibTree.Resources(cib).Select(resource => resource.Id()));
            names.UnionWith(CibTree.Nodes(cib).Select(node => node.Text("uname")).OfType<string>());
        }

        return names;
    }

    /// <summary>Returns the lines of the daemons' logs in the order of time. Lines without a time come first.</summary>
    /// <param name="nodes">The wanted nodes. An empty list selects all nodes.</param>
    /// <param name="from">The earliest time, or null.</param>
    /// <param name="to">The latest time, or null.</param>
    /// <param name="now">The present, for lines without a year.</param>
    /// <exception cref="CommandFailure">The report lacks one of the nodes.</exception>
    public IEnumerable<string> Log(IReadOnlyList<string> nodes, DateTimeOffset? from, DateTimeOffset? to, DateTimeOffset now)
    {
        var known = Nodes();
        if (nodes.Except(known, StringComparer.Ordinal).FirstOrDefault() is { } unknown)
        {
            throw CommandFailure.Of(
                "crm-report-lacks-node",
                $"the report has no node {unknown:node}{Suggestion.ForNode(unknown, known):hint}");
        }

        return NodeFolders()
            .Where(folder => nodes.Count == 0 || nodes.Contains(Path.GetFileName(folder), StringComparer.Ordinal))
            .SelectMany(folder => Directory.GetFiles(folder, "*.log").Order(StringComparer.Ordinal))
            .SelectMany(File.ReadLines)
            .Select(line => (Time: TimeOfLogLine(line, now), Text: line))
            .Where(line => !(line.Time < from || line.Time > to))
            .OrderBy(line => line.Time)
            .Select(line => line.Text);
    }

    private static DateTimeOffset? TimeOfLogLine(string line, DateTimeOffset now)
    {
        var entry = LogCall.Parse(line, node: "", daemon: "", now).FirstOrDefault();
        if (entry?.Time is { } milliseconds) return DateTimeOffset.FromUnixTimeMilliseconds(milliseconds);
        return DateTimeOffset.TryParse(line.Split(' ')[0], CultureInfo.InvariantCulture, out var time) ? time : null;
    }

    private static ReportRevision RevisionOf(string file)
    {
        var culture = CultureInfo.InvariantCulture;
        var parts = Path.GetFileNameWithoutExtension(file).Split('-', 2);
        var hasNumber = int.TryParse(parts[0], culture, out var number);
        var hasTime = DateTimeOffset.TryParseExact(parts[^1], "yyyyMMdd'T'HHmmssK", culture, default, out var time);
        return new ReportRevision(hasNumber ? number : 0, hasTime ? time : default, file);
    }

    private List<string> NodeFolders() => Directory.GetFiles(path, "services.json", SearchOption.AllDirectories)
        .Select(file => Path.GetDirectoryName(file)!)
        .Order(StringComparer.Ordinal)
        .ToList();

    private IEnumerable<string> FilesNamed(string name) =>
        NodeFolders().Select(folder => Path.Combine(folder, name)).Where(File.Exists);

    private string ReadFromFirstNode(string name)
    {
        var file = FilesNamed(name).FirstOrDefault()
            ?? throw CommandFailure.Of("crm-report-lacks-file", $"no node of the report has a {name:file}");
        return File.ReadAllText(file);
    }
}
