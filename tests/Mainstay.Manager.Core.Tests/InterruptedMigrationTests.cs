using Mainstay.Simulator.Manager;
using Mainstay.Testing;

namespace Mainstay.Manager.Core.Tests;

/// <summary>A live migration from node3 to node2, of which one end is lost or forgets.</summary>
public sealed class InterruptedMigrationTests
{
    private readonly SimCluster _cluster;

    public InterruptedMigrationTests()
    {
        var plans = new ServicePlans();
        plans.AddMigratable("vm", 3);
        plans.AddDevice(3, isUnfencing: false);
        _cluster = new SimCluster(3, plans.ToXml(3));
        _cluster.StartAll();
        _cluster.RunFor(30_000);
    }

    public static MatrixTheoryData<string, int, int> Losses { get; } =
        new(["power", "manager", "ring", "restart", "refresh"], [2, 3], [500, 1900, 2500, 4500, 6500]);

    [Theory]
    [MemberData(nameof(Losses))]
    public void Whatever_is_lost_and_when_the_service_ends_up_on_one_node(string loss, int node, int afterMs)
    {
        _cluster.Nodes.ForEach(each => (each.Agents.DurationMs, each.RestartsAfterFencing) = (2000, false));
        Standby("node3");
        _cluster.RunFor(afterMs);
        Lose(loss, _cluster[node]);

        // The next start is on neither end, so that a copy left on one of them shows.
        _cluster.RunFor(100);
        Standby("node2");
        for (var step = 0; step < 1200; step++)
        {
            _cluster.RunFor(100);
            Assert.InRange(_cluster.Where("vm").Count, 0, 1);
        }

        Assert.Single(_cluster.Where("vm"));
        Assert.Empty(_cluster.Violations);
    }

    [Theory]
    [InlineData("restart", 2)]
    [InlineData("refresh", 2)]
    [InlineData("restart", 3)]
    [InlineData("refresh", 3)]
    public void A_migration_that_is_over_stays_so_when_one_end_forgets_it(string loss, int node)
    {
        Standby("node3");
        _cluster.RunFor(30_000);
        Lose(loss, _cluster[node]);
        _cluster.RunFor(30_000);

        Assert.Single(_cluster.Where("vm"));
        Assert.Single(_cluster.Nodes.SelectMany(each => each.Agents.History), call => call == "start vm");
    }

    [Theory]
    [InlineData(500)]
    [InlineData(1900)]
    [InlineData(2500)]
    [InlineData(4500)]
    public void A_refresh_restarts_no_service_whose_source_is_wanted_again(int afterMs)
    {
        _cluster.Nodes.ForEach(each => each.Agents.DurationMs = 2000);
        Standby("node3");
        _cluster.RunFor(afterMs);

        _cluster[1].Request(id => new CleanUp(id, Resource: null, Node: null, null, null, IsRefresh: true));
        Standby("node3", "false");
        _cluster.RunFor(60_000);

        Assert.Single(_cluster.Where("vm"));
        Assert.Empty(_cluster.Violations);
        Assert.True(_cluster.Nodes.SelectMany(each => each.Agents.History).Count(call => call == "start vm") == 1, _cluster.Tail());
    }

    [Theory]
    [InlineData(3313ul, 4)]
    [InlineData(6112ul, 23)]
    [Suite(Suite.Long)]
    public void A_migration_is_not_mistaken_for_an_earlier_one_of_the_same_second(ulong seed, int minutes)
    {
        var scenario = ManagerScenario.Draw(seed, ManagerProfile.Failover, nodes: 0, TimeSpan.FromMinutes(minutes));
        Assert.Empty(ManagerSimulation.Run(seed, scenario, trace: null, isLogging: false).Violations);
    }

    [Theory]
    [InlineData(1323ul, 300)]
    [InlineData(1374ul, 1300)]
    [InlineData(1617ul, 300)]
    public void Dense_storms_around_one_migratable_service_break_no_rule(ulong seed, int periodMs)
    {
        var scenario = ManagerScenario.Draw(seed, ManagerProfile.Storm, nodes: 3, TimeSpan.Zero);
        scenario = scenario with { Services = "M", FaultPeriodMs = periodMs, FailureTimeoutSeconds = 0 };
        Assert.Empty(ManagerSimulation.Run(seed, scenario, trace: null, isLogging: false).Violations);
    }

    /// <summary>The target hangs during the migration, and joins after every manager that knew of it has lost its state.</summary>
    [Fact]
    public void A_storm_that_erases_every_record_of_a_migration_starts_no_second_copy()
    {
        const ulong Seed = 9200033;
        var scenario = ManagerScenario.Draw(Seed, ManagerProfile.Storm, nodes: 0, TimeSpan.FromSeconds(600));
        Assert.Empty(ManagerSimulation.Run(Seed, scenario, trace: null, isLogging: false).Violations);
    }

    [Theory]
    [InlineData(1, 2, 3)]
    [InlineData(2, 3, 1)]
    [InlineData(3, 1, 2)]
    public void A_service_that_arrived_without_a_record_is_found_before_any_start(int first, int second, int third)
    {
        _cluster[3].Agents.DurationMs = 2000;
        Standby("node3");
        _cluster.RunFor(500);
        _cluster.Nodes.ForEach(node => node.StopRing());
        _cluster.RunFor(3000);
        Assert.Equal(["node2"], _cluster.Where("vm"));

        Lose("restart", _cluster[3]);
        _cluster[first].StartRing();
        _cluster.RunFor(5000);

        // A target that comes back alone finds the service, and waits for its peers.
        Assert.True(_cluster[2].Agents.IsActive("vm"));
        _cluster[second].StartRing();
        _cluster[third].StartRing();
        _cluster.RunFor(60_000);

        Assert.Empty(_cluster.Violations);
        Assert.Single(_cluster.Where("vm"));
        Assert.Equal(1, _cluster.Nodes.SelectMany(each => each.Agents.History).Count(call => call == "start vm"));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(15_000)]
    public void A_target_is_fenced_again_if_the_service_arrives_between_its_boot_and_its_manager(int fencingReplyMs)
    {
        _cluster.Nodes.ForEach(node => node.FencingReplyMs = fencingReplyMs);
        _cluster.Devices.ManagerStartMs = 600_000;
        _cluster[3].Agents.DurationMs = 12_000;
        Standby("node3");
        _cluster.RunFor(500);
        _cluster[3].Agents.DurationMs = 100;
        _cluster[2].PowerOff();
        _cluster.RunUntil(() => _cluster[2].Agents.IsActive("vm"), "the arrival", 20_000);
        _cluster.RunFor(90_000);

        Assert.Equal(["node1"], _cluster.Where("vm"));
        Assert.Empty(_cluster.Violations);
        Assert.Equal(2, _cluster[1].Core.GetFencingHistory().Count);
    }

    private void Lose(string loss, SimNode node)
    {
        if (loss == "power") node.PowerOff();
        if (loss == "ring") node.StopRing();
        if (loss is "manager" or "restart") node.KillManager();
        if (loss == "refresh") _cluster[1].Request(id => new CleanUp(id, "vm", node.Name, null, null, IsRefresh: true));
        if (loss != "restart") return;
        _cluster.RunFor(200);
        node.StartManager();
    }

    private void Standby(string node, string value = "true")
    {
        var change = new AttributeChange { Name = "standby", Node = node, Value = value };
        _cluster[1].Request(id => new SetAttribute(id, change, DampeningMs: null));
    }
}
