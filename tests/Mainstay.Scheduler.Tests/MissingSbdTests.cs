namespace Mainstay.Scheduler.Tests;

/// <summary>A service runs on n1. No plan may stop it for a start or a promotion that n2 would refuse.</summary>
public sealed class MissingSbdTests
{
    private readonly TestCluster _cluster = new(2);

    [Theory]
    [InlineData(false, "n2")]
    [InlineData(true, "n1")]
    public void A_preference_moves_a_service_only_to_a_node_with_sbd(bool isMissing, string place)
    {
        _cluster.Primitive("web").Running("web", "n1").Location("web", "n2", "INFINITY");

        Assert.Equal(place, Plan(isMissing).Single().AssignedNode?.Name);
    }

    [Theory]
    [InlineData(false, "n2")]
    [InlineData(true, "n1")]
    public void A_member_that_cannot_start_takes_its_group_only_to_a_node_with_sbd(bool isMissing, string place)
    {
        _cluster.Resource($"<group id='shop'>{_cluster.PrimitiveXml("web")}{_cluster.PrimitiveXml("added")}</group>");
        _cluster.Running("web", "n1").Inactive("added").Location("added", "n1", "-INFINITY");
        _cluster.Node("n1").Attribute(ClusterNode.MissingSbdAttribute, "true");

        Assert.Equal(place, Plan(isMissing).Single(resource => resource.Id == "web").AssignedNode?.Name);
    }

    [Theory]
    [InlineData(false, "n2")]
    [InlineData(true, "n1")]
    public void A_primary_gives_its_role_only_to_a_node_with_sbd(bool isMissing, string place)
    {
        _cluster.Resource($"<clone id='pair'>{_cluster.PrimitiveXml("db")}{_cluster.Meta("promotable=true")}</clone>");
        _cluster.Node("n1").Record("db", ("promote", 0, 0));
        _cluster.Node("n1").Attribute("master-db", "10");
        _cluster.Node("n1").Attribute(ClusterNode.MissingSbdAttribute, "true");
        _cluster.Node("n2").Record("db", ("start", 0, 0));
        _cluster.Node("n2").Attribute("master-db", "100");

        var instances = Plan(isMissing);

        Assert.Equal(place, instances.Single(instance => instance.NextRole == Role.Promoted).AssignedNode?.Name);
        Assert.All(instances, instance => Assert.NotNull(instance.AssignedNode));
    }

    private List<ClusterResource> Plan(bool isMissing)
    {
        if (isMissing) _cluster.Node("n2").Attribute(ClusterNode.MissingSbdAttribute, "true");
        return [.. _cluster.Plan().State.Resources.SelectMany(ResourceStatus.Primitives)];
    }
}
