using Mainstay.Incidents;

namespace Mainstay.Manager.Recording;

/// <summary>Appends to the <see cref="IncidentFile"/>. It rewrites the file at first, after a failure, and when it has grown.</summary>
internal sealed class IncidentWriter(string stateDirectory, string incarnation)
{
    private const int GrowthMax = 2 << 20;

    private readonly string _path = IncidentFile.PathIn(stateDirectory);

    // The current entries are kept in memory, so that they can be written again if the file is deleted.
    private readonly Dictionary<string, IncidentEntry> _current = new(StringComparer.Ordinal);
    private IncidentBook? _unwritten;
    private long? _earlierRunsMs;
    private long _room;

    /// <summary>Puts changes on disk. If that fails, the caller has to pass them again.</summary>
    /// <param name="changes">The coverage, followed by other entries. Their running time counts from the start of this manager.</param>
    public void Write(IReadOnlyList<IncidentEntry> changes)
    {
        var lines = IncidentFile.Encode(changes.Select(AddEarlierRuns));
        var left = _room - lines.Length;

        // A failed write can leave half a line, to which nothing may be appended.
        _room = 0;
        if (left > 0 && File.Exists(_path))
        {
            Append(lines);
            _room = left;
        }
        else
        {
            Rewrite(changes);
            _room = GrowthMax;
        }

        foreach (var entry in changes)
        {
            if (entry.IsCurrent) _current[entry.Key] = entry;
            else _current.Remove(entry.Key);
        }
    }

    private IncidentEntry AddEarlierRuns(IncidentEntry entry) => entry with { RunningMs = entry.RunningMs + (_earlierRunsMs ?? 0) };

    private void Append(byte[] lines)
    {
        using var file = new FileStream(_path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite, bufferSize: 0);
        file.Seek(0, SeekOrigin.End);
        file.Write(lines);
        DurableFile.Flush(file);
    }

    private void Rewrite(IReadOnlyList<IncidentEntry> changes)
    {
        // While the disk is full, the book stays in memory, so that the recordings are not imported at each attempt.
        var book = _unwritten ?? IncidentFile.Read(stateDirectory, incarnation);
        _earlierRunsMs ??= book.RunningMs;
        if (_current.GetValueOrDefault(IncidentEntry.CoverageKey) is { Coverage: { } written } last && book.Coverage?.Run != written.Run)
        {
            book.Put(last with { Coverage = written with { Since = written.LastSeen } });
            book.Put(_current.Values.Select(AddEarlierRuns));
        }

        book.Put(changes.Select(AddEarlierRuns));
        book = IncidentRetention.Trim(book);
        _unwritten = book;

        // The file is useless without its coverage, so that entry is written twice.
        var entries = book.Entries.Concat(book.Entries.Where(entry => entry.Coverage is not null));
        var ownerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;
        DurableFile.CreateDirectory(Path.GetDirectoryName(_path)!, ownerOnly);
        DurableFile.Write(_path, IncidentFile.Encode(entries));
        _unwritten = null;
    }
}
