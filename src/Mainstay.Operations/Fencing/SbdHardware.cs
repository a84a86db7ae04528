namespace Mainstay.Operations.Fencing;

/// <summary>The watchdogs and shared disks of nodes. A path that ends in <c>@NODE</c> is that node's own.</summary>
/// <param name="Watchdogs">The watchdog devices.</param>
/// <param name="Disks">The shared disks.</param>
public sealed record SbdHardware(IReadOnlyList<string> Watchdogs, IReadOnlyList<string> Disks)
{
    /// <summary>Whether each host has to confirm that it has its watchdog.</summary>
    public bool ChecksWatchdog { get; init; } = true;

    /// <summary>Whether nothing is named.</summary>
    public bool IsEmpty => Watchdogs.Count == 0 && Disks.Count == 0;

    /// <summary>The nodes that have paths of their own.</summary>
    public IEnumerable<string> NamedNodes => Watchdogs.Concat(Disks).SelectMany(path => path.Split('@').Skip(1));

    /// <summary>A node's own paths if it has any, else those for all nodes.</summary>
    public static List<string> Of(string node, IEnumerable<string> paths)
    {
        var byNode = paths.Select(path => path.Split('@'))
            .ToLookup(parts => parts.ElementAtOrDefault(1), parts => parts[0], StringComparer.Ordinal);
        return [.. byNode[byNode.Contains(node) ? node : null]];
    }
}
