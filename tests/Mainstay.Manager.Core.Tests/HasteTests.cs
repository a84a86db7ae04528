using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;
using Mainstay.Simulator.Manager.Checkers;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Situations in which acting at once would stop a healthy service, or run it twice.</summary>
public sealed class HasteTests
{
    private const string Dummy = "class='ocf' provider='mainstay' type='Dummy'";

    private readonly Orders _orders = new();

    [Fact]
    public void A_new_resource_waits_for_the_stop_of_a_deleted_one()
    {
        var cluster = Start();
        var host = SlowHostOf(cluster, "db");
        Change(cluster, "delete", "resources", "<primitive id='db'/>");

        Change(cluster, "create", "resources", $"<primitive id='renamed' {Dummy}/>");

        Assert.True(host.Agents.IsBusy);
        Assert.Equal(["stop db"], _orders.Names);
        cluster.RunUntilIdle();
        Assert.Single(cluster.Where("renamed"));
    }

    [Fact]
    public void A_group_that_is_deleted_while_it_stops_keeps_its_order()
    {
        var cluster = Start();
        SlowHostOf(cluster, "web");
        Change(cluster, "create", "constraints", $"<rsc_location id='l' rsc='grp' node='{cluster.Where("web")[0]}' score='-INFINITY'/>");
        Change(cluster, "delete", "constraints", "<rsc_location id='l'/>");

        Change(cluster, "delete", "resources", "<group id='grp'/>");

        Assert.Equal(["stop web"], _orders.Names);
        cluster.RunUntilIdle();
        Assert.Empty(cluster.Where("ip"));
    }

