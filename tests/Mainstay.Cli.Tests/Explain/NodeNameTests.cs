using System.Text;
using Mainstay.Cli.Commands.Explain;
using Mainstay.Cli.Tests.Api;
using Mainstay.Cli.Tests.Health;
using Mainstay.Operations.Explain;

namespace Mainstay.Cli.Tests.Explain;

/// <summary>An explanation stays the same when the name of a node occurs among its English words.</summary>
public sealed class NodeNameTests
{
    [Fact]
    public void Offline_nodes_share_a_row_whatever_their_names()
    {
        var nodes = "a b c d e f g h i j k l m".Split(' ').Select(name =>
            new AnswerNode(name, "0", Chosen: false, Message.Of("why-node-offline", $"{name:node} is offline"), []));
        var text = new StringBuilder();

        ScoreTableText.Write(text, new AnswerScores("web", "placement", [.. nodes]));

        Assert.Contains("a +12", text.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_failure_that_rules_out_all_nodes_names_the_one_where_it_happened()
    {
        using var api = new ApiConsole();
        var cluster = new SampleCluster();
        cluster.Record("start", result: 6);
        cluster.Cib.Save(api.CibPath);

        var text = api.Do("explain", "web");

        Assert.Contains("on n1 ended with exit status 6 (not configured), which rules it out on every", text, StringComparison.Ordinal);
        Assert.DoesNotContain("there ended", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Only_an_obstacle_that_is_about_its_node_has_no_introduction()
    {
        using var api = new ApiConsole();
        File.WriteAllText(api.CibPath, File.ReadAllText(api.CibPath).Replace("\"n1\"", "\"location\""));
        api.Do("resource", "ban", "power", "location");
        api.Do("node", "standby", "n2", "n3");
        api.Settle();

        var text = api.Do("explain", "power");

        Assert.Contains("Not on location: location constraint", text, StringComparison.Ordinal);
        Assert.Contains("n2 is in standby", text, StringComparison.Ordinal);
        Assert.DoesNotContain("Not on n2", text, StringComparison.Ordinal);
    }
}
