namespace Mainstay.Operations.ServiceFiles;

/// <summary>The kinds of <see cref="FileEntry"/>. Hosts exchange and store the numbers.</summary>
public enum EntryKind
{
    /// <summary>A regular file.</summary>
    File,

    /// <summary>A folder, without its content.</summary>
    Folder,

    /// <summary>A symbolic link.</summary>
    Link,
}

/// <summary>Who may use a file. Users and groups go by their names, because their ids can differ between hosts.</summary>
public sealed record FileRights(string Owner, string Group, UnixFileMode Mode)
{
    /// <summary>The ACLs and the other extended attributes, one on each line. It is null if there are none.</summary>
    public string? Attributes { get; init; }

    /// <summary>The SELinux label, or null.</summary>
    public string? Label { get; init; }

    /// <summary>Whether both grant the same. Of a label only the type counts, and only if both hosts have labels.</summary>
    internal bool GrantsSameAs(FileRights other) => this with { Label = null } == other with { Label = null }
        && (Label is null || other.Label is null || TypeOf(Label) == TypeOf(other.Label));

    private static string? TypeOf(string label) => label.Split(':').ElementAtOrDefault(2);
}

/// <summary>A file, a folder or a link as one node has it.</summary>
/// <param name="Path">Its path, in which no folder is a link.</param>
/// <param name="Kind">What it is.</param>
/// <param name="Rights">Who may use it.</param>
/// <param name="Content">The SHA-256 digest of a file, or the target of a link. It is empty for a folder.</param>
public sealed record FileEntry(string Path, EntryKind Kind, FileRights Rights, string Content)
{
    /// <summary>The size of a file in bytes.</summary>
    public long Size { get; init; }

    /// <summary>When it was written, in milliseconds since 1970.</summary>
    public long Modified { get; init; }

    /// <summary>The digest of a configuration file without its comments and blank lines. It is null for other files.</summary>
    public string? Meaning { get; init; }

    /// <summary>Whether one need not be copied over the other. Null stands for a missing file.</summary>
    internal static bool AreEqual(FileEntry? one, FileEntry? other) => one is null || other is null
        ? one is null && other is null
        : one.Kind == other.Kind && one.Content == other.Content && one.HasRightsOf(other);

    /// <summary>Whether a service would work alike with both.</summary>
    internal static bool AreAlike(FileEntry? one, FileEntry? other) => AreEqual(one, other)
        || ServicePaths.IsLeftover((one ?? other)!.Path)
        || (one?.Meaning is not null && one.Meaning == other?.Meaning && one.HasRightsOf(other));

    internal bool HasRightsOf(FileEntry other) => Kind == EntryKind.Link || Rights.GrantsSameAs(other.Rights);
}

/// <summary>How a path differs between two states. Null stands for a missing file.</summary>
public sealed record FileChange(string Path, FileEntry? Before, FileEntry? After)
{
    /// <summary>Whether it could change what the service does. A comment cannot, and neither can a spare folder.</summary>
    internal bool IsReal => !FileEntry.AreAlike(Before, After) && this is not { Before.Kind: EntryKind.Folder, After: null };

    /// <summary>The changes that turn one state into another, with each folder before its content.</summary>
    internal static List<FileChange> Between(IEnumerable<FileEntry> before, IEnumerable<FileEntry> after)
    {
        var old = before.ToDictionary(entry => entry.Path, StringComparer.Ordinal);
        var wanted = after.ToDictionary(entry => entry.Path, StringComparer.Ordinal);
        return
        [
            .. old.Keys.Union(wanted.Keys, StringComparer.Ordinal).Order(StringComparer.Ordinal)
                .Select(path => new FileChange(path, old.GetValueOrDefault(path), wanted.GetValueOrDefault(path)))
                .Where(change => !FileEntry.AreEqual(change.Before, change.After)),
        ];
    }

    /// <summary>The state after some changes.</summary>
    internal static List<FileEntry> Apply(IEnumerable<FileEntry> state, IReadOnlyList<FileChange> changes)
    {
        var changed = changes.Select(change => change.Path).ToHashSet(StringComparer.Ordinal);
        var kept = state.Where(entry => !changed.Contains(entry.Path));
        return [.. kept.Concat(changes.Select(change => change.After).OfType<FileEntry>())];
    }

    internal FileChange Reversed() => new(Path, After, Before);
}

/// <summary>The files of a service at one moment.</summary>
/// <param name="List">Which paths were looked at.</param>
/// <param name="Entries">Those that existed.</param>
/// <param name="Parents">The folders above them. A node that lacks one creates it like this.</param>
public sealed record FileSnapshot(FileList List, IReadOnlyList<FileEntry> Entries, IReadOnlyList<FileEntry> Parents)
{
    /// <summary>Leaves some more paths alone.</summary>
    internal FileSnapshot Without(IEnumerable<string> paths)
    {
        var list = List.Without(paths);
        var scope = new FileScope(list);
        return this with { List = list, Entries = [.. Entries.Where(entry => scope.Covers(entry.Path))] };
    }

    /// <summary>Equal for two snapshots with the same entries.</summary>
    internal string Fingerprint() => Health.Inspection.HostInspector.DigestOf(string.Join(
        '\0',
        Entries.OrderBy(entry => entry.Path, StringComparer.Ordinal).Select(entry => $"{entry.Path} {entry.Content} {entry.Rights}")));
}

/// <summary>Names one sync.</summary>
/// <param name="Id">A name that no other sync has.</param>
/// <param name="Time">When it began, in milliseconds since 1970.</param>
/// <param name="Ancestors">The ids of the syncs that it supersedes, with the newest first.</param>
public sealed record FileRevision(string Id, long Time, IReadOnlyList<string> Ancestors)
{
    private const int AncestorsMax = 1000;

    /// <summary>A revision that supersedes some others.</summary>
    internal static FileRevision After(IEnumerable<FileRevision?> earlier, DateTimeOffset now)
    {
        var known = earlier.OfType<FileRevision>().ToList();
        var ancestors = known.Select(one => one.Id).Concat(known.SelectMany(one => one.Ancestors)).Distinct(StringComparer.Ordinal);
        var id = System.Security.Cryptography.RandomNumberGenerator.GetHexString(12, lowercase: true);
        return new FileRevision(id, now.ToUnixTimeMilliseconds(), [.. ancestors.Take(AncestorsMax)]);
    }

    /// <summary>Whether a node with the other revision has missed this one. Null stands for a node that has had no sync.</summary>
    internal bool Supersedes(FileRevision? other) => other is null || Ancestors.Contains(other.Id, StringComparer.Ordinal);
}
