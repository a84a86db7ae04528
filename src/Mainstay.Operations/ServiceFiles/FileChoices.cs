using System.Xml.Linq;
using Mainstay.Operations.Resources;
using EffectiveResource = Mainstay.Cib.EffectiveResource;
using ProtectedUnits = Mainstay.Cib.ProtectedUnits;

namespace Mainstay.Operations.ServiceFiles;

/// <summary>What an administrator has said about a service's files. The meta attributes of its group hold that.</summary>
public sealed record FileChoices
{
    /// <summary>The meta attribute that says that the service may leave its data behind in a failover.</summary>
    public const string LocalDataAttribute = "mainstay-local-data";

    private const string AddedAttribute = "mainstay-files";
    private const string PerNodeAttribute = "mainstay-node-files";

    /// <summary>The choices of somebody who has made none.</summary>
    public static FileChoices None { get; } = new();

    /// <summary>The paths that belong to the service besides those that Mainstay learns.</summary>
    public IReadOnlyList<string> Added { get; init; } = [];

    /// <summary>The paths that differ on each node.</summary>
    public IReadOnlyList<string> PerNode { get; init; } = [];

    /// <summary>The paths for which an earlier choice ends.</summary>
    public IReadOnlyList<string> Forgotten { get; init; } = [];

    /// <summary>Whether each node may keep data of its own.</summary>
    public bool AcceptsLocalData { get; init; }

    /// <summary>The options that make these choices.</summary>
    internal IEnumerable<string> Options =>
    [
        .. Added.SelectMany(path => new[] { "--file", path }),
        .. PerNode.SelectMany(path => new[] { "--node-file", path }),
        .. AcceptsLocalData ? ["--local-data"] : Array.Empty<string>(),
    ];

    /// <summary>The choices that a group or a primitive holds. Null stands for one that does not exist yet.</summary>
    internal static FileChoices Of(XElement? resource)
    {
        if (resource is null) return None;
        var effective = EffectiveResource.Of(resource);
        return new FileChoices
        {
            Added = PathsIn(effective.Meta(AddedAttribute)),
            PerNode = PathsIn(effective.Meta(PerNodeAttribute)),
            AcceptsLocalData = effective.Meta(LocalDataAttribute)?.ToLowerInvariant() is "true" or "yes" or "on" or "1",
        };
    }

    /// <exception cref="CommandFailure">A path cannot be used.</exception>
    internal void Check()
    {
        if (Added.Concat(PerNode).FirstOrDefault(path => !IsStorable(path)) is { } wrong)
        {
            throw CommandFailure.Of("files-path-invalid", $"'{wrong:path}' cannot be used: give an absolute path without '..' or a comma");
        }

        if (Added.FirstOrDefault(path => ServicePaths.IsOfHost(path) || ServicePaths.IsSharedFolder(path)) is { } shared)
        {
            throw CommandFailure.Of(
                "files-path-of-host", $"{shared:path} belongs to the host, and must not be copied: name only the service's own files");
        }
    }

    /// <summary>These choices after later ones. A path is either added or left to each node.</summary>
    internal FileChoices With(FileChoices later) => new()
    {
        Added = [.. Added.Except([.. later.PerNode, .. later.Forgotten], StringComparer.Ordinal)
            .Union(later.Added, StringComparer.Ordinal)],
        PerNode = [.. PerNode.Except([.. later.Added, .. later.Forgotten], StringComparer.Ordinal)
            .Union(later.PerNode, StringComparer.Ordinal)],
        AcceptsLocalData = AcceptsLocalData || later.AcceptsLocalData,
    };

    internal bool IsSameAs(FileChoices other) => Options.SequenceEqual(other.Options, StringComparer.Ordinal);

    internal bool LeavesToEachNode(string path) => ServicePaths.IsWithinAny(path, PerNode);

    /// <summary>
    /// Adds these choices to those of a resource, and names its last sync, from which a node learns that it has missed one.
    /// </summary>
    internal void AddTo(ICibDraft draft, XElement resource, FileRevision? revision)
    {
        if (revision is not null)
        {
            ResourceEdits.SetMeta(draft, resource, ResourceDraft.Pairs((ProtectedUnits.SyncedMeta, $"{resource.Id()}/{revision.Id}")));
        }

        var all = Of(resource).With(this);
        if (all.IsSameAs(Of(resource))) return;
        ResourceEdits.SetMeta(draft, resource, ResourceDraft.Pairs(
            (AddedAttribute, string.Join(',', all.Added)),
            (PerNodeAttribute, string.Join(',', all.PerNode)),
            (LocalDataAttribute, all.AcceptsLocalData ? "true" : "")));
    }

    private static bool IsStorable(string path) =>
        ServicePaths.IsNormal(path) && !path.Any(letter => letter == ',' || char.IsControl(letter));

    private static List<string> PathsIn(string? value) =>
        [.. (value ?? "").Split(',', StringSplitOptions.TrimEntries).Select(path => path.TrimEnd('/')).Where(ServicePaths.IsNormal)];
}
