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
        var active = EffectiveResource.Primitives(state.Configuration.Section("resources"))
            .Where(primitive => state.Copies.OfPrimitive(primitive.Id).Count > 0)
            .ToLookup(primitive => OutermostId(primitive.Element), primitive => primitive.Id, StringComparer.Ordinal);
        foreach (var node in state.RingNodes.Where(node => node is { IsMember: true, HasJoinedSinceQuorum: true }))
        {
            foreach (var service in active.Where(primitives => !primitives.Any(primitive => MayRunOn(node, primitive))))
            {
                if (RunsContainerOf(node, service.Key, state)) continue;
                constraints?.Add(new XElement(
                    "rsc_location",
                    new XAttribute("id", $"mainstay-frozen-{service.Key}-{node.Id}"),
                    new XAttribute("rsc", service.Key),
                    new XAttribute("node", node.Name),
                    new XAttribute("score", "-INFINITY")));
            }
        }

        bool MayRunOn(NodeRecord node, string primitive) => state.Copies.OfPrimitive(primitive).Any(copy => copy.NodeId == node.Id);
    }

    /// <summary>The primitive of a bundle runs on a guest. The member has only the container, which the ban would stop.</summary>
    private static bool RunsContainerOf(NodeRecord node, string service, ReplicatedState state) =>
        state.RemoteNodes.Any(guest =>
            guest.Name.StartsWith($"{service}-", StringComparison.Ordinal)
            && guest.Remote!.Facts?.Container is { } container
            && state.Copies.Find(container, node.Id) is not null);

    private static string OutermostId(XElement primitive) =>
        primitive.AncestorsAndSelf().TakeWhile(element => !element.Is("resources")).Last().Id() ?? "";
}
