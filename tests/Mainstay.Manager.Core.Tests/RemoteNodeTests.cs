using Mainstay.Simulator.Manager;
using Mainstay.Simulator.Manager.Checkers;
using Mainstay.Testing;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Remote nodes in single situations. A test with a mutation also shows that a checker notices when the rule is broken.</summary>
public sealed class RemoteNodeTests
{
    private const string Service = "svc1";

    private static readonly RemoteSetup s_one = new() { Remotes = 1, Singles = 1 };

    private SimCluster _cluster = null!;

    private SimRemoteHost Host => _cluster.Remotes[0];

    private SimNode Owner => Assert.Single(Host.Owners);

    [Fact]
    public void A_node_is_not_fenced_while_its_only_possible_owner_restarts()
    {
        Start(s_one);
        var owner = Owner;
        foreach (var other in _cluster.Nodes.Where(node => node != owner)) SetStandby(other.Name, "on");
        _cluster.RunFor(1000);

        owner.KillManager();
        _cluster.At(1000, owner.StartManager);
        _cluster.RunFor(30_000);
        Assert.True(Host.Boot == 1 && Owner == owner, _cluster.Tail());
    }

    [Fact]
    public void A_failed_connection_is_not_tried_again_before_its_reconnect_interval()
    {
        Start(s_one with { ReconnectSeconds = 60 });
        Host.EndDaemon();
        _cluster.RunFor(55_000);
        Assert.True(Host.IsListening, _cluster.Tail());
        Assert.Empty(Host.Owners);

        _cluster.RunUntil(() => Host.Agents.IsActive(Service), "the node is used again", 15_000);
        AssertFound("");
    }

    [Theory]
    [InlineData(nameof(ManagerMutation.None), "")]
    [InlineData(nameof(ManagerMutation.RemoteResetAwaitedTooBriefly), "RES-1")]
    public void A_node_that_is_cut_off_resets_itself_before_its_service_starts_elsewhere(string rule, string found)
    {
        Start(s_one with { HasWatchdogs = true }, rule);
        Host.Cut(_cluster.Nodes);

        _cluster.RunUntil(() => _cluster.Nodes.Exists(node => node.Agents.IsActive(Service)), "the service runs on a member", 200_000);
        AssertFound(found);
    }

    [Fact]
    public void A_connection_that_a_probe_has_found_needs_no_plan_after_its_reconnect_interval()
    {
        Start(s_one with { ReconnectSeconds = 30 });
        Refresh(Host.Name);
        _cluster.RunFor(5000);
        var transition = _cluster[1].Core.GetStatus().TransitionId;

        _cluster.RunFor(60_000);
        Assert.Equal(transition, _cluster[1].Core.GetStatus().TransitionId);
    }

    [Fact]
    public void A_guest_that_answers_before_its_machine_is_probed_again_is_left_alone()
    {
        Start(new RemoteSetup { Remotes = 0, Guests = 1, Singles = 1 });
        var boot = Host.Boot;
        Host.Agents.DurationMs = 1000;

        // The probe on the guest then holds up its owner's probes of the machine and of the connection.
        SetProperty("node-action-limit", "1");
        _cluster.RunFor(1000);
        Refresh(Service);
        _cluster.RunUntil(() => Host.Agents.IsBusy, "the service is being probed");
        Refresh(resource: null);
        _cluster.RunFor(60_000);

        Assert.Equal(boot, Host.Boot);
        Assert.False(IsLogged($"Node {Host.Name} is offline"), _cluster.Tail());
        Assert.DoesNotContain($"stop {Service}", Host.Agents.History);
        AssertFound("");
    }

    [Fact]
    public void The_services_of_a_guest_wait_for_every_stop_of_its_machine()
    {
        Start(new RemoteSetup { Remotes = 1, Guests = 1, Singles = 2, ProbesMachinesOnRemotes = true });
        var guest = _cluster.Remotes[1];
        guest.Carrier!.Agents.DurationMs = 15_000;
        Host.Agents.DurationMs = 2000;
        Ask(id => new CleanUp(id, guest.Machine, Host.Name, Operation: null, IntervalMs: null, IsRefresh: true));
        _cluster.RunUntil(() => Host.Agents.IsBusy, "the machine is being probed on the remote node");

        // The probe fails, so the machine counts as active there too. The guest's service has to go elsewhere.
        SetStandby(guest.Name, "true");
        guest.EndDaemon();
        _cluster.RunFor(100);
        Host.EndDaemon();
        _cluster.RunFor(120_000);

        Assert.Single(_cluster.Where("svc2"));
        AssertFound("");
    }

