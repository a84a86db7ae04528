using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>What programs that read <c>node_state</c> learn about a node.</summary>
public sealed class NodePresenceTests
{
    [Fact]
    public void The_fence_handler_of_DRBD_tells_a_living_a_lost_and_a_fenced_peer_apart()
    {
        var cluster = Start();
        Assert.Equal("reachable", AskDrbdHandler(cluster, "node3"));

        cluster[3].RestartsAfterFencing = false;
        cluster[3].PowerOff();
        cluster.RunUntil(() => AskDrbdHandler(cluster, "node3") != "reachable", "the loss is seen");
        Assert.Equal("waiting", AskDrbdHandler(cluster, "node3"));

        cluster.RunFor(30_000);
        Assert.Equal("fenced", AskDrbdHandler(cluster, "node3"));
    }

    [Fact]
    public void A_property_brings_the_times_back()
    {
        var cluster = Start("<nvpair id='o-times' name='node-state-times' value='true'/>");
        var entry = cluster[1].Core.GetCib().Root.Descendants("node_state").First();

        Assert.Equal("1800000000", entry.Value("in_ccm"));
        Assert.Equal("1800000000", entry.Value("crmd"));
    }

    [Fact]
    public void A_change_selects_nodes_by_the_words_that_a_query_shows()
    {
        var cluster = Start();
        var mark = new AttributeChange { Name = "mark", Node = "node2", Value = "yes" };
        cluster[1].Request(id => new SetAttribute(id, mark, DampeningMs: null));
        cluster.RunFor(1000);
        Assert.Contains(cluster[3].Core.GetAttributes(), attribute => attribute.Name == "mark");

        var change = new CibChange { Operation = "delete", XPath = "/cib/status/node_state[@crmd='online']//nvpair" };
        cluster[1].Request(id => new ChangeCib(id, change, IsDryRun: false));
        cluster.RunFor(1000);

        Assert.DoesNotContain(cluster[3].Core.GetAttributes(), attribute => attribute.Name == "mark");
    }

    [Theory]
    [InlineData(59, false)]
    [InlineData(60, true)]
    public void A_tool_can_apply_the_pending_timeout_to_the_words(int seconds, bool isFenced)
    {
        const long joined = 1_800_000_000;
        var cluster = Start("<nvpair id='o-pending' name='node-pending-timeout' value='60s'/>");
        var document = cluster[1].Core.GetCib();
        var entry = new XElement("node_state", new XAttribute("id", "3"), new XAttribute("uname", "node3"));
        NodePresence.Write(entry, new NodeRecord { RingSince = joined, IsExpectedDown = true }, showsTimes: false);
        document.Root.Descendants("node_state").Single(node => node.Id() == "3").ReplaceWith(entry);

        var graph = new RealPlanner().Plan(document, new CibDateTime(joined + seconds));

        var actions = graph.Synapses.SelectMany(synapse => synapse.Actions);
        Assert.Equal(isFenced, actions.Any(action => action.Task == "stonith"));
    }

    private static SimCluster Start(string options = "")
    {
        var cluster = new SimCluster(3, Configurations.Standard(3, options), seed: 1, new RealPlanner());
        cluster.StartAll();
        cluster.RunUntilIdle();
        return cluster;
    }

    /// <summary>
    /// What crm-fence-peer.sh of drbd-utils 9.22 concludes. It takes the peer's line of the CIB's text, splits the
    /// line at blanks and compares whole words. While it is "waiting", DRBD suspends all writes, for up to 90 s.
    /// </summary>
    private static string AskDrbdHandler(SimCluster cluster, string peer)
    {
        var text = CibWriter.Print(cluster[1].Core.GetCib().Root, CibPrintStyle.Pretty);
        var line = text.Split('\n').Single(line =>
            line.Contains("<node_state ", StringComparison.Ordinal)
            && line.Contains($"uname=\"{peer}\"", StringComparison.Ordinal));
        var words = line.TrimEnd('>', '/').Split(' ');
        if (words.Contains("crmd=\"online\"")) return "reachable";
        return words.Contains("in_ccm=\"false\"") && words.Contains("expected=\"down\"") ? "fenced" : "waiting";
    }
}
