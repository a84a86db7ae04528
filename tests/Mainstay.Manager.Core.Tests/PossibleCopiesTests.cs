using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Scheduler;
using Mainstay.Simulator.Interruptions;
using Mainstay.Simulator.Manager;
using Mainstay.Simulator.Manager.Checkers;
using static Mainstay.Manager.Core.Tests.KnownFaults.Scenes;

namespace Mainstay.Manager.Core.Tests;

/// <summary>The cluster remembers where a service may run, whatever happens to the histories.</summary>
public sealed class PossibleCopiesTests
{
    [Theory]
    [InlineData("refresh")]
    [InlineData("cleanup")]
    [InlineData("restart of the manager")]
    public void A_service_on_a_node_that_is_never_probed_is_not_forgotten(string cause)
    {
        var cluster = StartWithDevice(NeverProbedOnNode2(), nodes: 3);
        StickAndPreferNode1(cluster);
        if (cause == "cleanup") cluster[2].Agents.FailMonitor("db");
        cluster.RunFor(30_000);
        cluster.AssertRunsOn("db", "node2");

        if (cause == "refresh") cluster.Refresh(cluster[1], "db");
        if (cause == "cleanup") cluster.CleanUp(cluster[1], "db");
        if (cause == "restart of the manager") cluster.RestartManager(cluster[2]);
        cluster.WatchCopies("db", 60_000);

        cluster.AssertRunsOn("db", "node2");
        Assert.Empty(cluster.Violations);
    }

    [Fact]
    public void Without_fencing_the_service_of_a_node_that_is_still_on_the_ring_is_not_started_again()
    {
        var plans = ServiceOn("node1");
        plans.Options["stonith-enabled"] = "false";
        var cluster = Start(new SimCluster(3, plans.ToXml(3)));
        cluster.AssertRunsOn("db", "node1");

        cluster[1].KillManager();
        var copies = cluster.WatchCopies("db", 60_000);

        AssertAtMostOne(copies);
    }

    [Fact]
    public void Without_fencing_the_service_of_a_remote_node_that_has_left_in_maintenance_is_not_started_again()
    {
        var setup = new RemoteSetup { Remotes = 1, Singles = 1 };
        var plans = setup.Compose(3);
        plans.Options["stonith-enabled"] = "false";
        var cluster = StartWithRemotes(setup, plans);
        cluster.SetProperty(cluster[1], "maintenance-mode", "true");
        cluster.RunFor(5000);
        cluster.Remotes[0].StopDaemon();
        cluster.RunFor(5000);

        cluster.SetProperty(cluster[1], "maintenance-mode", "false");
        cluster.WatchCopies("svc1", 180_000);

        cluster.AssertRunsOn("svc1", "remote1");
        Assert.Contains(AwaitedCopies(cluster[1]), copy => copy is { Resource.Id: "svc1", Node.Name: "remote1" });
    }

    [Fact]
    public void A_stale_entry_does_not_keep_two_found_copies_running()
    {
        var cluster = StartByHandBesideStaleEntry(2, 3);

        AssertAtMostOne(cluster.Where("db"));
    }

    [Fact]
    public void A_service_is_not_stopped_for_a_move_whose_start_a_stale_entry_would_refuse()
    {
        var cluster = StartByHandBesideStaleEntry(2);

        cluster.Prefer(cluster[2], "db", "node3", score: 500);
        cluster.RunFor(30_000);
        cluster.AssertRunsOn("db", "node2");
        Assert.Contains(cluster[2].Core.GetStatus().Waits, wait => wait.Reason.Code == "wait-absent-copy");

        Confirm(cluster, "node1");
        cluster.RunFor(5000);
        cluster.AssertRunsOn("db", "node3");
    }

    [Fact]
    public void The_dependents_of_a_service_that_may_run_under_its_old_name_stay_up()
    {
        var plans = new ServicePlans();
        plans.AddGroup("site", "ip", "db", "web");
        var cluster = StartWithDevice(plans, nodes: 3);
        var host = cluster.Nodes.Single(node => node.Agents.IsActive("db"));
        cluster.SetDefault(host, "rsc_defaults", "resource-stickiness", "100");
        cluster.SetProperty(host, "maintenance-mode", "true");
        var resources = host.Core.GetCib().Root.Descendants("resources").Single().ToString();
        var renamed = resources.Replace("id=\"db\"", "id=\"shop\"", StringComparison.Ordinal);
        cluster.Change(host, new CibChange { Operation = "replace", Scope = "resources", Xml = renamed });
        cluster.Refresh(host, resource: null);
        cluster.RunFor(5000);

        cluster.SetProperty(host, "maintenance-mode", "false");
        cluster.RunFor(30_000);

        cluster.AssertRunsOn("web", host.Name);
        Assert.Empty(cluster.Where("shop"));
        Assert.Equal("db", Assert.Single(AwaitedCopies(host)).Mark.OldName);
    }

