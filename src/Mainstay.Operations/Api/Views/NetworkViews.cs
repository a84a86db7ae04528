using Mainstay.Api;
using Mainstay.Operations.Local;
using Mainstay.Operations.Sessions;
using Mainstay.Ring.Client;

namespace Mainstay.Operations.Api.Views;

/// <summary>The quorum and the links of this node's ring.</summary>
internal static class NetworkViews
{
    /// <summary>Asks the ring daemon.</summary>
    public static async Task<NetworkView> ReadAsync(ApiSession session)
    {
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(5));
        try
        {
            var socket = LocalRing.SocketPath(session.Context, option: null);
            await using var ring = await RingClient.ConnectAsync(socket, limit.Token);
            var facts = await QuorumFacts.ReadAsync(ring, limit.Token);
            var links = await ring.Administration.GetLinksAsync(limit.Token);
            var entries = await ring.Statistics.ListAsync("stats.knet.", limit.Token);
            var statistics = entries.ToDictionary(StringComparer.Ordinal);
            var remoteLinks = links.Links.Where(link => link.NodeId != facts.Identity.LocalNodeId);
            var waiting = await ring.Map.ListAsync("runtime.votequorum.wait_for_all_status", limit.Token);
            return new NetworkView(
                links.Transport,
                facts.Quorum.IsQuorate,
                facts.Own?.TotalVotes ?? 0,
                facts.Own?.Quorum ?? 0,
                facts.Own?.ExpectedVotes ?? 0,
                Voters(facts),
                [.. remoteLinks.Select(link => Link(link, facts, statistics))])
            {
                IsWaitingForAll = waiting is [var flag] && flag.Value.ToString() == "1",
            };
        }
        catch (Exception error) when (error is RingException or OperationCanceledException)
        {
            throw new ApiException(ApiCodes.ClusterDown, Message.Of(
                "api-ring-unreachable",
                $"the ring daemon of {session.Paths.Name:node} does not answer: {ErrorText.Of(error):cause}"));
        }
    }

    private static List<VoterView> Voters(QuorumFacts facts)
    {
        var voters = facts.Members
            .Select(member => new VoterView(facts.NameOf(member.NodeId), member.Votes, IsDevice: false))
            .ToList();
        if (facts.Own is { } own && own.Flags.HasFlag(RingVoteFlags.DeviceRegistered))
        {
            var votes = own.Flags.HasFlag(RingVoteFlags.DeviceCastsVote) ? own.DeviceVotes : 0;
            voters.Add(new VoterView(own.DeviceName, votes, IsDevice: true));
        }

        return voters;
    }

    private static LinkView Link(RingLink link, QuorumFacts facts, Dictionary<string, RingMapValue> statistics)
    {
        var prefix = $"stats.knet.node{link.NodeId}.link{link.Link}.";
        long? Figure(string key) => statistics.TryGetValue(prefix + key, out var value) ? (long)value.ToUInt64() : null;
        var latency = link.IsConnected ? Figure("latency_ave") : null;
        var pings = Figure("tx_ping_packets");
        var lost = pings - Figure("rx_pong_packets");
        if (lost < 0) lost = 0;
        return new LinkView(
            facts.NameOf(link.NodeId), link.Link, link.RemoteAddress, link.IsConnected, link.Mtu, latency, pings, lost,
            Figure("down_count"));
    }
}
