using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;
using Mainstay.Simulator.Manager.Checkers;
using Mainstay.Testing;

namespace Mainstay.Manager.Core.Tests;

/// <summary>
/// The simulation notices every fault that managers once had: with the old rule put back the checkers report it, or nothing is recovered;
/// without it the same scenario is sound.
/// </summary>
public sealed class ManagerMutationTests
{
    [Theory]
    [InlineData(nameof(ManagerMutation.None), "")]
    [InlineData(nameof(ManagerMutation.AgentsNotAdopted), "RES-1: db is started on")]
    public void A_start_that_outlives_its_manager_makes_no_second_copy(string rule, string found)
    {
        var mutation = Enum.Parse<ManagerMutation>(rule);
        var cluster = Start(mutation);
        var node = NodeOf(cluster, "db");
        node.Agents.Crash("db");
        cluster.RunUntil(() => node.Agents.History.Contains("stop db"), "what is left of db is stopped");
        node.Agents.DurationMs = 15_000;
        cluster.RunUntil(() => node.Agents.Find("db")?.Life == ServiceLife.Half, "db starts again");
        node.Agents.DurationMs = 20;
        node.KillManager();
        node.StartManager();
        cluster.RunUntil(() => node.Core.Mode == ReplicaMode.Member, "the new manager is a member");
        Change(cluster, "standby", "true", node);
        cluster.RunFor(60_000);

        AssertFound(cluster, found);
    }

    [Theory]
    [InlineData(nameof(ManagerMutation.None), "")]
    [InlineData(nameof(ManagerMutation.PendingForgotten), "ACT-2: start of db")]
    public void What_is_under_way_is_not_begun_again_because_of_something_else(string rule, string found)
    {
        var mutation = Enum.Parse<ManagerMutation>(rule);
        var cluster = Start(mutation);
        var node = NodeOf(cluster, "db");
        node.Agents.DurationMs = 8000;
        node.Agents.Crash("db");
        cluster.RunUntil(() => node.Agents.Find("db")?.Life == ServiceLife.Half, "db starts again");
        for (var change = 0; change < 3; change++)
        {
            Change(cluster, "colour", $"{change}", node);
            cluster.RunFor(500);
        }

        cluster.RunFor(20_000);
        AssertFound(cluster, found);
    }

    [Theory]
    [InlineData(nameof(ManagerMutation.None), true)]
    [InlineData(nameof(ManagerMutation.FailedPlanIsEmpty), false)]
    public void A_scheduler_that_fails_is_asked_again(string rule, bool isRecovered)
    {
        var mutation = Enum.Parse<ManagerMutation>(rule);
        var planner = new TroubledPlanner(new RealPlanner(), mutation);
        var cluster = Start(mutation, planner);
        planner.FailNext(1);
        NodeOf(cluster, "db").Agents.Crash("db");

        Assert.Equal(isRecovered, cluster.TryRunUntil(() => cluster.Where("db").Count > 0, 60_000));
    }

    [Theory]
    [InlineData(nameof(ManagerMutation.None), true)]
    [InlineData(nameof(ManagerMutation.FencingGivesUp), false)]
    public void Fencing_never_gives_up(string rule, bool isRecovered)
    {
        var mutation = Enum.Parse<ManagerMutation>(rule);
        var cluster = Start(mutation);
        var node = NodeOf(cluster, "db");
        node.RestartsAfterFencing = false;
        cluster.Devices.Mood = DeviceMood.Fails;
        node.PowerOff();
        cluster.RunFor(60_000);
        cluster.Devices.Mood = DeviceMood.Works;

        Assert.Equal(isRecovered, cluster.TryRunUntil(() => cluster.Where("db").Count > 0, 120_000));
    }

    [Theory]
    [InlineData(nameof(ManagerMutation.None), true)]
    [InlineData(nameof(ManagerMutation.NobodyIsAbsent), false)]
    public void A_coordinator_that_hangs_is_replaced(string rule, bool isRecovered)
    {
        var mutation = Enum.Parse<ManagerMutation>(rule);
        var cluster = Start(mutation);
        var coordinator = cluster.Nodes.Single(node => node.Name == cluster[1].Core.GetStatus().Coordinator);
        var service = cluster.Nodes.Where(node => node != coordinator).SelectMany(node => node.Agents.Services)
            .First(service => service.Life == ServiceLife.Up && service.Id != "fence");
        coordinator.HangManager(3_600_000);
        service.Node.Agents.Crash(service.Id);

        Assert.Equal(isRecovered, cluster.TryRunUntil(() => cluster.Where(service.Id).Count > 0, 60_000));
    }

