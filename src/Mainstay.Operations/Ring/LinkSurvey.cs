using System.Text.Json.Nodes;
using Mainstay.Hosts.Calls;
using Mainstay.Operations.Cluster;
using Mainstay.Operations.Hosts;

namespace Mainstay.Operations.Ring;

/// <summary>Asks the members which of their links are up. Each end of a link decides that for itself.</summary>
public static class LinkSurvey
{
    /// <summary>
    /// For each member, the nodes that it reaches by none but the given links. A link that has just been added gets
    /// time to come up. A host with pcsd or with an earlier release does not tell its links.
    /// </summary>
    public static List<PeerAnswer<List<string>>> ReachedOnlyBy(Peers peers, RingChange change, IReadOnlyList<int> links)
    {
        List<PeerAnswer<List<string>>> answers = [];
        Waiter.Uninterrupted.Until(ClusterJoin.MergeTime(change.Conf), () =>
        {
            answers = Peers.Each(change.Members, name => ReachedOnlyBy(AskRingStatus(peers, name), links).ToList());
            return answers.TrueForAll(answer => answer.Value is []);
        });
        return answers;
    }

    private static JsonNode? AskRingStatus(Peers peers, string name)
    {
        var answer = peers.CallIfKnown(name, HostCall.Of(InspectionCalls.RingStatusCall));
        return answer is null ? null : JsonReading.Parse(answer, "the answer");
    }

    private static IEnumerable<string> ReachedOnlyBy(JsonNode? status, IReadOnlyList<int> links) => status.ItemsAt("links")
        .Where(link => link.IsTrueAt("connected"))
        .GroupBy(link => link.TextAt("node") ?? "", StringComparer.Ordinal)
        .Where(node => node.All(link => links.Contains((int)link.NumberAt("link"))))
        .Select(node => node.Key);
}