    [Fact]
    public void A_node_that_is_disabled_and_then_deleted_is_not_fenced()
    {
        Start(s_one);
        var boot = Host.Boot;
        DisableConnection();
        _cluster.RunUntil(() => Host.Owners.Count == 0 && _cluster.IsIdle(), "the connection has stopped");
        string[] xpaths = [$"//rsc_location[@rsc='{Host.Name}' or @node='{Host.Name}']", $"//primitive[@id='{Host.Name}']"];
        foreach (var xpath in xpaths)
        {
            Ask(id => new ChangeCib(id, new CibChange { Operation = "delete", XPath = xpath, All = true }, IsDryRun: false));
            _cluster.RunFor(1000);
        }

        _cluster.RunFor(60_000);
        Assert.All(_cluster.Nodes, node => Assert.Empty(node.Core.GetStatus().RemoteNodes));
        Assert.False(IsLogged("Fence (reboot)"), _cluster.Tail());
        Assert.Equal(boot, Host.Boot);
    }

    [Fact]
    public void A_longer_promise_counts_although_its_answer_is_lost()
    {
        Start(s_one with { HasWatchdogs = true });
        SetProperty("stonith-watchdog-timeout", "150s");
        _cluster.RunFor(5000);
        SetStandby(Owner.Name, "on");
        _cluster.RunUntil(() => Host.PromisedMs == 150_000, "the daemon hears of the new time");
        Host.Cut(_cluster.Nodes);

        _cluster.RunUntil(() => _cluster.Nodes.Exists(node => node.Agents.IsActive(Service)), "the service runs on a member", 600_000);
        AssertFound("");
    }

    [Fact]
    public void A_node_promises_no_reset_where_the_cluster_ignores_quorum()
    {
        Start(s_one with { HasWatchdogs = true });
        Assert.NotEqual(0, Host.PromisedMs);
        SetProperty("no-quorum-policy", "ignore");
        _cluster.RunFor(5000);
        SetStandby(Owner.Name, "on");

        _cluster.RunFor(30_000);
        Assert.Equal(0, Host.PromisedMs);
    }

    [Fact]
    public void A_connection_that_is_lost_before_the_probes_answer_causes_no_second_copy()
    {
        Start(s_one);
        var owner = Owner;
        Host.Agents.DurationMs = 5000;
        Ask(id => new CleanUp(id, Service, Node: null, Operation: null, IntervalMs: null, IsRefresh: true));
        _cluster.RunUntil(() => Host.Agents.IsBusy, "the probe begins");
        owner.KillManager();
        DisableConnection();
        _cluster.At(500, owner.StartManager);

        _cluster.RunFor(200_000);
        AssertFound("");
    }

    [Theory]
    [InlineData(nameof(ManagerMutation.None), "")]
    [InlineData(nameof(ManagerMutation.UnansweredStartsForgotten), "RES-1")]
    public void A_start_whose_router_is_lost_causes_no_second_copy(string rule, string found)
    {
        Start(s_one, rule);
        SetStandby(Host.Name, "true");
        _cluster.RunFor(1000);
        var owner = Owner;
        Host.Agents.DurationMs = 5000;
        SetStandby(Host.Name, value: null);
        _cluster.RunUntil(() => Host.Agents.Find(Service)?.Life == ServiceLife.Half, "the start begins");
        owner.PowerOff();
        DisableConnection();

        _cluster.RunFor(200_000);
        AssertFound(found);
    }

    [Theory]
    [InlineData(nameof(ManagerMutation.None), true)]
    [InlineData(nameof(ManagerMutation.InheritedMonitorsIgnored), false)]
    public void A_crash_is_noticed_after_the_connection_has_migrated(string rule, bool isRecovered)
    {
        Start(s_one, rule);
        var owner = Owner;
        var actions = Host.Agents.History.Count;
        SetStandby(owner.Name, "true");
        _cluster.RunFor(5000);
        Assert.NotSame(owner, Owner);
        Assert.Equal(actions, Host.Agents.History.Count);

        Host.Agents.Crash(Service);
        Assert.Equal(isRecovered, _cluster.TryRunUntil(() => _cluster.Where(Service).Count > 0, 60_000));
    }