    [Fact]
    public void A_machine_that_was_moved_by_hand_keeps_the_entries_of_its_guest()
    {
        var setup = new RemoteSetup { Remotes = 0, Guests = 1, Singles = 1 };
        var cluster = StartWithRemotes(setup, setup.Compose(3));
        var guest = cluster.Remotes[0];
        var state = cluster[1].Core.State!;
        var missed = new OperationRecord { Operation = "monitor", ExitCode = 7, CallId = 1000, Key = $"{guest.Machine}_monitor_0" };
        var probe = new ResultCommand { NodeId = guest.Carrier!.Id, ResourceId = guest.Machine!, Class = "ocf", Record = missed };

        state.Apply(guest.Carrier.Id, probe, []);

        Assert.Empty(state.Copies.OfPrimitive(guest.Machine!));
        Assert.Single(state.Copies.OfPrimitive("svc1"));
    }

    [Theory]
    [InlineData("cluster")]
    [InlineData("node")]
    [InlineData("node until its reboot")]
    [InlineData("resource")]
    public void A_service_that_was_moved_by_hand_is_not_started_again(string scope)
    {
        var cluster = StartWithDevice(ServiceOn("node1"), nodes: 3);
        SetMaintenance("true");
        cluster[1].Agents.Crash("db");
        cluster[2].Agents.Service("db").Life = ServiceLife.Up;

        SetMaintenance("false");

        AssertAtMostOne(cluster.WatchCopies("db", 60_000));
        Assert.Single(cluster.Where("db"));

        void SetMaintenance(string value)
        {
            var pair = Pair("maintenance", value);
            var meta = $"<primitive id='db'><meta_attributes id='own'>{pair}</meta_attributes></primitive>";
            var attribute = $"<node id='1'><instance_attributes id='own'>{pair}</instance_attributes></node>";
            if (scope == "cluster") cluster.SetProperty(cluster[1], "maintenance-mode", value);
            else if (scope == "node") cluster.Modify(cluster[1], "nodes", attribute);
            else if (scope == "resource") cluster.Modify(cluster[1], "resources", meta);
            else cluster.SetAttribute(cluster[1], "maintenance", value);
            cluster.RunFor(1000);
        }
    }

    [Fact]
    public void A_service_is_found_on_a_node_where_it_once_failed_although_its_stop_has_an_on_fail()
    {
        var cluster = StartWithDevice(ServiceOn("node1"), nodes: 3);
        var stop = "<op id='db-stop' name='stop' interval='0' timeout='20s' on-fail='fence'/>";
        cluster.Modify(cluster[1], "resources", $"<primitive id='db'><operations>{stop}</operations></primitive>");
        cluster[1].Agents.Crash("db");
        cluster.RunFor(30_000);
        cluster.Prefer(cluster[1], "db", "node2", score: 5000);
        cluster.RunFor(30_000);
        cluster.AssertRunsOn("db", "node2");

        cluster.SetProperty(cluster[1], "maintenance-mode", "true");
        cluster.RunFor(1000);
        cluster[2].Agents.Crash("db");
        cluster[1].Agents.Service("db").Life = ServiceLife.Up;
        cluster.SetProperty(cluster[1], "maintenance-mode", "false");
        cluster.RunFor(30_000);

        Assert.Single(cluster.Where("db"));
    }

    [Fact]
    public void The_end_of_a_maintenance_does_not_end_a_standby_after_a_failure()
    {
        var cluster = StartWithDevice(ServiceOn("node1"), nodes: 3);
        cluster.Modify(cluster[1], "resources", "<op id='db-m' on-fail='standby'/>");
        cluster.RunFor(1000);
        cluster[1].Agents.Crash("db");
        cluster.RunFor(30_000);
        var host = Assert.Single(cluster.Where("db"));
        Assert.NotEqual("node1", host);

        cluster.SetProperty(cluster[1], "maintenance-mode", "true");
        cluster.SetProperty(cluster[1], "maintenance-mode", "false");
        cluster.RunFor(30_000);

        cluster.AssertRunsOn("db", host);
    }

