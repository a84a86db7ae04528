namespace Mainstay.Databases.Storage;

/// <summary>The old data that automatic copies have kept. Nobody has asked for it, so the survey names it until it is gone.</summary>
internal sealed class KeptData(LocalDatabase database)
{
    /// <summary>The file that marks such a folder.</summary>
    public const string Mark = "mainstay.kept";

    private (List<string> Folders, ServerConcern Concern)? _last;

    public IEnumerable<ServerConcern> Concerns()
    {
        var spare = database.SpareFolder;
        List<string> kept = Directory.Exists(spare)
            ? [.. Directory.GetDirectories(spare, "kept-*").Where(one => File.Exists(Path.Join(one, Mark))).Order(StringComparer.Ordinal)]
            : [];
        if (kept.Count == 0) return [];

        // The folders do not change, and measuring them is slow.
        if (_last?.Folders.SequenceEqual(kept, StringComparer.Ordinal) != true) _last = (kept, Describe(kept));
        return [_last.Value.Concern];
    }

    private static ServerConcern Describe(List<string> kept)
    {
        const int NamedMax = 5;
        List<string> folders = [.. kept.SelectMany(one => DataParts.TablespacesOf(one).Select(link => link.Folder).Prepend(one))];
        var megabytes = folders.Sum(FolderFacts.Bytes) >> 20;
        var names = Message.Join(ListStyle.Commas, folders.Count > NamedMax ? [.. folders.Take(NamedMax), "..."] : folders);
        return new ServerConcern(ConcernKind.KeptData, Message.Of(
            "database-kept-data",
            $"it keeps {megabytes:size} MiB of old data that may have changes which no other copy has: save what you need, and "
            + $"delete {names:paths}"));
    }
}
