using System.Text;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.ServiceFiles;

namespace Mainstay.Operations.Sync;

/// <summary>Puts the changes of one node's files into words. The nodes hide the secrets before they send a text.</summary>
internal sealed class DifferenceText(HostSession session, NodeFiles files)
{
    private const int FilesMax = 40;
    private const int ComparedFilesMax = 10;
    private const int LinesMax = 30;

    private readonly ServiceFileCalls _calls = new(session);

    // Standbys are usually alike, and their lines are shown once.
    private readonly HashSet<(string Path, string Before, string After)> _compared = [];

    /// <summary>A path without the characters that a terminal would obey.</summary>
    public static string Printable(string path) => string.Concat(path.Select(letter => char.IsControl(letter) ? '?' : letter));

    /// <summary>One line for each change, and the differing lines of some texts.</summary>
    /// <param name="changes">The changes.</param>
    /// <param name="node">The node that has the files before them.</param>
    /// <param name="source">The node that has the files after them, or null if no node has.</param>
    public List<Message> Of(IReadOnlyList<FileChange> changes, string node, string? source)
    {
        // A removal can do the most harm, so a long list must not hide one.
        var shown = changes.OrderBy(change => !change.IsReal).ThenBy(change => change.After is not null).Take(FilesMax).ToList();
        var rewrites = shown.Where(change => source is not null && IsRewrite(change)).Take(ComparedFilesMax);
        var edited = rewrites.Where(change => _compared.Add((change.Path, change.Before!.Content, change.After!.Content))).ToList();
        var before = TextsOf(node, edited.ConvertAll(change => change.Before!));
        var after = TextsOf(source, edited.ConvertAll(change => change.After!));
        var lines = new List<Message>();
        foreach (var change in shown)
        {
            lines.Add(Describe(change, node));
            if (edited.IndexOf(change) is >= 0 and var index) lines.AddRange(Compare((node, before[index]), (source!, after[index])));
        }

        var rest = changes.Count - shown.Count;
        if (rest > 0) lines.Add(Message.Of("sync-plan-more", $"{node:node}: {rest:count} more changes"));
        return lines;
    }

    private static bool IsRewrite(FileChange change) =>
        change is { Before.Kind: EntryKind.File, After.Kind: EntryKind.File } && change.Before.Content != change.After.Content;

    private static string RightsOf(FileEntry entry) =>
        $"{entry.Rights.Owner}:{entry.Rights.Group} {Convert.ToString((int)entry.Rights.Mode, 8)}";

    private Message Describe(FileChange change, string node)
    {
        var isData = files.List.Data.Any(place => place.Path == change.Path);
        var path = Printable(change.Path);
        return change switch
        {
            { After: null } => Message.Of("sync-plan-remove", $"{node:node}: remove {path:path}"),
            { Before: null } when isData => Message.Of("sync-plan-add-data", $"{node:node}: create {path:path}, without its data"),
            { Before: null } => Message.Of("sync-plan-add", $"{node:node}: add {path:path}"),
            { After.Kind: EntryKind.Link } => Message.Of(
                "sync-plan-link", $"{node:node}: link {path:path} to {Printable(change.After.Content):target}"),
            _ when change.Before.Content != change.After.Content => change.Before.Meaning is { } meaning && meaning == change.After.Meaning
                ? Message.Of("sync-plan-comments", $"{node:node}: replace {path:path}, in which only comments differ")
                : Message.Of("sync-plan-replace", $"{node:node}: replace {path:path}"),
            _ when RightsOf(change.Before) != RightsOf(change.After) => Message.Of(
                "sync-plan-rights",
                $"{node:node}: change {path:path} from {RightsOf(change.Before):before} to {RightsOf(change.After):after}"),
            _ => Message.Of("sync-plan-attributes", $"{node:node}: change the ACL, the label or an attribute of {path:path}"),
        };
    }

    private static IEnumerable<Message> Compare((string Node, string? Text) before, (string Node, string? Text) after)
    {
        if (before.Text is null || after.Text is null) return [];
        if (before.Text == after.Text) return [Message.Of("sync-plan-hidden", "    (Only hidden values differ.)")];
        var difference = LineDifference.Of(
            (before.Node, Encoding.UTF8.GetBytes(before.Text)), (after.Node, Encoding.UTF8.GetBytes(after.Text)));
        var lines = difference.Split('\n').Where(line => line is ['+' or '-', ..]).ToList();
        var cut = lines.Count > LinesMax ? lines.Take(LinesMax).Append("...") : lines;
        return cut.Select(line => Message.Verbatim($"    {line}"));
    }

    private List<string?> TextsOf(string? node, List<FileEntry> entries)
    {
        var isAsked = node is not null && entries.Count > 0 && files.Reports.ContainsKey(node);
        var texts = isAsked ? Peers.Try(node!, name => _calls.Ask<List<string?>>(name, new FileRequest.Show(entries))).Value : null;
        return texts?.Count == entries.Count ? texts : entries.ConvertAll(string? (_) => null);
    }
}
