using Mainstay.Cib;
using Mainstay.Client;
using Mainstay.Manager.Core;

namespace Mainstay.Manager.Storage;

/// <summary>What the list of revisions needs of one file, and the time and size that the file had then.</summary>
internal sealed record RevisionSummary(CibRevision Revision, Ancestry? Ancestry, DateTime FileTime, long FileLength);

/// <summary>Remembers the summaries of the stored revisions, so that a list reads only new and changed files.</summary>
internal sealed class RevisionSummaries(Func<long, string> pathOf, Func<long, RevisionFile?> read)
{
    private volatile Dictionary<long, RevisionSummary> _known = [];
    private int _filesRead;

    /// <summary>How many files were read in all.</summary>
    public int FilesRead => _filesRead;

    /// <summary>The summaries of the sound files among these. Several threads may call it at once.</summary>
    public List<RevisionSummary> Of(IEnumerable<long> newestFirst)
    {
        // The store rewrites its last revision and a failed one after it, possibly within one tick of the file's time.
        const int RewrittenMax = 2;
        var summaries = newestFirst.Select(Find).OfType<RevisionSummary>().DistinctBy(summary => summary.Revision.Number).ToList();
        _known = summaries.Skip(RewrittenMax).ToDictionary(summary => summary.Revision.Number);
        return summaries;
    }

    // The checksum vouches for the file, and the root element has all that is listed.
    private static CibDocument? ParseRoot(string xml)
    {
        var end = xml.IndexOf('>', StringComparison.Ordinal);
        var root = end > 0 && xml.StartsWith("<cib ", StringComparison.Ordinal) ? CibDocument.Parse(xml[..end] + "/>").Document : null;
        return root ?? CibDocument.Parse(xml).Document;
    }

    private RevisionSummary? Find(long number)
    {
        var file = new FileInfo(pathOf(number));
        if (!file.Exists) return null;
        var known = _known.GetValueOrDefault(number);
        if (known?.FileTime == file.LastWriteTimeUtc && known.FileLength == file.Length) return known;

        Interlocked.Increment(ref _filesRead);
        if (read(number) is not { } stored || ParseRoot(stored.Xml) is not { Root: var root }) return null;

        // The file is written again whenever a node joins or leaves, so its time is only the last resort.
        var written = LastWritten.Of(root) ?? new DateTimeOffset(file.LastWriteTimeUtc, TimeSpan.Zero);
        var revision = new CibRevision(
            number,
            stored.Version,
            written.ToUnixTimeSeconds(),
            root.Value("update-origin") ?? "",
            root.Value("update-client") ?? "",
            root.Value("update-user") ?? "");
        return new RevisionSummary(revision, Ancestry.TryParse(stored.Ancestry), file.LastWriteTimeUtc, file.Length);
    }
}
