using Mainstay.Cli.Tests.ClusterTools;
using Mainstay.Hosts.Trust;
using Mainstay.Testing;

namespace Mainstay.Cli.Tests.Pcs;

/// <summary>The Ansible role ha_cluster stops the whole cluster if a new corosync.conf differs from the one that pcs 0.12 wrote.</summary>
public sealed class GeneratedRingFileTests : IDisposable
{
    private readonly DirectoryInfo _state = Directory.CreateTempSubdirectory("mainstay-ring-file-");

    public void Dispose() => _state.Delete(recursive: true);

    [Fact]
    public void A_node_without_an_address_gets_that_of_its_known_host()
    {
        // The node's name is an address of another network, so that no name is looked up.
        const string Node = "198.51.100.1";
        new KnownHosts(_state.CreateSubdirectory("node").FullName).Change([new KnownHost(Node, "192.0.2.1", Token: "token")]);

        var lines = Generate(Node);

        var address = Assert.Single(lines, line => line.StartsWith("ring0_addr", StringComparison.Ordinal));
        KnownFault.Expect("ring-file-differs-from-pcs", () => Assert.Equal("ring0_addr: 192.0.2.1", address));
    }

    [Fact]
    public void The_quorum_options_of_the_user_follow_two_node()
    {
        string[] expected = ["two_node: 1", "wait_for_all: 1"];

        var lines = Generate("n1 addr=192.0.2.1 n2 addr=192.0.2.2 quorum wait_for_all=1");

        var options = lines.Intersect(expected, StringComparer.Ordinal).ToList();
        Assert.Equal(2, options.Count);
        KnownFault.Expect("ring-file-differs-from-pcs", () => Assert.Equal(expected, options));
    }

    private List<string> Generate(string nodesAndOptions)
    {
        var file = Path.Combine(_state.FullName, "corosync.conf");
        using var run = ToolRun.OnFile().With("MAINSTAY_STATE_DIR", _state.FullName);
        string[] words = ["cluster", "setup", "--corosync_conf", file, "--no-cluster-uuid", "shop", .. nodesAndOptions.Split(' ')];
        Assert.True(run.Run("pcs", words) == 0, run.Error);
        return [.. File.ReadLines(file).Select(line => line.Trim())];
    }
}
