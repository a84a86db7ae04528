using Mainstay.Ring.Core.Detection;
using Mainstay.Totem;

namespace Mainstay.Ring.Core.Tests;

/// <summary>How long a ring of Mainstay nodes keeps its token, and what that means for a failure. The patience is 300 ms here.</summary>
public sealed class HoldTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(7)]
    [InlineData(14)]
    [InlineData(33)]
    [InlineData(51)]
    public void A_host_that_is_switched_off_is_given_up_within_the_reported_times(int phase)
    {
        var ring = Form(3);
        ring.Run(500 + phase);
        Assert.Equal(300, ring[1].ToleratedPause.TotalMilliseconds);
        Assert.InRange(ring[1].DetectionTime.TotalMilliseconds, 300, 330);

        ring.Crash(3);
        var elapsed = ring.RunUntil(() => ring.Log(1).Concat(ring.Log(2)).Any(line => line.Contains("considered lost")), 2000);

        Assert.InRange(elapsed, 300, ring[1].DetectionTime.TotalMilliseconds + 1);
    }

    [Fact]
    public void A_ring_with_a_Corosync_member_keeps_Corosyncs_hold()
    {
        var uniform = TokensWithin(Form(3), 3000);
        var mixed = TokensWithin(Form(3, announces: id => id != 2), 3000);

        Assert.InRange(uniform, 2 * mixed, 4 * mixed);
    }

    [Fact]
    public void A_large_ring_rests_soon_after_a_message()
    {
        var ring = Form(8);
        ring.Join(2, client: 1, "group", pid: 7);
        ring.Run(500);
        var idle = TokensWithin(ring, 300);

        ring.Send(2, client: 1, "news");
        var busy = TokensWithin(ring, 300);

        // Corosync's rule would send the token round 30 times.
        Assert.Contains(ring.Events(2, 1), line => line.Contains("news"));
        Assert.InRange(busy - idle, 1, 10);
    }

    [Theory]
    [InlineData(300, true)]
    [InlineData(3000, false)]
    public void A_short_patience_does_not_make_a_short_stall_count(int leastJudgedMs, bool counts)
    {
        var watch = new PeerWatch();
        watch.Apply(TimeSpan.FromMilliseconds(20), TimeSpan.FromMilliseconds(300), TimeSpan.FromMilliseconds(leastJudgedMs));
        watch.SetPeers([new NodeId(2), new NodeId(3)]);

        // Ten times, node 3 is silent for 200 ms, and then the token comes again.
        for (var begin = 0; begin < 3000; begin += 300)
        {
            for (var now = begin + 20; now <= begin + 230; now += 30)
            {
                var lastToken = Instant.FromMilliseconds(now <= begin + 200 ? begin : now);
                watch.HandleTimeout(Instant.FromMilliseconds(now), lastToken, new Answers(now), isForming: false);
            }
        }

        Assert.Equal(counts, watch.TryTakeStalled(out _));
    }

    [Theory]
    [InlineData(560, false)]
    [InlineData(700, true)]
    public void Only_a_token_that_Corosyncs_hold_cannot_explain_counts_against_a_lossy_member(int intervalMs, bool counts)
    {
        var watch = new PeerWatch();
        watch.Apply(TimeSpan.FromMilliseconds(112), TimeSpan.FromSeconds(3), overdueAfter: TimeSpan.FromMilliseconds(600));
        watch.SetPeers([new NodeId(2), new NodeId(3)]);

        for (var now = 0; now < 20_000; now += 10)
        {
            var lastToken = Instant.FromMilliseconds(now / intervalMs * intervalMs);
            watch.HandleTimeout(Instant.FromMilliseconds(now), lastToken, new Lossy(now), isForming: false);
        }

        Assert.Equal(counts, watch.TryTakeStalled(out _));
    }

    private static long TokensWithin(VirtualRing ring, int milliseconds)
    {
        var before = ring[2].Statistics.TokensSent;
        ring.Run(milliseconds);
        return ring[2].Statistics.TokensSent - before;
    }

    private static VirtualRing Form(int size, Predicate<uint>? announces = null)
    {
        uint[] ids = [.. Enumerable.Range(1, size).Select(id => (uint)id)];
        var ring = new VirtualRing(ids, announces: announces ?? (_ => true));
        ring.RunUntilFormed(ids);
        ring.Run(500);
        return ring;
    }

    /// <summary>Both nodes are heard, but node 3 loses pings.</summary>
    private sealed class Lossy(int nowMs) : IPeerContact
    {
        public Instant LastHeard(NodeId node) => Instant.FromMilliseconds(nowMs);

        public int AnsweredPermille(NodeId node) => node.Value == 2 ? 1000 : 700;
    }

    /// <summary>Only node 2 answers.</summary>
    private sealed class Answers(int nowMs) : IPeerContact
    {
        public Instant LastHeard(NodeId node) => node.Value == 2 ? Instant.FromMilliseconds(nowMs) : Instant.Zero;
    }
}