    [Theory]
    [InlineData(nameof(ManagerMutation.None), true)]
    [InlineData(nameof(ManagerMutation.UnfencingForgotten), false)]
    public void A_node_is_let_in_once(string rule, bool isOnce)
    {
        var mutation = Enum.Parse<ManagerMutation>(rule);
        var plans = new ServicePlans();
        plans.AddDevice(3, isUnfencing: true);
        plans.AddSingle("db");
        var cluster = new SimCluster(3, plans.ToXml(3), planner: new TroubledPlanner(new RealPlanner(), mutation)) { Mutation = mutation };
        cluster.StartAll();
        cluster.RunFor(30_000);

        Assert.Equal(isOnce, cluster.Log.Count(line => line.Contains("DEVICE fence on", StringComparison.Ordinal)) == cluster.Nodes.Count);
    }

    [Theory]
    [InlineData(nameof(ManagerMutation.None), "")]
    [InlineData(nameof(ManagerMutation.MigrationsGivenUp), "MIG-1: vm is stopped")]
    public void A_live_migration_goes_on_whatever_else_changes(string rule, string found)
    {
        var mutation = Enum.Parse<ManagerMutation>(rule);
        var plans = new ServicePlans();
        plans.AddDevice(3, isUnfencing: false);
        plans.AddMigratable("vm", 3);
        var cluster = Start(mutation, plans);
        cluster.Add(new MigrationChecker());
        var node = NodeOf(cluster, "vm");
        cluster.Nodes.ForEach(each => each.Agents.DurationMs = 4000);
        Change(cluster, "standby", "true", node);
        cluster.RunUntil(() => node.Agents.IsBusy, "the migration begins");

        // Neither another service nor the least preferred node is a reason to give the migration up.
        cluster.Disturb("web");
        cluster.Disturb("node1");
        for (var change = 0; change < 3; change++)
        {
            cluster.RunFor(500);
            Change(cluster, "colour", $"{change}", node);
        }

        cluster.RunFor(30_000);
        AssertFound(cluster, found);
    }

    [Theory]
    [InlineData(nameof(ManagerMutation.None), "")]
    [InlineData(nameof(ManagerMutation.PendingForgotten), "ACT-2: notify of db")]
    public void Notifications_under_way_are_not_sent_again(string rule, string found)
    {
        var mutation = Enum.Parse<ManagerMutation>(rule);
        var plans = new ServicePlans();
        plans.AddDevice(3, isUnfencing: false);
        plans.AddPromotable("db", notifies: true, address: null);
        var cluster = Start(mutation, plans);
        cluster.Nodes.ForEach(each => each.Agents.DurationMs = 2000);
        Configure(cluster, "resources", "<clone id=\"db-clone\"><meta_attributes id=\"off\"><nvpair id=\"off-r\" name=\"target-role\" value=\"Stopped\"/></meta_attributes></clone>");
        for (var change = 0; change < 3; change++)
        {
            cluster.RunFor(500);
            Configure(cluster, "rsc_defaults", $"<meta_attributes id=\"d\"><nvpair id=\"d-f\" name=\"failure-timeout\" value=\"{change + 1}h\"/></meta_attributes>");
        }

        cluster.RunFor(30_000);
        AssertFound(cluster, found);
        if (found.Length == 0) Assert.Empty(cluster.Where("db"));
    }

    [Theory]
    [InlineData(nameof(ManagerMutation.None), true)]
    [InlineData(nameof(ManagerMutation.NodesKnownById), false)]
    public void Nodes_are_known_by_name_whatever_ids_a_configuration_has(string rule, bool isRunning)
    {
        var mutation = Enum.Parse<ManagerMutation>(rule);
        var plans = new ServicePlans();
        plans.AddDevice(3, isUnfencing: false);
        plans.AddSingle("db");
        var xml = plans.ToXml(3).Replace("<node id=\"", "<node id=\"1684300", StringComparison.Ordinal);
        var cluster = new SimCluster(3, xml, planner: new TroubledPlanner(new RealPlanner(), mutation)) { Mutation = mutation };
        cluster.StartAll();
        cluster.RunFor(60_000);

        var isFencing = cluster.Log.Exists(line => line.Contains("DEVICE fence reboot", StringComparison.Ordinal));
        Assert.True(isRunning == (cluster.Where("db").Count == 1 && !isFencing), cluster.Tail());
    }

    [Theory]
    [InlineData(nameof(ManagerMutation.None), true)]
    [InlineData(nameof(ManagerMutation.NoLeaveWithoutQuorum), false)]
    public void A_lone_node_may_shut_down(string rule, bool isDown)
    {
        var mutation = Enum.Parse<ManagerMutation>(rule);
        var cluster = new SimCluster(3, Configurations.Standard(3)) { Mutation = mutation };
        cluster[1].PowerOn();
        cluster.RunFor(5000);
        _ = cluster[1].Request(id => new ShutDown(id));

        Assert.Equal(isDown, cluster.TryRunUntil(() => cluster[1].ExitCode == 0, 60_000));
    }

