namespace Mainstay.Scheduler;

/// <summary>Finds the nodes on which stopped primitives restart (<see cref="ClusterNode.RestartingAttribute"/>).</summary>
internal sealed class RestartPlaces(ClusterState state)
{
    private readonly List<ClusterNode> _nodes = state.NodeList.FindAll(static node => node.Restarting.Count > 0 && node.Online);
    private readonly Dictionary<ClusterResource, ClusterNode> _givenToInstances = [];

    /// <summary>Returns null if the primitive is not in the middle of a restart.</summary>
    public ClusterNode? Find(ClusterResource primitive)
    {
        if (_nodes.Count == 0) return null;
        if (primitive.IsUnique) return _nodes.Find(node => node.Restarting.Contains(primitive.Id));

        // The resource in a bundle follows its container.
        if (primitive.IsBundled || primitive.FindAncestorClone() is not { } clone) return null;
        var instance = primitive.Parent == clone ? primitive : primitive.Parent!;
        var place = PlaceOf(instance) ?? GiveFreePlace(instance, clone);
        return place is not null && place.Restarting.Contains(primitive.BaseName) ? place : null;
    }

    private ClusterNode? PlaceOf(ClusterResource instance) =>
        instance.Primitives().SelectMany(member => member.Active).FirstOrDefault() ?? _givenToInstances.GetValueOrDefault(instance);

    /// <summary>The history does not number the instances of an anonymous clone, so any stopped one may stand for a restart.</summary>
    private ClusterNode? GiveFreePlace(ClusterResource instance, ClusterResource clone)
    {
        var places = _nodes.Where(node => instance.Primitives().Any(member => node.Restarting.Contains(member.BaseName)));
        var free = places.Except(clone.ChildList.Select(PlaceOf)).FirstOrDefault();
        if (free is not null) _givenToInstances[instance] = free;
        return free;
    }
}
