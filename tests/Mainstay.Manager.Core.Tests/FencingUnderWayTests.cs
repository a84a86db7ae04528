using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Hosts that are back, or still there, while a device works on them.</summary>
public sealed class FencingUnderWayTests
{
    [Theory]
    [InlineData(nameof(ManagerMutation.None), true)]
    [InlineData(nameof(ManagerMutation.FencingUnderWayIgnored), false)]
    public void A_host_that_is_back_before_the_device_has_answered_runs_nothing(string rule, bool isHeld)
    {
        var cluster = Start(Enum.Parse<ManagerMutation>(rule), isUnfencing: false);
        var victim = LoseAndAwaitReturn(cluster);
        victim.Agents.History.Clear();
        cluster.RunFor(10_000);

        Assert.Equal("pending", victim.Core.GetFencingHistory()[0].State);
        Assert.Equal(isHeld, victim.Agents.History.Count == 0);
        Assert.Equal(isHeld, !Breaks(cluster, "ACT-3"));
        cluster.RunUntilIdle();
        Assert.Single(cluster.Where("db"));
        Assert.Equal(1, Count(cluster, "DEVICE fence reboot"));
    }

    [Fact]
    public void A_host_that_is_lost_twice_before_the_device_answers_is_not_hit_by_a_queued_request()
    {
        var cluster = Start(ManagerMutation.None, isUnfencing: false);
        cluster.Devices.BootMs = (10_000, 10_000);
        cluster.Nodes.ForEach(node => node.FencingReplyMs = 30_000);
        var victim = cluster.Nodes.Single(node => node.Agents.IsActive("db"));
        victim.PowerOff();
        cluster.RunFor(12_000);
        Assert.True(victim.IsRunning);

        // The host is lost and comes back once more before the device has answered, as with a pill of sbd.
        victim.PowerOff();
        cluster.At(10_000, victim.PowerOn);
        cluster.RunFor(300_000);

        Assert.Equal(1, Count(cluster, "DEVICE fence reboot"));
        Assert.Single(cluster.Where("db"));
        Assert.Empty(cluster.Violations);
    }

    [Theory]
    [InlineData(4000, 0)] // It joins during the delay.
    [InlineData(5010, 2)] // It joins just after the device was called.
    public void A_host_that_boots_faster_than_the_fencing_delay_is_not_fenced_without_end(int backAfterMs, int fencings)
    {
        var plans = new ServicePlans();
        plans.AddDevice(2, isUnfencing: false);
        plans.AddSingle("db");
        var cluster = new SimCluster(2, plans.ToXml(2)) { IsTwoNode = true };
        cluster.StartAll();
        cluster.RunUntilIdle();

        // By default, node2 waits 5 s before it fences node1.
        var victim = cluster.Nodes[0];
        cluster.Devices.BootMs = (4000, 4000);
        victim.PowerOff();
        cluster.At(backAfterMs, victim.PowerOn);
        cluster.RunFor(120_000);

        Assert.Equal(fencings, Count(cluster, "DEVICE fence reboot node1"));
        Assert.Single(cluster.Where("db"));
        Assert.True(cluster.IsIdle(), cluster.Tail());
    }

    [Fact]
    public void A_failed_unfencing_is_not_tried_on_another_node_after_a_fencing()
    {
        var cluster = Start(ManagerMutation.None, isUnfencing: true, agent: "fence_fabric");
        var victim = cluster.Nodes[2];
        cluster.Log.Clear();
        cluster.Devices.Mood = DeviceMood.Hangs;
        victim.KillManager();
        victim.StartManager();
        cluster.RunFor(2000);

        // The unfencing still hangs on the first node when the victim is lost.
        cluster.Devices.Mood = DeviceMood.Works;
        victim.PowerOff();
        cluster.RunFor(300_000);

        Assert.Equal(1, Count(cluster, $"DEVICE fence reboot {victim.Name}: Works"));
        Assert.Equal(1, Count(cluster, $"DEVICE fence on {victim.Name}: Hangs"));
        Assert.Equal(0, Count(cluster, $"DEVICE fence on {victim.Name}: Works"));
    }

