namespace Mainstay.Ring.Core.Tests;

/// <summary>When a node begins to send with new crypto settings. The token timeout is 300 ms.</summary>
public sealed class CryptoChangeTests
{
    private static readonly string[] s_bothPhases = ["CryptoPhase 0 1", "CryptoPhase 0 2"];

    [Fact]
    public void No_node_uses_a_new_key_before_all_members_have_loaded_it()
    {
        var ring = Formed(runsMainstay: _ => true);
        Announce(ring, 1);
        Announce(ring, 2);
        ring.Run(200);
        Assert.Empty(ring.Answers(1));
        Assert.Empty(ring.Answers(2));

        Announce(ring, 3);
        ring.Run(90);

        Assert.All<uint>([1, 2, 3], node => Assert.Equal(s_bothPhases, ring.Answers(node)));
    }

    [Fact]
    public void The_announcements_of_an_earlier_change_do_not_count()
    {
        var ring = Formed(runsMainstay: _ => true);
        foreach (var node in (uint[])[1, 2, 3]) Announce(ring, node);
        ring.Run(1000);

        Announce(ring, 1);
        ring.Run(200);

        Assert.Equal(s_bothPhases, ring.Answers(1));
    }

    [Fact]
    public void The_announcements_of_a_change_that_a_node_has_refused_do_not_count()
    {
        var ring = Formed(runsMainstay: _ => true);
        Announce(ring, 1);
        Announce(ring, 2);
        ring.Run(1000);

        Announce(ring, 3);
        ring.Run(200);

        Assert.Empty(ring.Answers(3));
    }

    [Fact]
    public void A_further_change_begins_the_wait_again()
    {
        var ring = Formed(runsMainstay: _ => true);
        Announce(ring, 1);
        Announce(ring, 2);
        ring.Run(100);

        Announce(ring, 1);
        Announce(ring, 3);
        ring.Run(100);

        Assert.Empty(ring.Answers(1));
    }

    [Fact]
    public void A_member_that_announces_nothing_delays_the_change_by_one_token_timeout()
    {
        var ring = Formed(runsMainstay: _ => true);
        Announce(ring, 1);
        ring.Run(500);

        Assert.Equal(s_bothPhases, ring.Answers(1));
        Assert.Empty(ring.Answers(2));
    }

    [Fact]
    public void A_node_does_not_wait_beside_Corosync()
    {
        var ring = Formed(runsMainstay: node => node != 3);
        Announce(ring, 1);
        ring.Run(200);

        Assert.Equal(s_bothPhases, ring.Answers(1));
    }

    private static VirtualRing Formed(Predicate<uint> runsMainstay)
    {
        var ring = new VirtualRing([1, 2, 3], announces: runsMainstay);
        ring.RunUntilFormed(1, 2, 3);
        ring.Run(500);
        return ring;
    }

    private static void Announce(VirtualRing ring, uint node) => ring.Do(node, ring[node].AnnounceCrypto);
}
