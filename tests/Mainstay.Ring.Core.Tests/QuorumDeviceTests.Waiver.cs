namespace Mainstay.Ring.Core.Tests;

/// <content>The waiver, with which the survivors go on without the arbiter.</content>
public sealed partial class QuorumDeviceTests
{
    [Fact]
    public void Without_a_waiver_the_votes_of_the_device_stay_expected_as_in_Corosync()
    {
        var ring = Survivor();
        Expect(ring, 1, votes: 1);
        Assert.Equal("1 inquorate 1/2", ring.QuorumChanges(1)[^1]);
    }

    [Fact]
    public void The_survivor_of_its_peer_and_of_the_arbiter_gets_quorum_by_a_waiver()
    {
        var ring = Survivor();
        Waive(ring, 1, isWaived: true);
        Assert.False(ring[1].Quorum.IsQuorate);
        Expect(ring, 1, votes: 1);
        Assert.Equal("1 quorate 1/1", ring.QuorumChanges(1)[^1]);

        // A reload reads the votes of the device again.
        ring.Do(1, (now, outbox) => ring[1].Reconfigure(now, ring.OptionsOf(1), outbox));
        ring.Run(5000);
        Assert.Equal("1 quorate 1/1", ring.QuorumChanges(1)[^1]);
    }

    [Fact]
    public void The_waiver_ends_without_a_gap_when_the_arbiter_votes_again()
    {
        var ring = WaivingSurvivor();
        Poll(ring, 1, castsVote: true);
        ring.Run(200);
        Assert.Equal("1 quorate 2/2", ring.QuorumChanges(1)[^1]);
        AssertNeverInquorate(ring, 1);

        Poll(ring, 1, castsVote: false);
        ring.Run(200);
        Assert.Equal("1 inquorate 1/2", ring.QuorumChanges(1)[^1]);
    }

    [Fact]
    public void The_waiver_ends_without_a_gap_when_the_peer_is_back_and_does_not_help_in_a_later_split()
    {
        var ring = WaivingSurvivor();
        ring.Boot(2);
        ring.RunUntilFormed(1, 2);
        ring.Run(200);
        Assert.Equal(["1 2 quorate 2/3", "1 2 quorate 2/3"], [ring.QuorumChanges(1)[^1], ring.QuorumChanges(2)[^1]]);
        AssertNeverInquorate(ring, 1);

        ring.Isolate(2);
        ring.RunUntilFormed(1);
        Expect(ring, 1, votes: 1);
        Assert.False(ring[1].Quorum.IsQuorate);
    }

    [Fact]
    public void A_survivor_that_concedes_loses_its_quorum_at_once()
    {
        var ring = WaivingSurvivor();
        ring.Do(1, (now, outbox) => ring[1].WaiveDevice(now, isWaived: false, outbox));
        Assert.False(ring[1].Quorum.IsQuorate);
        ring.Run(200);
        Assert.Equal("1 inquorate 1/2", ring.QuorumChanges(1)[^1]);
    }

    [Fact]
    public void Under_lms_the_waiver_covers_a_node_that_returns_until_all_have_the_vote()
    {
        var ring = Formed(deviceVotes: 2, nodes: [1, 2, 3]);
        ring.Crash(2);
        ring.Crash(3);
        ring.RunUntilFormed(1);
        Waive(ring, 1, isWaived: true);
        Expect(ring, 1, votes: 1);
        ring.QuorumChanges(1).Clear();

        ring.Boot(2);
        ring.RunUntilFormed(1, 2);
        Register(ring, 2, Device);
        ring.Run(200);
        Assert.Equal("1 2 quorate 2/2", ring.QuorumChanges(2)[^1]);
        ring.QuorumChanges(2).Clear();

        // The vote comes, goes, and then reaches one node after the other.
        foreach (var (node, castsVote) in ((uint, bool)[])[(1, true), (1, false), (1, true), (2, true)])
        {
            Poll(ring, node, castsVote);
            ring.Run(200);
        }

        Assert.Equal(["1 2 quorate 4/4", "1 2 quorate 4/4"], [ring.QuorumChanges(1)[^1], ring.QuorumChanges(2)[^1]]);
        AssertNeverInquorate(ring, 1);
        AssertNeverInquorate(ring, 2);
    }

    [Fact]
    public void A_complete_cluster_takes_no_waiver()
    {
        var ring = Formed();
        Waive(ring, 1, isWaived: true);
        ring.Isolate(2);
        ring.RunUntilFormed(1);
        Expect(ring, 1, votes: 1);
        Assert.False(ring[1].Quorum.IsQuorate);
    }

    private static VirtualRing Survivor()
    {
        var ring = Formed();
        ring.Crash(2);
        ring.RunUntilFormed(1);
        Poll(ring, 1, castsVote: false);
        ring.Run(200);
        Assert.Equal("1 inquorate 1/3", ring.QuorumChanges(1)[^1]);
        return ring;
    }

    private static VirtualRing WaivingSurvivor()
    {
        var ring = Survivor();
        Waive(ring, 1, isWaived: true);
        Expect(ring, 1, votes: 1);
        Assert.True(ring[1].Quorum.IsQuorate);
        ring.QuorumChanges(1).Clear();
        return ring;
    }

    private static void Waive(VirtualRing ring, uint node, bool isWaived)
    {
        ring.Do(node, (now, outbox) => ring[node].WaiveDevice(now, isWaived, outbox));
        ring.Run(200);
    }

    private static void Expect(VirtualRing ring, uint node, uint votes)
    {
        ring.Do(node, (now, outbox) => Assert.True(ring[node].TrySetExpectedVotes(now, votes, outbox, out _)));
        ring.Run(200);
    }

    private static void AssertNeverInquorate(VirtualRing ring, uint node) =>
        Assert.DoesNotContain(ring.QuorumChanges(node), change => change.Contains("inquorate", StringComparison.Ordinal));
}
