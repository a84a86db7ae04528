using Mainstay.Cib;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>A new cluster of which too few nodes have started: nothing has been written to its configuration.</summary>
public sealed class NeverQuorateTests
{
    [Theory]
    [InlineData(2, 1)]
    [InlineData(3, 1)]
    [InlineData(5, 2)]
    public void Its_nodes_stop_at_once(int nodes, int started)
    {
        var cluster = Start(nodes, started);
        foreach (var node in cluster.Nodes.Take(started))
        {
            node.Request(id => new ShutDown(id));
            cluster.RunUntil(() => !node.IsRunning, "the manager has ended", limitMs: 1000);
            Assert.Equal(0, node.ExitCode);
        }
    }

    [Fact]
    public void Tools_see_the_nodes_of_the_ring_and_nothing_is_stored()
    {
        var cluster = Start(nodes: 3, started: 1);

        string[] all = ["node1", "node2", "node3"];
        Assert.Equal(all, Names(cluster[1].Core.GetCib()));
        Assert.Equal(all, Names(cluster[1].Core.GetBriefCib()));
        Assert.Empty(Names(cluster[1].Core.GetConfiguration()!));
    }

    private static List<string?> Names(CibDocument cib) =>
        [.. cib.Section("nodes")!.Elements("node").Select(node => node.Value("uname"))];

    private static SimCluster Start(int nodes, int started)
    {
        var cluster = new SimCluster(nodes, CibDocument.CreateEmpty().ToXml(CibPrintStyle.Compact));
        foreach (var node in cluster.Nodes.Take(started)) node.PowerOn();
        cluster.RunFor(5000);
        return cluster;
    }
}
