namespace Mainstay.Operations.ServiceFiles.Host;

/// <summary>
/// The files that one run of a service has proven, by its start or by the server's test. Many servers ignore a wrong file at a reload,
/// so a service that runs is no proof of the files that it has now.
/// </summary>
/// <param name="Run">systemd's names for the runs of its units.</param>
/// <param name="Meanings">The digest of each file without its comments. It is empty for a file that was never proven.</param>
public sealed record ProvenFiles(string Run, IReadOnlyDictionary<string, string> Meanings)
{
    private const int DigestLength = 16;

    // A start script often writes the configuration just after systemd has called its unit active.
    private static readonly TimeSpan s_startTime = TimeSpan.FromSeconds(2);

    /// <summary>The last test that has not proven the files, or null.</summary>
    public FailedTest? Failure { get; init; }

    /// <summary>Adds the files that this run has not seen yet. One that is older than the start counts as proven.</summary>
    /// <param name="files">The files that a start reads.</param>
    /// <param name="started">When the run began.</param>
    /// <param name="changeOf">When a file last changed.</param>
    internal ProvenFiles With(IEnumerable<FileEntry> files, DateTimeOffset started, Func<string, DateTimeOffset?> changeOf)
    {
        var added = files.Where(file => !Meanings.ContainsKey(file.Path)).ToList();
        if (added.Count == 0) return this;
        var meanings = new Dictionary<string, string>(Meanings, StringComparer.Ordinal);
        foreach (var file in added) meanings[file.Path] = changeOf(file.Path) <= started + s_startTime ? MeaningOf(file) : "";
        return this with { Meanings = meanings };
    }

    /// <summary>The files that have changed since their proof, and those that are gone.</summary>
    internal List<string> Unproven(List<FileEntry> files, Func<string, bool> exists)
    {
        var present = files.Select(file => file.Path).ToHashSet(StringComparer.Ordinal);
        var changed = files.Where(file => Meanings.GetValueOrDefault(file.Path) != MeaningOf(file)).Select(file => file.Path);
        var removed = Meanings.Keys.Where(path => !present.Contains(path) && Meanings[path] != "" && !exists(path));
        return [.. changed.Concat(removed).Order(StringComparer.Ordinal)];
    }

    internal ProvenFiles Proving(IEnumerable<FileEntry> files) =>
        new(Run, files.ToDictionary(file => file.Path, MeaningOf, StringComparer.Ordinal));

    /// <summary>The files whose content could keep a server from starting. A page or a picture cannot.</summary>
    internal static List<FileEntry> ReadAtStart(FileSnapshot snapshot, IReadOnlyList<RunningUnit> units) =>
    [
        .. from entry in snapshot.Entries
           where entry.Kind != EntryKind.Folder && !ServicePaths.IsLeftover(entry.Path)
           where entry.Meaning is not null || ServicePaths.HasCredentialsName(entry.Path)
               || units.Any(unit => unit.ReadAtStart.Contains(entry.Path, StringComparer.Ordinal))
           select entry,
    ];

    // The record is read at each check, so it keeps only a part of each digest.
    private static string MeaningOf(FileEntry file) =>
        file.Kind == EntryKind.Link ? file.Content : (file.Meaning ?? file.Content)[..DigestLength];
}

/// <summary>A test that has refused some files, or has not ended in time.</summary>
/// <param name="Fingerprint">Those files.</param>
/// <param name="IsRefusal">Whether it has refused them.</param>
public sealed record FailedTest(string Fingerprint, bool IsRefusal);
