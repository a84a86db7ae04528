using Mainstay.Simulator;
using Mainstay.Simulator.Manager;
using Mainstay.Testing;

namespace Mainstay.Manager.Core.Tests;

/// <summary>A live migration to or from a remote node or a guest meets a new plan or a fault.</summary>
[Suite(Suite.Long)]
public sealed class RemoteMigrationTests
{
    private static readonly string[] s_routes =
        ["node3 remote1", "node1 remote1", "node3 guest1", "remote1 remote2", "remote2 remote1", "remote1 node1", "remote1 node3"];

    private static readonly string[] s_events =
        ["attribute", "refresh", "refresh of the service", "refresh of the target", "refresh of the owner"];

    public static MatrixTheoryData<string, string, bool> Events { get; } = new(s_routes, s_events, [false, true]);

    public static MatrixTheoryData<string, string> Faults { get; } =
        new(s_routes, ["source's power", "target's power", "remote's daemon", "owner's power", "owner's manager"]);

    public static MatrixTheoryData<string, string> Discoveries { get; } = new([.. s_routes, "node3 node2"], ["always", "never"]);

    public static TheoryData<string> Routes { get; } = new(s_routes);

    [Theory]
    [MemberData(nameof(Events))]
    public void A_new_plan_does_not_restart_the_service(string route, string cause, bool returns)
    {
        foreach (var afterMs in (int[])[100, 900, 2500, 4500])
        {
            var migration = new Migration(route);
            var cluster = migration.Begin();
            cluster.RunFor(afterMs);

            migration.Cause(cause);
            if (returns) migration.SetAttribute(migration.Source, "leave", null);
            cluster.RunFor(60_000);

            var story = $"after {afterMs} ms:\n{string.Join('\n', cluster.Log.TakeLast(400))}";
            Assert.True(migration.Calls.Count(call => call == "start vm") == 1, story);
            Assert.True(cluster.Where("vm").SequenceEqual([returns ? migration.Source.Name : migration.Target.Name]), story);
            Assert.True(cluster.Violations.Count == 0, story);
        }
    }

    [Theory]
    [MemberData(nameof(Faults))]
    public void The_service_runs_once_after_a_fault(string route, string fault)
    {
        foreach (var afterMs in (int[])[100, 2500, 4500])
        {
            var migration = new Migration(route);
            var cluster = migration.Begin();
            cluster.RunFor(afterMs);

            migration.Cause("attribute");
            migration.Cause(fault);
            cluster.RunFor(180_000);

            var story = $"after {afterMs} ms:\n{string.Join('\n', cluster.Log.TakeLast(400))}";
            Assert.True(cluster.Where("vm").Count == 1, story);
            Assert.True(cluster.Violations.Count == 0, story);
        }
    }

    [Theory]
    [MemberData(nameof(Routes))]
    public void The_records_of_earlier_migrations_restart_nothing(string route)
    {
        string[] causes = [.. s_events, "restart of a manager"];
        var random = new Prng(1, 0);
        var migration = new Migration(route);
        var cluster = migration.Begin();
        cluster.RunFor(30_000);
        for (var round = 0; round < 300; round++)
        {
            migration.SetAttribute(migration.Source, "leave", random.Below(2) == 0 ? "yes" : null);
            var cause = causes[random.Below(causes.Length)];
            cluster.RunFor(cause == "restart of a manager" ? 30_000 : (int)random.Between(0, 12_000));
            migration.Cause(cause);
            cluster.RunFor(40_000);

            var story = $"in round {round}, {cause}:\n{string.Join('\n', cluster.Log.TakeLast(400))}";
            Assert.True(migration.Calls.Count(call => call == "start vm") == 1, story);
            Assert.True(cluster.Violations.Count == 0, story);
        }
    }

    [Theory]
    [MemberData(nameof(Discoveries))]
    public void A_failed_migration_is_stopped_on_its_target_too(string route, string discovery)
    {
        var migration = new Migration(route, discovery);
        migration.Source.Agents.FailOnce["vm_migrate_to"] = 1;

        migration.Begin().RunFor(60_000);

        Assert.Contains("stop vm", migration.Target.Agents.History);
    }