    [Fact]
    public void A_queued_unfencing_is_dropped_once_its_node_has_to_be_fenced()
    {
        var cluster = Start(ManagerMutation.None, isUnfencing: true, agent: "fence_fabric");
        var victim = cluster.Nodes[2];
        cluster.Log.Clear();
        cluster.Devices.Mood = DeviceMood.Hangs;

        // The first node's device hangs in the unfencing of the second node, so the victim's unfencing waits behind it.
        foreach (var node in cluster.Nodes.Skip(1))
        {
            node.KillManager();
            node.StartManager();
            cluster.RunFor(2000);
        }

        Assert.Equal(2, cluster[1].Core.State!.Data.Fencing.Values.Count(operation => operation.Running?.NodeId == 1));
        cluster.Devices.Mood = DeviceMood.Works;
        victim.PowerOff();
        cluster.RunFor(300_000);

        Assert.Equal(1, Count(cluster, $"DEVICE fence reboot {victim.Name}: Works"));
        Assert.Equal(0, Count(cluster, $"DEVICE fence on {victim.Name}"));
    }

    [Fact]
    public void A_host_is_not_unfenced_before_its_fencing_has_ended()
    {
        var cluster = Start(ManagerMutation.None, isUnfencing: true);
        var victim = LoseAndAwaitReturn(cluster);
        cluster.Devices.Mood = DeviceMood.Works;
        cluster.RunFor(10_000);
        Assert.Equal(1, Count(cluster, $"DEVICE fence on {victim.Name}"));

        cluster.RunUntilIdle();
        Assert.Equal(2, Count(cluster, $"DEVICE fence on {victim.Name}"));
        Assert.Empty(cluster.Violations);
    }

    [Fact]
    public void An_unfencing_that_waited_for_a_fencing_does_not_undo_it()
    {
        var cluster = Start(ManagerMutation.None, isUnfencing: true, agent: "fence_fabric");
        var victim = cluster.Nodes[2];
        cluster.Nodes.ForEach(node => node.FencingReplyMs = 10_000);
        cluster.Log.Clear();
        victim.StopRing();
        cluster.RunFor(1000);
        victim.StartRing();
        cluster.RunFor(1000);

        // The node is back before the device has answered. A changed device makes the next plan unfence all nodes.
        var hosts = """<nvpair id="fence-l" name="pcmk_host_list" value="node3,node2,node1"/>""";
        var change = new CibChange { Operation = "modify", Scope = "resources", Xml = hosts };
        cluster.Nodes[0].Request(id => new ChangeCib(id, change, IsDryRun: false));
        cluster.RunFor(60_000);

        Assert.Equal(1, Count(cluster, $"DEVICE fence reboot {victim.Name}"));
        Assert.Equal(1, Count(cluster, "DEVICE fence on node1"));
        Assert.Equal(0, Count(cluster, $"DEVICE fence on {victim.Name}"));
    }

    [Fact]
    public void Nothing_moves_to_a_member_that_an_administrator_is_fencing()
    {
        var cluster = Start(ManagerMutation.None, isUnfencing: false);
        var owner = cluster.Nodes.Single(node => node.Agents.IsActive("db"));
        var others = cluster.Nodes.FindAll(node => node != owner);
        var target = others[0];
        cluster.Devices.Mood = DeviceMood.Hangs;
        owner.Request(id => new FenceNode(id, target.Name, "reboot", 20_000, ToleranceMs: 0, DelayMs: 0, "test"));
        cluster.RunFor(1000);
        target.Agents.History.Clear();
        foreach (var node in (SimNode[])[others[1], owner])
        {
            var standby = new AttributeChange { Name = "standby", Node = node.Name, Value = "true" };
            owner.Request(id => new SetAttribute(id, standby, DampeningMs: null));
        }

        cluster.RunFor(15_000);
        Assert.Empty(target.Agents.History);

        // The fencing fails, so the node is as good as any other again.
        cluster.RunUntil(() => target.Agents.IsActive("db"), "db runs on the node", limitMs: 120_000);
        Assert.Empty(cluster.Violations);
    }

