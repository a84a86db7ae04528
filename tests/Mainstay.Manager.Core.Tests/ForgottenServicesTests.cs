using Mainstay.Simulator;
using Mainstay.Simulator.Manager;
using Mainstay.Testing;

namespace Mainstay.Manager.Core.Tests;

/// <summary>
/// A node's services run on while the cluster has forgotten them: its manager was restarted, or an administrator
/// refreshed its history. Until the probes have answered, the scheduler takes those services for stopped.
/// </summary>
public sealed class ForgottenServicesTests
{
    private const int SlowAgentMs = 2000;

    public static MatrixTheoryData<string, int> Losses { get; } = new(["restart", "refresh"], [0, 5, 500, 1500, 3000]);

    [Theory]
    [MemberData(nameof(Losses))]
    public void No_copy_is_promoted_before_the_old_promoted_copy_has_been_probed(string loss, int afterMs)
    {
        var plans = new ServicePlans();
        plans.AddDevice(3, isUnfencing: false);
        plans.AddPromotable("db", notifies: false, address: "ip");
        var cluster = new SimCluster(3, plans.ToXml(3));
        cluster.Shared.Add("db");
        cluster.Scores = new PromotionScores(cluster, new Prng(1, stream: 4));
        cluster.Scores.Resources.Add("db");
        cluster.StartAll();
        cluster.RunUntil(() => cluster.Where("ip").Count == 1, "the address is up");
        cluster.RunUntilIdle();
        var primary = cluster.Nodes.Single(node => node.Agents.IsPromoted("db"));
        primary.Agents.DurationMs = SlowAgentMs;

        // In standby the node gets no new copy, whose start would make the promotion wait for the probe anyway.
        SwitchOn(cluster, primary, "standby");
        cluster.RunFor(afterMs);
        Forget(cluster, primary, loss);
        cluster.RunFor(60_000);

        Assert.Empty(cluster.Violations);
        var successor = Assert.Single(cluster.Nodes, node => node.Agents.IsPromoted("db"));
        Assert.NotSame(primary, successor);
    }

    [Theory]
    [InlineData("restart", false)]
    [InlineData("restart", true)]
    [InlineData("refresh", false)]
    public void A_node_shuts_down_only_after_it_has_found_and_stopped_its_services(string loss, bool isUnfencing)
    {
        var cluster = new SimCluster(3, OneService(isUnfencing).ToXml(3));
        var host = StartService(cluster);
        host.Agents.DurationMs = SlowAgentMs;

        // While its unfencing is refused, the node is not probed at all.
        if (isUnfencing) cluster.Devices.Mood = DeviceMood.Fails;
        Forget(cluster, host, loss);
        cluster.RunFor(100);
        host.Request(id => new ShutDown(id));
        cluster.RunUntil(() => !host.IsRunning, "the node has shut down");

        Assert.False(host.Agents.IsActive("web"));
        cluster.Devices.Mood = DeviceMood.Works;
        cluster.RunFor(60_000);
        Assert.Single(cluster.Where("web"));
        Assert.Empty(cluster.Violations);
    }

    [Theory]
    [InlineData("unfencing")]
    [InlineData("Unfencing")]
    public void A_node_that_could_not_be_probed_resets_itself_when_it_is_cut_off(string provides)
    {
        var plans = OneService(isUnfencing: true);
        plans.Options["stonith-watchdog-timeout"] = "-1";
        var cluster = new SimCluster(3, plans.ToXml(3).Replace("unfencing", provides, StringComparison.Ordinal));
        cluster.Nodes.ForEach(node => node.Watchdog.Device.TimeoutMs = 5000);
        var host = StartService(cluster);
        cluster.Devices.Mood = DeviceMood.Fails;
        Forget(cluster, host, "restart");
        cluster.RunFor(60_000);
        Assert.True(host.Agents.IsActive("web"));

        cluster.Ring.Reconfigure(node => node == host ? 1 : 0);
        cluster.RunFor(30_000);

        Assert.False(host.Agents.IsActive("web"));
        cluster.Devices.Mood = DeviceMood.Works;
        cluster.RunFor(120_000);
        Assert.Empty(cluster.Violations);
    }

