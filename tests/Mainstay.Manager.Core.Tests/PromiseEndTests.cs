using Mainstay.Simulator.Manager;
using static Mainstay.Manager.Core.Tests.KnownFaults.Scenes;

namespace Mainstay.Manager.Core.Tests;

/// <summary>
/// A promise never outlives the means of keeping it. These are the ways of docs/internals/self-fencing.md in which a member's
/// manager ends, or its watchdog changes, while <c>db</c> runs on node1.
/// </summary>
public sealed class PromiseEndTests
{
    private const int TakeoverMs = 120_000;

    [Theory]
    [InlineData("cluster", 2)]
    [InlineData("cluster", 3)]
    [InlineData("node", 3)]
    [InlineData("resource", 3)]
    [InlineData("unmanaged", 2)]
    public void A_node_that_stops_in_maintenance_is_not_taken_for_reset(string scope, int nodes)
    {
        var cluster = StartInMaintenance(nodes, scope);
        StopCluster(cluster, cluster[1]);
        Assert.Equal("withdrawn", WatchdogOf(cluster[2], "node1"));

        SetMaintenance(cluster, cluster[2], scope, isOn: false);

        AssertLeftRunning(cluster, judge: cluster[2]);
        var trouble = Assert.Single(cluster[2].Core.GetStatus().FencingTroubles);
        Assert.Contains("'mainstay cluster start node1'", trouble.Reason, StringComparison.Ordinal);
        Assert.Contains("'mainstay stonith confirm node1'", trouble.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void A_start_of_the_stopped_node_ends_the_wait_and_renews_its_promise()
    {
        var cluster = StopAndEndMaintenance();

        StartCluster(cluster[1]);
        cluster.RunFor(20_000);

        Assert.Equal("armed", WatchdogOf(cluster[2], "node1"));
        Assert.DoesNotContain("stop db", cluster[1].Agents.History);
        cluster[1].PowerOff();
        cluster.RunUntil(() => cluster[2].Agents.IsActive("db"), "node2 has taken over", TakeoverMs);
    }

    [Fact]
    public void The_waiting_node_does_not_count_on_the_old_promise_after_its_own_stop()
    {
        var cluster = StopAndEndMaintenance();
        StopCluster(cluster, cluster[2]);

        StartCluster(cluster[2]);

        AssertLeftRunning(cluster, judge: cluster[2]);
    }

    [Fact]
    public void The_waiting_node_can_stop_too()
    {
        var cluster = StopAndEndMaintenance();

        StopCluster(cluster, cluster[2]);

        Assert.Equal(0, cluster[2].ExitCode);
        cluster.AssertRunsOn("db", "node1");
    }

    [Fact]
    public void A_confirmation_ends_the_wait()
    {
        var cluster = StopAndEndMaintenance();

        cluster[1].PowerOff();
        cluster.Ask(cluster[2], id => new ConfirmFenced(id, "node1", Force: true, "test"));
        cluster.RunFor(5000);

        cluster.AssertRunsOn("db", "node2");
    }

    [Fact]
    public void A_node_whose_stop_is_blocked_is_reset_before_its_service_moves()
    {
        var cluster = StartWithWatchdogs(ServiceOn("node1"), nodes: 3);
        cluster.SetDefault(cluster[2], "op_defaults", "on-fail", "block");
        cluster[1].Agents.FailAlways["db_stop"] = 1;
        cluster.SetProperty(cluster[1], "shutdown-escalation", "10s");
        cluster[1].RestartsAfterFencing = false;

        cluster.StopManager(cluster[1]);
        cluster.RunFor(TakeoverMs);

        Assert.Equal(1, cluster[1].Watchdog.Device.Resets);
        Assert.True(cluster.Violations.Count == 0, cluster.Tail());
    }

    [Theory]
    [InlineData(2, 0)]
    [InlineData(2, 3000)]
    [InlineData(3, 0)]
    [InlineData(3, 3000)]
    [InlineData(5, 3000)]
    public void All_nodes_can_stop_in_maintenance_although_the_active_one_is_last(int nodes, int pauseMs)
    {
        var cluster = StartInMaintenance(nodes);
        var others = cluster.Nodes[1..];
        foreach (var node in others.Append(cluster[1]))
        {
            Assert.Null(node.Core.GetStatus().StopObstacle);
            node.Request(id => new ShutDown(id));
            cluster.RunFor(pauseMs);
        }

        cluster.RunUntil(() => cluster.Nodes.TrueForAll(node => node.ExitCode == 0), "all managers have ended", 3000);
        cluster.Nodes.ForEach(node => node.StopRing());
        others.ForEach(StartCluster);
        cluster.RunFor(15_000);
        SetMaintenance(cluster, cluster[2], "cluster", isOn: false);

        AssertLeftRunning(cluster, judge: cluster[2]);
    }

    [Fact]
    public void A_node_that_has_met_nobody_since_its_withdrawal_can_stop_again()
    {
        var cluster = StartInMaintenance(nodes: 2);
        StopCluster(cluster, cluster[2]);
        StopCluster(cluster, cluster[1]);
        StartCluster(cluster[1]);
        cluster.RunFor(20_000);
        Assert.Equal("armed", WatchdogOf(cluster[1], "node1"));

        Assert.Null(cluster[1].Core.GetStatus().StopObstacle);
        StopCluster(cluster, cluster[1]);

        Assert.False(cluster[1].Watchdog.Device.IsCounting);
    }

    [Theory]
    [InlineData("the absent node returns")]
    [InlineData("the maintenance ends")]
    public void A_stop_waits_while_an_absent_node_counts_on_the_watchdog(string wayOut)
    {
        var cluster = StartInMaintenance(nodes: 2);
        cluster[2].PowerOff();
        cluster.RunFor(TakeoverMs);
        Assert.Equal("watchdog-holds-stop", cluster[1].Core.GetStatus().StopObstacle?.Code);

        cluster[1].Request(id => new ShutDown(id));
        cluster.RunFor(TakeoverMs);
        Assert.True(cluster[1] is { IsRunning: true, Watchdog.Device.IsCounting: true }, cluster.Tail());

        if (wayOut == "the absent node returns") cluster[2].PowerOn();
        else SetMaintenance(cluster, cluster[1], "cluster", isOn: false);
        cluster.RunUntil(() => cluster[1].ExitCode == 0, "the manager has ended");
        cluster.RunFor(30_000);

        AssertNeverReset(cluster[1]);
        Assert.Equal(wayOut == "the absent node returns", cluster[1].Agents.IsActive("db"));
    }

    [Fact]
    public void Lowered_votes_do_not_end_the_promise_that_a_lost_site_has_stored()
    {
        var cluster = StartWithWatchdogs(ServiceOn("node1"), nodes: 2);
        cluster[2].PowerOff();
        cluster.Ring.LoweredVotes = 1;
        cluster.CutOffArbiter(cluster[1]);
        cluster.RunFor(TakeoverMs);
        SetMaintenance(cluster, cluster[1], "cluster", isOn: true);
        Assert.Equal("watchdog-holds-stop", cluster[1].Core.GetStatus().StopObstacle?.Code);

        cluster[1].Request(id => new ShutDown(id));
        cluster.RunFor(TakeoverMs);

        Assert.True(cluster[1] is { IsRunning: true, Watchdog.Device.IsCounting: true }, cluster.Tail());
        cluster.AssertRunsOn("db", "node1");
    }

    [Fact]
    public void A_node_does_not_count_as_empty_while_a_service_in_maintenance_is_not_probed()
    {
        var plans = new ServicePlans();
        plans.AddSingle("db");
        plans.Locate("db", "node1", "10", discovery: "never");
        var cluster = StartWithWatchdogs(plans, nodes: 3);
        SetMaintenance(cluster, cluster[2], "resource", isOn: true);
        cluster.Refresh(cluster[2], "db");
        cluster.RunFor(10_000);

        cluster.Isolate(cluster[1]);
        cluster.RunFor(TakeoverMs);
        SetMaintenance(cluster, cluster[2], "resource", isOn: false);

        AssertAtMostOne(cluster.WatchCopies("db", 30_000));
        Assert.Single(cluster.Where("db"));
    }

    [Fact]
    public void An_ordinary_stop_needs_no_absent_node_and_keeps_the_promise()
    {
        var cluster = StartWithWatchdogs(ServiceOn("node1"), nodes: 2);
        StopCluster(cluster, cluster[2]);
        Assert.Equal("closed", WatchdogOf(cluster[1], "node2"));
        Assert.Null(cluster[1].Core.GetStatus().StopObstacle);
        StopCluster(cluster, cluster[1]);

        StartCluster(cluster[2]);

        cluster.RunUntil(() => cluster[2].Agents.IsActive("db"), "node2 runs the service alone", TakeoverMs);
        AssertNeverReset(cluster[1]);
    }

    [Theory]
    [InlineData("shutdown-escalation")]
    [InlineData("kill")]
    [InlineData("ring first")]
    [InlineData("cut off")]
    public void An_end_without_a_withdrawal_leaves_the_watchdog_armed(string way)
    {
        var cluster = StartInMaintenance(nodes: 2);
        var active = cluster[1];
        active.RestartsAfterFencing = false;
        cluster.SetProperty(active, "shutdown-escalation", "30s");
        if (way == "shutdown-escalation") cluster[2].PowerOff();
        if (way == "ring first") active.StopRing();
        if (way == "cut off") CutOff(cluster, active);
        cluster.RunFor(1000);

        if (way == "kill") active.KillManager();
        else active.Request(id => new ShutDown(id));

        cluster.RunUntil(() => active.Watchdog.Device.Resets == 1, "the watchdog has fired", 60_000);
    }

    [Fact]
    public void A_refresh_just_before_the_permit_does_not_hide_the_services()
    {
        for (var delayMs = 0; delayMs < 8; delayMs++)
        {
            var cluster = StartInMaintenance(nodes: 2);
            cluster[1].Request(id => new ShutDown(id));
            cluster.RunFor(delayMs);
            cluster[2].Request(id => new CleanUp(id, "db", "node1", null, null, IsRefresh: true));
            cluster.RunUntil(() => cluster[1].ExitCode == 0, "the manager has ended");

            Assert.Equal("withdrawn", WatchdogOf(cluster[2], "node1"));
        }
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void One_node_may_be_of_the_previous_release(int older)
    {
        var cluster = StartInMaintenance(nodes: 2);
        cluster[older].OwnProtocol = HelloCommand.OutsiderProtocol;
        cluster.RestartManager(cluster[older]);
        cluster.RunFor(10_000);
        StopCluster(cluster, cluster[1]);

        SetMaintenance(cluster, cluster[2], "cluster", isOn: false);

        AssertLeftRunning(cluster, judge: cluster[2]);
    }

    [Fact]
    public void The_withdrawal_outlasts_a_reboot_of_the_other_node()
    {
        var cluster = StopAndEndMaintenance();

        cluster[2].PowerOff();
        cluster[2].PowerOn();

        AssertLeftRunning(cluster, judge: cluster[2]);
    }

    [Fact]
    public void The_vote_of_a_node_without_a_manager_does_not_confirm_an_old_promise()
    {
        var cluster = StartWithWatchdogs(ServiceOn("node1"), nodes: 3);
        cluster[3].PowerOff();
        cluster.RunFor(40_000);
        SetMaintenance(cluster, cluster[2], "cluster", isOn: true);
        cluster.StopManager(cluster[1]);
        cluster[2].PowerOff();

        cluster[3].PowerOn();
        cluster.RunFor(TakeoverMs);

        cluster.AssertRunsOn("db", "node1");
    }

    [Fact]
    public void A_wait_that_has_begun_fails_when_a_returning_node_brings_the_withdrawal()
    {
        var cluster = StartWithWatchdogs(ServiceOn("node1"), nodes: 3);
        cluster[3].PowerOff();
        cluster.RunFor(40_000);
        SetMaintenance(cluster, cluster[2], "cluster", isOn: true);
        cluster.StopManager(cluster[1]);
        cluster[2].PowerOff();
        cluster[3].PowerOn();
        cluster.RunUntil(() => cluster[3].Core.State?.HasOperationAgainst("node1") == true, "the wait has begun", 60_000);

        cluster[2].PowerOn();
        cluster.RunFor(5000);
        SetMaintenance(cluster, cluster[2], "cluster", isOn: false);

        AssertLeftRunning(cluster, judge: cluster[3]);
    }

    [Theory]
    [InlineData("slower")]
    [InlineData("busy")]
    [InlineData("gone")]
    public void A_node_starts_nothing_while_an_absent_node_counts_on_a_better_watchdog(string change)
    {
        var cluster = RebootWithWorseWatchdog(change, isAlone: true);
        Assert.Empty(cluster.Where("db"));
        Assert.Equal(0, cluster[1].Watchdog.Device.Resets);

        cluster[1].HangManager();
        CutOff(cluster, cluster[1]);
        cluster[2].PowerOn();
        cluster.RunFor(TakeoverMs);

        cluster.AssertRunsOn("db", "node2");
    }

    [Fact]
    public void The_refused_start_names_the_absent_node()
    {
        var cluster = RebootWithWorseWatchdog("slower", isAlone: true);

        Assert.Contains("absent nodes expect: node2", cluster[1].Core.GetCib().ToXml(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("the watchdog is restored")]
    [InlineData("the absent node returns")]
    public void The_refusal_ends_without_a_cleanup(string wayOut)
    {
        var isRestored = wayOut == "the watchdog is restored";
        var cluster = RebootWithWorseWatchdog(isRestored ? "busy" : "slower", isAlone: true);

        if (isRestored) cluster[1].Watchdog.Device.IsBusy = false;
        else cluster[2].PowerOn();
        cluster.RunFor(TakeoverMs);

        cluster.AssertRunsOn("db", "node1");
        Assert.DoesNotContain("fail-count-db", cluster[1].Core.GetCib().ToXml(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_refusal_that_has_ended_does_not_come_back_with_a_rejoin()
    {
        var cluster = RebootWithWorseWatchdog("slower", isAlone: true);
        cluster[2].PowerOn();
        cluster.RunFor(TakeoverMs);

        cluster[1].StopRing();
        cluster.RunFor(200);
        cluster[1].StartRing();
        cluster.RunFor(TakeoverMs);

        Assert.Equal(0, cluster[1].Watchdog.Device.Resets);
        Assert.DoesNotContain("absent nodes expect", cluster[1].Core.GetCib().ToXml(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_worse_watchdog_delays_no_start_in_a_complete_cluster() =>
        RebootWithWorseWatchdog("slower", isAlone: false).AssertRunsOn("db", "node1");

    [Fact]
    public void A_node_that_is_to_be_fenced_before_its_watchdog_is_armed_resets_and_runs_services_again()
    {
        var cluster = StartWithWatchdogs(ServiceOn("node3"), nodes: 3);
        var host = cluster[3];

        // The node boots without quorum, so its watchdog is not armed when a failed stop makes it order its own fencing.
        host.PowerOff();
        cluster.Isolate(host);
        host.Agents.FailOnce["db_monitor"] = 1;
        host.Agents.FailOnce["db_stop"] = 1;
        host.PowerOn();
        cluster.RunFor(60_000);
        Assert.Empty(host.Agents.FailOnce);
        Assert.Equal(3, host.Boot);

        cluster.Reunite();
        cluster.RunFor(30_000);

        cluster.AssertRunsOn("db", "node3");
    }

    private static SimCluster RebootWithWorseWatchdog(string change, bool isAlone)
    {
        var cluster = StartWithWatchdogs(ServiceOn("node1"), nodes: 2);
        var device = cluster[1].Watchdog.Device;
        if (isAlone) cluster[2].PowerOff();
        cluster.RunFor(1000);
        cluster[1].PowerOff();
        if (change == "slower") device.TimeoutMs = 120_000;
        if (change == "busy") device.IsBusy = true;
        if (change == "gone") device.Driver = SimDriver.Null;
        cluster[1].PowerOn();
        cluster.RunFor(TakeoverMs);
        return cluster;
    }

    private static SimCluster StartInMaintenance(int nodes, string scope = "cluster")
    {
        var cluster = StartWithWatchdogs(ServiceOn("node1"), nodes);
        SetMaintenance(cluster, cluster[2], scope, isOn: true);
        return cluster;
    }

    private static SimCluster StopAndEndMaintenance()
    {
        var cluster = StartInMaintenance(nodes: 2);
        StopCluster(cluster, cluster[1]);
        SetMaintenance(cluster, cluster[2], "cluster", isOn: false);
        cluster.RunFor(10_000);
        return cluster;
    }

    private static void StopCluster(SimCluster cluster, SimNode node)
    {
        cluster.StopManager(node);
        node.StopRing();
        cluster.RunFor(1000);
    }

    private static void StartCluster(SimNode node)
    {
        node.StartRing();
        node.StartManager();
    }

    private static void CutOff(SimCluster cluster, SimNode node)
    {
        cluster.Isolate(node);
        cluster.CutOffArbiter(node);
    }

    private static void AssertLeftRunning(SimCluster cluster, SimNode judge)
    {
        cluster.RunFor(TakeoverMs);
        cluster.AssertRunsOn("db", "node1");
        AssertNeverReset(cluster[1]);
        Assert.DoesNotContain(judge.Core.GetFencingHistory(), entry => entry is { Target: "node1", State: "success" });
        Assert.True(cluster.Violations.Count == 0, cluster.Tail());
    }

    private static string? WatchdogOf(SimNode judge, string node) => (string?)judge.Core.GetCib().Status!.Elements("node_state")
        .Single(entry => (string?)entry.Attribute("uname") == node).Attribute("watchdog");

    private static void SetMeta(SimCluster cluster, SimNode via, string resource, string name, string value) => cluster.Modify(
        via, "resources", $"<primitive id='{resource}'><meta_attributes id='own'>{Pair(name, value)}</meta_attributes></primitive>");

    private static void SetMaintenance(SimCluster cluster, SimNode via, string scope, bool isOn)
    {
        var value = isOn ? "true" : "false";
        var ofNode = $"<node id='1'><instance_attributes id='own'>{Pair("maintenance", value)}</instance_attributes></node>";
        if (scope == "cluster") cluster.SetProperty(via, "maintenance-mode", value);
        if (scope == "node") cluster.Modify(via, "nodes", ofNode);
        if (scope == "resource") SetMeta(cluster, via, "db", "maintenance", value);
        if (scope == "unmanaged") SetMeta(cluster, via, "db", "is-managed", isOn ? "false" : "true");
    }
}
