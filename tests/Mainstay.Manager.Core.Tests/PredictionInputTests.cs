using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Scheduler;
using Mainstay.Simulator.Manager;
using static Mainstay.Manager.Core.Tests.KnownFaults.Scenes;

namespace Mainstay.Manager.Core.Tests;

/// <summary>A tool that predicts from any member's answer comes to the coordinator's result.</summary>
public sealed class PredictionInputTests
{
    [Fact]
    public void A_new_service_is_predicted_to_start_beside_a_fenced_node_without_a_manager()
    {
        var plans = ServiceOn("node3");
        plans.AddSingle("web");
        var cluster = StartWithDevice(plans, nodes: 3);
        cluster.Devices.ManagerStartMs = 3_600_000;
        cluster[3].PowerOff();
        cluster.RunFor(60_000);
        var host = Assert.Single(cluster.Where("db"));

        // The plain CIB shows a pending node, on which nothing has been probed.
        Assert.Empty(Hosts(Forecast(cluster, WithoutHistory(cluster[2].Core.GetCib(), "db")), "db"));
        Assert.Equal([host], Hosts(Forecast(cluster, WithoutHistory(cluster[2].Core.GetPredictionCib(), "db")), "db"));
    }

    [Fact]
    public void A_prediction_during_a_start_comes_to_rest()
    {
        var cluster = StartWithDevice(ServiceOn("node1"), nodes: 3);
        cluster[2].Agents.DurationMs = 8000;
        cluster.Prefer(cluster[1], "db", "node2", score: 10_000);
        cluster.RunUntil(() => cluster[3].Core.GetStatus().Pending.Any(action => action.Key == "db_start_0"), "the start has begun");

        var forecast = Forecast(cluster, cluster[3].Core.GetPredictionCib());

        Assert.Empty(forecast.Remaining);
        Assert.Equal(["node2"], Hosts(forecast, "db"));
    }

    [Fact]
    public void A_prediction_counts_on_a_returned_node_that_the_recovery_leaves_out()
    {
        var cluster = StartWithDevice(ServiceOn("node3"), nodes: 3);
        foreach (var node in cluster.Nodes) node.Agents.DurationMs = 8000;
        cluster[3].PowerOff();
        cluster.RunUntil(() => cluster[3].IsRunning && cluster[3].Core.Mode == ReplicaMode.Member, "it is back");

        Assert.True(Forecast(cluster, cluster[1].Core.GetPredictionCib()).State.FindNode("node3")!.Online);
    }

    [Fact]
    public void A_possible_copy_is_marked_once_and_its_predicted_probe_ends_the_doubt()
    {
        var plans = new ServicePlans();
        plans.AddSingle("db");
        plans.Locate("db", "node2", "10", discovery: "never");
        var cluster = StartWithDevice(plans, nodes: 3);
        cluster.SetProperty(cluster[1], "transition-delay", "20s");
        cluster.RunFor(30_000);
        cluster.Refresh(cluster[3], "db");

        var cib = cluster[3].Core.GetPredictionCib();
        Assert.Single(cib.Root.Descendants(CopyMark.ListElement).Elements());
        var forecast = Forecast(cluster, cib);

        Assert.Empty(forecast.Remaining);
        Assert.Empty(forecast.Cib.Root.Descendants(CopyMark.ListElement).Elements());
        Assert.Equal(["node2"], Hosts(forecast, "db"));
    }

    [Fact]
    public void A_prediction_has_the_corrected_graph()
    {
        var connection = new GraphResource("remote1", LongId: null, "ocf", "pacemaker", "remote");
        var stop = new GraphAction { Id = 1, Kind = GraphActionKind.ResourceOperation, Task = "stop", Key = "db_stop_0" };
        var start = new GraphAction
        {
            Id = 2,
            Kind = GraphActionKind.ResourceOperation,
            Task = "start",
            Key = "remote1_start_0",
            Resource = connection,
        };
        var graph = new TransitionGraph
        {
            BatchLimit = 7,
            Synapses = [new Synapse { Id = 0, Actions = [stop], Inputs = [2] }, new Synapse { Id = 1, Actions = [start], Inputs = [1] }],
        };

        var corrected = new PlannerOptions { Now = 0 }.ForPrediction().Correction!(graph);

        Assert.Empty(corrected.Synapses[0].Inputs);
        Assert.Equal([1], corrected.Synapses[1].Inputs);
        Assert.Equal(7, corrected.BatchLimit);
        Assert.Equal([2], graph.Synapses[0].Inputs);
    }

    private static ClusterForecast Forecast(SimCluster cluster, CibDocument cib) =>
        ClusterForecast.Of(cib, new ForecastOptions(new PlannerOptions { Now = cluster.Time.EpochSeconds }.ForPrediction(), Live: null));

    private static CibDocument WithoutHistory(CibDocument cib, string resource)
    {
        cib.Root.Descendants("lrm_resource").Where(history => history.Id() == resource).ToList().ForEach(history => history.Remove());
        return cib;
    }

    private static IEnumerable<string> Hosts(ClusterForecast forecast, string resource) =>
        forecast.State.FindResource(resource)!.ActiveNodes.Select(node => node.Name);
}
