using Mainstay.Cib;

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

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_start_on_a_remote_node_comes_to_rest_although_two_owners_wrote_its_history(bool isReversed)
    {
        var cluster = new TestCluster(2);
        cluster.Resource("<primitive id='far' class='ocf' provider='pacemaker' type='remote'/>");
        cluster.Resource("""
            <primitive id="app" class="ocf" provider="heartbeat" type="Dummy">
              <operations><op id="app-monitor" name="monitor" interval="10s"/></operations>
            </primitive>
            """);
        cluster.Location("app", "far", "INFINITY");
        var options = new ForecastOptions(new PlannerOptions { Now = TestCluster.Now }, Live: null);
        var cib = ClusterForecast.Of(cluster.Document(), options).Cib;
        var monitor = cib.Root.Descendants("lrm_rsc_op").Single(entry => entry.Id() == "app_monitor_10000");
        var history = monitor.Parent!;
        var last = history.Elements().Single(entry => entry.Id() == "app_last_0");
        monitor.SetAttributeValue("on_node", "n1");
        monitor.SetAttributeValue("last-rc-change", TestCluster.Now - 60);
        last.SetAttributeValue("on_node", "n2");
        last.SetAttributeValue("operation", "stop");
        last.SetAttributeValue("operation_key", "app_stop_0");
        last.SetAttributeValue("call-id", 100);
        if (isReversed) history.ReplaceNodes(monitor, last);

        var forecast = ClusterForecast.Of(cib, options);

        Assert.Empty(forecast.Remaining);
        Assert.Equal("Start", Assert.Single(Assert.Single(forecast.Transitions).Changes.Resources).Change);
    }
}
