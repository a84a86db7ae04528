using Mainstay.Cib;
using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>A host was removed from the cluster, and later takes the place and the id of another node.</summary>
public sealed class RenumberedNodeTests
{
    [Theory]
    [InlineData(4u, 5u, HelloCommand.Release4Protocol)]
    [InlineData(5u, 4u, HelloCommand.Release4Protocol)]
    [InlineData(4u, 5u, HelloCommand.RemoteProtocol)]
    public void Only_the_record_with_its_new_id_counts(uint newId, uint oldId, int protocol)
    {
        var cluster = new SimCluster(5, Configurations.Standard(5));
        cluster[2].OwnProtocol = protocol;
        cluster.StartAll();
        cluster.RunUntilIdle();
        foreach (var node in cluster.Nodes.Skip(3))
        {
            node.RestartsAfterFencing = false;
            node.PowerOff();
        }

        cluster.RunFor(60_000);
        var host = cluster.Nodes.Single(node => node.Id == newId);
        host.Name = $"node{oldId}";
        cluster.Directory = [.. cluster.Directory.Take(3), new ListedNode(newId, host.Name, 1)];
        foreach (var node in cluster.Nodes.Take(3)) node.Input(node.Run, new NodeListInput(cluster.Directory));
        cluster.RunFor(5000);
        host.PowerOn();
        cluster.RunFor(30_000);

        var entry = Assert.Single(cluster[1].Core.GetCib().Root.Descendants("node_state"), state => state.Value("uname") == host.Name);
        Assert.Equal(($"{newId}", "member"), (entry.Id(), entry.Value("join")));
        Assert.NotEmpty(entry.Descendants("lrm_rsc_op"));
    }
}
