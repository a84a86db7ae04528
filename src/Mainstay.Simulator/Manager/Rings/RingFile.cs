using System.Text;
using Mainstay.Manager.Core;
using Mainstay.Ring.Core;
using Mainstay.Ring.Core.Configuration;

namespace Mainstay.Simulator.Manager;

/// <summary>The <c>corosync.conf</c> of a simulated cluster. The daemon's own code derives all other timeouts and votes from it.</summary>
internal sealed class RingFile
{
    private const uint DaemonProcess = 1;
    private const long DefaultDeviceTimeoutMs = 10_000;
    private const long DefaultDeviceSyncTimeoutMs = 30_000;

    private readonly List<RingConfiguration> _byNode;

    public RingFile(SimCluster cluster, RingTimings wanted)
    {
        // The manual demands that sbd's watchdog outlasts the wait for the arbiter's vote.
        if (cluster.Devices.Sbd is not null)
        {
            wanted = wanted with { DeviceTimeoutMs = SimSbd.WatchdogMs / 4, DeviceSyncTimeoutMs = SimSbd.DeviceSyncTimeoutMs };
        }

        var text = Encoding.ASCII.GetBytes(Print(cluster, wanted));
        _byNode = [.. cluster.Nodes.Select(node => Load(text, node.Id))];
        ToleratedPauseMs = wanted.TokenMs;
        var totem = _byNode[0].Totem;
        var quorum = _byNode[0].Quorum;
        Timings = quorum.HasDevice
            ? new RingTimings(totem.Token, totem.Consensus, quorum.DeviceTimeout, quorum.DeviceSyncTimeout)
            : new RingTimings(totem.Token, totem.Consensus);
    }

    /// <summary>The timeouts that a manager reads from its ring daemon.</summary>
    public RingTimings Timings { get; }

    /// <summary>The manual promises that a shorter loss of the network costs no node its membership.</summary>
    public long ToleratedPauseMs { get; }

    public RingNodeOptions OptionsOf(RingHost host)
    {
        var configuration = _byNode[(int)host.Node.Id - 1];
        var options = RingNodeOptions.FromConfiguration(configuration, host.StoredSequence, storedExpectedVotes: 0, out var problems)
            ?? throw new InvalidOperationException($"The simulated ring has invalid timeouts: {string.Join("; ", problems)}");
        return options with { ProcessId = DaemonProcess };
    }

    private static RingConfiguration Load(byte[] text, uint nodeId)
    {
        var environment = new ConfigurationEnvironment
        {
            HostName = $"node{nodeId}",
            NodeId = nodeId,
            LocalAddresses = [System.Net.IPAddress.Parse(AddressOf(nodeId))],
            Resolve = _ => [],
            ReadKeyFile = _ => new KeyFile(default, "a simulated host has no files"),
        };
        return RingConfiguration.Load("corosync.conf", text, environment, out var problems)
            ?? throw new InvalidOperationException($"The simulated corosync.conf is invalid: {string.Join("; ", problems)}");
    }

    private static string AddressOf(uint nodeId) => $"192.0.2.{nodeId}";

    private static string Print(SimCluster cluster, RingTimings wanted) => $$"""
        totem {
            version: 2
            cluster_name: simulated
            transport: udpu
            token: {{wanted.TokenMs}}
        }
        quorum {
            provider: corosync_votequorum
            two_node: {{(cluster.IsTwoNode ? 1 : 0)}}
            {{(cluster.Ring.Device is null ? "" : PrintDevice(wanted))}}
        }
        nodelist {
            {{string.Join('\n', cluster.Nodes.Select(PrintNode))}}
        }

        """;

    private static string PrintDevice(RingTimings wanted) => $$"""
        device {
            model: net
            votes: 1
            timeout: {{(wanted.DeviceTimeoutMs > 0 ? wanted.DeviceTimeoutMs : DefaultDeviceTimeoutMs)}}
            sync_timeout: {{(wanted.DeviceSyncTimeoutMs > 0 ? wanted.DeviceSyncTimeoutMs : DefaultDeviceSyncTimeoutMs)}}
            net {
                host: arbiter
                algorithm: ffsplit
            }
        }
        """;

    private static string PrintNode(SimNode node) => $$"""
        node {
            name: {{node.Name}}
            nodeid: {{node.Id}}
            ring0_addr: {{AddressOf(node.Id)}}
        }
        """;
}
