namespace Mainstay.Scheduler;

/// <summary>Judges where a primitive runs that failed probes show as active.</summary>
internal static class LikelyPlaces
{
    /// <summary>The nodes of its known copies, or else those of its failed probes that fit what it must run with.</summary>
    public static List<ClusterNode> Of(ClusterResource primitive)
    {
        var known = KnownPlaces(primitive).ToList();
        if (known.Count > 0) return known;
        var placesOfLeaders = PlacesOfLeaders(primitive, []).ToHashSet();
        return [.. primitive.Active.Where(node => placesOfLeaders.Count == 0 || placesOfLeaders.Contains(node))];
    }

    private static IEnumerable<ClusterNode> KnownPlaces(ClusterResource primitive) =>
        primitive.Active.Except(primitive.SuspectedOn);

    /// <summary>Where the resources run that this one must run with. A stopped one is represented by its own leaders.</summary>
    private static List<ClusterNode> PlacesOfLeaders(ClusterResource resource, HashSet<ClusterResource> visited)
    {
        List<ClusterNode> places = [];
        for (var part = resource; part is not null && visited.Add(part); part = part.Parent)
        {
            foreach (var colocation in part.Constraints.ThisWith.Where(DemandsSameNode))
            {
                var placesOfLeader = PlacesInRole(colocation.Primary, colocation.PrimaryRole).ToList();
                places.AddRange(placesOfLeader.Count > 0 ? placesOfLeader : PlacesOfLeaders(colocation.Primary, visited));
            }
        }

        return places;
    }

    private static bool DemandsSameNode(ColocationConstraint colocation) =>
        colocation is { IsMandatory: true, Score: > 0, NodeAttribute: null or "#uname" };

    /// <summary>A primitive in a bundle counts for its guest, and for the node of its container.</summary>
    private static IEnumerable<ClusterNode> PlacesInRole(ClusterResource leader, Role role) => leader.Primitives()
        .Where(primitive => role != Role.Promoted || primitive.CurrentRole == Role.Promoted)
        .SelectMany(primitive => primitive is { IsInBundle: true, Launcher: { } container }
            ? KnownPlaces(primitive).Concat(KnownPlaces(container))
            : KnownPlaces(primitive));
}
