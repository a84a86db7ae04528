using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Two nodes that can both fence after a split.</summary>
public sealed class TwoNodeDelayTests
{
    private const string Ignore = "<nvpair id=\"o-policy\" name=\"no-quorum-policy\" value=\"ignore\"/>";

    [Theory]
    [InlineData(true, "")]
    [InlineData(false, Ignore)]
    public void After_a_split_the_node_with_the_lower_id_survives(bool isTwoNode, string option)
    {
        var cluster = Start(Configurations.Standard(2, option), nodes: 2, isTwoNode);
        cluster.Ring.Reconfigure(node => (int)node.Id);
        cluster.RunFor(20_000);

        Assert.True(cluster[1].IsRunning, cluster.Tail());
        Assert.False(cluster[2].IsPowered, cluster.Tail());
        Assert.Equal(["node1"], cluster.Where("db"));
        Assert.Empty(cluster.Violations);
    }

    [Theory]
    [InlineData(2, 1, true)]
    [InlineData(2, 2, false)]
    [InlineData(3, 1, false)]
    public void Only_the_higher_of_two_nodes_waits(int nodes, int lost, bool waits)
    {
        var cluster = Start(Configurations.Standard(nodes), nodes, isTwoNode: nodes == 2);

        Assert.Equal(waits, TimeToFence(cluster, cluster[lost]) >= TwoNodeDelay.DelayMs);
    }

    [Theory]
    [InlineData("fence-l", "pcmk_delay_base")]
    [InlineData("fence-l", "pcmk_delay_max")]
    [InlineData("fence-l", "delay")]
    [InlineData("o-name", "priority-fencing-delay")]
    public void A_configured_delay_takes_the_place_of_the_default(string beside, string name)
    {
        var place = $"<nvpair id=\"{beside}\"";
        var configuration = Configurations.Standard(2)
            .Replace(place, $"<nvpair id=\"wait\" name=\"{name}\" value=\"0\"/>{place}", StringComparison.Ordinal);
        var cluster = Start(configuration, nodes: 2, isTwoNode: true);

        Assert.InRange(TimeToFence(cluster, cluster[1]), 0, 1000);
    }

    [Fact]
    public void A_failover_goal_sets_the_length_of_the_delay()
    {
        var cluster = Start(Configurations.Standard(2), nodes: 2, isTwoNode: true);
        cluster[2].Input(cluster[2].Run, new RingTimingsInput(RingTimings.Default with { TwoNodeDelayMs = 1500 }));
        cluster.RunFor(100);

        Assert.InRange(TimeToFence(cluster, cluster[1]), 1500, 2500);
    }

    [Fact]
    public void A_node_that_is_still_on_the_ring_is_fenced_without_the_delay()
    {
        var cluster = Start(Configurations.Standard(2), nodes: 2, isTwoNode: true);
        cluster[1].KillManager();

        var limit = ManagerGrace.ReturnMs + 1000;
        Assert.True(cluster.TryRunUntil(() => !cluster[1].IsPowered, limit), cluster.Tail());
    }

    [Fact]
    public void A_survivor_that_holds_the_vote_of_a_quorum_device_does_not_wait()
    {
        var cluster = Start(Configurations.Standard(2), nodes: 2, isTwoNode: true);
        cluster[1].PowerOff();
        cluster.RunFor(1000);
        var state = cluster[2].Core.State!;
        Assert.Equal(TwoNodeDelay.DelayMs, TwoNodeDelay.For(state, "node1"));

        state.Data.Quorum.Votes = 2;
        state.Data.Quorum.ExpectedVotes = 3;
        state.Data.Quorum.Needed = 2;
        Assert.Equal(0, TwoNodeDelay.For(state, "node1"));
    }

    [Theory]
    [InlineData("node1", "node1")]
    [InlineData("node2", "node2")]
    [InlineData("node2 node2 node1", "node2")]
    [InlineData("node2 node1", "node1")]
    public void After_a_split_the_primary_of_more_volumes_survives(string primaries, string survivor)
    {
        var cluster = Start(WithVolumes(primaries.Split(' ')), nodes: 2, isTwoNode: true);
        cluster.Ring.Reconfigure(node => (int)node.Id);
        cluster.RunFor(20_000);

        var left = Assert.Single(cluster.Nodes, node => node.IsPowered);
        Assert.Equal(survivor, left.Name);
        Assert.True(left.Agents.IsPromoted($"v{Array.IndexOf(primaries.Split(' '), survivor)}"), cluster.Tail());
    }

    [Theory]
    [InlineData(1, 0)]
    [InlineData(2, TwoNodeDelay.DelayMs)]
    public void Only_the_loss_of_a_volumes_primary_costs_the_delay(int lost, int delayMs)
    {
        var cluster = Start(WithVolumes("node2"), nodes: 2, isTwoNode: true);

        Assert.InRange(TimeToFence(cluster, cluster[lost]), delayMs, delayMs + 1000);
    }

    [Fact]
    public void A_configured_delay_also_replaces_the_preference_for_a_volumes_primary()
    {
        const string Place = "<nvpair id=\"fence-l\"";
        var configuration = WithVolumes("node2")
            .Replace(Place, $"<nvpair id='wait' name='pcmk_delay_base' value='0'/>{Place}", StringComparison.Ordinal);
        var cluster = Start(configuration, nodes: 2, isTwoNode: true);

        Assert.InRange(TimeToFence(cluster, cluster[2]), 0, 1000);
    }

    private static string WithVolumes(params string[] primaries)
    {
        var clones = primaries.Select((_, index) => $"""
            <clone id="v{index}-clone"><meta_attributes id="v{index}-m"><nvpair id="v{index}-p" name="promotable" value="true"/>
            </meta_attributes><primitive id="v{index}" class="ocf" provider="mainstay" type="Volume"/></clone>
            """);
        var places = primaries.Select(
            (node, index) => $"<rsc_location id='v{index}-on' rsc='v{index}-clone' role='Promoted' node='{node}' score='100'/>");
        var sections = $"{string.Concat(clones)}</resources><constraints>{string.Concat(places)}</constraints>";
        return Configurations.Standard(2).Replace("</resources><constraints/>", sections, StringComparison.Ordinal);
    }

    private static SimCluster Start(string configuration, int nodes, bool isTwoNode)
    {
        var cluster = new SimCluster(nodes, configuration) { IsTwoNode = isTwoNode };
        cluster.Nodes.ForEach(node => node.RestartsAfterFencing = false);
        cluster.StartAll();
        cluster.RunUntilIdle();
        return cluster;
    }

    private static long TimeToFence(SimCluster cluster, SimNode victim)
    {
        var lost = cluster.Now;
        victim.PowerOff();
        cluster.RunUntil(() => cluster.Devices.Running > 0, "the device is called");
        return cluster.Now - lost;
    }
}