    [Theory]
    [InlineData(nameof(ManagerMutation.None), true)]
    [InlineData(nameof(ManagerMutation.TransientUtilizationIgnored), false)]
    public void What_a_node_can_carry_may_be_said_until_its_next_start(string rule, bool isRunning)
    {
        var mutation = Enum.Parse<ManagerMutation>(rule);
        var plans = new ServicePlans { Options = { ["placement-strategy"] = "utilization" } };
        plans.AddDevice(3, isUnfencing: false);
        plans.AddSingle("db");
        const string Needs = "<utilization id=\"u\"><nvpair id=\"u-c\" name=\"cpu\" value=\"2\"/></utilization>";
        var xml = plans.ToXml(3).Replace("<operations>", Needs + "<operations>", StringComparison.Ordinal);
        var cluster = new SimCluster(3, xml, planner: new TroubledPlanner(new RealPlanner(), mutation)) { Mutation = mutation };
        cluster.StartAll();
        cluster.RunUntilIdle();
        Assert.Empty(cluster.Where("db"));
        var capacity = new AttributeChange { Name = "cpu", Node = "node2", Value = "4", IsUtilization = true };
        _ = cluster[1].Request(id => new SetAttribute(id, capacity, DampeningMs: null));

        Assert.True(isRunning == cluster.TryRunUntil(() => cluster.Where("db").Count > 0, 60_000), cluster.Tail());
    }

    [Theory]
    [InlineData(nameof(ManagerMutation.None), true)]
    [InlineData(nameof(ManagerMutation.DampenedKeptBack), false)]
    public void A_dampened_attribute_exists_once_it_is_acknowledged(string rule, bool isKnown)
    {
        var cluster = Start(Enum.Parse<ManagerMutation>(rule));
        var request = cluster[1].Request(id => new SetAttribute(id, new AttributeChange { Name = "x", Value = "1" }, DampeningMs: 6000));
        cluster.RunFor(1000);

        Assert.IsType<Accepted>(cluster[1].Answers[request]);
        Assert.All(cluster.Nodes, node => Assert.Equal(isKnown, node.Core.GetAttributes().Any(attribute => attribute.Name == "x")));
    }

    [Theory]
    [InlineData(nameof(ManagerMutation.GuestNodesPlanned), "CR", "REST-1")]
    [InlineData(nameof(ManagerMutation.ImpossibleUnitFailsToStop), "SH", "LIVE-1")]
    [InlineData(nameof(ManagerMutation.SkippedStartSucceeds), "SH", "LIVE-1")]
    [Suite(Suite.Long)]
    public void What_cannot_run_leaves_the_rest_of_the_cluster_in_peace(string rule, string services, string found)
    {
        var scenario = ManagerScenario.Draw(1, ManagerProfile.Failover, nodes: 3, TimeSpan.FromMinutes(2)) with { Services = services };
        if (rule == nameof(ManagerMutation.GuestNodesPlanned)) scenario = scenario with { Protocol = HelloCommand.BatchProtocol };
        var sound = ManagerSimulation.Run(1, scenario, trace: null, isLogging: false);
        var broken = ManagerSimulation.Run(1, scenario with { Mutation = Enum.Parse<ManagerMutation>(rule) }, trace: null, isLogging: false);

        Assert.Empty(sound.Violations);
        Assert.Contains(broken.Violations, violation => violation.StartsWith(found, StringComparison.Ordinal));
    }

    private static SimCluster Start(ManagerMutation mutation, ServicePlans plans)
    {
        var cluster = new SimCluster(3, plans.ToXml(3), planner: new TroubledPlanner(new RealPlanner(), mutation)) { Mutation = mutation };
        foreach (var service in plans.Services.Where(service => service.Kind != ServiceKind.Single)) cluster.Shared.Add(service.Id);
        cluster.StartAll();
        cluster.RunUntilIdle();
        return cluster;
    }

    private static void Configure(SimCluster cluster, string scope, string xml)
    {
        var change = new CibChange { Operation = "modify", Scope = scope, AllowCreate = true, Xml = xml };
        _ = cluster[1].Request(id => new ChangeCib(id, change, IsDryRun: false));
    }

    private static SimCluster Start(ManagerMutation mutation, TroubledPlanner? planner = null)
    {
        var plans = new ServicePlans();
        plans.AddDevice(3, isUnfencing: false);
        plans.AddSingle("db");
        plans.AddSingle("web");
        plans.AddSingle("mail");
        var cluster = new SimCluster(3, plans.ToXml(3), planner: planner ?? new TroubledPlanner(new RealPlanner(), mutation)) { Mutation = mutation };
        cluster.StartAll();
        cluster.RunUntilIdle();
        return cluster;
    }

    private static SimNode NodeOf(SimCluster cluster, string resource) => cluster.Nodes.Single(node => node.Agents.IsActive(resource));

    private static void Change(SimCluster cluster, string name, string value, SimNode node) => cluster.Nodes.First(other => other != node)
        .Request(id => new SetAttribute(id, new AttributeChange { Name = name, Node = node.Name, Value = value }, DampeningMs: null));

    private static void AssertFound(SimCluster cluster, string found)
    {
        var isFound = cluster.Violations.Exists(violation => violation.StartsWith(found, StringComparison.Ordinal));
        Assert.True(isFound == found.Length > 0, cluster.Tail());
    }
}
