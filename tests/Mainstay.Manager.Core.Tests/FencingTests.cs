using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Fencing that fails, comes late, is asked for twice, or lets nodes in.</summary>
public sealed class FencingTests
{
    private const string Fabric =
        "<primitive id=\"fabric\" class=\"stonith\" type=\"fence_fabric\"><meta_attributes id=\"fabric-m\">"
        + "<nvpair id=\"fabric-p\" name=\"provides\" value=\"unfencing\"/></meta_attributes>"
        + "<instance_attributes id=\"fabric-i\"><nvpair id=\"fabric-key\" name=\"key\" value=\"1\"/></instance_attributes></primitive>";

    private static SimCluster Start(string? configuration = null, int nodes = 3, bool isTwoNode = false)
    {
        var cluster = new SimCluster(nodes, configuration ?? Configurations.Standard(nodes), seed: 1, new RealPlanner())
        {
            IsTwoNode = isTwoNode,
        };
        cluster.StartAll();
        cluster.RunUntilIdle();
        return cluster;
    }

    private static SimNode Lose(SimCluster cluster, bool isFencingBroken)
    {
        var victim = cluster.Nodes.Single(node => node.Agents.IsActive("db"));
        victim.RestartsAfterFencing = false;
        cluster.Nodes.ForEach(node => node.IsFencingBroken = isFencingBroken);
        victim.PowerOff();
        return victim;
    }

    private static List<long> Times(SimCluster cluster, string what) =>
        [.. cluster.Log.Where(line => line.Contains(what, StringComparison.Ordinal)).Select(line => long.Parse(line.AsSpan(0, 7)))];

    private static void AssertSound(SimCluster cluster)
    {
        cluster.CheckReplicas();
        Assert.True(cluster.Violations.Count == 0, cluster.Tail());
    }

    private static ChangeCib Modify(long id, string scope, string xml) =>
        new(id, new CibChange { Operation = "modify", Scope = scope, Xml = xml }, IsDryRun: false);

    [Fact]
    public void The_history_is_forgotten_on_all_nodes_for_one_target_or_for_all()
    {
        var cluster = Start();
        foreach (var target in (string[])["node2", "node3"])
        {
            cluster[1].Request(id => new FenceNode(id, target, "reboot", 60_000, 0, 0, "test"));
            cluster.RunFor(10_000);
        }

        cluster.RunUntilIdle();
        var request = cluster[3].Request(id => new ForgetFencing(id, "NODE2"));
        cluster.RunFor(1000);
        Assert.IsType<Accepted>(cluster[3].Answers[request]);
        Assert.All(cluster.Nodes, node => Assert.Equal("node3", Assert.Single(node.Core.GetFencingHistory()).Target));

        cluster[2].Request(id => new ForgetFencing(id, Target: null));
        cluster.RunFor(1000);
        Assert.All(cluster.Nodes, node => Assert.Empty(node.Core.GetFencingHistory()));
        AssertSound(cluster);
    }

    [Fact]
    public void A_device_that_fails_is_tried_for_ever_after_pauses_of_at_most_a_minute()
    {
        var cluster = Start();
        var victim = Lose(cluster, isFencingBroken: true);
        cluster.RunFor(900_000);

        // Every member's device refuses once per attempt of the cluster.
        var times = Times(cluster, $"REFUSED fence reboot {victim.Name}").Where((_, index) => index % 2 == 0).ToList();
        var pauses = times.Zip(times.Skip(1), (earlier, later) => later - earlier).ToList();
        Assert.All(pauses.Take(9), pause => Assert.True(pause < 500, $"{pause} ms between the first attempts"));
        int[] expected = [1, 2, 4, 8, 16, 32, 60, 60, 60];
        Assert.Equal(expected, pauses.Skip(9).Take(expected.Length).Select(pause => (int)(pause / 1000)));

        cluster.Nodes.ForEach(node => node.IsFencingBroken = false);
        cluster.RunUntil(() => cluster.Where("db").Count == 1, "db runs elsewhere", limitMs: 61_000);
        cluster.RunUntilIdle();
        Assert.All(cluster.Nodes.Where(node => node.IsRunning), node => Assert.Empty(node.Core.GetStatus().FencingTroubles));
        AssertSound(cluster);
    }

