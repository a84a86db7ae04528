using Mainstay.Testing;
using Mainstay.Totem.Wire;

namespace Mainstay.Totem.Tests;

/// <summary>What a resting token saves and costs. A hop takes 0.2 ms, and the hold 180 ms.</summary>
public sealed class RestTests
{
    private static readonly TimeSpan s_hop = TimeSpan.FromMilliseconds(0.2);

    [Theory]
    [InlineData(3, 1, 3, 0)]
    [InlineData(3, 2, 6, 1)]
    [InlineData(3, 3, 6, 1)]
    [InlineData(16, 1, 16, 0)]
    [InlineData(16, 9, 32, 1)]
    public void A_message_costs_at_most_two_rotations_and_one_request(int size, uint sender, int passes, int requests)
    {
        var cluster = Form(size);
        var packets = Record(cluster);

        Deliver(cluster, sender);
        cluster.Run(TimeSpan.FromMilliseconds(100));

        Assert.Equal(passes, packets.Count(type => type == PacketType.RegularToken));
        Assert.Equal(requests, packets.Count(type => type == PacketType.HoldCancel));
    }

    [Fact]
    public void A_pulse_of_each_member_is_no_long_burst()
    {
        var cluster = Form(3);
        var packets = Record(cluster);

        Deliver(cluster, from: 1);
        cluster.Run(TimeSpan.FromMilliseconds(2));
        cluster[2].Submit("answer");
        cluster[3].Submit("answer");
        cluster.Run(TimeSpan.FromMilliseconds(100));

        Assert.All(cluster.Nodes.Values, node => Assert.Equal(3, node.Messages.Count));
        Assert.Equal(9, packets.Count(type => type == PacketType.RegularToken));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void One_member_of_an_earlier_release_keeps_the_idle_rotations(uint earlier)
    {
        var cluster = Form(3, id => id == earlier);
        var packets = Record(cluster);

        Deliver(cluster, from: 2);
        cluster.Run(TimeSpan.FromMilliseconds(100));

        Assert.InRange(packets.Count(type => type == PacketType.RegularToken), 100, 120);
    }

    [Fact]
    public void A_ring_with_a_Corosync_member_sees_only_Corosyncs_packets()
    {
        var cluster = Form(3, isUniform: false);
        List<byte[]> packets = [];
        cluster.Forger = packets.Add;

        Deliver(cluster, from: 2);
        cluster.Run(TimeSpan.FromSeconds(1));

        var byType = packets.ToLookup(packet => (PacketType)packet[3]);
        Assert.Equal([0], byType[PacketType.RegularToken].Select(token => (int)token[4]).Distinct());
        Assert.Equal([25, 25, 25], byType[PacketType.HoldCancel].Select(packet => packet.Length));
        Assert.NotEmpty(byType[PacketType.MergeDetect]);
    }

    [Theory]
    [InlineData(3, 0)]
    [InlineData(3, 1)]
    [InlineData(3, 2)]
    [InlineData(3, 3)]
    [InlineData(6, 0)]
    [InlineData(6, 4)]
    public void No_message_waits_for_the_hold_timer(int size, uint earlier)
    {
        var cluster = Form(size, id => id == earlier);
        for (var step = 0; step < 400; step++)
        {
            cluster.Run(TimeSpan.FromMilliseconds(25));
            Deliver(cluster, from: (uint)(1 + (step / size % size)));
            cluster.Run(s_hop * (step % 47) / 3);

            Assert.InRange(Deliver(cluster, from: (uint)(1 + (step % size))), s_hop, s_hop * (size + 2));
        }
    }

    [Theory]
    [InlineData(3, 0)]
    [InlineData(3, 3)]
    [InlineData(6, 0)]
    public void No_message_waits_for_the_hold_timer_if_packets_overtake_each_other(int size, uint earlier)
    {
        var random = new SplitMix(1);
        var cluster = Form(size, id => id == earlier);
        cluster.Delay = () => s_hop * (1 + random.Below(40)) / 10;
        var count = 0;
        for (var round = 0; round < 1000; round++)
        {
            cluster.Run(TimeSpan.FromMicroseconds(random.Below(1 << random.Below(24))));
            for (var left = random.Below(4); left >= 0; left--)
            {
                cluster[(uint)(1 + random.Below(size))].Submit("message");
                count++;
                cluster.Run(TimeSpan.FromMicroseconds(random.Below(1000)));
            }

            cluster.RunUntil(
                () => cluster.Nodes.Values.All(node => node.Messages.Count == count),
                $"round {round}",
                milliseconds: 10);
        }
    }

    [Theory]
    [InlineData(2, 4)]
    [InlineData(3, 4)]
    [InlineData(3, 30)]
    [InlineData(5, 4)]
    [InlineData(5, 12)]
    [InlineData(3, 8)]
    [InlineData(8, 12)]
    [InlineData(8, 4)]
    public void Chains_of_requests_and_answers_take_no_longer_than_with_idle_rotations(int size, int length)
    {
        var before = TimeOfChains(Form(size, isEarlier: _ => true), length);
        var now = TimeOfChains(Form(size), length);

        Assert.InRange(now, TimeSpan.Zero, before);
    }

    [Theory]
    [InlineData(1, 3)]
    [InlineData(2, 9)]
    public void A_lost_request_is_repeated(int losses, int delayMs)
    {
        var cluster = Form(3);
        cluster.DropNext(PacketType.HoldCancel, losses);

        Assert.Equal(TimeSpan.FromMilliseconds(delayMs) + (3 * s_hop), Deliver(cluster, from: 2));
    }

    [Theory]
    [InlineData(1, 2)]
    [InlineData(1, 3)]
    [InlineData(2, 1)]
    [InlineData(3, 2)]
    public void The_token_does_not_rest_while_a_member_lacks_a_message(uint sender, uint deaf)
    {
        var cluster = Form(3);
        cluster.Deafen(deaf, PacketType.Message);
        cluster[sender].Submit("message");
        cluster.RunUntil(() => cluster[sender].Messages.Count == 1, "the sending");
        cluster.Heal();

        cluster.RunUntil(() => cluster[deaf].Messages.Count == 1, "the retransmission", milliseconds: 5);
    }

    [Fact]
    public void A_member_that_cannot_reach_the_representative_waits_only_for_its_first_message()
    {
        var cluster = Form(4);
        cluster.Cut(3, 1);
        Deliver(cluster, from: 3);
        cluster.Run(TimeSpan.FromMilliseconds(5));

        Assert.InRange(Deliver(cluster, from: 3).TotalMilliseconds, 0, 7);
    }

    [Theory]
    [InlineData(10, 1)]
    [InlineData(200, 0)]
    [InlineData(20_000, 0)]
    public void The_representative_sends_with_a_resting_token_only_within_the_hold(int pauseMs, int sent)
    {
        var cluster = Form(3);
        var ring = cluster[1].Ring;
        var before = ring.Statistics.MessagesSent;
        var now = cluster.Now + TimeSpan.FromMilliseconds(pauseMs);

        ring.Submit(now, MessageGroup.Services, "message"u8, [], DeliveryGuarantee.Agreed, cluster[1].Outbox);
        ring.HandleTimeout(now, cluster[1].Outbox);

        Assert.Equal(sent, ring.Statistics.MessagesSent - before);
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(20_000, 0)]
    public void A_token_that_has_waited_in_the_socket_of_a_frozen_host_delivers_no_later_message(int pauseMs, int count)
    {
        var cluster = Form(3);
        List<byte[]> tokens = [];
        cluster.Forger = tokens.Add;
        cluster.RunUntil(() => tokens.Count == 3, "the token's last hop");
        var ring = cluster[1].Ring;
        var before = ring.Statistics.MessagesDelivered;
        var now = cluster.Now + TimeSpan.FromMilliseconds(pauseMs);

        ring.HandleDatagram(now, tokens[^1], cluster[1].Outbox);
        ring.Submit(now, MessageGroup.Services, "echo"u8, [], DeliveryGuarantee.Agreed, cluster[1].Outbox);
        ring.HandleTimeout(now, cluster[1].Outbox);

        Assert.Equal(count, ring.Statistics.MessagesDelivered - before);
    }

    [Theory]
    [InlineData(3, 30)]
    [InlineData(3, 5)]
    [InlineData(3, 6)]
    [InlineData(6, 30)]
    public void A_rotation_lies_between_an_own_delivery_and_that_of_the_next_message(int size, uint idleRotations)
    {
        var cluster = Form(size);
        var options = cluster.Options with { SequenceUnchangedLimit = idleRotations, StayAwake = 10 * s_hop };
        foreach (var node in cluster.Nodes.Values) node.Ring.Reconfigure(options, cluster.Configured);
        var random = new SplitMix(1);
        for (var round = 0; round < 300; round++)
        {
            cluster.Run(100 * s_hop);
            cluster.DropNext(PacketType.Message, random.Below(2));
            cluster[1 + (uint)random.Below(size)].Submit("other");
            cluster.Run(s_hop * random.Below(12 * size));

            var first = VisitsAtOwnDelivery($"first {round}");
            var second = VisitsAtOwnDelivery($"second {round}");

            Assert.True(second > first, $"round {round}");
        }

        long VisitsAtOwnDelivery(string text)
        {
            cluster[1].Submit(text);
            cluster.RunUntil(() => cluster[1].Messages.Contains(text), "the own delivery");
            return cluster[1].Ring.Statistics.TokensReceived;
        }
    }

    [Fact]
    public void A_ring_looks_for_other_rings_only_while_a_node_is_missing()
    {
        var cluster = Form(3);
        var packets = Record(cluster);
        cluster.Run(TimeSpan.FromSeconds(2));
        Assert.Equal([PacketType.RegularToken], packets.Distinct());

        cluster[3].Leave();
        cluster.Run(TimeSpan.FromSeconds(2));
        Assert.Contains(PacketType.MergeDetect, packets);
    }

    [Fact]
    public void No_timer_wakes_a_member_of_an_idle_ring()
    {
        var cluster = Form(3);
        var options = cluster.Options.WithPatience(cluster.Options.Token);
        foreach (var node in cluster.Nodes.Values) node.Ring.Reconfigure(options, cluster.Configured);
        cluster.Run(TimeSpan.FromSeconds(1));
        var before = cluster[2].Ticks;

        cluster.Run(TimeSpan.FromSeconds(5));

        Assert.Equal(before, cluster[2].Ticks);
    }

    /// <summary>Each pair of members talks in turns, with random pauses that meet the token at any place.</summary>
    private static TimeSpan TimeOfChains(TestCluster cluster, int length)
    {
        var random = new SplitMix(1);
        var total = TimeSpan.Zero;
        var chains =
            from asker in cluster.Nodes.Keys
            from answerer in cluster.Nodes.Keys
            where asker != answerer
            from thinkingMs in new[] { 0.1, 0.5, 1, 2, 4, 8 }
            select (asker, answerer, thinkingMs);
        foreach (var (asker, answerer, thinkingMs) in chains)
        {
            cluster.Run(TimeSpan.FromMilliseconds(60));
            for (var step = 0; step < length; step++)
            {
                total += Deliver(cluster, step % 2 == 0 ? asker : answerer);
                cluster.Run(TimeSpan.FromMilliseconds(thinkingMs) * random.Below(2000) / 1000);
            }
        }

        return total;
    }

    private static List<PacketType> Record(TestCluster cluster)
    {
        List<PacketType> packets = [];
        cluster.Forger = packet => packets.Add((PacketType)packet[3]);
        return packets;
    }

    /// <summary>Returns the time until all members have delivered a new message.</summary>
    private static TimeSpan Deliver(TestCluster cluster, uint from)
    {
        var began = cluster.Now;
        var count = cluster[1].Messages.Count;
        Assert.True(cluster[from].Submit("message"));
        cluster.RunUntil(() => cluster.Nodes.Values.All(node => node.Messages.Count > count), "delivery");
        return cluster.Now - began;
    }

    /// <summary>Forms a ring, and returns at the beginning of a hold.</summary>
    private static TestCluster Form(int size, Predicate<uint>? isEarlier = null, bool isUniform = true)
    {
        var cluster = new TestCluster(size);
        foreach (var node in cluster.Nodes.Values)
        {
            node.Start();
            var options = cluster.Options with { RestsEarly = isEarlier?.Invoke(node.Id) != true };
            node.Ring.Reconfigure(options, cluster.Configured);
            if (isUniform) node.Ring.SetMainstayNodes([.. cluster.Configured]);
        }

        cluster.Run(TimeSpan.FromSeconds(1));
        var statistics = cluster[1].Ring.Statistics;
        var holds = statistics.Applied(TotemRule.TokenHeld);
        cluster.RunUntil(() => statistics.Applied(TotemRule.TokenHeld) > holds, "a hold");
        return cluster;
    }
}
