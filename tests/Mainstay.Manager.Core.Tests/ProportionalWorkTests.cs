using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;
using Mainstay.Testing;

namespace Mainstay.Manager.Core.Tests;

/// <summary>
/// A member's work must not grow with the status of the cluster. The tests count allocated bytes and elements, because those do
/// not depend on the machine.
/// </summary>
public sealed class ProportionalWorkTests
{
    [Fact]
    [Suite(Suite.Long)]
    public void A_change_of_the_configuration_costs_the_same_on_more_nodes()
    {
        var few = BytesToEvaluate(Start(nodes: 2, resources: 60), scope: "crm_config");
        var many = BytesToEvaluate(Start(nodes: 8, resources: 60), scope: "crm_config");

        Assert.InRange(many, 1, few * 1.2);
    }

    [Fact]
    public void An_excerpt_has_the_same_size_whatever_else_is_configured()
    {
        var few = Start(nodes: 3, resources: 5)[1].Core.GetCibExcerpt("db");
        var many = Start(nodes: 3, resources: 80)[1].Core.GetCibExcerpt("db");

        Assert.Equal(few.Root.Descendants().Count(), many.Root.Descendants().Count());
    }

    [Theory]
    [InlineData("db", "db")]
    [InlineData("web", "ip web")]
    [InlineData("grp", "ip web")]
    [InlineData("unknown", "")]
    [InlineData(null, "")]
    public void An_excerpt_has_the_definition_and_the_whole_history_of_its_resource(string? resource, string primitives)
    {
        var core = Start(nodes: 3, resources: 5)[2].Core;
        var wanted = primitives.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var whole = core.GetCib().Root;

        var excerpt = core.GetCibExcerpt(resource).Root;

        Assert.Equal(wanted, excerpt.Descendants("primitive").Select(primitive => primitive.Id()));
        Assert.Equal(Histories(whole, wanted.Contains), Histories(excerpt, _ => true));
        Assert.Equal(3, excerpt.Descendants("node_state").Count());
    }

    [Fact]
    public void The_status_keeps_its_histories_packed_until_somebody_reads_them()
    {
        var core = Start(nodes: 6, resources: 60)[1].Core;

        var packed = BytesOf(() => core.GetCib());
        var expanded = BytesOf(() => _ = core.GetCib().Root);

        Assert.InRange(packed, 1, expanded / 2);
    }

    [Fact]
    public void The_brief_status_has_one_history_for_a_resource_on_any_number_of_nodes()
    {
        var core = Start(nodes: 5, resources: 20)[1].Core;

        Assert.Equal(5 * 20, Histories(core.GetCib().Root, id => id.StartsWith('r')).Count);
        Assert.Equal(20, Histories(core.GetBriefCib().Root, id => id.StartsWith('r')).Count);
    }

    [Fact]
    public void Judging_a_result_allocates_nothing()
    {
        var probe = new OperationRecord { TransitionKey = new TransitionKey(4, 2, 7, "one").ToString(), ExitCode = 7 };

        Assert.Equal(0, BytesOf(() => Assert.False(ReplicatedState.IsFailed(probe))));
        Assert.True(ReplicatedState.IsFailed(probe with { ExitCode = 0 }));
    }

    [Fact]
    public void A_member_that_has_prepared_a_change_has_the_document_that_its_text_gives()
    {
        var cluster = Start(nodes: 3, resources: 2);
        foreach (var value in new[] { "plain", "a &amp; &lt;b&gt;", "line&#10;break&#9;", "größer" })
        {
            cluster[2].Request(id => new ChangeCib(id, Note("crm_config", value), IsDryRun: false));
            cluster.RunFor(1000);
            var state = cluster[3].Core.State!;
            var parsed = CibDocument.Parse(state.Data.Configuration).Document!;

            Assert.Equal(XElement.Parse($"<a b='{value}'/>").Value("b"), Noted(state.Configuration));
            Assert.Equal(parsed.ToXml(), state.Configuration.ToXml());
            Assert.All(state.Configuration.Root.Descendants(), element => Assert.Equal(1, element.Line()));
        }

        static string? Noted(CibDocument document) => document.Root.Descendants("nvpair").Single(pair => pair.Id() == "note").Value("value");
    }

    private static List<string> Histories(XElement cib, Func<string, bool> isWanted) =>
        [.. cib.Descendants("lrm_resource").Where(history => isWanted(history.Id()!)).Select(history => history.ToString())];

    private static CibChange Note(string scope, string value) => new()
    {
        Operation = "modify",
        Scope = scope,
        AllowCreate = true,
        Xml = $"<cluster_property_set id='notes'><nvpair id='note' name='note' value='{value}'/></cluster_property_set>",
    };

    private static long BytesToEvaluate(SimCluster cluster, string scope)
    {
        var command = new ConfigureCommand("", "node1", [Note(scope, "1")]) { SeesWords = true };
        return BytesOf(() => Assert.True(cluster[1].Core.State!.Evaluate(command).IsOk));
    }

    private static long BytesOf(Action work)
    {
        // The first run also pays for what is set up once.
        work();
        var before = GC.GetAllocatedBytesForCurrentThread();
        work();
        return GC.GetAllocatedBytesForCurrentThread() - before;
    }

    private static SimCluster Start(int nodes, int resources)
    {
        var more = Enumerable.Range(0, resources).Select(number => $"<primitive id='r{number}' class='ocf' provider='mainstay' type='Dummy'/>");
        var configuration = Configurations.Standard(nodes).Replace("</resources>", $"{string.Concat(more)}</resources>", StringComparison.Ordinal);
        var cluster = new SimCluster(nodes, configuration) { IsLogging = false };
        cluster.StartAll();
        cluster.RunUntilIdle();
        return cluster;
    }
}