    [Fact]
    public void Only_a_confirmation_forgets_the_service_that_an_absent_node_has_left_running()
    {
        var cluster = new SimCluster(3, OneService(isUnfencing: false).ToXml(3));
        var host = StartService(cluster);
        var other = cluster.Nodes.First(node => node != host);
        SwitchOn(cluster, host, "maintenance");
        cluster.RunFor(5000);
        host.Request(id => new ShutDown(id));
        cluster.RunUntil(() => !host.IsRunning, "the node has shut down");
        Assert.Contains(cluster.Log, line => line.Contains("are left running", StringComparison.Ordinal));

        Refresh(other, node: null);
        cluster.RunFor(30_000);
        Assert.Equal([host.Name], cluster.Where("web"));

        Refresh(other, host.Name);
        cluster.RunFor(30_000);
        Assert.Equal([host.Name], cluster.Where("web"));

        host.PowerOff();
        other.Request(id => new CleanUp(id, "web", host.Name, Operation: null, IntervalMs: null, IsRefresh: true) { ConfirmsStopped = true });
        cluster.RunFor(30_000);
        Assert.Single(cluster.Where("web"));
    }

    [Fact]
    public void A_node_in_maintenance_shuts_down_only_after_a_running_start_has_been_recorded()
    {
        var cluster = new SimCluster(3, OneService(isUnfencing: false).ToXml(3));
        cluster.Nodes.ForEach(node => node.Agents.DurationMs = SlowAgentMs);
        cluster.StartAll();
        cluster.RunUntil(() => cluster.Nodes.Exists(IsStarting), "the service is starting");
        var host = cluster.Nodes.Single(IsStarting);

        SwitchOn(cluster, host, "maintenance");
        cluster.RunFor(100);
        host.Request(id => new ShutDown(id));
        cluster.RunFor(60_000);

        Assert.False(host.IsRunning);
        Assert.Equal([host.Name], cluster.Where("web"));
    }

    [Fact]
    public void A_probe_that_finds_a_service_changes_the_plan_also_where_failures_are_ignored()
    {
        const string Defaults = """
            <op_defaults><meta_attributes id="ops"><nvpair id="ignore" name="on-fail" value="ignore"/></meta_attributes></op_defaults>
            """;
        var xml = OneService(isUnfencing: true).ToXml(3).Replace("</constraints>", "</constraints>" + Defaults, StringComparison.Ordinal);
        var cluster = new SimCluster(3, xml);
        var host = StartService(cluster);

        // Without unfencing, the probes are first fired by the very plan that shuts the node down.
        cluster.Devices.Mood = DeviceMood.Fails;
        Forget(cluster, host, "restart");
        cluster.RunFor(100);
        host.Request(id => new ShutDown(id));
        cluster.RunFor(60_000);

        Assert.False(host.Agents.IsActive("web"));
        Assert.Empty(cluster.Violations);
    }

    [Fact]
    public void A_node_can_shut_down_while_a_changed_device_fails_to_unfence_it()
    {
        var cluster = new SimCluster(3, OneService(isUnfencing: true).ToXml(3));
        var host = StartService(cluster);
        var idle = cluster.Nodes.Last(node => node != host);
        const string Parameter = """
            <instance_attributes id="fence-p"><nvpair id="key" name="devices" value="wrong"/></instance_attributes>
            """;
        cluster.Devices.Mood = DeviceMood.Fails;
        Modify(cluster, "resources", Parameter);
        cluster.RunFor(30_000);
        Refresh(idle, idle.Name);
        cluster.RunFor(30_000);

        idle.Request(id => new ShutDown(id));
        cluster.RunFor(60_000);

        Assert.Equal(0, idle.ExitCode);
    }

