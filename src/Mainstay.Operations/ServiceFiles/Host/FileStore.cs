namespace Mainstay.Operations.ServiceFiles.Host;

/// <summary>What a node remembers of one service's files (docs/reference/files.md).</summary>
/// <param name="Format">The version of this form.</param>
public sealed record StoredFiles(int Format)
{
    /// <summary>The files as they were when the nodes last agreed on them, or when this node first looked.</summary>
    public FileSnapshot? Noted { get; init; }

    /// <summary>The last sync, for nodes that have missed it.</summary>
    public SyncedFiles? Synced { get; init; }

    /// <summary>The changes that undo the last sync.</summary>
    public IReadOnlyList<FileChange>? Undo { get; init; }

    /// <summary>The changes that undo a sync that has begun to write, and has not ended.</summary>
    public IReadOnlyList<FileChange>? Unfinished { get; init; }
}

/// <summary>The folder in which this node keeps the state and the earlier files of one service.</summary>
internal sealed class FileStore
{
    private const int Format = 1;

    private static readonly TimeSpan s_lockLimit = TimeSpan.FromSeconds(20);

    private readonly SyncMarks _marks;

    public FileStore(HostPaths paths, string service)
    {
        _marks = new SyncMarks(paths.StateDir, service);
        Blobs = new BlobStore(Path.Combine(_marks.Folder, "contents"));
    }

    public BlobStore Blobs { get; }

    public bool MayBeUnfinished => _marks.IsUnfinished;

    private string StateFile => Path.Combine(_marks.Folder, "state.json");

    /// <summary>Keeps a sync, a catch-up and a check from changing the store at the same time.</summary>
    public IDisposable Lock()
    {
        DurableFile.CreateDirectory(_marks.Folder, BlobStore.PrivateFolder);
        return HostFile.Lock(StateFile, s_lockLimit);
    }

    /// <exception cref="HostException">The state is damaged, or of a later release.</exception>
    public StoredFiles Read() => HostFile.ReadText(StateFile) switch
    {
        null => new StoredFiles(Format),
        var text when FileJson.TryRead<StoredFiles>(text) is { Format: Format } state => state,
        _ => throw new HostException(Message.Of("host-file-damaged", $"'{StateFile:file}' is damaged: remove it")),
    };

    /// <summary>Stores a state. In each order of events, the marks err towards another look at it.</summary>
    public void Write(StoredFiles state)
    {
        if (state.Unfinished is not null) HostFile.Write(_marks.UnfinishedFile, "");
        HostFile.Write(StateFile, FileJson.Write(state));
        if (state.Synced?.Revision.Id is { } id && id != _marks.Revision) HostFile.Write(_marks.RevisionFile, id);
        if (state.Unfinished is null) HostFile.Delete(_marks.UnfinishedFile);
    }

    /// <summary>Removes all but the folder, which holds the caller's lock.</summary>
    public void Clear()
    {
        HostFile.Delete(_marks.RevisionFile);
        HostFile.Delete(StateFile);
        Blobs.RemoveAllBut([with(StringComparer.Ordinal)]);
    }

    /// <summary>Removes the contents that a state no longer needs.</summary>
    public void Tidy(StoredFiles state)
    {
        var undone = (state.Undo ?? []).Concat(state.Unfinished ?? []).Select(change => change.After).OfType<FileEntry>();
        IEnumerable<FileEntry> needed = [.. state.Noted?.Entries ?? [], .. state.Synced?.Snapshot.Entries ?? [], .. undone];
        Blobs.RemoveAllBut([with(StringComparer.Ordinal), .. needed.Select(entry => entry.Content)]);
    }
}