    [Fact]
    public void Every_node_tells_why_fencing_fails_and_when_it_is_tried_again()
    {
        var cluster = Start();
        var victim = Lose(cluster, isFencingBroken: true);
        cluster.RunFor(20_000);
        foreach (var node in cluster.Nodes.Where(node => node.IsRunning))
        {
            var trouble = Assert.Single(node.Core.GetStatus().FencingTroubles);
            Assert.Equal((victim.Name, "reboot", "login denied"), (trouble.Target, trouble.Action, trouble.Reason));
            Assert.True(trouble.Failures > 10, $"{trouble.Failures} failures");
            Assert.InRange(trouble.NextTry ?? 0, cluster.Time.EpochSeconds, cluster.Time.EpochSeconds + 60);
        }
    }

    [Theory]
    [InlineData("device")]
    [InlineData("cleanup")]
    [InlineData("quorum")]
    [InlineData("success elsewhere")]
    public void What_fencing_depends_on_ends_the_pause_when_it_changes(string change)
    {
        var cluster = Start(nodes: 4, configuration: Configurations.Standard(4));
        var victim = Lose(cluster, isFencingBroken: true);
        cluster.RunFor(300_000);
        cluster.Nodes.ForEach(node => node.IsFencingBroken = false);
        var other = cluster.Nodes.Last(node => node.IsRunning);
        var asked = cluster.Nodes.First(node => node.IsRunning);
        Assert.Empty(cluster.Where("db"));
        switch (change)
        {
            case "device":
                asked.Request(id => Modify(id, "resources", "<nvpair id=\"fence-l\" value=\"node1,node2,node3,node4,node5\"/>"));
                break;
            case "cleanup":
                asked.Request(id => new CleanUp(id, Resource: null, Node: null, Operation: null, IntervalMs: null, IsRefresh: false));
                break;
            case "quorum":
                other.KillManager();
                other.StartManager();
                break;
            default:
                asked.Request(id => new FenceNode(id, other.Name, "reboot", 60_000, ToleranceMs: 0, DelayMs: 0, "test"));
                break;
        }

        cluster.RunUntil(() => cluster.Where("db").Count == 1, "db runs elsewhere", limitMs: 900);
        Assert.Single(Times(cluster, $"DEVICE fence reboot {victim.Name}"));
        AssertSound(cluster);
    }

    [Fact]
    public void Without_a_device_for_the_node_the_cluster_asks_again_and_again_but_not_all_the_time()
    {
        var cluster = Start(Configurations.Standard(3).Replace("node1,node2,node3", "nobody", StringComparison.Ordinal));
        Lose(cluster, isFencingBroken: false);
        cluster.RunFor(600_000);
        Assert.InRange(Times(cluster, "node3 Fencing: Requesting fencing").Count + Times(cluster, "node2 Fencing: Requesting fencing").Count, 12, 40);
        var coordinator = cluster.Nodes.First(node => node.IsRunning);
        coordinator.Request(id => Modify(id, "resources", "<nvpair id=\"fence-l\" value=\"node1,node2,node3\"/>"));
        cluster.RunUntil(() => cluster.Where("db").Count == 1, "db runs elsewhere", limitMs: 900);
        AssertSound(cluster);
    }

