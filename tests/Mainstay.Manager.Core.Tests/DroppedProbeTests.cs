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
        var host = BeginProbe(resource, node);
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

        BeginProbe("svc1", "remote1").EndDaemon();
        _cluster.RunFor(60_000);

        Assert.Equal(["remote1"], _cluster.Where("svc1"));
        Assert.Empty(_cluster.Violations);
    }

    private SimRemoteHost BeginProbe(string resource, string node)
    {
        var host = _cluster.Remotes.Single(remote => remote.Name == node);
        host.Agents.DurationMs = 2000;
        _cluster[1].Request(id => new CleanUp(id, resource, node, Operation: null, IntervalMs: null, IsRefresh: true));
        _cluster.RunFor(500);
        Assert.Contains(_cluster[1].Core.State!.Data.InFlight.Values, action => action.Key == $"{resource}_monitor_0");
        return host;
    }
}
