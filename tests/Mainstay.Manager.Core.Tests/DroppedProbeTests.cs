using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>A remote node or a guest fails while it probes a resource.</summary>
public sealed class DroppedProbeTests
{
    private readonly SimCluster _cluster;

    /// <summary>The services svc1 to svc3 run on remote1, remote2 and guest1.</summary>
    public DroppedProbeTests()
    {
        var setup = new RemoteSetup { Remotes = 2, Guests = 1, Singles = 3, ProbesMachinesOnRemotes = true };
        _cluster = new SimCluster(3, setup.Compose(3).ToXml(3));
        setup.Equip(_cluster);
        _cluster.StartAll();
        _cluster.RunUntil(() => _cluster.Where("svc3") is ["guest1"] && _cluster.IsIdle(), "all services run");
    }

    [Theory]
    [InlineData("guest1-vm", "remote1", false)]
    [InlineData("guest1-vm", "remote1", true)]
    [InlineData("svc2", "remote1", false)]
    [InlineData("svc1", "remote2", false)]
    [InlineData("svc1", "guest1", false)]
    public void A_resource_that_is_healthy_on_another_node_runs_on(string resource, string node, bool losesPower)
    {
        var home = _cluster.FindHost(Assert.Single(_cluster.Where(resource)))!;
        home.Agents.History.Clear();
        var host = BeginProbe(_cluster, resource, node);
        var boot = host.Boot;

        if (losesPower) host.PowerOff();
        else host.EndDaemon();
        _cluster.RunFor(150_000);

        Assert.DoesNotContain($"stop {resource}", home.Agents.History);
        Assert.NotEqual(boot, host.Boot);
        Assert.True(_cluster.IsIdle(), _cluster.Tail());
        Assert.Empty(_cluster.Violations);
    }

    [Fact]
    public void A_resource_that_ran_on_the_node_waits_for_its_fencing()
    {
        _cluster.Devices.Mood = DeviceMood.Fails;

        BeginProbe(_cluster, "svc1", "remote1").EndDaemon();
        _cluster.RunFor(60_000);

        Assert.Equal(["remote1"], _cluster.Where("svc1"));
        Assert.Empty(_cluster.Violations);
    }

    /// <summary>With these settings, a node without an active resource is fenced only after all members have failed to connect.</summary>
    [Fact]
    public void A_second_copy_that_was_known_before_the_probe_is_not_forgotten()
    {
        var plans = new ServicePlans();
        plans.AddDevice(3, isUnfencing: false, ["remote1"]);
        plans.AddResource("""
            <primitive id="remote1" class="ocf" provider="pacemaker" type="remote"><operations>
              <op id="remote1-m" name="monitor" interval="10s" on-fail="restart"/>
              <op id="remote1-s" name="start" interval="0" on-fail="restart"/>
            </operations></primitive>
            """);
        const string Blocks = """<nvpair id="db-twice" name="multiple-active" value="block"/>""";
        plans.AddResource(ServicePlans.Primitive("db", Blocks, monitorSeconds: 10, isPromotable: false));
        plans.Locate("db", "node1", "100");
        var cluster = new SimCluster(3, plans.ToXml(3));
        new RemoteSetup { Remotes = 1 }.Equip(cluster);
        cluster.StartAll();
        cluster.RunFor(5000);
        cluster.Remotes[0].Agents.Service("db").Life = ServiceLife.Up;
        BeginProbe(cluster, "db", "remote1");
        cluster.RunFor(10_000);
        Assert.Equal(["node1", "remote1"], cluster.Where("db"));

        BeginProbe(cluster, "db", "remote1").EndDaemon();
        cluster.RunFor(10_000);

        Assert.True(cluster.Where("db") is ["node1"], cluster.Tail());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_dropped_probe_keeps_the_role_of_its_copy(bool isPrimary)
    {
        var setup = new RemoteSetup { Remotes = 2, Singles = 0, HasPromotable = true };
        var cluster = new SimCluster(3, setup.Compose(3).ToXml(3));
        setup.Equip(cluster);
        cluster.Shared.Add("pg");
        cluster.Scores = new PromotionScores(cluster, new Simulator.Prng(1, stream: 4)) { Resources = { "pg" } };
        cluster.StartAll();
        cluster.RunFor(30_000);
        cluster.Devices.Mood = DeviceMood.Fails;
        var host = cluster.Remotes.Single(remote => remote.Agents.IsPromoted("pg") == isPrimary);

        BeginProbe(cluster, "pg", host.Name).EndDaemon();
        cluster.RunFor(10_000);

        var failure = ReplicatedState.EntryOf(cluster[1].Core.State!.FindRemote(host.Name)!, "pg", "last_failure");
        Assert.Equal(isPrimary ? 9 : 1, failure?.ExitCode);
        Assert.Empty(cluster.Violations);
    }

    private static SimRemoteHost BeginProbe(SimCluster cluster, string resource, string node)
    {
        var host = cluster.Remotes.Single(remote => remote.Name == node);
        host.Agents.DurationMs = 2000;
        cluster[1].Request(id => new CleanUp(id, resource, node, Operation: null, IntervalMs: null, IsRefresh: true));
        cluster.RunFor(500);
        Assert.Contains(
            cluster[1].Core.State!.Data.InFlight.Values,
            action => action.ResourceId == resource && action is { Task: "monitor", IntervalMs: 0 });
        return host;
    }
}
