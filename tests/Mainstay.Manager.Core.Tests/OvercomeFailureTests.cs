using static Mainstay.Manager.Core.Tests.KnownFaults.Scenes;

namespace Mainstay.Manager.Core.Tests;

/// <summary>A monitor fails and succeeds again while the cluster may not recover its service.</summary>
public sealed class OvercomeFailureTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_end_of_a_maintenance_does_not_restart_the_service(bool rejoins)
    {
        var cluster = StartWithDevice(ServiceOn("node2"), nodes: 3);
        cluster.Refresh(cluster[1], "db");
        cluster.RunFor(5000);
        cluster.SetDefault(cluster[1], "rsc_defaults", "is-managed", "false");
        cluster[2].Agents.FailMonitor("db");
        cluster.RunFor(30_000);
        cluster.SetProperty(cluster[1], "maintenance-mode", "true");
        cluster.RunFor(5000);

        if (rejoins)
        {
            cluster.Isolate(cluster[2]);
            cluster.RunFor(10_000);
            cluster.Reunite();
            cluster.RunFor(10_000);
        }

        cluster.SetDefault(cluster[1], "rsc_defaults", "is-managed", "true");
        cluster.SetProperty(cluster[1], "maintenance-mode", "false");
        cluster.RunFor(30_000);

        AssertNeverReset(cluster[2]);
        Assert.DoesNotContain("stop db", cluster[2].Agents.History);
        cluster.AssertRunsOn("db", "node2");
    }
}
