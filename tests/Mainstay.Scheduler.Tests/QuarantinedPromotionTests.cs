namespace Mainstay.Scheduler.Tests;

/// <summary>The administrator prefers n1 for the primary, and the agent gives n1 the score 10.</summary>
public sealed class QuarantinedPromotionTests
{
    [Theory]
    [InlineData(false, "10", "n1")]
    [InlineData(true, "10", "n2")]
    [InlineData(true, "5", "n1")]
    [InlineData(true, "-1", "n1")]
    public void A_quarantine_outweighs_a_preference_but_not_newer_data(bool isQuarantined, string otherScore, string primary)
    {
        var cluster = new TestCluster(2);
        cluster.Resource($"<clone id='pair'>{cluster.PrimitiveXml("db")}{cluster.Meta("promotable=true")}</clone>");
        cluster.Location("pair", "n1", "100", "Promoted");
        foreach (var node in cluster.Nodes) node.Record("db", ("start", 0, 0));
        cluster.Node("n1").IsQuarantined = isQuarantined;
        cluster.Node("n1").Attribute("master-db", "10");
        cluster.Node("n2").Attribute("master-db", otherScore);

        var instances = cluster.Plan().State.Resources.SelectMany(ResourceStatus.Primitives);

        var promoted = Assert.Single(instances, instance => instance.NextRole == Role.Promoted);
        Assert.Equal(primary, promoted.AssignedNode?.Name);
    }
}
