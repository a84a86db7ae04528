using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary><c>PCMK_node_start_state</c>.</summary>
public sealed class StartStateTests
{
    [Fact]
    public void A_node_that_joins_in_standby_runs_nothing_until_it_joins_online()
    {
        var cluster = new SimCluster(3, Configurations.Standard(3), planner: new RealPlanner());
        cluster.StartAll();
        cluster.RunUntilIdle();
        var node = cluster[2];
        node.RestartsAfterFencing = false;

        // Plans are made long before the wish is in the configuration.
        cluster.Nodes.ForEach(each => each.DiskDelayMs = 2000);
        cluster.Prefer("ip", node);
        cluster.RunUntil(() => node.Agents.IsActive("ip"), "it runs where it is wanted");

        Reboot(StartState.Wish(isStandby: true));
        Assert.False(cluster.TryRunUntil(() => node.Agents.IsActive("ip"), 60_000));

        cluster[1].Request(id => new ChangeCib(id, Standby("off"), IsDryRun: false));
        cluster.RunUntil(() => node.Agents.IsActive("ip"), "an administrator ends the standby");
        cluster[1].Request(id => new ChangeCib(id, Standby("on"), IsDryRun: false));
        cluster.RunUntil(() => !node.Agents.IsActive("ip"), "and begins it again");

        Reboot(StartState.Wish(isStandby: false));
        cluster.RunUntil(() => node.Agents.IsActive("ip"), "it joins online");
        Assert.Empty(cluster.Violations);

        void Reboot(InheritedInput wish)
        {
            node.PowerOff();
            cluster.RunFor(30_000);
            node.PowerOn();
            cluster.RunUntil(() => node.IsRunning, "its manager runs");
            node.Input(node.Run, wish);
        }
    }

    private static CibChange Standby(string value) =>
        new() { Operation = "modify", Scope = "nodes", Xml = $"<nvpair id=\"nodes-2-standby\" value=\"{value}\"/>" };
}
