using Mainstay.Operations.Local;
using Mainstay.Ring.Client;

namespace Mainstay.Cli.Text.Metrics;

/// <summary>Quorum and links, as this node sees them.</summary>
internal static class RingMetrics
{
    /// <summary>Asks the daemon, and adds all of them.</summary>
    public static async Task CollectAsync(MetricSet set, string socket, CancellationToken cancellationToken)
    {
        await using var ring = await RingClient.ConnectAsync(socket, cancellationToken);
        var facts = await QuorumFacts.ReadAsync(ring, cancellationToken);
        var links = (await ring.Administration.GetLinksAsync(cancellationToken)).Links;
        var statistics = (await ring.Statistics.ListAsync("stats.", cancellationToken))
            .ToDictionary(pair => pair.Key, pair => pair.Value, StringComparer.Ordinal);
        AddVotes(set, facts);
        AddLinks(set, facts, links, statistics);
        (string Key, Metric Metric)[] counters =
        [
            ("operational_entered", MetricCatalog.RingMemberships),
            ("operational_token_lost", MetricCatalog.RingTokensLost),
            ("mcast_retx", MetricCatalog.RingRetransmissions),
        ];
        foreach (var (key, metric) in counters)
        {
            set.Family(metric).Add(statistics.GetValueOrDefault("stats.srp." + key).ToUInt64());
        }
    }

    private static void AddVotes(MetricSet set, QuorumFacts facts)
    {
        set.Family(MetricCatalog.Quorate).Add(facts.Quorum.IsQuorate);
        if (facts.Own is not { } own) return;
        var totals = set.Family(MetricCatalog.QuorumVotes);
        totals.Add(own.ExpectedVotes, "expected_votes");
        totals.Add(own.HighestExpected, "highest_expected");
        totals.Add(own.Quorum, "quorum");
        totals.Add(own.TotalVotes, "total_votes");
        var members = set.Family(MetricCatalog.MemberVotes);
        foreach (var member in facts.Members)
        {
            members.Add(member.Votes, member == own ? "true" : "false", facts.NameOf(member.NodeId), $"{member.NodeId}");
        }

        if (own.Flags.HasFlag(RingVoteFlags.DeviceRegistered))
        {
            members.Add(own.Flags.HasFlag(RingVoteFlags.DeviceCastsVote) ? own.DeviceVotes : 0, "false", own.DeviceName, "0");
        }
    }

    private static void AddLinks(
        MetricSet set, QuorumFacts facts, IReadOnlyList<RingLink> links, Dictionary<string, RingMapValue> statistics)
    {
        var self = facts.Identity.LocalNodeId;

        // A node that is off is no fault of a link: only members count.
        var rings = links.GroupBy(link => link.Link, (number, ends) => (Number: number, ends.First().LocalAddress,
            IsSound: ends.All(end => end.IsConnected || end.NodeId == self || !facts.Quorum.Members.Contains(end.NodeId)))).ToList();
        var sound = set.Family(MetricCatalog.Rings);
        foreach (var one in rings) sound.Add(one.IsSound, one.LocalAddress, $"{self}", $"{one.Number}", $"{facts.Quorum.Ring}");
        set.Family(MetricCatalog.RingErrors).Add(rings.Count(one => !one.IsSound));

        var connected = set.Family(MetricCatalog.LinkConnected);
        var mtu = set.Family(MetricCatalog.LinkMtuBytes);
        var latency = set.Family(MetricCatalog.LinkLatencySeconds);
        (string Key, MetricFamily Family)[] counters =
        [
            ("tx_ping_packets", set.Family(MetricCatalog.LinkPings)),
            ("rx_pong_packets", set.Family(MetricCatalog.LinkPongs)),
            ("down_count", set.Family(MetricCatalog.LinkDowns)),
        ];
        foreach (var link in links.Where(link => link.NodeId != self))
        {
            string[] labels = [$"{link.Link}", facts.NameOf(link.NodeId)];
            connected.Add(link.IsConnected, labels);

            // Only knet measures.
            var prefix = $"stats.knet.node{link.NodeId}.link{link.Link}.";
            if (!statistics.TryGetValue(prefix + "latency_ave", out var microseconds)) continue;
            foreach (var (key, family) in counters) family.Add(statistics[prefix + key].ToUInt64(), labels);
            if (!link.IsConnected) continue;
            mtu.Add(link.Mtu, labels);
            latency.Add(microseconds.ToUInt64() / 1e6, labels);
        }
    }
}
