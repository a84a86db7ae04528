namespace Mainstay.Operations.ServiceFiles;

/// <summary>How Mainstay has learnt of a path. Hosts exchange and store the numbers, so a new value goes to the end.</summary>
public enum RootSource
{
    /// <summary>It is a file of a unit, or the unit names it.</summary>
    Unit,

    /// <summary>The service's package has it.</summary>
    Package,

    /// <summary>Another file of the service names it.</summary>
    Named,

    /// <summary>A process of the service has it open.</summary>
    Opened,

    /// <summary>An administrator has added it.</summary>
    Added,
}

/// <summary>How sure it is that a service keeps data in a place. Hosts exchange and store the numbers.</summary>
public enum DataEvidence
{
    /// <summary>The folder is empty, and only root can write there. It only has to exist.</summary>
    None,

    /// <summary>The service could write there.</summary>
    Likely,

    /// <summary>The service has a file open for writing there, or its unit declares the folder as its state.</summary>
    Certain,
}

/// <summary>A file, a link, or a folder with all below it, which must be equal on all nodes. It need not exist.</summary>
public sealed record FileRoot(string Path, RootSource Source);

/// <summary>A folder or a file with data. A folder must exist on all nodes, but its content is never compared or copied.</summary>
public sealed record DataPlace(string Path, DataEvidence Evidence);

/// <summary>
/// A program, a module or another file of a package that a service uses. It must exist on all nodes, and is never copied.
/// </summary>
public sealed record PackagedFile(string Path, string Package);

/// <summary>The paths that make up a service. Where one lies below another, the longer path decides.</summary>
/// <param name="Roots">What must be equal on all nodes.</param>
/// <param name="Data">Where the service keeps data on the node's own disks.</param>
/// <param name="Excluded">What is never entered: shared storage, and the files that differ on each node.</param>
public sealed record FileList(IReadOnlyList<FileRoot> Roots, IReadOnlyList<DataPlace> Data, IReadOnlyList<string> Excluded)
{
    /// <summary>The most files, folders and links of one service.</summary>
    public const int CountMax = 10_000;

    /// <summary>The most bytes of one service.</summary>
    public const long BytesMax = 512L << 20;

    /// <summary>The list of a service about which nothing is known.</summary>
    public static FileList Empty { get; } = new([], [], []);

    /// <summary>What the service uses of packages.</summary>
    public IReadOnlyList<PackagedFile> Packaged { get; set; } = [];

    /// <summary>The users other than root as whom the service runs.</summary>
    public IReadOnlyList<string> Users { get; set; } = [];

    /// <summary>What the service names of the host itself, such as a key or the folder of a log. Each node needs its own.</summary>
    public IReadOnlyList<string> OfHost { get; set; } = [];

    /// <summary>The names of other hosts that its files use, and that /etc/hosts resolves.</summary>
    public IReadOnlyList<Host.ResolvedName> Names { get; set; } = [];

    /// <summary>
    /// Whether only the content of a file counts. A database's standbys run, and so prove that they can read theirs. Its adoption gives
    /// them files of the server's user where the primary has files of root.
    /// </summary>
    public bool IgnoresRights { get; init; }

    /// <summary>The outermost places that hold data, or probably do.</summary>
    internal List<DataPlace> LocalData()
    {
        var used = Data.Where(place => place.Evidence != DataEvidence.None).ToList();
        return
        [
            .. from place in used
               where !used.Exists(other => other != place && ServicePaths.IsWithin(place.Path, other.Path))
               let inner = used.Where(other => ServicePaths.IsWithin(other.Path, place.Path))
               select place with { Evidence = inner.Max(other => other.Evidence) },
        ];
    }

    /// <summary>Leaves some more paths alone.</summary>
    internal FileList Without(IEnumerable<string> paths) => this with { Excluded = [.. Excluded.Union(paths, StringComparer.Ordinal)] };

    /// <summary>Adds what another node has learnt, unless this list has decided about that path.</summary>
    internal FileList Union(FileList other)
    {
        var scope = new FileScope(this);
        return new FileList(
            [.. Roots, .. other.Roots.Where(root => scope.RoleOf(root.Path) == PathRole.Outside)],
            [.. Data, .. other.Data.Where(place => scope.RoleOf(place.Path) == PathRole.Outside)],
            [.. Excluded.Union(other.Excluded, StringComparer.Ordinal)])
        {
            Packaged = [.. Packaged.Union(other.Packaged)],
            Users = Users,
            Names = Names,
            IgnoresRights = IgnoresRights,
            OfHost = [.. OfHost.Union(other.OfHost, StringComparer.Ordinal)],
        };
    }
}