    [Theory]
    [InlineData(nameof(ManagerMutation.None), true)]
    [InlineData(nameof(ManagerMutation.BusyConnectionMoves), false)]
    public void A_connection_stays_until_the_actions_behind_it_have_ended(string rule, bool isStarted)
    {
        Start(s_one, rule);
        var owner = Owner;
        Host.Agents.DurationMs = 5000;
        Host.Agents.Crash(Service);
        _cluster.RunUntil(() => Host.Agents.Find(Service)?.Life == ServiceLife.Half, "the service starts again");
        SetStandby(owner.Name, "true");

        _cluster.RunFor(60_000);
        Assert.NotSame(owner, Owner);
        Assert.True(isStarted != IsLogged("Action was pending"), _cluster.Tail());
    }

    [Fact]
    public void A_reboot_just_before_a_migration_is_noticed()
    {
        Start(s_one);
        var owner = Owner;
        Host.PowerOff();
        Host.PowerOn(managerStartMs: 0);
        SetStandby(owner.Name, "true");

        _cluster.RunUntil(() => _cluster.Where(Service).Count > 0, "the service runs again");
    }

    [Fact]
    public void A_healthy_node_is_not_fenced_along_with_an_owner_that_fails_to_stop_something()
    {
        Start(s_one);
        _cluster.Add(new HealthyRemoteChecker());
        var owner = Owner;
        owner.Agents.FailOnce[$"{Service}_stop"] = 1;
        owner.Agents.Service(Service).Life = ServiceLife.Up;
        Ask(id => new CleanUp(id, Service, owner.Name, Operation: null, IntervalMs: null, IsRefresh: true));
        _cluster.RunFor(60_000);

        Assert.Equal(2, owner.Boot);
        Assert.Equal(1, Host.Boot);
    }

    [Fact]
    public void A_node_whose_owner_is_lost_during_its_shutdown_is_connected_again()
    {
        Start(s_one);
        var owner = Owner;
        Host.StopDaemon();
        _cluster.RunUntil(() => IsLogged("execution of stop operation for remote1"), "the last stop begins");
        owner.KillManager();
        _cluster.At(1000, Host.StartDaemon);

        _cluster.RunUntil(() => Host.Agents.IsActive(Service), "the node is used again", 60_000);
    }

