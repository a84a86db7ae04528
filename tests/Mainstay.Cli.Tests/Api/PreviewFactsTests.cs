using Mainstay.Cli.Tests.Health;
using Mainstay.Operations.Changes;

namespace Mainstay.Cli.Tests.Api;

public sealed class PreviewFactsTests
{
    private const string NewAgent = "ocf:heartbeat:nginx";
    private readonly SampleCluster _cluster = new();
    private readonly List<string> _asked = [];

    [Fact]
    public void The_hosts_are_asked_once_for_a_new_agent_and_silence_is_a_doubt()
    {
        var facts = Open();
        _cluster.Find("web").SetAttributeValue("type", "nginx");
        _cluster.SetDigest("n1", NewAgent, "a");
        _cluster.SetDigest("n2", NewAgent, digest: null);

        var (missing, doubts) = facts.NewNeeds(_cluster.Facts.Cib);

        Assert.Equal("n2", Assert.Single(missing).Node);
        Assert.Contains($"whether n3 has {NewAgent}", Assert.Single(doubts).Text, StringComparison.Ordinal);
        Assert.Equal("n2", Assert.Single(facts.For(_cluster.Facts.Cib).Unrunnable).Node);
        Assert.Equal([NewAgent], _asked);
    }

    [Fact]
    public void The_agent_of_an_enabled_resource_counts_as_new()
    {
        _cluster.Set("web-meta", "target-role", "Stopped");
        var facts = Open();
        _cluster.Find("web-meta-target-role").Remove();

        facts.For(_cluster.Facts.Cib);

        Assert.Equal([SampleCluster.Agent], _asked);
    }

    [Fact]
    public void A_node_that_is_offline_is_not_taken_for_inspected()
    {
        _cluster.Hosts.Remove("n3");

        Assert.Equal(["n3"], Open().For(_cluster.Facts.Cib).UncheckedNodes.Keys);
    }

    [Fact]
    public void The_check_of_a_fence_device_does_not_hold_for_new_settings()
    {
        var facts = Open();
        Assert.Empty(facts.For(_cluster.Facts.Cib).FailingDevices);

        _cluster.Set("power-set", "ip", "192.0.2.9");

        Assert.Equal(3, facts.For(_cluster.Facts.Cib).FailingDevices.Count);
    }

    private PreviewFacts Open() => new(_cluster.Facts, agents =>
    {
        _asked.AddRange(agents.Select(agent => agent.ToString()));
        return [.. _cluster.Hosts.Values];
    });
}
