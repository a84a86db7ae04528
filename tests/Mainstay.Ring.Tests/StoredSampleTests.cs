using System.Net;
using Mainstay.Ring.Core.Configuration;
using Mainstay.Testing;

namespace Mainstay.Ring.Tests;

/// <summary>The ring opens the files of every earlier release.</summary>
public sealed class StoredSampleTests
{
    [Theory]
    [InlineData("0.1.0/node1/ringid_1", 1u, 21ul)]
    [InlineData("0.1.0/node2/ringid_2", 2u, 21ul)]
    [InlineData("0.2.0/node1/ring/ringid_1", 1u, 21ul)]
    [InlineData("0.3.0/node1/ring/ringid_1", 1u, 127ul)]
    [InlineData("0.4.0/node1/ring/ringid_1", 1u, 49ul)]
    public void A_ring_id_opens(string name, uint node, ulong sequence)
    {
        using var sample = new StoredSample(name);
        using var store = RingStore.Open(sample.Folder, node);

        Assert.Equal((sequence, false), (store.Sequence, store.WasTorn));
    }

    [Theory]
    [InlineData("0.1.0/corosync.conf", "demo", RingTransport.Udpu, "node")]
    [InlineData("0.2.0/corosync.conf", "stored", RingTransport.Knet, "n")]
    [InlineData("0.3.0/corosync.conf", "stored", RingTransport.Knet, "n")]
    [InlineData("0.4.0/corosync.conf", "stored", RingTransport.Knet, "n")]
    public void A_configuration_opens_without_a_warning(string name, string cluster, RingTransport transport, string nodePrefix)
    {
        var host = new ConfigurationEnvironment
        {
            HostName = nodePrefix + "1",
            LocalAddresses = [IPAddress.Parse("192.0.2.1"), IPAddress.Parse("127.190.45.1")],
            Resolve = node => [IPAddress.Parse($"192.0.2.{node[^1]}")],
            ReadKeyFile = _ => new KeyFile(new byte[256], null),
        };

        var ring = RingConfiguration.Load(name, File.ReadAllBytes(StoredSample.PathOf(name)), host, out var problems);

        Assert.Empty(problems);
        Assert.NotNull(ring);
        Assert.Equal((cluster, transport, 1u), (ring.Totem.ClusterName, ring.Totem.Transport, ring.LocalNode.NodeId));
        Assert.Equal([nodePrefix + "1", nodePrefix + "2", nodePrefix + "3"], ring.Nodes.Select(node => node.Name));
        Assert.True(ring.Quorum.IsEnabled);
    }
}
