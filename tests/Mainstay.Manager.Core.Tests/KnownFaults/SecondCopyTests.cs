using Mainstay.Simulator.Manager;
using Mainstay.Testing;
using static Mainstay.Manager.Core.Tests.KnownFaults.Scenes;

namespace Mainstay.Manager.Core.Tests.KnownFaults;

/// <summary>The known faults in which a service runs twice.</summary>
public sealed class SecondCopyTests
{
    [Fact]
    public void A_slow_migration_to_a_node_that_only_a_watchdog_has_fenced_leaves_one_copy()
    {
        var plans = new ServicePlans();
        plans.AddMigratable("vm", 3);
        var cluster = StartWithWatchdogs(plans, nodes: 3);
        var (source, target) = (cluster[3], cluster[2]);
        cluster.SetDefault(source, "op_defaults", "timeout", "300s");
        cluster.AssertRunsOn("vm", source.Name);
        source.Agents.DurationMs = 120_000;
        cluster.Prefer(source, "vm", target.Name, score: 1000);
        cluster.RunUntil(() => source.Agents.IsBusy, "the migration has begun");
        source.Agents.DurationMs = 20;

        // The target boots without the cluster, but its hypervisor takes the machine.
        target.PowerOff();
        cluster.RunFor(40_000);
        target.PowerOn(managerStartMs: 600_000);
        target.StopRing();
        cluster.AssertRunsOn("vm", source.Name);
        var copies = cluster.WatchCopies("vm", 300_000);

        KnownFault.Expect("late-migration", () => AssertAtMostOne(copies));
    }
}