    [Theory]
    [InlineData("runs", "monitor monitor stop start")]
    [InlineData("has ended", "monitor monitor monitor start")]
    public void A_refresh_does_not_forget_the_old_address(string fate, string calls)
    {
        var cluster = StartWithDevice(ServiceOn("node1"), nodes: 3);
        cluster.Modify(cluster[1], "resources", "<primitive id='db' provider='mainstay' type='Address'/>");
        cluster.RunFor(10_000);
        cluster.SetProperty(cluster[1], "maintenance-mode", "true");
        var parameters = $"<instance_attributes id='new'>{Pair("hard", "2")}</instance_attributes>";
        cluster.Modify(cluster[1], "resources", $"<primitive id='db'>{parameters}</primitive>");
        cluster.RunFor(1000);
        var agents = cluster[1].Agents;
        agents.History.Clear();

        // The probe with the new parameters misses the service.
        if (fate == "runs") agents.FailOnce["db_monitor"] = 7;
        else agents.Crash("db");
        cluster.Refresh(cluster[1], "db");
        cluster.RunFor(1000);
        cluster.SetProperty(cluster[1], "maintenance-mode", "false");
        cluster.RunFor(1000);

        var ofService = agents.History.Where(call => call.EndsWith(" db", StringComparison.Ordinal)).Select(call => call.Split(' ')[0]);
        Assert.StartsWith(calls, string.Join(' ', ofService), StringComparison.Ordinal);
        cluster.AssertRunsOn("db", "node1");
    }

    /// <summary>The simulated agents find a service by its resource's name, so each name is one copy of the same service.</summary>
    [Fact]
    public void A_service_that_is_renamed_on_a_node_in_maintenance_is_not_started_again()
    {
        var plans = new ServicePlans();
        plans.AddSingle("db");
        var cluster = StartWithDevice(plans, nodes: 3);
        var host = cluster.Nodes.Single(node => node.Agents.IsActive("db"));
        var maintenance = $"<instance_attributes id='switches'>{Pair("maintenance", "true")}</instance_attributes>";
        cluster.Modify(host, "nodes", $"<node id='{host.Id}'>{maintenance}</node>");
        cluster.RunFor(5000);
        cluster.AssertRunsOn("db", host.Name);

        var resources = host.Core.GetCib().Root.Descendants("resources").Single().ToString();
        var renamed = resources.Replace("id=\"db\"", "id=\"shop\"", StringComparison.Ordinal);
        cluster.Change(host, new CibChange { Operation = "replace", Scope = "resources", Xml = renamed });
        cluster.RunFor(60_000);

        AssertAtMostOne([.. cluster.Where("db"), .. cluster.Where("shop")]);
    }

    [Fact]
    public void A_resource_that_is_deleted_just_after_a_refresh_is_stopped_on_a_remote_node()
    {
        var setup = new RemoteSetup { Remotes = 1, Singles = 1 };
        var plans = setup.Compose(3);

        // The delay keeps the probes from coming before the deletion.
        plans.Options["transition-delay"] = "2s";
        var cluster = StartWithRemotes(setup, plans);
        cluster.AssertRunsOn("svc1", "remote1");
        cluster.Change(cluster[1], new CibChange { Operation = "delete", Scope = "constraints", Xml = "<rsc_location rsc='svc1'/>" });

        cluster.Refresh(cluster[1], "svc1");
        cluster.Delete(cluster[1], "svc1");
        cluster.RunFor(60_000);

        Assert.Empty(cluster.Where("svc1"));
    }

    [Fact]
    public void A_resource_that_is_deleted_after_its_node_has_missed_another_change_is_stopped()
    {
        var cluster = StartWithDevice(ServiceOn("node1"), nodes: 3);
        cluster.AssertRunsOn("db", "node1");

        cluster[1].KillManager();
        cluster.Change(cluster[2], new CibChange { Operation = "delete", Scope = "constraints", Xml = "<rsc_location rsc='db'/>" });
        cluster.Delete(cluster[2], "db");
        cluster[1].StartManager();
        cluster.RunFor(60_000);

        AssertNeverReset(cluster[1]);
        Assert.Empty(cluster.Where("db"));
    }

