using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Clocks step by an hour. The coordinator is node1, and the service runs on node3.</summary>
public sealed class WallClockTests
{
    private const int HourMs = 3_600_000;

    private SimCluster _cluster = null!;

    public static TheoryData<int, int> Steps => new() { { 1, HourMs }, { 1, -HourMs }, { 3, HourMs }, { 3, -HourMs } };

    private SimNode Owner => _cluster[3];

    private bool HasFailCount => _cluster[2].Core.GetAttributes().Any(attribute => attribute.Name == "fail-count-db#monitor_10000");

    [Theory]
    [MemberData(nameof(Steps))]
    public void A_dead_service_is_recovered_and_its_failure_expires_in_time(int node, int stepMs)
    {
        Start(new ServicePlans { FailureTimeoutSeconds = 60 });
        _cluster[node].ClockAheadMs = stepMs;

        AssertRecovered(Owner, "db");
        AssertExpiresIn(60_000);
    }

    [Theory]
    [InlineData(HourMs)]
    [InlineData(-HourMs)]
    public void A_new_coordinator_knows_the_age_of_a_failure(int stepMs)
    {
        Start(new ServicePlans { FailureTimeoutSeconds = 60 });
        AssertRecovered(Owner, "db");
        _cluster.RunFor(30_000);
        _cluster[2].ClockAheadMs = stepMs;
        _cluster[1].KillManager();
        _cluster.At(500, _cluster[1].StartManager);

        AssertExpiresIn(30_000);
    }

    [Fact]
    public void A_failure_does_not_expire_while_its_plan_is_delayed()
    {
        Start(new ServicePlans { FailureTimeoutSeconds = 1, Options = { ["transition-delay"] = "3s" } });

        AssertRecovered(Owner, "db");
    }

    [Theory]
    [InlineData(HourMs)]
    [InlineData(-HourMs)]
    public void A_service_on_a_remote_node_is_recovered_by_an_owner_with_another_clock(int stepMs)
    {
        var host = StartRemote();
        var owner = Assert.Single(host.Owners);
        _cluster.Nodes.FindAll(node => node != owner).ForEach(node => node.ClockAheadMs = stepMs);
        Set(new AttributeChange { Name = "standby", Node = owner.Name, Value = "true" });
        Assert.NotEqual(owner, Assert.Single(host.Owners));

        AssertRecovered(host, "svc1");
        _cluster.RunFor(30_000);
        Assert.Single(host.Agents.History, "stop svc1");
        AssertRecovered(host, "svc1");
    }

    [Fact]
    public void A_remote_node_keeps_its_attributes_when_its_owner_is_lost()
    {
        var host = StartRemote();
        Set(new AttributeChange { Name = "score", Node = host.Name, Value = "1" });
        var others = _cluster.Nodes.Except(host.Owners).ToList();
        others.ForEach(node => node.FencingReplyMs = 3000);
        Assert.Single(host.Owners).PowerOff();
        _cluster.RunFor(1000);
        _cluster.Nodes.ForEach(node => node.ClockAheadMs = HourMs);
        _cluster.RunFor(60_000);

        Assert.Single(host.Owners);
        Assert.Contains(others[0].Core.GetAttributes(), attribute => attribute.Name == "score");
    }

    [Theory]
    [MemberData(nameof(Steps))]
    public void An_upgrade_gets_its_time(int node, int stepMs)
    {
        Start(new ServicePlans());
        _cluster[node].ClockAheadMs = stepMs;
        Set(new AttributeChange { Name = HandOverNotice.Attribute, Value = $"{Owner.Time.EpochSeconds}", IsPrivate = true });
        Owner.KillManager();
        _cluster.RunFor(20_000);

        Assert.Empty(_cluster[1].Core.GetFencingHistory());
    }

    [Fact]
    public void A_node_is_unfenced_although_its_last_fencing_has_a_later_date()
    {
        Start(new ServicePlans(), isUnfencing: true);
        _cluster.RunFor(1000);
        _cluster[1].ClockAheadMs = HourMs;
        _cluster.Devices.BootMs = (5000, 5000);
        Fence(toleranceMs: 0);
        _cluster[1].ClockAheadMs = 0;
        _cluster.RunFor(30_000);

        var history = _cluster[1].Core.GetFencingHistory().Where(entry => entry.Target == Owner.Name).ToList();
        Assert.Equal(2, history.Count(entry => entry is { Action: "on", State: "success" }));
        Assert.True(Owner.Agents.IsActive("db"), _cluster.Tail());
    }

    [Theory]
    [InlineData(HourMs)]
    [InlineData(-HourMs)]
    public void The_tolerance_of_a_request_for_fencing_is_true_time(int stepMs)
    {
        Start(new ServicePlans());
        _cluster[2].ClockAheadMs = stepMs;
        Fence(toleranceMs: 0);
        Fence(toleranceMs: 30_000);
        Assert.Equal(2, Owner.Boot);

        _cluster.RunFor(30_000);
        Fence(toleranceMs: 30_000);
        Assert.Equal(3, Owner.Boot);
    }

    private void Start(ServicePlans plans, bool isUnfencing = false)
    {
        plans.AddDevice(3, isUnfencing);
        plans.AddSingle("db");
        plans.Locate("db", "node3", "100");
        _cluster = new SimCluster(3, plans.ToXml(3));
        _cluster.StartAll();
        _cluster.RunUntil(() => Owner.Agents.IsActive("db") && _cluster.IsIdle(), "db runs");
    }

    private SimRemoteHost StartRemote()
    {
        var setup = new RemoteSetup { Remotes = 1, Singles = 1 };
        _cluster = new SimCluster(3, setup.Compose(3).ToXml(3));
        setup.Equip(_cluster);
        _cluster.StartAll();
        var host = _cluster.Remotes[0];
        _cluster.RunUntil(() => host.Agents.IsActive("svc1") && _cluster.IsIdle(), "the service runs on the remote node");
        return host;
    }

    private void Set(AttributeChange change)
    {
        Owner.Request(id => new SetAttribute(id, change, DampeningMs: null));
        _cluster.RunFor(2000);
    }

    private void Fence(int toleranceMs)
    {
        _cluster[2].Request(id => new FenceNode(id, Owner.Name, "reboot", 60_000, toleranceMs, 0, "test"));
        _cluster.RunFor(2000);
    }

    private void AssertRecovered(SimHost host, string service)
    {
        host.Agents.Crash(service);
        _cluster.RunUntil(() => host.Agents.IsActive(service), "the service runs again", limitMs: 15_000);
        Assert.Empty(_cluster.Violations);
    }

    private void AssertExpiresIn(int ms)
    {
        _cluster.RunFor(ms - 3000);
        Assert.True(HasFailCount, _cluster.Tail());
        _cluster.RunFor(6000);
        Assert.False(HasFailCount, _cluster.Tail());
    }
}
