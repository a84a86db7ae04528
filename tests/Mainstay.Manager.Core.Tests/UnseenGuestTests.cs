using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>All managers restart while a service runs in a guest. The manager on the guest's host returns last.</summary>
public sealed class UnseenGuestTests
{
    private const int Seeds = 12;

    [Theory]
    [InlineData("nothing")]
    [InlineData("ban")]
    [InlineData("standby")]
    [InlineData("crash")]
    public void The_service_does_not_start_a_second_time(string nextEvent)
    {
        for (var seed = 0; seed < Seeds; seed++)
        {
            var cluster = Start(seed);
            var carrier = cluster.Remotes[0].Carrier!;
            var others = cluster.Nodes.FindAll(node => node != carrier);
            cluster.Nodes.ForEach(node => node.KillManager());
            others.ForEach(node => node.StartManager());
            cluster.RunFor(500);
            Locate(others[0], "svc1", others[0], "1000");
            if (nextEvent == "ban") cluster.Nodes.ForEach(node => Locate(others[0], "guest1-vm", node, "-INFINITY"));
            cluster.RunFor(500);
            carrier.Agents.DurationMs = 1000;
            carrier.StartManager();
            cluster.RunUntil(() => others[0].Core.State!.FindNode(carrier.Name)?.History.ContainsKey("svc1") == true, "a probe");

            var standby = new AttributeChange { Name = "standby", Node = carrier.Name, Value = "true" };
            if (nextEvent == "standby") others[0].Request(id => new SetAttribute(id, standby, DampeningMs: null));
            if (nextEvent == "crash") carrier.StopRing();
            cluster.RunFor(60_000);

            Assert.True(cluster.Violations.Count == 0, $"seed {seed}:\n{cluster.Tail()}");
            Assert.Equal([others[0].Name], cluster.Where("svc1"));
        }
    }

    [Fact]
    public void The_slow_probe_of_a_disabled_guest_does_not_delay_a_recovery()
    {
        var setup = new RemoteSetup { Remotes = 0, Guests = 1, Singles = 1 };
        var plans = setup.Compose(3);
        plans.Locate("svc1", "node1", "1000");
        for (var member = 1; member <= 3; member++) plans.Locate("guest1-vm", $"node{member}", "-INFINITY");
        var cluster = new SimCluster(3, plans.ToXml(3));
        setup.Equip(cluster);
        cluster.StartAll();
        cluster.RunFor(30_000);
        cluster[3].Agents.DurationMs = 15_000;
        cluster[1].Request(id => new CleanUp(id, "guest1-vm", "node3", null, null, IsRefresh: true));
        cluster.RunFor(100);

        Locate(cluster[1], "svc1", cluster[2], "INFINITY");
        cluster.RunFor(1000);

        Assert.Contains(cluster[1].Core.State!.Data.InFlight.Values, action => action.ResourceId == "guest1-vm");
        Assert.Equal(["node2"], cluster.Where("svc1"));
    }

    private static SimCluster Start(int seed)
    {
        var setup = new RemoteSetup { Remotes = 0, Guests = 1, Singles = 1 };
        var plans = setup.Compose(3);
        var cluster = new SimCluster(3, plans.ToXml(3), seed);
        setup.Equip(cluster);
        cluster.StartAll();
        cluster.RunFor(30_000);
        Assert.Equal(["guest1"], cluster.Where("svc1"));
        return cluster;
    }

    private static void Locate(SimNode via, string resource, SimNode node, string score)
    {
        var xml = $"<rsc_location id='new-{resource}-{node.Name}' rsc='{resource}' node='{node.Name}' score='{score}'/>";
        var change = new CibChange { Operation = "create", Scope = "constraints", Xml = xml };
        via.Request(id => new ChangeCib(id, change, IsDryRun: false));
    }
}