    [Theory]
    [InlineData(nameof(ManagerMutation.None), "")]
    [InlineData(nameof(ManagerMutation.CopiesEndWithHistory), "RES-1")]
    [InlineData(nameof(ManagerMutation.CopiesNotEntered), "COPY-1")]
    public void A_manager_that_forgets_copies_is_caught(string mutant, string rule)
    {
        var plans = NeverProbedOnNode2();
        plans.AddDevice(3, isUnfencing: false);
        var cluster = new SimCluster(3, plans.ToXml(3)) { Mutation = Enum.Parse<ManagerMutation>(mutant) };
        cluster.Add(new CoverageChecker());
        Start(cluster);
        StickAndPreferNode1(cluster);

        cluster.Refresh(cluster[1], "db");
        cluster.RunFor(30_000);

        if (rule.Length == 0) Assert.Empty(cluster.Violations);
        else Assert.Contains(cluster.Violations, violation => violation.StartsWith(rule, StringComparison.Ordinal));
    }

    [Fact]
    public void All_managers_restart_and_the_node_brings_its_copy_from_disk()
    {
        var cluster = StartWithDevice(NeverProbedOnNode2(), nodes: 3);
        StickAndPreferNode1(cluster);

        cluster.Nodes.ForEach(node => node.KillManager());
        cluster.Nodes.ForEach(node => node.StartManager());
        cluster.WatchCopies("db", 60_000);

        cluster.AssertRunsOn("db", "node2");
        Assert.DoesNotContain("stop db", cluster[2].Agents.History);
    }

    [Theory]
    [InlineData("remote1")]
    [InlineData("guest1")]
    public void All_managers_restart_and_the_remote_daemon_names_its_copy(string host)
    {
        var setup = new RemoteSetup { Remotes = host == "remote1" ? 1 : 0, Guests = host == "guest1" ? 1 : 0, Singles = 1 };
        var cluster = StartWithRemotes(setup, setup.Compose(3));
        cluster.AssertRunsOn("svc1", host);
        cluster.SetDefault(cluster[1], "rsc_defaults", "resource-stickiness", "1000");
        cluster.Change(cluster[1], new CibChange { Operation = "delete", Scope = "constraints", Xml = "<rsc_location rsc='svc1'/>" });
        cluster.Modify(cluster[1], "constraints", $"<rsc_location id='n' rsc='svc1' node='{host}' score='0' resource-discovery='never'/>");
        cluster.Prefer(cluster[1], "svc1", "node1", score: 50);

        // Without any probe, nothing else delays the start.
        foreach (var member in cluster.Nodes.Select(node => node.Name))
        {
            var location = $"<rsc_location id='{member}' rsc='svc1' node='{member}' score='0' resource-discovery='never'/>";
            cluster.Modify(cluster[1], "constraints", location);
        }

        cluster.Nodes.ForEach(node => node.KillManager());
        cluster.Nodes.ForEach(node => node.StartManager());
        cluster.WatchCopies("svc1", 60_000);

        cluster.AssertRunsOn("svc1", host);
        Assert.Empty(cluster.Violations);
    }

    [Theory]
    [InlineData("leave/guest/device/never/before/unmanage+stop@node2")]
    [InlineData("leave/pair/device/never/around/maintenance@node1+refresh@node1")]
    [InlineData("fence-cut/member/device/never/before/refresh@node2")]
    [InlineData("fence-cut/pair/device/never/order-start.2/maintenance@node2+loss@node2")]
    public void An_interruption_that_once_failed_breaks_no_rule(string name)
    {
        var settings = new EnumerationSettings { Pattern = name };

        var played = Assert.Single(InterruptionSearch.List(settings, TestContext.Current.CancellationToken));

        Assert.Null(CaseRun.Play(played, settings).Violation);
    }

    [Fact]
    public void A_stale_entry_costs_one_probe_and_no_outage()
    {
        var cluster = StartWithDevice(NeverProbedOnNode2(), nodes: 3);
        StickAndPreferNode1(cluster);

        cluster[2].KillManager();
        cluster[2].Agents.Crash("db");
        cluster[2].StartManager();
        cluster.RunFor(10_000);

        cluster.AssertRunsOn("db", "node1");
        Assert.Equal([1u], cluster[1].Core.State!.Copies.OfPrimitive("db").Select(copy => copy.NodeId));
    }

