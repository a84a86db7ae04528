namespace Mainstay.Web.Summaries;

/// <summary>The resources of a state with their groups and clones. A service is a resource that is in neither.</summary>
public sealed class ResourceTree(IReadOnlyList<ResourceView> resources)
{
    private readonly Dictionary<string, ResourceView> _byId = resources
        .DistinctBy(resource => resource.Id, StringComparer.Ordinal)
        .ToDictionary(resource => resource.Id, StringComparer.Ordinal);

    private readonly ILookup<string?, ResourceView> _byParent = resources.ToLookup(resource => resource.Parent, StringComparer.Ordinal);

    public IEnumerable<ResourceView> All => _byId.Values;

    public IEnumerable<ResourceView> Services => _byParent[null];

    public ResourceView? Find(string id) => _byId.GetValueOrDefault(id);

    /// <summary>The service that a resource belongs to. An unknown resource stands for itself.</summary>
    public string ServiceOf(string id) => Find(id)?.Parent is { } parent ? ServiceOf(parent) : id;

    /// <summary>The containers of a resource, the outermost first.</summary>
    public IEnumerable<ResourceView> Above(ResourceView resource) =>
        resource.Parent is not null && Find(resource.Parent) is { } parent ? Above(parent).Append(parent) : [];

    /// <summary>The primitives in a resource, in their order.</summary>
    public IEnumerable<ResourceView> PrimitivesOf(ResourceView resource) =>
        resource.Agent is not null ? [resource] : _byParent[resource.Id].SelectMany(PrimitivesOf);
}
