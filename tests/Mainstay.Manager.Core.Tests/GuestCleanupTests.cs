using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>A cleanup erases the history of a connection while an action is under way behind it.</summary>
public sealed class GuestCleanupTests
{
    [Theory]
    [InlineData(true, "monitor")]
    [InlineData(true, "start")]
    [InlineData(false, "monitor")]
    [InlineData(false, "start")]
    public void The_container_or_machine_keeps_running_with_the_only_copy(bool isBundle, string action)
    {
        var cluster = Start(isBundle);
        var guest = cluster.Remotes[0];
        var service = isBundle ? "boxed" : "svc1";
        var boot = guest.Boot;
        guest.Agents.DurationMs = 1000;
        guest.Carrier!.Agents.DurationMs = 3000;
        if (action == "start") guest.Agents.Crash(service);
        Refresh(cluster, service);
        cluster.RunUntil(() => IsUnderWay(cluster, action), $"the {action} is under way");

        Refresh(cluster, resource: null);
        cluster.RunFor(90_000);

        Assert.True(boot == guest.Boot, cluster.Tail());
        Assert.Equal([guest.Name], cluster.Where(service));
        Assert.True(guest.Agents.Watches(guest.Agents.Find(service)!), cluster.Tail());
        Assert.Empty(cluster.Violations);
    }

    [Theory]
    [InlineData(0, false)]
    [InlineData(1, false)]
    [InlineData(0, true)]
    [InlineData(1, true)]
    public void A_refresh_during_the_migration_of_a_machine_neither_doubles_nor_restarts_it(int batchLimit, bool endsStandby)
    {
        for (var afterMs = 0; afterMs < 2500; afterMs += 50)
        {
            var setup = new RemoteSetup { Remotes = 0, Guests = 1, Singles = 1, GuestsMigrate = true };
            var plans = setup.Compose(3);
            plans.Options["batch-limit"] = $"{batchLimit}";
            var cluster = new SimCluster(3, plans.ToXml(3), seed: afterMs);
            setup.Equip(cluster);
            cluster.StartAll();
            cluster.RunFor(30_000);
            cluster.Nodes.ForEach(node => node.Agents.DurationMs = 400);
            var guest = cluster.Remotes[0];
            var boot = guest.Boot;
            var standby = new AttributeChange { Name = "standby", Node = guest.Carrier!.Name, Value = "true" };
            cluster[1].Request(id => new SetAttribute(id, standby, DampeningMs: null));
            cluster.RunFor(afterMs);

            Refresh(cluster, resource: null);
            if (endsStandby) cluster[1].Request(id => new SetAttribute(id, standby with { Value = "false" }, DampeningMs: null));
            cluster.RunFor(60_000);

            Assert.True(boot == guest.Boot, $"after {afterMs} ms:\n{cluster.Tail()}");
            Assert.True(cluster.Violations.Count == 0, $"after {afterMs} ms:\n{cluster.Tail()}");
            Assert.Single(cluster.Where("svc1"));
        }
    }

    private static SimCluster Start(bool isBundle)
    {
        var guests = isBundle ? 0 : 1;
        var setup = new RemoteSetup { Remotes = 0, Guests = guests, Singles = guests };
        var bundle = isBundle ? new BundleSetup(Replicas: 1, HasAddresses: false, IsPromotable: false) : null;
        var plans = setup.Compose(3);
        bundle?.AddTo(plans);
        var cluster = new SimCluster(3, plans.ToXml(3));
        setup.Equip(cluster);
        bundle?.Equip(cluster);
        cluster.StartAll();
        cluster.RunFor(30_000);
        return cluster;
    }

    private static bool IsUnderWay(SimCluster cluster, string task) =>
        cluster[1].Core.State!.Data.InFlight.Values.Any(action => action.RouterId is not null && action.Task == task);

    private static void Refresh(SimCluster cluster, string? resource) =>
        cluster[1].Request(id => new CleanUp(id, resource, Node: null, Operation: null, IntervalMs: null, IsRefresh: true));
}
