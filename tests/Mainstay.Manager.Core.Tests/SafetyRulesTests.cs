using Mainstay.Simulator.Manager;
using static Mainstay.Manager.Core.Tests.KnownFaults.Scenes;

namespace Mainstay.Manager.Core.Tests;

/// <summary>The manager's own assertions notice a broken rule, and stop nothing.</summary>
public sealed class SafetyRulesTests
{
    private const string Asserts = " asserts: ";

    [Theory]
    [InlineData("start", 2u, "RES-1")]
    [InlineData("stop", 1u, "")]
    [InlineData("stop stop", 1u, "ACT-2")]
    public void An_order_that_breaks_a_rule_is_reported_and_carried_out(string tasks, uint nodeId, string rule)
    {
        var state = StartWithDevice(ServiceOn("node1"), nodes: 3)[1].Core.State!;

        Assert.Equal(rule, Dispatch(state, nodeId, tasks.Split(' ')));
    }

    [Fact]
    public void A_second_promotion_is_reported()
    {
        var state = StartWithDevice(ServiceOn("node1"), nodes: 3)[1].Core.State!;

        Assert.Equal("", Dispatch(state, 1, "promote"));
        Assert.Equal("RES-1", Dispatch(state, 2, "promote"));
    }

    [Fact]
    public void A_start_on_a_node_that_counts_as_fenced_is_reported()
    {
        var state = StartWithDevice(ServiceOn("node1"), nodes: 3)[2].Core.State!;
        state.Data.Nodes[1].IsFenced = true;

        Assert.Equal("RES-3", Dispatch(state, 1, "start"));
    }

    [Fact]
    public void A_start_on_a_returned_node_that_a_device_still_fences_is_reported()
    {
        var cluster = StartWithDevice(ServiceOn("node1"), nodes: 3);
        cluster.Devices.Mood = DeviceMood.Hangs;
        cluster[1].PowerOff();
        cluster.RunUntil(() => cluster.Devices.Running > 0, "the device is called");
        cluster[1].PowerOn();
        var state = () => cluster[2].Core.State!;
        cluster.RunUntil(() => state().IsMember(1), "the node has returned");

        Assert.Equal("ACT-3", Dispatch(state(), 1, "start"));
    }

    [Theory]
    [InlineData(nameof(ManagerMutation.CopiesNotEntered), "COPY-1")]
    [InlineData(nameof(ManagerMutation.TermLowered), "CIB-2")]
    public void A_manager_that_has_broken_a_rule_goes_on_and_leaves_its_services_running(string mutant, string rule)
    {
        var cluster = StartMutant(mutant);

        cluster.SetProperty(cluster[1], "colour", "blue");
        cluster.RunFor(60_000);

        Assert.Contains(cluster.Violations, violation => violation.StartsWith(rule, StringComparison.Ordinal) && violation.Contains(Asserts));
        Assert.All(cluster.Nodes, node => Assert.True(node is { IsRunning: true, Run: 1 }));
        Assert.Equal(["start db"], cluster[1].Agents.History.Where(line => line is "start db" or "stop db"));
    }

    [Fact]
    public void A_replica_that_differs_is_noticed_by_the_checker_and_by_its_manager()
    {
        var cluster = StartMutant(nameof(ManagerMutation.ReplicaDrifts));

        cluster.CheckReplicas();
        cluster.SetProperty(cluster[1], "colour", "blue");
        cluster.RunFor(60_000);

        Assert.Contains(cluster.Violations, violation => violation.StartsWith("REP-1", StringComparison.Ordinal));
        Assert.Contains(cluster.Log, line => line.Contains("a replica is wrong", StringComparison.Ordinal));
        cluster.AssertRunsOn("db", "node1");
    }

    private static SimCluster StartMutant(string mutant)
    {
        var plans = ServiceOn("node1");
        plans.AddDevice(3, isUnfencing: false);
        return Start(new SimCluster(3, plans.ToXml(3)) { Mutation = Enum.Parse<ManagerMutation>(mutant) });
    }

    /// <summary>Applies an order for the service, and returns the rules that it has broken.</summary>
    private static string Dispatch(ReplicatedState state, uint nodeId, params string[] tasks)
    {
        var actions = tasks.Select((task, index) => new InFlightAction
        {
            TransitionKey = $"{index}:{nodeId}:0:test",
            NodeId = nodeId,
            Key = $"db_{task}_0",
            ResourceId = "db",
            Class = "ocf",
            Type = "Dummy",
            Task = task,
        });
        List<Effect> effects = [];

        state.Apply(sender: 1, new DispatchCommand([.. actions]), effects);

        Assert.Equal(tasks.Length, effects.OfType<ActionDispatched>().Count());
        return string.Join(' ', effects.OfType<Noted>().Select(noted => noted.Subject));
    }
}
