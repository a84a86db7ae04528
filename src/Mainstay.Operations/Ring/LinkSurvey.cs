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
            answers = Peers.Each(change.Members, name => ReachedOnlyBy(AskLinks(peers, name), links).ToList());
            return answers.TrueForAll(answer => answer.Value is []);
        });
        return answers;
    }

    private static IReadOnlyList<RingSummaryLink> AskLinks(Peers peers, string name) =>
        peers.AskIfKnown(name, OwnCalls.Ring.With(NoData.Value))?.Links ?? [];

    private static IEnumerable<string> ReachedOnlyBy(IReadOnlyList<RingSummaryLink> present, IReadOnlyList<int> links) => present
        .Where(link => link.Connected)
        .GroupBy(link => link.Node, StringComparer.Ordinal)
        .Where(node => node.All(link => links.Contains(link.Link)))
        .Select(node => node.Key);
}
