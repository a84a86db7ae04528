namespace Mainstay.Operations.ServiceFiles;

/// <summary>What a path is to a service.</summary>
internal enum PathRole
{
    Outside,
    Compared,
    DataPlace,
    InData,
    Excluded,
}

/// <summary>Looks paths up in a <see cref="FileList"/>. No list can bring a file of the host itself into the scope.</summary>
internal sealed class FileScope
{
    private readonly Dictionary<string, PathRole> _roles = new(StringComparer.Ordinal);
    private readonly HashSet<string> _excluded;

    public FileScope(FileList list)
    {
        foreach (var place in list.Data) _roles[place.Path] = PathRole.DataPlace;
        foreach (var root in list.Roots) _roles[root.Path] = PathRole.Compared;
        _excluded = [with(StringComparer.Ordinal), .. list.Excluded];
    }

    /// <summary>Whether the nodes compare and copy this path.</summary>
    public bool Covers(string path) => RoleOf(path) is PathRole.Compared or PathRole.DataPlace;

    public PathRole RoleOf(string path)
    {
        if (!ServicePaths.IsNormal(path) || ServicePaths.IsOfHost(path)) return PathRole.Excluded;
        var lineage = ServicePaths.SelfAndParents(path).ToList();
        if (lineage.Exists(_excluded.Contains)) return PathRole.Excluded;
        if (lineage.Find(_roles.ContainsKey) is not { } nearest) return PathRole.Outside;
        if (nearest == path) return _roles[path];
        if (_roles[nearest] == PathRole.DataPlace) return PathRole.InData;
        return ServicePaths.IsByproduct(path) ? PathRole.Excluded : PathRole.Compared;
    }
}
