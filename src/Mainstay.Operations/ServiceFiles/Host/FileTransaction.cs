namespace Mainstay.Operations.ServiceFiles.Host;

/// <summary>
/// Changes the files of a service on this node, all or none. The way back is on disk before the first file changes, so whoever comes
/// next can undo what a crash or a power cut has left. The caller holds the store's lock.
/// </summary>
internal sealed class FileTransaction(FileStore store, FileCache cache)
{
    private readonly RightsCodec _rights = new();

    /// <summary>Runs after files have changed, in either direction. It tells systemd of new units.</summary>
    public Action<IReadOnlyList<FileChange>> Announce { get; init; } = _ => { };

    /// <summary>Undoes a transaction that was cut off. Returns whether there was one.</summary>
    public bool Recover()
    {
        if (!store.MayBeUnfinished) return false;
        var state = store.Read();
        if (state.Unfinished is { } undo) Write(undo);
        store.Write(state with { Unfinished = null });
        return state.Unfinished is not null;
    }

    /// <summary>The changes from the present files to the wanted ones.</summary>
    /// <exception cref="HostException">One of them is outside the list, or cannot be made here.</exception>
    public List<FileChange> Plan(FileSnapshot present, FileSnapshot wanted)
    {
        var scope = new FileScope(wanted.List);
        if (wanted.Entries.FirstOrDefault(entry => !IsAllowed(entry, scope)) is { } stray)
        {
            throw new HostException(Message.Of("files-outside-list", $"{stray.Path:path} is not among the service's files"));
        }

        var changes = ChangesOf(present, wanted);
        var data = changes.Where(change => change.Before is null && scope.RoleOf(change.Path) == PathRole.DataPlace);
        if (data.FirstOrDefault(change => FileStatus.FindLink(change.Path) is { IsFolder: false }) is { } taken) throw NoFolder(taken.Path);
        var changed = changes.ToDictionary(change => change.Path, change => change.After, StringComparer.Ordinal);
        var models = wanted.Parents.Where(parent => parent.Kind == EntryKind.Folder)
            .ToLookup(parent => parent.Path, StringComparer.Ordinal);
        var written = changes.Where(change => change.After is not null).Select(change => change.Path).ToList();
        foreach (var folder in written.SelectMany(path => ServicePaths.SelfAndParents(path).Skip(1)).Distinct(StringComparer.Ordinal))
        {
            if (changed.GetValueOrDefault(folder)?.Kind == EntryKind.Folder) continue;
            var status = FileInventory.LiesBehindLink(folder) ? null : FileStatus.FindLink(folder);
            if (status is { IsFolder: true } && !changed.ContainsKey(folder)) continue;
            if (status is not null || changed.ContainsKey(folder) || models[folder].FirstOrDefault() is not { } model)
            {
                throw NoFolder(folder);
            }

            changes.Add(new FileChange(folder, Before: null, model));
        }

        foreach (var entry in changes.Select(change => change.After).OfType<FileEntry>()) _rights.Resolve(entry.Rights);
        return [.. changes.OrderBy(change => change.Path, StringComparer.Ordinal)];
    }

    /// <summary>The changes between two snapshots. A data folder is never removed.</summary>
    public static List<FileChange> ChangesOf(FileSnapshot present, FileSnapshot wanted)
    {
        var data = wanted.List.Data.Select(place => place.Path).ToHashSet(StringComparer.Ordinal);
        return FileChange.Between(present.Entries, wanted.Entries)
            .FindAll(change => change.After is not null || !data.Contains(change.Path));
    }

    /// <summary>Makes the changes. They stay only if the check returns.</summary>
    /// <param name="changes">The result of <see cref="Plan"/>. The store has their contents.</param>
    /// <param name="result">The files after the changes.</param>
    /// <param name="revision">What the node then remembers as its last sync, or null.</param>
    /// <param name="undo">What a later rollback does. Null stands for the reverse of the changes.</param>
    /// <param name="check">Throws if the new files will not do.</param>
    public void Commit(List<FileChange> changes, FileSnapshot result, FileRevision? revision, IReadOnlyList<FileChange>? undo, Action check)
    {
        var state = store.Read();
        var reverse = changes.ConvertAll(change => change.Reversed());
        if (FilesOf(changes).Find(file => !store.Blobs.IsIntact(file)) is { } lost)
        {
            throw new HostException(Message.Of("files-content-lost", $"the stored copy of {lost.Path:path} is lost: run the sync again"));
        }

        FilesOf(reverse).ForEach(store.Blobs.Keep);
        KeepUnchanged(result);
        store.Blobs.Secure(FilesOf([.. reverse, .. changes]));
        store.Write(state with { Unfinished = reverse });
        try
        {
            Write(changes);
            check();
            var synced = revision is null ? null : new SyncedFiles(revision, result);
            state = state with { Noted = result, Synced = synced, Undo = undo ?? reverse };
            store.Write(state);
        }
        catch (Exception error) when (error is HostException or IOException)
        {
            Recover();
            throw;
        }

        store.Tidy(state);
        cache.Save();
    }

    private static HostException NoFolder(string path) => new(Message.Of(
        "files-folder-is-link", $"{path:path} is a link or a file here, and a folder on the source: make it a folder"));

    private static List<FileEntry> FilesOf(IEnumerable<FileChange> changes) =>
        [.. changes.Select(change => change.After).OfType<FileEntry>().Where(entry => entry.Kind == EntryKind.File)];

    private static bool IsAllowed(FileEntry entry, FileScope scope) => scope.RoleOf(entry.Path) switch
    {
        PathRole.Compared => true,
        PathRole.DataPlace => entry.Kind == EntryKind.Folder,
        _ => false,
    };

    // With all contents, this node can serve one that has missed the sync, and can undo a later edit of its own.
    private void KeepUnchanged(FileSnapshot snapshot)
    {
        var missing = snapshot.Entries.Where(entry => entry.Kind == EntryKind.File && !store.Blobs.Has(entry));
        foreach (var file in missing) store.Blobs.Keep(file);
    }

    private void Write(IReadOnlyList<FileChange> changes)
    {
        new EntryWriter(store.Blobs, _rights).Write(changes);
        Announce(changes);
    }
}