    [Fact]
    public void Unfencing_lets_each_node_in_once_before_anything_starts_there()
    {
        var cluster = Start(Configurations.Standard(3).Replace("<group", Fabric + "<group", StringComparison.Ordinal));
        Assert.Single(cluster.Where("db"));
        foreach (var node in cluster.Nodes)
        {
            var unfenced = Assert.Single(Times(cluster, $"DEVICE fabric on {node.Name}"));
            var attributes = cluster[1].Core.GetAttributes().Where(attribute => attribute.Node == node.Name).ToDictionary(item => item.Name);
            Assert.Equal(cluster.Time.EpochSeconds, long.Parse(attributes["#node-unfenced"].Value), tolerance: 10);
            Assert.StartsWith("fabric:fence_fabric:", attributes["#digests-all"].Value, StringComparison.Ordinal);
            Assert.Contains("#digests-secure", attributes.Keys);
            var started = cluster.Log.Find(line => line.Contains($"{node.Name} Resource: Requesting local execution of start", StringComparison.Ordinal));
            if (started is not null) Assert.True(long.Parse(started.AsSpan(0, 7)) >= unfenced, started);
        }

        // Later events repeat nothing; a new definition of the device does.
        cluster[2].Request(id => new SetAttribute(id, new AttributeChange { Name = "x", Value = "1" }, DampeningMs: null));
        cluster.RunFor(1000);
        cluster.RunUntilIdle();
        Assert.Equal(3, Times(cluster, "DEVICE fabric on").Count);
        cluster[2].Request(id => Modify(id, "resources", "<nvpair id=\"fabric-key\" value=\"2\"/>"));
        cluster.RunFor(1000);
        cluster.RunUntilIdle();
        Assert.Equal(6, Times(cluster, "DEVICE fabric on").Count);
        AssertSound(cluster);
    }

    [Fact]
    public void A_success_that_is_told_after_the_node_has_joined_again_changes_nothing_there()
    {
        var cluster = Start();
        cluster.Nodes.ForEach(node => node.FencingReplyMs = 5000);
        var victim = cluster.Nodes.Single(node => node.Agents.IsActive("db"));
        cluster.Ring.Reconfigure(node => node == victim ? 1 : 0);
        cluster.RunUntil(() => !victim.IsPowered, "the node is switched off");
        cluster.Ring.Reconfigure(_ => 0);
        cluster.RunUntil(() => victim.IsRunning && victim.Core.Mode == ReplicaMode.Member, "the node is back");
        var started = cluster.Now;
        cluster.RunUntil(() => cluster.Log.Exists(line => line.Contains("by node", StringComparison.Ordinal)), "the device has answered");
        Assert.True(cluster.Now - started > 1000, "the answer came later than the node");
        cluster.RunFor(5000);
        Assert.True(victim.IsRunning, cluster.Tail());
        Assert.Single(Times(cluster, "DEVICE fence"));
        Assert.Single(cluster.Where("db"));
        AssertSound(cluster);
    }

    [Fact]
    public void A_node_that_somebody_switches_off_is_not_rebooted_on_top()
    {
        var cluster = Start();
        cluster.Nodes.ForEach(node => node.FencingReplyMs = 2000);
        var victim = cluster.Nodes.Single(node => node.Agents.IsActive("db"));
        var other = cluster.Nodes.First(node => node != victim);
        var asked = other.Request(id => new FenceNode(id, victim.Name, "off", 60_000, ToleranceMs: 0, DelayMs: 0, "test"));
        cluster.RunUntil(() => cluster.Where("db").Count == 1 && other.Answers.ContainsKey(asked), "db runs elsewhere");
        cluster.RunUntilIdle();
        Assert.Single(Times(cluster, "DEVICE fence"));
        Assert.False(victim.IsPowered);
        AssertSound(cluster);
    }

    [Fact]
    public void Of_two_nodes_that_shoot_at_each_other_the_one_with_the_services_wins()
    {
        var delay = "<nvpair id=\"o-delay\" name=\"priority-fencing-delay\" value=\"5s\"/>";
        var configuration = Configurations.Standard(2, delay).Replace(
            "<operations><op id=\"db-m\"",
            "<meta_attributes id=\"db-p\"><nvpair id=\"db-pp\" name=\"priority\" value=\"10\"/></meta_attributes><operations><op id=\"db-m\"",
            StringComparison.Ordinal);
        var cluster = Start(configuration, nodes: 2, isTwoNode: true);
        var owner = cluster.Nodes.Single(node => node.Agents.IsActive("db"));
        var other = cluster.Nodes.Single(node => node != owner);
        other.RestartsAfterFencing = false;
        cluster.Ring.Reconfigure(node => (int)node.Id);
        cluster.RunFor(20_000);
        Assert.True(owner.IsRunning, cluster.Tail());
        Assert.False(other.IsPowered, cluster.Tail());
        Assert.Equal([owner.Name], cluster.Where("db"));
        Assert.Single(Times(cluster, "DEVICE fence"));
        AssertSound(cluster);
    }
}