    [Fact]
    public void A_host_that_is_back_is_not_shot_again_when_the_device_reports_a_failure()
    {
        var cluster = Start(ManagerMutation.None, isUnfencing: false);
        cluster.Devices.Mood = DeviceMood.DeniesSuccess;
        cluster.Nodes.ForEach(node => node.FencingReplyMs = 10_000);
        cluster.Nodes.Single(node => node.Agents.IsActive("db")).PowerOff();
        cluster.RunFor(60_000);

        Assert.Equal(1, Count(cluster, "DEVICE fence reboot"));
        Assert.Single(cluster.Where("db"));
        Assert.Empty(cluster.Violations);
    }

    [Theory]
    [InlineData(nameof(ManagerMutation.None), 1)]
    [InlineData(nameof(ManagerMutation.UnfencedBeforeJoining), 2)]
    public void A_host_whose_manager_starts_after_its_ring_is_unfenced_once(string rule, int times)
    {
        var cluster = Start(Enum.Parse<ManagerMutation>(rule), isUnfencing: true);
        var victim = cluster.Nodes.Single(node => node.Agents.IsActive("db"));
        victim.RestartsAfterFencing = false;
        victim.PowerOff();
        cluster.RunFor(10_000);
        cluster.Log.Clear();
        victim.PowerOn(managerStartMs: 2000);
        cluster.RunFor(10_000);

        Assert.InRange(Count(cluster, $"DEVICE fence on {victim.Name}"), times, times == 1 ? 1 : int.MaxValue);
        Assert.Equal(times > 1, Breaks(cluster, "UNF-1"));
        Assert.True(cluster.IsIdle(), cluster.Tail());
    }

    [Theory]
    [InlineData(nameof(ManagerMutation.FencingUnderWayIgnored), "ACT-3")]
    [InlineData(nameof(ManagerMutation.UnfencedBeforeJoining), "UNF-1")]
    public void A_campaign_finds_the_old_rule(string rule, string found)
    {
        Assert.Contains(Enumerable.Range(1, 20), seed => Run((ulong)seed, Enum.Parse<ManagerMutation>(rule))
            .Any(violation => violation.StartsWith(found, StringComparison.Ordinal)));

        static IReadOnlyList<string> Run(ulong seed, ManagerMutation mutation)
        {
            var scenario = ManagerScenario.Draw(seed, ManagerProfile.Storm, nodes: 3, TimeSpan.FromMinutes(2)) with
            {
                Services = "SU",
                Faults = [ManagerFault.PowerLoss, ManagerFault.Device],
                FaultPeriodMs = 10_000,
                CalmMs = 10_000,
                Mutation = mutation,
            };
            return ManagerSimulation.Run(seed, scenario, trace: null, isLogging: false).Violations;
        }
    }

    private static SimCluster Start(ManagerMutation mutation, bool isUnfencing, string agent = "fence_sim")
    {
        var plans = new ServicePlans();
        plans.AddDevice(3, isUnfencing);
        plans.AddSingle("db");
        var configuration = plans.ToXml(3).Replace("fence_sim", agent, StringComparison.Ordinal);
        var cluster = new SimCluster(3, configuration) { Mutation = mutation };
        cluster.StartAll();
        cluster.RunUntilIdle();

        // The first unfencing has switched the hosts on, which takes effect after their boot time.
        cluster.RunFor(1000);
        return cluster;
    }

    private static SimNode LoseAndAwaitReturn(SimCluster cluster)
    {
        var victim = cluster.Nodes.Single(node => node.Agents.IsActive("db"));
        cluster.Devices.Mood = DeviceMood.AnswersLate;
        victim.PowerOff();
        cluster.RunUntil(() => victim.IsRunning && victim.Core.Mode == ReplicaMode.Member, "the host is back");
        return victim;
    }

    private static int Count(SimCluster cluster, string what) =>
        cluster.Log.Count(line => line.Contains(what, StringComparison.Ordinal));

    private static bool Breaks(SimCluster cluster, string rule) =>
        cluster.Violations.Exists(violation => violation.StartsWith(rule, StringComparison.Ordinal));
}
