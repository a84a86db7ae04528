namespace Mainstay.Operations.ServiceFiles.Host;

/// <summary>
/// Brings paths of this host into a wanted state, whatever they are now. Each file is replaced whole, and no link is followed.
/// </summary>
internal sealed class EntryWriter(BlobStore blobs, RightsCodec rights)
{
    /// <summary>The name of a file until it is complete. Its dot keeps servers from loading it.</summary>
    public const string TemporaryName = ".mainstay-sync";

    /// <summary>Carries out changes in which each folder precedes its content. A repetition does no harm.</summary>
    /// <exception cref="HostException">A path could not be written. The earlier ones have changed.</exception>
    public void Write(IReadOnlyList<FileChange> changes)
    {
        foreach (var change in changes.Reverse()) Guard(change.Path, () => Clear(change));
        foreach (var entry in changes.Select(change => change.After).OfType<FileEntry>()) Guard(entry.Path, () => Put(entry));
    }

    private static void Guard(string path, Action write)
    {
        try
        {
            write();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new HostException(Message.Of("files-write-failed", $"{path:path} cannot be written: {error.Message:reason}"));
        }
    }

    /// <summary>Removes what is to go, and what a rename cannot replace.</summary>
    private static void Clear(FileChange change)
    {
        var hasFolder = !FileInventory.LiesBehindLink(change.Path) && Directory.Exists(Path.GetDirectoryName(change.Path));
        if (!hasFolder) return;
        using var place = new LinkFreePath(change.Path);
        if (FileStatus.FindLink(place.Beside(TemporaryName)) is not null) File.Delete(place.Beside(TemporaryName));
        if (FileStatus.FindLink(place.Name) is not { } present) return;
        if (change.After is { } wanted && present.IsFolder == (wanted.Kind == EntryKind.Folder)) return;

        // A folder stays while it has files that are not the service's.
        if (!present.IsFolder) File.Delete(place.Name);
        else if (change.After is not null || !Directory.EnumerateFileSystemEntries(place.Name).Any()) Directory.Delete(place.Name);
        place.FlushFolder();
    }

    private void Put(FileEntry entry)
    {
        using var place = new LinkFreePath(entry.Path);
        switch (entry.Kind)
        {
            case EntryKind.Folder:
                if (FileStatus.FindLink(place.Name) is null) Directory.CreateDirectory(place.Name, BlobStore.PrivateFolder);
                using (var folder = place.Open())
                {
                    if (!FileStatus.Of(folder).IsFolder) throw new IOException("it is not a folder");
                    rights.Apply(folder, entry.Rights);
                    DurableFile.Flush(folder, entry.Path);
                }

                break;
            case EntryKind.Link:
                var (user, group) = rights.Resolve(entry.Rights);
                File.CreateSymbolicLink(place.Beside(TemporaryName), entry.Content);
                place.SetOwnerOf(TemporaryName, user, group);
                place.ReplaceBy(TemporaryName);
                break;
            default:
                if (IsInPlace(place, entry)) return;
                WriteFile(place.Beside(TemporaryName), entry);
                place.ReplaceBy(TemporaryName);
                break;
        }

        place.FlushFolder();
    }

    // A rollback meets the file whose replacement has failed, and a second try would fail alike.
    private bool IsInPlace(LinkFreePath place, FileEntry entry)
    {
        if (FileStatus.FindLink(place.Name) is not { IsRegular: true } present || present.Size != (ulong)entry.Size) return false;
        using var file = new FileStream(place.Open(), FileAccess.Read);
        return rights.Describe(file.SafeFileHandle).GrantsSameAs(entry.Rights)
            && Convert.ToHexStringLower(System.Security.Cryptography.SHA256.HashData(file)) == entry.Content;
    }

    private void WriteFile(string temporary, FileEntry entry)
    {
        var options = new FileStreamOptions
        {
            Mode = FileMode.CreateNew,
            Access = FileAccess.Write,
            UnixCreateMode = HostFile.Private,
            BufferSize = 0,
        };
        using var content = blobs.Open(entry.Content);
        using var file = new FileStream(temporary, options);
        content.CopyTo(file);
        rights.Apply(file.SafeFileHandle, entry.Rights);

        // Some servers compare the times of a table and its source.
        File.SetLastWriteTimeUtc(file.SafeFileHandle, DateTime.UnixEpoch.AddMilliseconds(entry.Modified));
        DurableFile.Flush(file);
    }
}