    [Fact]
    public void A_recovery_does_not_wait_for_the_stop_of_a_deleted_resource()
    {
        var cluster = Start();
        var host = SlowHostOf(cluster, "db");
        Change(cluster, "delete", "resources", "<primitive id='db'/>");

        cluster.Nodes.ForEach(node => node.Agents.Crash("web"));
        cluster.RunFor(3000);

        Assert.True(host.Agents.IsBusy);
        Assert.Contains("start web", _orders.Names);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_resource_waits_for_the_clone_that_may_set_its_attribute(bool isSet)
    {
        var cluster = Start();
        const string Rule = "<rule id='r' score-attribute='reach'><expression id='e' attribute='reach' operation='defined'/></rule>";
        var host = SlowHostOf(cluster, "db");
        Change(cluster, "create", "constraints", $"<rsc_location id='home' rsc='db' node='{host.Name}' score='10'/>");
        Change(cluster, "create", "constraints", $"<rsc_location id='l' rsc='db'>{Rule}</rsc_location>");
        Change(cluster, "create", "resources", $"<clone id='pings'><primitive id='ping' {Dummy}/></clone>");
        cluster.RunUntil(() => cluster.Where("ping").Count == 2, "the quick instances run");

        SetReach(cluster.Nodes.First(node => node != host));
        cluster.RunFor(1000);
        if (isSet) SetReach(host);
        cluster.RunUntilIdle();

        Assert.Equal(!isSet, _orders.Names.Contains("stop db", StringComparer.Ordinal));

        static void SetReach(SimNode node) =>
            node.Request(id => new SetAttribute(id, new AttributeChange { Name = "reach", Value = "1000" }, DampeningMs: null));
    }

    [Theory]
    [InlineData(5000, 6000)]
    [InlineData(600_000, 21_000)]
    public void Without_fencing_the_first_managers_wait_for_that_of_a_node_on_the_ring(int managerStartMs, int startedByMs)
    {
        var cluster = new SimCluster(3, Configurations.Standard(3, hasFencing: false));
        cluster[3].PowerOn(managerStartMs);
        cluster[1].PowerOn();
        cluster[2].PowerOn();

        cluster.RunFor(4000);
        Assert.Empty(cluster.Where("db"));

        cluster.RunFor(startedByMs - 4000);
        Assert.Single(cluster.Where("db"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_service_runs_on_when_the_rings_of_a_restarted_cluster_come_one_after_another(bool isOwnerFirst)
    {
        var cluster = Start("<nvpair id='f' name='startup-fencing' value='false'/>");
        var owner = cluster.Nodes.Single(node => node.Agents.IsActive("db"));
        RestartApart(cluster, owner, isOwnerFirst);

        cluster.RunFor(12_000);
        cluster.Ring.Reconfigure(_ => 0);
        cluster.Nodes.FindAll(node => !node.IsRunning).ForEach(node => node.StartManager());
        cluster.RunUntilIdle();

        Assert.DoesNotContain("stop db", _orders.Names);
        Assert.Equal([owner.Name], cluster.Where("db"));
    }

    [Fact]
    public void A_first_node_that_stays_alone_stops_its_services_after_the_wait()
    {
        var cluster = Start();
        RestartApart(cluster, cluster.Nodes.Single(node => node.Agents.IsActive("db")), isOwnerFirst: true);

        cluster.RunFor(22_000);

        Assert.Empty(cluster.Where("db"));
    }

    [Theory]
    [InlineData(38_000, false)]
    [InlineData(45_000, true)]
    public void A_node_with_services_is_fenced_only_after_its_manager_has_stalled_for_40_s(int stallMs, bool isFenced)
    {
        var cluster = Start();
        var stalled = cluster.Nodes.Last(node => node.Agents.IsActive("db") || node.Agents.IsActive("web"));
        var boot = stalled.Boot;
        stalled.HangManager(stallMs);
        var change = new CibChange { Operation = "create", Scope = "resources", Xml = $"<primitive id='new' {Dummy}/>" };

        cluster[1].Request(id => new ChangeCib(id, change, IsDryRun: false));
        cluster.RunFor(60_000);

        Assert.Equal(isFenced, stalled.Boot != boot);
        Assert.Single(cluster.Where("new"));
        Assert.DoesNotContain(_orders.Names, name => name is "stop db" or "stop web");
        Assert.Empty(cluster.Violations);
    }

    [Theory]
    [InlineData(HelloCommand.Release4Protocol, null)]
    [InlineData(HelloCommand.RemoteProtocol, 45_000L)]
    public void An_action_waits_only_as_long_as_every_possible_coordinator_allows(int protocol, long? limitMs)
    {
        var cluster = Start(prepare: node => node.OwnProtocol = node.Id == 1 ? protocol : null);

        Change(cluster, "delete", "resources", "<primitive id='db'/>");

        Assert.Equal(new ActionPatience(ActionDeadlines.TurnMs, limitMs), _orders.Actions[0].Patience);
    }

    [Fact]
    public void The_stops_that_avert_a_reset_do_not_wait()
    {
        var cluster = Start("<nvpair id='w' name='stonith-watchdog-timeout' value='-1'/>", node => node.Watchdog.Device.TimeoutMs = 5000);
        cluster.Devices.Mood = DeviceMood.Fails;
        cluster.RunFor(5000);

        cluster.Ring.Reconfigure(node => node.Agents.IsActive("db") ? 1 : 0);
        cluster.RunUntil(() => _orders.Names.Contains("stop db", StringComparer.Ordinal), "the stop");

        Assert.Equal(0, _orders.Actions.First(action => action is { Name: "stop", ResourceId: "db" }).Patience.TurnMs);
    }

    [Theory]
    [InlineData(2, 4)]
    [InlineData(64, FiringPolicy.ActionsPerRemoteMax)]
    public void A_remote_node_gets_its_actions_in_portions(int processors, int portion)
    {
        var cluster = Start(prepare: node => node.Processors = processors);
        var remote = cluster.AddRemote(id => new SimRemoteHost(cluster, id, "far"));
        remote.Agents.DurationMs = 4000;
        remote.PowerOn(managerStartMs: 0);
        Change(cluster, "create", "constraints", "<rsc_location id='l' rsc-pattern='^vm' node='far' score='INFINITY'/>");
        Change(cluster, "create", "resources", "<primitive id='far' class='ocf' provider='pacemaker' type='remote'/>");
        cluster.RunUntilIdle();
        var machines = string.Concat(Enumerable.Range(0, 30).Select(number => $"<primitive id='vm{number}' {Dummy}/>"));
        const string Unordered = "<meta_attributes id='m'><nvpair id='o' name='ordered' value='false'/></meta_attributes>";
        Change(cluster, "create", "resources", $"<group id='vms'>{Unordered}{machines}</group>");

        Assert.Equal(portion, MostRemoteStarts(cluster));
        Assert.All(Enumerable.Range(0, 30), number => Assert.True(remote.Agents.IsActive($"vm{number}")));
    }

    [Fact]
    public void The_guests_of_one_member_share_a_portion()
    {
        var cluster = Start(prepare: node => node.Processors = 2);
        Change(cluster, "create", "constraints", "<rsc_location id='l' rsc-pattern='^vm' node='node1' score='INFINITY'/>");
        for (var number = 0; number < 6; number++)
        {
            var name = $"guest{number}";
            var guest = cluster.AddRemote(id => new SimRemoteHost(cluster, id, name) { Machine = $"vm-{name}" });
            guest.Agents.DurationMs = 4000;
            cluster.Add(new GuestPower(guest));
            var meta = $"<meta_attributes id='m-{name}'><nvpair id='n-{name}' name='remote-node' value='{name}'/></meta_attributes>";
            Change(cluster, "create", "resources", $"<primitive id='vm-{name}' {Dummy}>{meta}</primitive>");
        }

        cluster.RunUntilIdle();
        Change(cluster, "create", "resources", $"<clone id='caches'><primitive id='cache' {Dummy}/></clone>");

        Assert.Equal(4, MostRemoteStarts(cluster));
        Assert.All(Enumerable.Range(0, 6), number => Assert.True(cluster.FindHost($"guest{number}")!.Agents.IsActive("cache")));
    }

    /// <summary>Runs until the cluster is idle, and returns the most starts that remote nodes and guests had at one time.</summary>
    private static int MostRemoteStarts(SimCluster cluster)
    {
        var most = 0;
        cluster.RunUntil(
            () =>
            {
                most = Math.Max(most, cluster[1].Core.State!.Data.InFlight.Values.Count(a => a is { Task: "start", RouterId: not null }));
                return cluster.IsIdle();
            },
            "idle");
        return most;
    }

    private static void RestartApart(SimCluster cluster, SimNode owner, bool isOwnerFirst)
    {
        cluster.Nodes.ForEach(node => node.KillManager());
        cluster.Ring.Reconfigure(node => node == owner ? 1 : 0);
        cluster.RunFor(5000);
        cluster.Nodes.FindAll(node => (node == owner) == isOwnerFirst).ForEach(node => node.StartManager());
    }

    private static SimNode SlowHostOf(SimCluster cluster, string resource)
    {
        var host = cluster.Nodes.Single(node => node.Agents.IsActive(resource));
        host.Agents.DurationMs = 10_000;
        return host;
    }

    private static void Change(SimCluster cluster, string operation, string scope, string xml)
    {
        var change = new CibChange { Operation = operation, Scope = scope, Xml = xml };
        var request = cluster[1].Request(id => new ChangeCib(id, change, IsDryRun: false));
        cluster.RunFor(500);
        Assert.IsType<CibChanged>(cluster[1].Answers[request]);
    }

    private SimCluster Start(string options = "", Action<SimNode>? prepare = null)
    {
        const string Sticky = "<rsc_defaults><meta_attributes id='d'><nvpair id='s' name='resource-stickiness' value='1'/>"
            + "</meta_attributes></rsc_defaults></configuration>";
        var cluster = new SimCluster(3, Configurations.Standard(3, options).Replace("</configuration>", Sticky, StringComparison.Ordinal));
        if (prepare is not null) cluster.Nodes.ForEach(prepare);
        cluster.StartAll();
        cluster.RunUntilIdle();
        cluster.Add(_orders);
        return cluster;
    }

    private sealed class Orders : ManagerChecker
    {
        public List<RunAction> Actions { get; } = [];

        public IEnumerable<string> Names => Actions.Select(action => $"{action.Name} {action.ResourceId}");

        public override void Submitted(SimHost node, RunAction action) => Actions.Add(action);
    }
}
