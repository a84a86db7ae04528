using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// Under <c>no-quorum-policy=freeze</c>, a partition without quorum may still move its services between its nodes. The side with
/// quorum fences only the nodes that it last knew as members. It would start a second copy of a service that has moved to any other.
/// </summary>
internal static class FrozenPlaces
{
    /// <summary>Bans the active services from the members that have joined since the partition last had quorum.</summary>
    public static void BanNewcomers(XElement? constraints, ReplicatedState state, ClusterOptionValues options)
    {
        if (state.Data.Quorum.IsQuorate || options.Choice("no-quorum-policy") != "freeze") return;
        var newcomers = state.RingNodes.Where(node => node is { IsMember: true, HasJoinedSinceQuorum: true }).ToList();
        if (newcomers.Count == 0) return;
        foreach (var service in state.Configuration.Section("resources")?.Elements() ?? [])
        {
            var places = CopiesOf(service, state).Select(copy => copy.NodeId).ToHashSet();
            if (places.Count == 0 || RequiresNothing(service)) continue;
            constraints?.Add(newcomers.Where(node => !places.Contains(node.Id)).Select(node => Ban(service, node)));
        }
    }

    /// <summary>Such a service may run on both sides of a split.</summary>
    private static bool RequiresNothing(XElement service) =>
        !service.Is("bundle") && PrimitivesOf(service).All(primitive => primitive.Meta("requires") == "nothing");

    private static IEnumerable<EffectiveResource> PrimitivesOf(XElement service) =>
        service.DescendantsAndSelf("primitive").Select(EffectiveResource.Of);

    private static IEnumerable<PossibleCopy> CopiesOf(XElement service, ReplicatedState state)
    {
        // The members of the ring have only the containers of a bundle. A primitive in them runs on a guest.
        if (service.Is("bundle")) return state.Copies.All.Where(copy => state.Managed.IsPartOfBundle(copy.Resource, service));
        return PrimitivesOf(service).SelectMany(primitive => state.Copies.OfPrimitive(primitive.Id));
    }

    private static XElement Ban(XElement service, NodeRecord node) => new(
        "rsc_location",
        new XAttribute("id", $"mainstay-frozen-{service.Id()}-{node.Id}"),
        new XAttribute("rsc", service.Id() ?? ""),
        new XAttribute("node", node.Name),
        new XAttribute("score", "-INFINITY"));
}