    [Theory]
    [InlineData(nameof(ManagerMutation.None), "")]
    [InlineData(nameof(ManagerMutation.UnconfirmedHistoriesForgotten), "RES-1")]
    public void A_restart_of_the_owner_during_a_guests_maintenance_causes_no_second_copy(string rule, string found)
    {
        Start(s_one with { Remotes = 0, Guests = 1 }, rule);
        var owner = Owner;
        SetOption(Host.Machine!, "maintenance", "true");

        // No start waits for a probe on the owner then, so one could begin before the owner has found the machine again.
        var ban = $"<rsc_location id='ban' rsc='{Service}' node='{owner.Name}' score='-INFINITY' resource-discovery='never'/>";
        Ask(id => new ChangeCib(id, new CibChange { Operation = "create", Scope = "constraints", Xml = ban }, IsDryRun: false));
        _cluster.RunFor(1000);
        owner.KillManager();
        _cluster.At(500, owner.StartManager);
        _cluster.RunFor(10_000);

        AssertFound(found);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_migration_that_loses_one_of_its_members_leaves_the_node_alone(bool losesTarget)
    {
        Start(s_one);
        var source = Owner;
        SetStandby(source.Name, "true");
        var half = losesTarget ? "execution of migrate_from operation" : "Result of migrate_to operation";
        _cluster.RunUntil(() => IsLogged(half), "the migration is half done");
        (losesTarget ? Taker() : source).PowerOff();
        _cluster.RunFor(120_000);

        Assert.True(Host.Boot == 1, _cluster.Tail());
        Assert.DoesNotContain(Host.Agents.History, action => action.Contains("stop", StringComparison.Ordinal));
        Assert.Single(Host.Owners);
    }

    [Fact]
    public void A_migration_that_was_given_up_does_no_harm_when_the_owner_is_lost_later()
    {
        Start(s_one);
        var source = Owner;
        SetStandby(source.Name, "true");
        _cluster.RunUntil(() => IsLogged("execution of migrate_from operation"), "the migration is half done");
        var taker = Taker();
        taker.PowerOff();
        SetStandby(taker.Name, "true");
        SetStandby(source.Name, value: null);
        _cluster.RunFor(60_000);
        Owner.PowerOff();
        _cluster.RunFor(120_000);

        Assert.True(Host.Boot == 1, _cluster.Tail());
        Assert.Single(Host.Owners);
    }

    [Fact]
    public void A_member_that_connects_after_the_ring_has_lost_it_is_no_intruder()
    {
        Start(s_one);
        SetStandby(Owner.Name, "true");
        _cluster.RunUntil(() => IsLogged("execution of migrate_from operation"), "the migration is half done");
        var taker = Taker();
        Host.Cut([taker]);
        SetStandby(Owner.Name, value: null);
        _cluster.RunFor(100);
        _cluster.Devices.Mood = DeviceMood.Slow;
        _cluster.Ring.Reconfigure(node => node == taker ? 1 : 0);
        _cluster.At(2000, Host.Mend);
        _cluster.RunFor(60_000);

        Assert.True(IsLogged($"CONNECTED {Host.Name} to {taker.Name}"), _cluster.Tail());
        Assert.True(Host.Boot == 1, _cluster.Tail());
    }

    [Fact]
    public void An_old_failure_of_the_connection_does_not_take_a_node_in_maintenance_offline()
    {
        Start(s_one);
        Host.EndDaemon();
        _cluster.RunUntil(() => Host.Boot == 2 && Host.Agents.IsActive(Service) && _cluster.IsIdle(), "the node is used again");
        SetOption(Host.Name, "maintenance", "true");
        Host.Agents.Crash(Service);
        _cluster.RunFor(60_000);

        Assert.True(IsLogged($"cancel {Service} on {Host.Name}"), _cluster.Tail());
        Assert.True(Host.Boot == 2, _cluster.Tail());
    }

    [Fact]
    public void A_guest_that_cannot_be_fenced_does_not_stop_the_other_connections()
    {
        Start(s_one with { Guests = 1 });
        var guest = _cluster.Remotes[1];
        SetOption(guest.Machine!, "maintenance", "true");
        _cluster.RunFor(1000);
        _cluster.Nodes.First(node => node != guest.Carrier).Agents.FailOnce[$"{guest.Machine}_monitor"] = 1;
        Ask(id => new CleanUp(id, guest.Machine, Node: null, Operation: null, IntervalMs: null, IsRefresh: true));
        _cluster.RunFor(60_000);

        Assert.True(IsLogged($"Fence (reboot) {guest.Name}"), _cluster.Tail());
        Assert.False(IsLogged($"stop operation for {Host.Name}"), _cluster.Tail());
        Assert.True(Host.Agents.IsActive(Service), _cluster.Tail());
    }

    [Fact]
    public void A_cleanup_of_everything_clears_the_fail_counts_on_a_guest_that_has_failed_before()
    {
        Start(s_one with { Remotes = 0, Guests = 1 });
        Host.EndDaemon();
        _cluster.RunUntil(() => Host.Boot == 2 && Host.Agents.IsActive(Service) && _cluster.IsIdle(), "the guest is used again");
        Host.Agents.Crash(Service);
        _cluster.RunFor(30_000);
        Assert.Contains($"fail-count-{Service}#monitor_10000", FailCounts());

        Ask(id => new CleanUp(id, Resource: null, Node: null, Operation: null, IntervalMs: null, IsRefresh: false));
        _cluster.RunFor(5000);
        Assert.Empty(FailCounts());
    }

    [Theory]
    [InlineData(10UL)]
    [InlineData(29UL)]
    [InlineData(115UL)]
    [InlineData(128UL)]
    [InlineData(153UL)]
    [InlineData(250UL)]
    [InlineData(211UL)] // The target of a connection's migration is killed, and comes back at once.
    [InlineData(344UL)]
    [InlineData(447UL)] // The coordinator is to be fenced last, and its connections start elsewhere before that.
    [InlineData(470UL)] // A cleanup comes between the takeover of a connection and its stop on the old owner.
    [InlineData(1036UL)] // A daemon shuts down during the migration of its connection.
    [InlineData(1088UL)] // A member joins with a failure of a connection that has long expired.
    [InlineData(1100UL)] // Starts are given up for lost after the coordinator has changed.
    [InlineData(1188UL)] // A change of the configuration waits while the donor of the state is lost.
    [InlineData(1213UL)] // The load of the members changes during the live migration of a guest.
    [InlineData(1647UL)] // A failed migration has no fail count, and its reconnect_interval must end all the same.
    [InlineData(5520024UL)] // A service leaves a node whose connection migrates, for a guest that has yet to start.
    [InlineData(7300063UL)] // A probe finds a connection that has a reconnect_interval.
    [InlineData(7300157UL)] // The machine of a guest counts as active on two nodes, and one of them is fenced.
    [InlineData(7300196UL)] // A result from a guest arrives between a refresh and the probe of its machine.
    [Suite(Suite.Long)]
    public void Seeds_that_have_found_bugs_are_sound(ulong seed)
    {
        var scenario = ManagerScenario.Draw(seed, ManagerProfile.Remote, nodes: 0, TimeSpan.FromMinutes(5));
        var result = ManagerSimulation.Run(seed, scenario, trace: null, isLogging: false);

        TestContext.Current.TestOutputHelper?.WriteLine(result.Excused.ToString());
        Assert.Empty(result.Violations);
        Assert.NotEqual(0, result.Failovers);
    }

    private void Start(RemoteSetup setup, string rule = nameof(ManagerMutation.None))
    {
        _cluster = new SimCluster(3, setup.Compose(3).ToXml(3)) { Mutation = Enum.Parse<ManagerMutation>(rule) };
        setup.Equip(_cluster);
        _cluster.StartAll();
        _cluster.RunUntil(() => Host.Agents.IsActive(Service) && _cluster.IsIdle(), "the service runs on the remote node");
    }

    private SimNode Taker() =>
        _cluster.Nodes.Single(node => IsLogged($"{node.Name} Resource: Requesting local execution of migrate_from operation"));

    private List<string> FailCounts() =>
    [
        .. _cluster[1].Core.GetAttributes()
            .Select(attribute => attribute.Name)
            .Where(name => name.StartsWith("fail-count-", StringComparison.Ordinal)),
    ];

    private void Ask(Func<long, Request> make) => _cluster.Nodes.First(node => node.IsRunning).Request(make);

    private void Refresh(string? resource) =>
        Ask(id => new CleanUp(id, resource, Node: null, Operation: null, IntervalMs: null, IsRefresh: true));

    private void SetStandby(string node, string? value) =>
        Ask(id => new SetAttribute(id, new AttributeChange { Name = "standby", Node = node, Value = value }, DampeningMs: null));

    /// <summary>No start of the connection is tried then, whose failure would get the node fenced in any case.</summary>
    private void DisableConnection() => SetOption(Host.Name, "target-role", "Stopped");

    private void SetOption(string resource, string name, string value)
    {
        var xml = $"""
            <primitive id="{resource}"><meta_attributes id="options">
            <nvpair id="options-{name}" name="{name}" value="{value}"/></meta_attributes></primitive>
            """;
        var change = new CibChange { Operation = "modify", Scope = "resources", AllowCreate = true, Xml = xml };
        Ask(id => new ChangeCib(id, change, IsDryRun: false));
    }

    private void SetProperty(string name, string value)
    {
        var xml = $"""
            <cluster_property_set id="cib-bootstrap-options">
            <nvpair id="cib-bootstrap-options-{name}" name="{name}" value="{value}"/></cluster_property_set>
            """;
        var change = new CibChange { Operation = "modify", Scope = "crm_config", AllowCreate = true, Xml = xml };
        Ask(id => new ChangeCib(id, change, IsDryRun: false));
    }

    private bool IsLogged(string text) => _cluster.Log.Exists(line => line.Contains(text, StringComparison.Ordinal));

    private void AssertFound(string rule)
    {
        var isFound = _cluster.Violations.Exists(violation => violation.StartsWith(rule, StringComparison.Ordinal));
        Assert.True(isFound == rule.Length > 0, _cluster.Tail());
    }
}
