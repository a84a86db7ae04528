using Mainstay.Knet;
using Mainstay.Ring.Client;
using Mainstay.Ring.Links;
using Mainstay.Testing;

namespace Mainstay.Ring.Tests;

/// <summary>A daemon that dies on a living host. Its host refuses packets, as a firewall does while it reloads.</summary>
public sealed class DetectionTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("udpu", 1, "")]
    [InlineData("knet", 1, "")]
    [InlineData("knet", 2, "    crypto_cipher: aes256\n    crypto_hash: sha256\n")]
    [Suite(Suite.Long)]
    public async Task A_host_that_refuses_packets_is_lost_after_the_tolerated_pause(string transport, int links, string totem)
    {
        using var cluster = new DaemonCluster(3);
        cluster.Configure(
            $"{totem}    keyfile: {cluster.WriteKey(1)}\n    token_warning: 0\n",
            nodes: KnetDaemonTests.Nodes(cluster, 3, links),
            transport: transport);
        for (var node = 1; node <= 3; node++) cluster.Start(node);
        await using var first = await cluster.ConnectAsync(1);
        await using var second = await cluster.ConnectAsync(2);
        await using var third = await cluster.ConnectAsync(3);
        RingClient[] clients = [first, second, third];
        foreach (var client in clients) await DaemonCluster.UntilAsync<RingQuorumChange>(client, q => q.Members.Count == 3);

        // A node announces itself before it serves its clients: who sees all three here knows that the ring is uniform.
        foreach (var client in clients) await client.JoinAsync("g", Cancellation);
        await DaemonCluster.UntilAsync<RingGroupChange>(first, change => change.Members.Count == 3);
        await DaemonCluster.UntilAsync<RingGroupChange>(second, change => change.Members.Count == 3);
        var before = await first.GetStatusAsync(Cancellation);
        Assert.Equal(1, before.Counters["totem.uniform"]);
        Assert.Empty(before.HeldOut);

        cluster.KillHard(3);
        await DaemonCluster.UntilAsync<RingQuorumChange>(first, q => q.Members.SequenceEqual([1u, 2u]));
        await DaemonCluster.UntilAsync<RingQuorumChange>(second, q => q.Members.SequenceEqual([1u, 2u]));
        var after = await first.GetStatusAsync(Cancellation);
        Assert.Equal(before.Counters["totem.consensus_timeouts"], after.Counters["totem.consensus_timeouts"]);
        await cluster.UntilAnyLoggedAsync("node 3 is considered lost: it has not answered probes for 1000 ms", 1, 2);
    }

    [Fact]
    public void Questions_and_answers_are_no_packets_of_the_ring()
    {
        var question = new byte[UnicastProbe.Size];
        UnicastProbe.WriteQuestion(question);
        Assert.True(UnicastProbe.IsQuestion(question));
        Assert.False(UnicastProbe.IsAnswer(question));
        UnicastProbe.MakeAnswer(question);
        Assert.True(UnicastProbe.IsAnswer(question));
        Assert.False(UnicastProbe.IsQuestion(new byte[KnetLimits.LinkCountMax]));
    }
}
