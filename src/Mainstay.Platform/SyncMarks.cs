namespace Mainstay.Platform;

/// <summary>
/// Two small files that say how a service's files stand on this node. A daemon reads them to decide whether it has to run the tool
/// that catches up, so that a usual start costs nothing.
/// </summary>
/// <param name="stateFolder">The folder for what survives a boot.</param>
/// <param name="service">The id of the service's group.</param>
public sealed class SyncMarks(string stateFolder, string service)
{
    /// <summary><c>ProtectedUnits.SyncedMeta</c>, for the node agent, which does without the CIB's library.</summary>
    public const string Attribute = "mainstay-synced";

    private const string StoresName = "files";

    // With this, no name of a service can lead out of the folder.
    private const string Prefix = "of-";

    /// <summary>The folder of the service's state.</summary>
    public string Folder { get; } = Path.Combine(stateFolder, StoresName, Prefix + Uri.EscapeDataString(service));

    /// <summary>It holds the id of the last sync that this node has taken.</summary>
    public string RevisionFile => Path.Combine(Folder, "revision");

    /// <summary>It exists while the files may be partly old and partly new.</summary>
    public string UnfinishedFile => Path.Combine(Folder, "unfinished");

    /// <summary>The id of the last sync that this node has taken, or null.</summary>
    public string? Revision => File.Exists(RevisionFile) ? File.ReadAllText(RevisionFile) : null;

    /// <summary>Whether a sync may have been cut off.</summary>
    public bool IsUnfinished => File.Exists(UnfinishedFile);

    /// <summary>The services that this node has to recover or catch up with.</summary>
    /// <param name="stateFolder">The folder for what survives a boot.</param>
    /// <param name="attributes">Values of the <see cref="Attribute"/>.</param>
    public static List<string> ServicesBehind(string stateFolder, IEnumerable<string?> attributes)
    {
        try
        {
            var stores = Path.Combine(stateFolder, StoresName);
            var stored = (Directory.Exists(stores) ? Directory.GetDirectories(stores, Prefix + "*") : [])
                .Select(folder => Uri.UnescapeDataString(Path.GetFileName(folder)[Prefix.Length..]));
            var missed = attributes.Select(value => value?.Split('/'))
                .Where(parts => parts is [var name, var revision] && new SyncMarks(stateFolder, name).Revision != revision)
                .Select(parts => parts![0]);
            return [.. stored.Where(name => new SyncMarks(stateFolder, name).IsUnfinished).Union(missed, StringComparer.Ordinal)];
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // Nothing could be stored on such a disk either.
            return [];
        }
    }
}
