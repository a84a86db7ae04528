namespace Mainstay.Scheduler.Tests;

public sealed class StuckForecastTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_stop_that_waits_for_a_node_which_cannot_be_fenced_is_stuck(bool hasQuorum)
    {
        var cluster = new TestCluster(3, fencing: true) { Quorum = hasQuorum };
        cluster.Primitive("app").Resource($"<clone id='base-clone'>{cluster.PrimitiveXml("base")}</clone>");
        cluster.Constraint("<rsc_order id='order'><resource_set id='set'><resource_ref id='base-clone'/><resource_ref id='app'/></resource_set></rsc_order>");
        cluster.Running("app", "n1").Running("base", "n3");
        cluster.Node("n1").Record("base", ("start", 0, 0));
        cluster.Node("n1").IsLost = true;
        cluster.Node("n2").IsOffline = true;

        var forecast = ClusterForecast.Of(cluster.Document(), new ForecastOptions(new PlannerOptions { Now = TestCluster.Now }, Live: null));

        Assert.Equal(hasQuorum ? [] : ["base_stop_0 on n3"], forecast.Remaining);
        Assert.Equal(!hasQuorum, forecast.IsStuck);
    }
}