    [Fact]
    public void A_long_start_elsewhere_does_not_delay_the_shutdown_of_a_node_that_has_just_joined()
    {
        var xml = OneService(isUnfencing: false).ToXml(3).Replace(
            "<operations>", """<operations><op id="start" name="start" interval="0" timeout="1h"/>""", StringComparison.Ordinal);
        var cluster = new SimCluster(3, xml);
        cluster.Nodes.ForEach(node => node.Agents.DurationMs = 15_000);
        cluster.StartAll();
        cluster.RunUntil(() => cluster.Nodes.Exists(IsStarting), "the service is starting");
        var host = cluster.Nodes.Single(IsStarting);
        var newcomer = cluster.Nodes.Last(node => node != host);
        newcomer.Agents.DurationMs = 20;

        Forget(cluster, newcomer, "restart");
        cluster.RunFor(100);
        newcomer.Request(id => new ShutDown(id));
        cluster.RunUntil(() => !newcomer.IsRunning, "the node has shut down");

        Assert.True(IsStarting(host));
    }

    [Fact]
    public void A_shutdown_that_a_dying_ring_has_lost_goes_on_after_the_next_join()
    {
        var plans = new ServicePlans();
        plans.AddDevice(1, isUnfencing: false);
        plans.AddSingle("db");
        var cluster = new SimCluster(1, plans.ToXml(1));
        cluster.StartAll();
        cluster.RunUntilIdle();
        var node = cluster.Nodes[0];
        Assert.True(node.Agents.IsActive("db"));

        node.IsRingSilent = true;
        node.Ask(id => new ShutDown(id), _ => { });
        cluster.RunFor(100);
        node.StopRing();
        node.IsRingSilent = false;
        cluster.At(1000, node.StartRing);
        cluster.RunFor(60_000);

        Assert.False(node.IsRunning);
        Assert.False(node.Agents.IsActive("db"));
    }

    [Fact]
    [Suite(Suite.Long)]
    public void The_storm_in_which_a_node_left_with_a_forgotten_service_breaks_no_rule()
    {
        const ulong Seed = 225;
        var scenario = ManagerScenario.Draw(Seed, ManagerProfile.Storm, nodes: 0, TimeSpan.Zero);
        scenario = scenario with { FailureTimeoutSeconds = 0 };
        Assert.Empty(ManagerSimulation.Run(Seed, scenario, trace: null, isLogging: false).Violations);
    }

    private static ServicePlans OneService(bool isUnfencing)
    {
        var plans = new ServicePlans();
        plans.AddDevice(3, isUnfencing);
        plans.AddSingle("web");
        return plans;
    }

    /// <returns>The node that runs the service.</returns>
    private static SimNode StartService(SimCluster cluster)
    {
        cluster.StartAll();
        cluster.RunUntil(() => cluster.Where("web").Count == 1, "the service is up");
        cluster.RunUntilIdle();
        return cluster.Nodes.Single(node => node.Agents.IsActive("web"));
    }

    private static bool IsStarting(SimNode node) => node.Agents.Find("web") is { Life: ServiceLife.Half };

    private static void Forget(SimCluster cluster, SimNode node, string loss)
    {
        if (loss == "refresh")
        {
            Refresh(node, node.Name);
            return;
        }

        node.KillManager();
        cluster.RunFor(200);
        node.StartManager();
    }

    private static void Refresh(SimNode asked, string? node) =>
        asked.Request(id => new CleanUp(id, Resource: null, node, Operation: null, IntervalMs: null, IsRefresh: true));

    private static void SwitchOn(SimCluster cluster, SimNode node, string attribute)
    {
        var xml = $"""
            <node id="{node.Id}"><instance_attributes id="switches">
            <nvpair id="switch" name="{attribute}" value="on"/></instance_attributes></node>
            """;
        Modify(cluster, "nodes", xml);
    }

    private static void Modify(SimCluster cluster, string scope, string xml)
    {
        var change = new CibChange { Operation = "modify", Scope = scope, AllowCreate = true, Xml = xml };
        cluster[1].Request(id => new ChangeCib(id, change, IsDryRun: false));
    }
}
