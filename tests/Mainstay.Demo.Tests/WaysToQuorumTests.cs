using System.Text.RegularExpressions;
using Mainstay.Testing;

namespace Mainstay.Demo.Tests;

/// <summary>Types the ways out that <c>health</c> prints into real daemons. The arbiter of these clusters never answers.</summary>
[Suite(Suite.Long)]
public sealed class WaysToQuorumTests
{
    private const string Ffsplit = "device {;model: net;votes: 1;net {;host: third;algorithm: ffsplit;};}";
    private const string Lms = "device {;model: net;net {;host: third;algorithm: lms;};}";

    [Theory]
    [InlineData(2, "two_node: 1", "quorum unblock")]
    [InlineData(2, "wait_for_all: 1", "quorum expected-votes 1 --switch-off")]
    [InlineData(2, Ffsplit, "quorum unblock")]
    [InlineData(2, "wait_for_all: 1;" + Lms, "quorum unblock")]
    [InlineData(3, "", "quorum expected-votes 1 --switch-off")]
    [InlineData(3, Lms, "quorum unblock")]
    public async Task The_advised_command_starts_the_service_on_a_node_that_boots_alone(int size, string quorum, string command)
    {
        using var ring = new LoopbackRing(size, quorum);
        await ring.PowerOnAsync(1);
        ring.Configure(1);

        var health = ring.Run(1, "health", exitCode: 2);
        Assert.Equal(command, Regex.Match(health, "continue without them: mainstay (.*)").Groups[1].Value);
        Assert.Equal(quorum.Contains("third", StringComparison.Ordinal), Regex.IsMatch(health, @"\A.*the arbiter third"));

        ring.Run(1, command == "quorum unblock" ? command + " --yes" : command);
        await AssertQuorumAsync(ring);
        await ring.UntilAsync(1, "the service", _ => Regex.IsMatch(ring.Run(1, "status"), @"server\s.*Started node1"));
    }

    [Theory]
    [InlineData(2, "wait_for_all: 1;" + Ffsplit, "quorum expected-votes 1")]
    [InlineData(3, "wait_for_all: 1", "quorum unblock --yes")]
    public async Task The_other_command_works_too_and_a_useless_number_fails(int size, string quorum, string command)
    {
        using var ring = new LoopbackRing(size, quorum);
        await ring.PowerOnAsync(1);

        Assert.Contains("still has no quorum", ring.Run(1, "quorum expected-votes 2", exitCode: 1), StringComparison.Ordinal);
        Assert.Contains("gives no quorum", ring.Run(1, "stonith confirm node2 --yes"), StringComparison.Ordinal);

        ring.Run(1, command);
        await AssertQuorumAsync(ring);
        Assert.Contains("this node has quorum", ring.Run(1, "quorum unblock --yes", exitCode: 1), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Nobody_vouches_for_nodes_that_the_cluster_could_fence()
    {
        using var ring = new LoopbackRing(3, "");
        await ring.PowerOnAsync(1);

        Assert.Contains("quorum expected-votes", ring.Run(1, "quorum unblock --yes", exitCode: 1), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_ring_that_runs_with_an_earlier_key_is_named_on_both_nodes_and_healed_from_the_other()
    {
        const string Cause = "The ring on node2 runs with another key than the key file has";
        using var ring = new LoopbackRing(2, "two_node: 1");
        await ring.PowerOnAsync(2);
        ring.Run(2, "quorum unblock --yes");
        ring.ReplaceKeyFile();
        await ring.PowerOnAsync(1);

        foreach (var (node, command) in ((int, string)[])[(1, "health"), (2, "health"), (1, "doctor")])
        {
            var text = ring.Run(node, command, exitCode: null);
            Assert.Contains(Cause, text, StringComparison.Ordinal);
            Assert.Contains("mainstay cluster reload corosync", text, StringComparison.Ordinal);
            Assert.DoesNotMatch("firewall\\]|unblock|cluster start", text);
        }

        Assert.Contains("the cluster runs on 'node2'", ring.Run(1, "quorum unblock --yes", exitCode: 1), StringComparison.Ordinal);
        Assert.Contains("the cluster runs on 'node2'", ring.Run(1, "quorum expected-votes 1", exitCode: 1), StringComparison.Ordinal);
        Assert.Contains("the cluster runs on 'node2'", ring.Run(1, "stonith confirm node2 --yes", exitCode: 1), StringComparison.Ordinal);

        Assert.DoesNotContain("Warning", ring.Run(1, "cluster reload corosync"), StringComparison.Ordinal);
        await AssertQuorumAsync(ring);
    }

    [Fact]
    public async Task A_node_that_boots_apart_while_the_question_is_open_is_not_declared_off()
    {
        using var ring = new LoopbackRing(2, "two_node: 1");
        await ring.PowerOnAsync(1);
        using var keyboard = new LateYes(() =>
        {
            ring.ReplaceKeyFile();
            return ring.PowerOnAsync(2);
        });

        Assert.Contains("the cluster runs on 'node2'", ring.Run(1, "quorum unblock", exitCode: 1, keyboard), StringComparison.Ordinal);
    }

    private static async Task AssertQuorumAsync(LoopbackRing ring)
    {
        await ring.UntilAsync(1, "quorum", status => status.HaveQuorum);
        Assert.DoesNotContain("has no quorum", ring.Run(1, "health", exitCode: null), StringComparison.Ordinal);
    }

    private sealed class LateYes(Func<Task> meanwhile) : TextReader
    {
        public override string ReadLine()
        {
            Task.Run(meanwhile).GetAwaiter().GetResult();
            return "yes";
        }
    }
}