    [Fact]
    public void The_tools_see_the_copy_that_blocks_a_start_until_it_is_confirmed()
    {
        var plans = ServiceOn("node1");
        plans.Options["stonith-enabled"] = "false";
        var cluster = Start(new SimCluster(3, plans.ToXml(3)));
        cluster[1].KillManager();
        cluster.RunFor(30_000);
        var awaited = Assert.Single(AwaitedCopies(cluster[2]));
        Assert.Equal(("db", "node1"), (awaited.Resource.Id, awaited.Node.Name));

        cluster[1].Agents.Crash("db");
        Assert.IsType<Refused>(Confirm(cluster, node: null));
        Assert.IsType<CleanedUp>(Confirm(cluster, "node1"));
        cluster.RunFor(5000);

        Assert.Empty(AwaitedCopies(cluster[2]));
        Assert.Single(cluster.Where("db"));
    }

    [Theory]
    [InlineData("0.4.0", "10", true)]
    [InlineData("0.4.0", "-INFINITY", false)]
    [InlineData("0.5.0", "10", false)]
    [InlineData("0.10.0", "10", false)]
    public void An_upgraded_manager_shows_an_older_coordinator_the_service_that_it_would_not_probe(string other, string score, bool isShown)
    {
        var plans = new ServicePlans();
        plans.AddSingle("db");
        plans.AddSingle("web");
        plans.Locate("db", "node2", score, discovery: "never");
        var xml = plans.ToXml(3).Replace(BootstrapChanges.Version, BootstrapChanges.VersionOf(other), StringComparison.Ordinal);
        var configuration = CibDocument.FromRoot(XElement.Parse(xml));
        PossibleCopy[] running = [new("db", 2), new("web", 2)];

        var identity = new ManagerIdentity(2, "node2", "run", "cluster");
        var probes = MixedClusterCopies.AssumedProbes(running, configuration, identity, seconds: 1);

        Assert.Equal(isShown ? ["db"] : [], probes.Select(probe => probe.ResourceId));
    }

    /// <summary>Without fencing, node1 is stopped during a maintenance, and is switched off with its service.</summary>
    private static SimCluster StartByHandBesideStaleEntry(params uint[] nodes)
    {
        var plans = ServiceOn("node1");
        plans.Options["stonith-enabled"] = "false";
        var cluster = Start(new SimCluster(3, plans.ToXml(3)));
        cluster.SetProperty(cluster[2], "maintenance-mode", "true");
        cluster.StopManager(cluster[1]);

        // A power cut at this very moment could take the leave to shut down with it.
        cluster.RunFor(100);
        cluster[1].PowerOff();
        foreach (var node in cluster.Nodes.Where(node => nodes.Contains(node.Id))) node.Agents.Service("db").Life = ServiceLife.Up;
        cluster.SetDefault(cluster[2], "rsc_defaults", "resource-stickiness", "100");
        cluster.SetProperty(cluster[2], "maintenance-mode", "false");
        cluster.RunFor(10_000);
        return cluster;
    }

    private static ServicePlans NeverProbedOnNode2()
    {
        var plans = new ServicePlans();
        plans.AddSingle("db");
        plans.Locate("db", "node2", "10", discovery: "never");
        return plans;
    }

    /// <summary>A plan that takes the service for stopped now starts it on node1.</summary>
    private static void StickAndPreferNode1(SimCluster cluster)
    {
        cluster.SetDefault(cluster[1], "rsc_defaults", "resource-stickiness", "100");
        cluster.Prefer(cluster[1], "db", "node1", score: 50);
        cluster.RunFor(5000);
        cluster.AssertRunsOn("db", "node2");
    }

    private static RequestAnswer Confirm(SimCluster cluster, string? node) =>
        cluster.Ask(cluster[2], id => new CleanUp(id, "db", node, null, null, IsRefresh: true) { ConfirmsStopped = true });

    private static IReadOnlyList<AwaitedCopy> AwaitedCopies(SimNode node) =>
        Planner.ReadState(CibUpgrade.UpgradeInPlace(node.Core.GetCib()).Document, new PlannerOptions { Now = 0 }).AwaitedCopies;
}
