using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Rules that live scenarios have recorded of Pacemaker (lab/live/scenarios), in virtual time.</summary>
public sealed class RecoveryRuleTests
{
    private readonly ServicePlans _plans = new();

    [Fact]
    public void The_target_of_a_migration_whose_source_is_lost_is_stopped_before_the_next_start()
    {
        _plans.AddMigratable("vm", 3);
        var cluster = Start();
        (cluster[3].Agents.DurationMs, cluster[3].RestartsAfterFencing) = (4000, false);
        Standby(cluster, "node3", "true");
        cluster.RunUntil(() => cluster[3].Agents.IsBusy, "the migration begins");
        cluster[3].PowerOff();
        cluster.RunFor(30_000);

        Assert.Equal(["monitor vm", "stop vm", "start vm"], cluster[2].Agents.History.Where(call => call.EndsWith(" vm", StringComparison.Ordinal)));
        Assert.Empty(cluster.Violations);
    }

    [Fact]
    public void What_is_undone_within_the_transition_delay_moves_nothing()
    {
        _plans.AddMigratable("vm", 3);
        _plans.Options["transition-delay"] = "3s";
        var cluster = Start();
        Standby(cluster, "node3", "true");
        cluster.RunFor(2000);
        Standby(cluster, "node3", null);
        cluster.RunFor(10_000);
        Assert.DoesNotContain("migrate_to vm", cluster[3].Agents.History);

        Standby(cluster, "node3", "true");
        cluster.RunFor(4000);
        Assert.Equal(["node2"], cluster.Where("vm"));
    }

    [Fact]
    public void A_monitor_whose_failure_is_ignored_is_counted_all_the_same()
    {
        _plans.AddSingle("db");
        var cluster = Start(xml => xml.Replace("name=\"monitor\"", "name=\"monitor\" on-fail=\"ignore\"", StringComparison.Ordinal));
        cluster.Nodes.ForEach(node => node.Agents.Crash("db"));
        cluster.RunFor(30_000);

        Assert.Empty(cluster.Where("db"));
        Assert.Equal(["fail-count-db#monitor_10000=1"], FailCounts(cluster));
    }

    [Fact]
    public void A_unique_copy_has_a_fail_count_of_its_own()
    {
        _plans.AddClone("ip", isInterleaved: true);
        var cluster = Start(xml => xml.Replace("name=\"interleave\"", "name=\"globally-unique\"", StringComparison.Ordinal));
        cluster.Nodes.ForEach(node => node.Agents.Crash("ip:1"));
        cluster.RunFor(30_000);

        Assert.Equal(["fail-count-ip:1#monitor_10000=1"], FailCounts(cluster));
    }

    [Fact]
    public void A_cleanup_that_overtakes_the_first_result_of_a_monitor_leaves_no_service_unwatched()
    {
        var scenario = ManagerScenario.Draw(5465, ManagerProfile.Failover, nodes: 0, TimeSpan.FromMinutes(20));
        Assert.Empty(ManagerSimulation.Run(5465, scenario, trace: null, isLogging: false).Violations);
    }

    private static IEnumerable<string> FailCounts(SimCluster cluster) => cluster[1].Core.GetAttributes()
        .Where(attribute => attribute.Name.StartsWith("fail-count", StringComparison.Ordinal)).Select(count => $"{count.Name}={count.Value}");

    private static void Standby(SimCluster cluster, string node, string? value) =>
        cluster[1].Request(id => new SetAttribute(id, new AttributeChange { Name = "standby", Node = node, Value = value }, DampeningMs: null));

    private SimCluster Start(Func<string, string>? change = null)
    {
        _plans.AddDevice(3, isUnfencing: false);
        var xml = _plans.ToXml(3);
        var cluster = new SimCluster(3, change?.Invoke(xml) ?? xml);
        cluster.StartAll();
        cluster.RunFor(30_000);
        return cluster;
    }
}
