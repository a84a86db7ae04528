using Mainstay.Operations.Local;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Text.Status;

/// <summary><c>--node</c> and <c>--resource</c>: what of the status is shown; a tag stands for its members.</summary>
internal sealed class StatusFilter : ResourceFilter
{
    private readonly HashSet<string>? _nodes;
    private readonly HashSet<string>? _resources;
    private Dictionary<string, bool>? _histories;

    /// <summary>Resolves the names against the CIB.</summary>
    public StatusFilter(ClusterSnapshot snapshot, MonitorOptions options)
    {
        _nodes = options.OnlyNode is { } node
            ? snapshot.State.FindNode(node) is { } found ? [with(StringComparer.Ordinal), found.Name] : TaggedNodes(snapshot, node)
            : null;
        _resources = options.OnlyResource is { } resource
            ? Exists(snapshot, resource) ? [with(StringComparer.Ordinal), resource] : Tag(snapshot, resource)
            : null;
    }

    /// <summary>Whether a node is shown.</summary>
    public override bool Shows(ClusterNode node) => _nodes is null || _nodes.Contains(node.Name);

    /// <summary>
    /// Whether an instance of a clone is shown: not those that are active, but on no node that is.
    /// </summary>
    public override bool ShowsInstance(ClusterResource clone, ClusterResource instance) =>
        ShowsMember(clone, instance) && (_nodes is null || IsOnShownNode(instance));

    /// <summary>Whether a replica is shown: not one whose container is on a node that is not.</summary>
    public override bool ShowsReplica(BundleReplica replica) =>
        _nodes is null || replica.Container.ActiveNodes.Any(Shows) || !ResourceStatus.IsActive(replica.Container);

    /// <summary>Whether something inside a group or bundle is named, so that only that part is shown.</summary>
    public override bool NamesPartsOf(ClusterResource outer) => _resources is not null && !Around(outer).Any(Names);

    /// <summary>Whether a node is shown.</summary>
    public bool ShowsNode(string name) => _nodes is null || _nodes.Contains(name);

    /// <summary>Whether a resource is shown: it or anything around or inside it is wanted; and it concerns a node that is shown.</summary>
    public override bool Shows(ClusterResource resource) => IsWanted(resource) && (_nodes is null || IsOnShownNode(resource));

    /// <summary>
    /// Whether a member of a shown resource is shown: all are, unless the member itself was named. A group of a clone is shown whole.
    /// </summary>
    public override bool ShowsMember(ClusterResource outer, ClusterResource member) =>
        _resources is null || Around(outer).Any(Names) || IsWantedInside(member)
            || outer is { Variant: ResourceVariant.Group, Parent.Variant: ResourceVariant.Clone };

    /// <summary>Whether a ban is shown: that of a resource which was named, or which is inside one that was.</summary>
    public bool ShowsBan(ClusterResource resource) => _resources is null || Around(resource).Any(Names);

    /// <summary>Whether there is anything to show before resources are chosen by name.</summary>
    public bool ShowsApartFromName(ClusterResource resource) => _nodes is null || IsOnShownNode(resource);

    /// <summary>Whether a resource of the history is shown.</summary>
    public bool ShowsHistory(ClusterSnapshot snapshot, string id)
    {
        if (_resources is null)
        {
            return true;
        }

        _histories ??= Histories(snapshot);
        return _histories.TryGetValue(id, out var isShown) ? isShown : _resources.Contains(id);
    }

    /// <summary>Whether the very resource is named, or nothing is.</summary>
    public bool NamesDirectly(string id) => _resources is null || _resources.Contains(id);

    // A history names an instance, or what is cloned.
    private Dictionary<string, bool> Histories(ClusterSnapshot snapshot)
    {
        var histories = new Dictionary<string, bool>(StringComparer.Ordinal);
        foreach (var resource in snapshot.State.Resources.SelectMany(Inside))
        {
            var isWanted = IsWanted(Whole(resource));
            foreach (var id in (string[])[resource.Id, ResourceStatus.BaseId(resource.Id)])
            {
                histories[id] = isWanted || histories.GetValueOrDefault(id);
            }
        }

        return histories;
    }

    private static IEnumerable<ClusterResource> Inside(ClusterResource resource) => resource.Children.SelectMany(Inside).Prepend(resource);

    /// <summary>Whether a primitive is shown below its node: the members of a group are, if one of them is.</summary>
    public override bool ShowsOnNode(ClusterResource primitive) =>
        IsWanted(primitive.Parent is { Variant: ResourceVariant.Group } group ? group : primitive);

    /// <summary>Whether a resource, or anything around or inside it, is wanted, wherever it runs.</summary>
    public override bool IsWanted(ClusterResource resource) =>
        _resources is null || Around(resource).Any(Names) || IsWantedInside(resource);

    private bool IsWantedInside(ClusterResource resource) => Names(resource) || resource.Children.Any(IsWantedInside);

    private bool Names(ClusterResource resource) =>
        _resources!.Contains(resource.Id) || _resources.Contains(ResourceStatus.BaseId(resource.Id));

    private static IEnumerable<ClusterResource> Around(ClusterResource resource)
    {
        for (var r = resource; r is not null; r = r.Parent)
        {
            yield return r;
        }
    }

    private bool IsOnShownNode(ClusterResource resource) =>
        !ResourceStatus.IsActive(resource) || IsActiveOnShownNode(resource);

    private bool IsActiveOnShownNode(ClusterResource resource) =>
        resource.ActiveNodes.Any(Shows) || resource.Children.Any(IsActiveOnShownNode);

    // The parts of a clone or bundle have one history: whoever asks for one of them gets all.
    private static ClusterResource Whole(ClusterResource resource) =>
        Around(resource).LastOrDefault(r => r.Variant is ResourceVariant.Bundle or ResourceVariant.Clone) ?? resource;

    private static bool Exists(ClusterSnapshot snapshot, string id) =>
        snapshot.State.FindResource(id) is not null || snapshot.State.FindResource(id + ":0") is not null;

    // A tag refers to nodes by their ids.
    private static HashSet<string> TaggedNodes(ClusterSnapshot snapshot, string id)
    {
        var members = Tag(snapshot, id);
        return snapshot.State.Nodes.Where(n => members.Contains(n.Id) || members.Contains(n.Name)).Select(n => n.Name)
            .ToHashSet(StringComparer.Ordinal);
    }

    private static HashSet<string> Tag(ClusterSnapshot snapshot, string id) => new(
        CibTree.FindSection(snapshot.Cib, "tags")?.Elements("tag").FirstOrDefault(t => t.Id() == id)?.Elements("obj_ref")
            .Select(r => r.Id()) ?? [],
        StringComparer.Ordinal);
}
