using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>A remote host is off at the cluster's start. Its <c>reconnect_interval</c> is shorter than a try.</summary>
public sealed class UnreachedRemoteTests
{
    [Theory]
    [InlineData("startup-fencing")]
    [InlineData("stonith-enabled")]
    public void A_service_starts_when_each_member_has_tried_to_connect(string disabledOption)
    {
        var cluster = StartMembers(disabledOption);

        cluster.RunUntil(() => cluster.Where("svc1").Count > 0, "the service", limitMs: 200_000);

        Assert.All(cluster.Nodes, node => Assert.Contains("remote1_last_failure_0", EntriesOf(cluster, node)));
        Assert.Empty(cluster.Violations);
    }

    [Fact]
    public void The_tries_go_on_until_the_host_is_up()
    {
        var cluster = StartMembers("stonith-enabled");
        cluster.RunFor(400_000);

        cluster.Remotes[0].PowerOn(managerStartMs: 0);

        cluster.RunUntil(() => cluster.Remotes[0].Owners.Count == 1, "the connection", limitMs: 80_000);
    }

    internal static SimCluster StartMembers(string disabledOption)
    {
        var setup = new RemoteSetup { Remotes = 1, Singles = 1, ReconnectSeconds = 10 };
        var plans = setup.Compose(3);
        plans.Options[disabledOption] = "false";
        var cluster = new SimCluster(3, plans.ToXml(3));
        setup.Equip(cluster);
        cluster.Remotes[0].RestartsAfterFencing = false;
        cluster.Nodes.ForEach(node => node.PowerOn());
        return cluster;
    }

    private static IEnumerable<string> EntriesOf(SimCluster cluster, SimNode node) =>
        cluster[1].Core.State!.Data.Nodes[node.Id].History["remote1"].Entries.Keys;
}
