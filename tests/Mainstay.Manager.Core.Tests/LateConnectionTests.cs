using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>The ring loses a member that is dialling a remote node, and that member connects before it is fenced.</summary>
public sealed class LateConnectionTests
{
    private readonly SimCluster _cluster;
    private readonly SimRemoteHost _host;

    public LateConnectionTests()
    {
        var setup = new RemoteSetup { Remotes = 1, Singles = 1 };
        var plans = setup.Compose(3);
        plans.Locate("remote1", "node3", "2000");
        plans.Locate("remote1", "node2", "1000");
        _cluster = new SimCluster(3, plans.ToXml(3));
        setup.Equip(_cluster);
        _host = _cluster.Remotes[0];
        foreach (var node in _cluster.Nodes)
        {
            node.FencingQueryMs = 5000;
            node.RestartsAfterFencing = false;
        }
    }

    [Fact]
    public void A_late_start_does_not_get_the_remote_node_fenced()
    {
        _host.Cut([_cluster[3]]);
        _cluster.StartAll();

        LoseDuring("start", _cluster[3]);

        AssertHealthy();
    }

    [Fact]
    public void A_late_takeover_leaves_the_service_running_and_monitored()
    {
        _cluster.StartAll();
        _cluster.RunFor(30_000);
        _host.Cut([_cluster[2]]);
        var standby = new AttributeChange { Name = "standby", Node = "node3", Value = "true" };
        _cluster[1].Request(id => new SetAttribute(id, standby, DampeningMs: null));

        LoseDuring("migrate_from", _cluster[2]);

        AssertHealthy();
    }

    [Fact]
    public void A_member_that_cannot_reach_the_node_leaves_the_connection_with_its_owner()
    {
        _cluster.StartAll();
        _cluster.RunFor(30_000);
        _host.Cut([_cluster[2]]);
        var standby = new AttributeChange { Name = "standby", Node = "node3", Value = "true" };
        _cluster[1].Request(id => new SetAttribute(id, standby, DampeningMs: null));
        _cluster.RunFor(150_000);

        AssertHealthy();
        Assert.Equal([_cluster[1]], _host.Owners);
        Assert.DoesNotContain("stop svc1", _host.Agents.History);

        _host.Mend();
        _cluster[1].Request(id => new CleanUp(id, "remote1", Node: null, Operation: null, IntervalMs: null, IsRefresh: false));
        _cluster.RunFor(30_000);

        AssertHealthy();
        Assert.Equal([_cluster[2]], _host.Owners);
    }

    [Theory]
    [InlineData("0")]
    [InlineData("INFINITY")]
    public void A_host_that_is_dead_when_its_connection_moves_is_fenced(string threshold)
    {
        _cluster.StartAll();
        _cluster.RunFor(30_000);
        var xml = $"""
            <meta_attributes id="limits"><nvpair id="limit" name="migration-threshold" value="{threshold}"/></meta_attributes>
            """;
        var change = new CibChange { Operation = "modify", Scope = "rsc_defaults", AllowCreate = true, Client = "test", Xml = xml };
        _cluster[1].Request(id => new ChangeCib(id, change, IsDryRun: false));
        _cluster.RunFor(1000);
        Assert.Contains("migration-threshold", _cluster[1].Core.State!.Configuration.ToXml());

        Assert.Equal(["remote1"], _cluster.Where("svc1"));
        _host.PowerOff();
        var standby = new AttributeChange { Name = "standby", Node = "node3", Value = "true" };
        _cluster[1].Request(id => new SetAttribute(id, standby, DampeningMs: null));
        _cluster.RunUntil(() => _cluster.Where("svc1").Count == 1, "the service runs again", 60_000);

        Assert.Empty(_cluster.Violations);
    }

    private void LoseDuring(string task, SimNode member)
    {
        _cluster.RunUntil(() => IsUnderWay(task, member), $"the {task} is under way");
        _cluster.RunFor(100);
        _cluster.Ring.Reconfigure(node => node == member ? 1 : 0);
        _cluster.RunFor(1500);
        _host.Mend();
        _cluster.RunFor(90_000);
    }

    private bool IsUnderWay(string task, SimNode member) =>
        member.IsRunning
        && member.Core.State is { } state
        && state.Data.InFlight.Values.Any(action => action.IsConnection && action.Task == task);

    private void AssertHealthy()
    {
        Assert.True(_host.Boot == 1 && _host.Owners.Count == 1, _cluster.Tail());
        var place = _cluster.Hosts.SingleOrDefault(host => host.Agents.IsActive("svc1"));
        Assert.True(place is not null && place.Agents.Watches(place.Agents.Find("svc1")!), _cluster.Tail());
        Assert.Empty(_cluster.Violations);
    }
}
