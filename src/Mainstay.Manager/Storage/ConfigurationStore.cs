using System.Globalization;
using System.Text;
using Mainstay.Cib;
using Mainstay.Client;
using Mainstay.Manager.Core;
using Microsoft.Extensions.Logging;

namespace Mainstay.Manager.Storage;

/// <summary>
/// Revisions of the configuration as numbered files in <c>STATE/cib</c>. A write is durable when it returns: temporary file, fsync,
/// rename, fsync of the directory. <see cref="Export"/> puts a copy in Pacemaker's form beside them.
/// </summary>
internal sealed class ConfigurationStore
{
    private const int RevisionsMax = 1000;
    private const string Prefix = "revision-";
    private const string Suffix = ".cib";

    private readonly string _directory;
    private readonly ILogger _logger;
    private RevisionFile? _latest;
    private long _latestNumber;
    private long _nextNumber = 1;
    private ChangeMark? _committed;
    private string[] _damaged = [];
    private string? _exported;

    public ConfigurationStore(string stateDirectory, ILogger logger)
    {
        _directory = Path.Combine(stateDirectory, "cib");
        _logger = logger;
        PacemakerPath = stateDirectory == ManagerArguments.DefaultStateDirectory ? PacemakerCibCopy.UsualPath : null;
        Forks = new ForkBook(_directory, logger);
        Summaries = new RevisionSummaries(PathOf, number => TryRead(number, out _));
        DurableFile.CreateDirectory(_directory);
        File.SetUnixFileMode(_directory, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
    }

    public ForkBook Forks { get; }

    public RevisionSummaries Summaries { get; }

    /// <summary>Where <see cref="Export"/> puts a <see cref="PacemakerCibCopy"/>; null for nowhere.</summary>
    public string? PacemakerPath { get; init; }

    /// <summary>Whether a file that was found damaged at this or an earlier start is still there.</summary>
    public bool HasDamagedFiles => Array.Exists(_damaged, File.Exists);

    private string ExportPath => Path.Combine(_directory, "cib.xml");

    private string CommittedPath => Path.Combine(_directory, "committed");

    /// <summary>The newest sound revision; null if this node has never stored one. Damaged ones are set aside.</summary>
    /// <exception cref="IOException">A file cannot be read now, or has a later format. The caller tries again.</exception>
    public StoredConfiguration? Load()
    {
        Forks.Load();
        _committed = ChangeMark.TryParse(Encoding.ASCII.GetString(StoredFile.Read(CommittedPath) ?? []));
        foreach (var number in Numbers().OrderDescending())
        {
            _latest = ReadOrSetAside(number);
            if (_latest is null) continue;
            _latestNumber = number;
            break;
        }

        _damaged = Directory.GetFiles(_directory, "*" + StoredFile.DamagedSuffix);
        var lastDamaged = Numbers(Suffix + StoredFile.DamagedSuffix).DefaultIfEmpty().Max();
        var lastDropped = Forks.All.Select(fork => fork.Last.Number).DefaultIfEmpty().Max();
        _nextNumber = Math.Max(_latestNumber, Math.Max(lastDamaged, lastDropped)) + 1;
        var hasLost = lastDamaged > _latestNumber || (lastDamaged > 0 && _latest is { HasLostRevisions: true });
        if (_latest is not { } latest)
        {
            var empty = new StoredConfiguration(0, CibDocument.CreateEmpty().ToXml(CibPrintStyle.Compact));
            return hasLost ? empty with { HasLostRevisions = true } : null;
        }

        return new StoredConfiguration(latest.Term, latest.Xml, latest.Promised)
        {
            Ancestry = AncestryOf(latest),
            HasLostRevisions = hasLost,
        };
    }

    /// <summary>
    /// Reads a configuration in Pacemaker's format. It refuses a file that does not match its signature file.
    /// </summary>
    /// <exception cref="InvalidDataException">The file cannot be used; the message says why.</exception>
    public static StoredConfiguration Import(string path)
    {
        var parsed = CibDocument.Parse(File.ReadAllBytes(path), path);
        if (parsed.Document is not { } document)
        {
            throw new InvalidDataException(parsed.Problems.Count > 0 ? parsed.Problems[0].ToString() : $"{path} is not a CIB");
        }

        var signature = path + ".sig";
        var digest = CibDigest.Version1(document.Root);
        if (File.Exists(signature) && !string.Equals(File.ReadAllText(signature).Trim(), digest, StringComparison.OrdinalIgnoreCase))
        {
            throw new InvalidDataException(
                $"{path} does not match {signature}: it was changed by hand. Remove the signature to import it nevertheless.");
        }

        document.Status?.ReplaceWith(new System.Xml.Linq.XElement("status"));
        return new StoredConfiguration(0, document.ToXml(CibPrintStyle.Compact));
    }

    /// <summary>Writes a revision durably. Returns null on success, or the reason for the failure.</summary>
    public string? Write(StoreRevision store)
    {
        var revision = new RevisionFile(store.Term, store.Promised, store.Version, store.Xml)
        {
            Ancestry = store.Ancestry?.ToString() ?? "",
            HasLostRevisions = store.HasLostRevisions,
        };
        if (store.IsOnlyPromise && _latest is { } latest)
        {
            revision = latest with { Promised = store.Promised, HasLostRevisions = store.HasLostRevisions };
        }

        // A new term for the same document replaces its file; the history keeps one file per document.
        var isSame = string.Equals(_latest?.Xml, revision.Xml, StringComparison.Ordinal);
        var number = isSame && _latestNumber + 1 == _nextNumber ? _latestNumber : _nextNumber;
        try
        {
            // A write whose last flush has failed leaves its file behind, which the next start would take for the newest.
            if (isSame) DurableFile.Delete(PathOf(_nextNumber));
            else KeepDroppedChanges(revision);
            if (number == _latestNumber && OnlyNewCommit(revision) is { } change)
            {
                WriteNote(change);
                return null;
            }

            DurableFile.Write(PathOf(number), revision.ToBytes());
            _latest = revision;
            _latestNumber = number;
            _nextNumber = number + 1;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            _logger.StoreFailed(exception.Message);
            return exception.Message;
        }

        Prune();
        return null;
    }

    /// <summary>Notes that the newest revision has taken effect. Its own file was written before that was known.</summary>
    public void NoteCommitted(ChangeMark change)
    {
        if (_latest is null || AncestryOf(_latest) is not { } ancestry) return;
        if (ancestry.Newest != change || ancestry.Committed == change) return;
        try
        {
            WriteNote(change);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            _logger.Degraded("storage", $"The configuration is stored, but {CommittedPath} is outdated: {exception.Message}");
        }
    }

    /// <summary>
    /// Writes the newest revision as <c>cib.xml</c> and <c>cib.xml.sig</c>, unless that is done. These files are for other
    /// programs, so a failure is only logged.
    /// </summary>
    public void Export()
    {
        if (_latest?.Xml is not { } xml || string.Equals(xml, _exported, StringComparison.Ordinal)) return;
        if (CibDocument.ParsePrinted(xml).Document is not { } document) return;
        document.Status?.Remove();
        var content = Encoding.UTF8.GetBytes(document.ToXml());
        CopyToPacemakerPath(content);
        try
        {
            DurableFile.Write(ExportPath, content);
            DurableFile.Write(Path.Combine(_directory, "cib.xml.sig"), Encoding.ASCII.GetBytes(CibDigest.Version1(document.Root)));
            _exported = xml;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            _logger.Degraded("storage", $"The configuration is stored, but its copy cib.xml is outdated: {exception.Message}");
        }
    }

    /// <summary>Revisions on this disk, newest first.</summary>
    public IReadOnlyList<CibRevision> List()
    {
        var revisions = new List<CibRevision>();
        Ancestry? later = null;
        foreach (var summary in Summaries.Of(Numbers().OrderDescending()))
        {
            var ancestry = WithCommit(summary.Ancestry);
            var isGivenUp = ancestry?.Newest is { } change && later?.Excludes(change) == true;
            var isDropped = isGivenUp || IsDropped(summary.Revision.Number);
            if (!isDropped) later = ancestry;
            revisions.Add(summary.Revision with { IsDropped = isDropped });
        }

        return revisions;
    }

    /// <summary>One revision as a document, pretty-printed, or null if there is none.</summary>
    public string? Read(long number) =>
        TryRead(number, out _) is { } revision ? CibDocument.Parse(revision.Xml).Document?.ToXml() : null;

    private static RevisionPlace PlaceOf(long number, RevisionFile revision)
    {
        var version = CibVersion.OfPrinted(revision.Xml);
        return new RevisionPlace(number, string.Create(CultureInfo.InvariantCulture, $"{version.AdminEpoch}.{version.Epoch}"));
    }

    private void CopyToPacemakerPath(byte[] content)
    {
        if (PacemakerPath is null) return;
        try
        {
            new PacemakerCibCopy(PacemakerPath, ExportPath).Write(content);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            _logger.Degraded("storage", $"The configuration is stored, but its copy {PacemakerPath} is outdated: {exception.Message}");
        }
    }

    /// <summary>The committed change, if nothing else tells a revision from the newest. A note then spares the large write.</summary>
    private ChangeMark? OnlyNewCommit(RevisionFile revision)
    {
        if (_latest is not { } latest || Ancestry.TryParse(latest.Ancestry) is not { } ancestry) return null;
        if (ancestry.Newest == ancestry.Committed) return null;
        var noted = latest with { Ancestry = ancestry.Commit().ToString() };
        return revision == noted ? ancestry.Newest : null;
    }

    private void WriteNote(ChangeMark change)
    {
        _committed = change;
        DurableFile.Write(CommittedPath, Encoding.ASCII.GetBytes(change.ToString()));
    }

    private Ancestry? AncestryOf(RevisionFile revision) => WithCommit(Ancestry.TryParse(revision.Ancestry));

    private Ancestry? WithCommit(Ancestry? ancestry) => ancestry?.Newest == _committed ? ancestry?.Commit() : ancestry;

    private bool IsDropped(long number) => Forks.All.Any(fork => fork.Drops(number));

    private RevisionFile? ReadOrSetAside(long number)
    {
        var path = PathOf(number);
        var bytes = StoredFile.Read(path);
        if (RevisionFile.IsOfLaterFormat(bytes)) throw StoredFile.OfLaterFormat(path);
        var revision = RevisionFile.TryRead(bytes, out var reason);
        if (revision is not null && CibDocument.Parse(revision.Xml).Document is not null) return revision;
        var aside = path + StoredFile.DamagedSuffix;
        _logger.RevisionDamaged(path, reason.Length > 0 ? reason : "it is not a CIB", aside);
        File.Move(path, aside, overwrite: true);
        return null;
    }

    /// <summary>Records a fork if the next revision lacks committed changes. That comes first, so a crash cannot hide it.</summary>
    private void KeepDroppedChanges(RevisionFile next)
    {
        if (_latest is not { } latest) return;
        var own = AncestryOf(latest);
        var adopted = AncestryOf(next) ?? Ancestry.Unknown(CibVersion.OfPrinted(next.Xml));
        var losesChanges = adopted.Drops(own) || DropsUnmarked(adopted, latest);
        if (!losesChanges || IsDropped(_latestNumber)) return;
        var last = PlaceOf(_latestNumber, latest);
        var name = $"{ConfigurationFork.Prefix}{last.Name}-{own?.Committed?.Run ?? "000000"}";
        var copy = Path.Combine(_directory, name + ".xml");
        DurableFile.Write(copy, Encoding.UTF8.GetBytes(CibDocument.ParsePrinted(latest.Xml).Document?.ToXml() ?? latest.Xml));
        var now = DateTimeOffset.UtcNow.ToUnixTimeSeconds();
        Forks.Put(new StoredFork(name, now, FindCommon(adopted), last, own?.IsOnMinority == true, IsSettled: false));
        _logger.Broken(
            "storage",
            $"The cluster has dropped acknowledged changes that this node had, up to revision {last.Name}. A copy is in {copy}. "
            + $"Run 'mainstay undo {name}' on this node to bring them back");
    }

    /// <summary>Changes under an earlier release have no marks. A history whose marks begin before those changes lacks them.</summary>
    private bool DropsUnmarked(Ancestry adopted, RevisionFile revision)
    {
        var own = AncestryOf(revision) ?? Ancestry.Unknown(CibVersion.OfPrinted(revision.Xml));
        return revision.Term > 0 && adopted.Newest is not null && own.Committed is null && own.Since > adopted.Since;
    }

    private RevisionPlace? FindCommon(Ancestry adopted)
    {
        foreach (var number in Numbers().Where(number => number < _latestNumber && !IsDropped(number)).OrderDescending())
        {
            if (TryRead(number, out _) is not { } revision) continue;
            if (!adopted.Drops(AncestryOf(revision)?.Commit()) && !DropsUnmarked(adopted, revision)) return PlaceOf(number, revision);
        }

        return null;
    }

    private string PathOf(long number) =>
        Path.Combine(_directory, string.Create(CultureInfo.InvariantCulture, $"{Prefix}{number:00000000}{Suffix}"));

    private IEnumerable<long> Numbers(string suffix = Suffix)
    {
        foreach (var path in Directory.EnumerateFiles(_directory, Prefix + "*" + suffix))
        {
            var name = Path.GetFileName(path)[Prefix.Length..^suffix.Length];
            if (long.TryParse(name, NumberStyles.None, CultureInfo.InvariantCulture, out var number)) yield return number;
        }
    }

    private RevisionFile? TryRead(long number, out string reason)
    {
        try
        {
            return RevisionFile.TryRead(File.ReadAllBytes(PathOf(number)), out reason);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            reason = exception.Message;
            return null;
        }
    }

    private void Prune()
    {
        try
        {
            foreach (var number in Numbers().OrderDescending().Skip(RevisionsMax).ToList())
            {
                if (!Forks.All.Any(fork => fork.Needs(number))) File.Delete(PathOf(number));
            }
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            _logger.Degraded("storage", $"The configuration is stored, but an old revision cannot be deleted: {exception.Message}");
        }
    }
}
