using Mainstay.Cib;

namespace Mainstay.Scheduler.Tests;

/// <summary>The answer that a database's keeper gets to the question whether it may act.</summary>
public sealed class ManagedStateTests
{
    private const string Maintenance = """<nvpair id="m" name="maintenance" value="true"/>""";
    private const string Agent = """ class="ocf" provider="mainstay" type="PostgreSQL" """;
    private const string Plain = $"""<primitive id="db"{Agent}/>""";

    [Theory]
    [InlineData($"""<clone id="c">{Plain}</clone>""", true)]
    [InlineData($"""<clone id="c"><meta_attributes id="s">{Maintenance}</meta_attributes>{Plain}</clone>""", false)]
    [InlineData($"""<primitive id="other"{Agent}><meta_attributes id="s">{Maintenance}</meta_attributes></primitive>{Plain}""", true)]
    [InlineData(
        $"""
        <primitive id="other"{Agent}><meta_attributes id="s">{Maintenance}</meta_attributes></primitive>
        <clone id="c"><meta_attributes id-ref="s"/>{Plain}</clone>
        """, false)]
    [InlineData(
        $"""
        <template id="t"{Agent}><meta_attributes id="s"><nvpair id="m" name="is-managed" value="no"/></meta_attributes></template>
        <clone id="c"><primitive id="db" template="t"/></clone>
        """, false)]
    public void A_setting_counts_wherever_it_is_written(string resources, bool isManaged) =>
        Assert.Equal(isManaged, IsManaged(new TestCluster(2).Resource(resources), "n1"));

    [Theory]
    [InlineData("gt", false)]
    [InlineData("lt", true)]
    public void A_rule_counts_while_it_holds(string operation, bool isManaged)
    {
        var cluster = new TestCluster(2).Resource($"""
            <clone id="c"><meta_attributes id="s">
              <rule id="r"><date_expression id="d" operation="{operation}" start="2020-01-01" end="2020-01-01"/></rule>{Maintenance}
            </meta_attributes>{Plain}</clone>
            """);

        Assert.Equal(isManaged, IsManaged(cluster, "n1"));
    }

    [Fact]
    public void Defaults_and_the_maintenance_of_the_cluster_count()
    {
        Assert.False(IsManaged(new TestCluster(2).Primitive("db").ResourceDefault("is-managed", "false"), "n1"));
        Assert.True(IsManaged(new TestCluster(2).Primitive("db", "is-managed=true").ResourceDefault("is-managed", "false"), "n1"));
        Assert.False(IsManaged(new TestCluster(2).Primitive("db").Option("maintenance-mode", "true"), "n1"));
    }

    [Fact]
    public void The_maintenance_of_a_node_concerns_only_that_node()
    {
        var cluster = new TestCluster(2).Resource($"""<clone id="c">{Plain}</clone>""").Running("db", "n1").Running("db", "n2");
        cluster.Node("n2").Attribute("maintenance", "true");

        Assert.True(IsManaged(cluster, "n1"));
        Assert.False(IsManaged(cluster, "n2"));
    }

    private static bool IsManaged(TestCluster cluster, string node) =>
        ManagedState.IsManagedOn(cluster.Document(), new CibDateTime(TestCluster.Now), "db", node);
}
