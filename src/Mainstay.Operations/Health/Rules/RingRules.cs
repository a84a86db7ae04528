using Mainstay.Api;
using Mainstay.Operations.Health.Inspection;
using Mainstay.Scheduler;
using static Mainstay.Api.HealthSeverity;

namespace Mainstay.Operations.Health.Rules;

/// <summary>Finds missing votes and broken links.</summary>
internal static class RingRules
{
    public static IEnumerable<HealthFinding> Find(ClusterFacts cluster, IReadOnlyList<InspectedHost> hosts) =>
        OfVotes(cluster, PredictionFacts.VotesOf(cluster, hosts)).Concat(OfLinks(cluster, hosts));

    /// <summary>The votes as evidence, if they are known.</summary>
    public static IReadOnlyList<Message> Describe(PresentVotes? votes)
    {
        if (votes is null) return [];
        var present = votes.Members.Values.Sum();
        var evidence = Message.Of(
            "health-votes",
            $"The nodes have {present:present} of {votes.Expected:expected} votes, and quorum needs "
            + $"{votes.Needed:needed}.");
        return [evidence];
    }

    private static IEnumerable<HealthFinding> OfVotes(ClusterFacts cluster, PresentVotes? votes)
    {
        if ((cluster.Ring.Problem ?? votes?.DeviceDoubt) is { } problem) yield return MemberRules.RingUnknown(problem);

        if (votes is null || !cluster.HasQuorumDevice) yield break;
        var withoutVote = votes.Members.Keys.Except(votes.DeviceVotesFor, StringComparer.Ordinal).ToList();
        if (withoutVote.Count == 0) yield break;
        List<Message> evidence = [.. Describe(votes)];

        // Only a waiver lets the ring expect fewer votes than its members and the device have.
        if (votes.Expected < votes.Members.Values.Sum() + votes.DeviceVotes)
        {
            evidence.Add(Message.Of(
                "health-device-waived",
                $"An administrator has let this partition go on without the arbiter. "
                + $"Keep {HealthRules.Few(cluster.MissingFromRing):nodes} off until the network to this node works."));
        }

        yield return MemberRules.DeviceVoteMissing(withoutVote) with { Evidence = evidence };
    }

    private static IEnumerable<HealthFinding> OfLinks(ClusterFacts cluster, IReadOnlyList<InspectedHost> hosts)
    {
        if (cluster.Status?.Node is not { } own) yield break;
        foreach (var link in cluster.Ring.BrokenLinks ?? []) yield return LinkDown(own, link);

        // The links of this node were read just now, so an earlier inspection must not speak of them.
        foreach (var host in hosts.Where(host => host.Node != own))
        {
            foreach (var link in host.Inspection?.BrokenLinks ?? [])
            {
                var isMember = cluster.Members.Exists(node => node.Name == link.Peer);
                if (isMember && link.Peer != own) yield return LinkDown(host.Node, link);
            }
        }
    }

    private static HealthFinding LinkDown(string node, BrokenLink link)
    {
        // Both ends report a broken link. With their names sorted, the two reports are one finding.
        var ends = new[] { node, link.Peer }.Order(StringComparer.Ordinal).ToList();
        var summary = Message.Of(
            "health-link-down", $"Link {link.Number:link} between {ends[0]:node} and {ends[1]:peer} is down.");
        return new HealthFinding("link-down", Warning, HealthArea.Link, summary)
        {
            Node = ends[0],
            Subject = $"{ends[1]}:{link.Number}",
            Evidence = [Message.Of("health-link-silent", $"{node:node} gets no answer from {link.Address:address}.")],
            Command = "corosync-cfgtool -s",
        };
    }
}