    [Theory]
    [MemberData(nameof(Discoveries))]
    public void A_migration_goes_on_whether_or_not_its_target_was_probed(string route, string discovery)
    {
        var migration = new Migration(route, discovery);
        var cluster = migration.Begin();
        cluster.RunFor(500);

        migration.SetAttribute(migration.Source, "leave", null);
        cluster.RunFor(60_000);

        Assert.True(migration.Calls.Count(call => call == "start vm") == 1, cluster.Tail());
        Assert.Equal([migration.Source.Name], cluster.Where("vm"));
        Assert.Empty(cluster.Violations);
    }

    [Theory]
    [MemberData(nameof(Routes))]
    public void A_target_in_maintenance_is_left_alone(string route)
    {
        var migration = new Migration(route);
        var cluster = migration.Begin();
        cluster.RunFor(500);

        migration.SetAttribute(migration.Target, "maintenance", "true");
        cluster.RunFor(60_000);

        Assert.DoesNotContain("stop vm", migration.Calls);
        Assert.Equal([migration.Target.Name], cluster.Where("vm"));
    }

    /// <summary>The member node1 holds all connections.</summary>
    private sealed class Migration
    {
        // A standby would also move the connections away from node1.
        private const string Ban = """
            <rsc_location id="ban" rsc="vm"><rule id="ban-rule" score="-INFINITY">
            <expression id="ban-leave" attribute="leave" operation="defined"/></rule></rsc_location>
            """;

        private readonly SimCluster _cluster;

        public Migration(string route, string discovery = "always")
        {
            var ends = route.Split(' ');
            var setup = new RemoteSetup { Remotes = 2, Guests = ends.Contains("guest1") ? 1 : 0, Singles = 0 };
            var plans = setup.Compose(3);
            plans.AddMigratable("vm", 3);
            plans.Locate("vm", ends[0], "200");
            plans.Locate("vm", ends[1], "100", discovery);
            setup.RemoteNames.ForEach(connection => plans.Locate(connection, "node1", "1000"));
            if (setup.Guests > 0) plans.Locate("guest1-vm", "node1", "1000");
            _cluster = new SimCluster(3, plans.ToXml(3).Replace("</constraints>", Ban + "</constraints>", StringComparison.Ordinal));
            setup.Equip(_cluster);
            _cluster.StartAll();
            _cluster.RunFor(30_000);
            Source = _cluster.FindHost(ends[0])!;
            Target = _cluster.FindHost(ends[1])!;
            Assert.Equal([Source.Name], _cluster.Where("vm"));
        }

        public SimHost Source { get; }

        public SimHost Target { get; }

        public IEnumerable<string> Calls => Hosts.SelectMany(host => host.Agents.History);

        private List<SimHost> Hosts => [.. _cluster.Nodes, .. _cluster.Remotes];

        public SimCluster Begin()
        {
            Hosts.ForEach(host => host.Agents.DurationMs = 2000);
            SetAttribute(Source, "leave", "yes");
            return _cluster;
        }

        public void SetAttribute(SimHost host, string name, string? value)
        {
            var change = new AttributeChange { Name = name, Node = host.Name, Value = value };
            _cluster[2].Request(id => new SetAttribute(id, change, DampeningMs: null));
        }

        public void Cause(string cause)
        {
            switch (cause)
            {
                case "attribute": SetAttribute(_cluster[2], "unrelated", "1"); break;
                case "refresh": Refresh(resource: null, node: null); break;
                case "refresh of the service": Refresh("vm", node: null); break;
                case "refresh of the target": Refresh(resource: null, Target.Name); break;
                case "refresh of the owner": Refresh(resource: null, "node1"); break;
                case "source's power": Source.PowerOff(); break;
                case "target's power": Target.PowerOff(); break;
                case "remote's daemon": (Target as SimRemoteHost ?? (SimRemoteHost)Source).EndDaemon(); break;
                case "owner's power": _cluster[1].PowerOff(); break;
                case "owner's manager": _cluster[1].KillManager(); break;
                case "restart of a manager": RestartManager(_cluster[3]); break;
                default: throw new ArgumentException($"{cause} is unknown", nameof(cause));
            }
        }

        private void RestartManager(SimNode node)
        {
            node.KillManager();
            _cluster.RunFor(200);
            node.StartManager();
        }

        private void Refresh(string? resource, string? node) =>
            _cluster[2].Request(id => new CleanUp(id, resource, node, Operation: null, IntervalMs: null, IsRefresh: true));
    }
}
