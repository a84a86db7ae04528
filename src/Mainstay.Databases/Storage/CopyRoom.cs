namespace Mainstay.Databases.Storage;

/// <summary>The room that a copy needs on each file system.</summary>
internal sealed class CopyRoom
{
    private readonly List<(string Folder, string Spare, long New, long Old)> _pieces;

    /// <summary>Measures the old data. The bytes are those of the source's data folder.</summary>
    public CopyRoom(LocalDatabase database, DataFolders folders, long bytes) => _pieces =
    [
        (database.Server.DataFolder, database.SpareFolder, bytes, folders.OwnEntries().Sum(FolderFacts.Bytes)),
        .. folders.NewParts.Select(part => (part.Folder, folders.SpareOf(part), part.Bytes, OldBytesAt(folders, part))),
        .. folders.OldParts.Where(part => !folders.NewParts.Exists(part.IsSameAs))
            .Select(part => (part.Folder, folders.SpareOf(part), 0L, part.Size(FolderFacts.Bytes))),
    ];

    public long NewBytes => _pieces.Sum(piece => piece.New);

    /// <summary>Says where room is missing; null if there is enough.</summary>
    /// <param name="deletesOld">Whether the old data goes before the copy begins.</param>
    /// <param name="leavesGrowth">Whether a tenth of the new data must fit on top.</param>
    public Message? Shortage(bool deletesOld, bool leavesGrowth = false)
    {
        var needs = new List<(string Mount, string Folder, long Bytes)>();
        foreach (var (folder, spare, bytes, old) in _pieces)
        {
            var (own, other) = (FolderFacts.MountOf(folder), FolderFacts.MountOf(spare));
            var fresh = leavesGrowth ? bytes + (bytes / 10) : bytes;
            if (own == other)
            {
                needs.Add((own, spare, deletesOld ? fresh - old : fresh));
                continue;
            }

            needs.Add((own, folder, Math.Max(0, fresh - old)));
            needs.Add((other, spare, deletesOld ? bytes : bytes + old));
        }

        return needs.GroupBy(need => need.Mount, StringComparer.Ordinal)
            .Select(mount => (mount.MaxBy(need => need.Bytes).Folder, Bytes: mount.Sum(need => need.Bytes)))
            .Where(need => need.Bytes > 0 && FolderFacts.FreeBytes(need.Folder) < need.Bytes + FolderFacts.ReserveBytes)
            .Select(need => FolderFacts.NoRoom(need.Folder, need.Bytes + FolderFacts.ReserveBytes))
            .FirstOrDefault();
    }

    private static long OldBytesAt(DataFolders folders, DataPart part) =>
        folders.OldParts.Find(part.IsSameAs)?.Size(FolderFacts.Bytes) ?? 0;
}
