using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Scheduler;
using Mainstay.Simulator;
using static Mainstay.Manager.Core.Tests.KnownFaults.Scenes;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Plans whose actions wait for each other.</summary>
public sealed class CycleTests
{
    private static readonly GraphResource s_service = new("db", LongId: null, "ocf", "sim", "Service");

    /// <summary>The stop of a service waits for the end of a migration of remote1's connection.</summary>
    [Theory]
    [InlineData("node1", true, false)]
    [InlineData("node1", false, true)]
    [InlineData("remote1", true, true)]
    public void Only_a_circular_wait_on_another_node_is_dropped(string node, bool isCircular, bool waits)
    {
        var connection = new GraphResource("remote1", LongId: null, "ocf", "pacemaker", "remote");
        Step[] steps =
        [
            Create(1, s_service, "stop", node, inputs: [3]),
            Create(2, connection, "migrate_from", "node2", inputs: isCircular ? [1] : []),
            Create(3, connection, "start", node: null, inputs: [2]),
        ];

        CycleBreaking.Break(steps.ToDictionary(step => step.Action.Id));

        Assert.Equal(waits, steps[0].Inputs.Contains(3));
    }

    [Theory]
    [InlineData("stop", "monitor", false)]
    [InlineData("demote", "monitor", false)]
    [InlineData("stop", "clear_failcount", false)]
    [InlineData("start", "monitor", true)]
    [InlineData("promote", "monitor", true)]
    [InlineData("stop", "stonith", true)]
    [InlineData("stop", "stop", true)]
    public void A_cycle_is_broken_only_where_a_stop_does_not_need_its_input(string task, string input, bool stays)
    {
        Step[] steps = [Create(1, s_service, task, "node1", inputs: [2]), Create(2, s_service, input, "node2", inputs: [1])];
        var byNumber = steps.ToDictionary(step => step.Action.Id);

        CycleBreaking.Break(byNumber);

        Assert.Equal(stays, steps[0].Inputs.Contains(2));
        Assert.Equal([1], steps[1].Inputs);
        Assert.Equal(stays ? 1 : 0, Cycles.Find(byNumber).Count);
    }

    [Fact]
    public void The_search_finds_exactly_the_steps_that_wait_for_each_other()
    {
        var random = new Prng(seed: 1, stream: 1);
        for (var round = 0; round < 500; round++)
        {
            // The number 12 has no step, like an input that cannot be carried out.
            var steps = Enumerable.Range(0, 12).ToDictionary(id => id, id => Create(id, s_service, "start", "node1", RandomInputs()));
            var cycles = Cycles.Find(steps);
            foreach (var step in steps.Values)
            {
                var mutual = steps.Values.Where(other => Waits(step, other) && Waits(other, step));
                Assert.Equal(mutual, cycles.SingleOrDefault(cycle => cycle.Contains(step)) ?? []);
            }

            bool Waits(Step later, Step earlier) => ProbeDependencies.WaitsFor(later, earlier, steps);
        }

        int[] RandomInputs() => [.. Enumerable.Range(0, 13).Where(_ => random.Below(10) == 0)];
    }

    [Fact]
    public void A_long_chain_does_not_overflow_the_stack()
    {
        const int Length = 50_000;
        var steps = Enumerable.Range(0, Length).ToDictionary(id => id, id => Create(id, s_service, "start", "node1", [(id + 1) % Length]));
        Assert.Equal(Length, Assert.Single(Cycles.Find(steps)).Count);
    }

    [Fact]
    public void A_cycle_of_order_constraints_is_reported_and_spares_the_other_services()
    {
        var cluster = StartWithDevice(OrderCycle.Plans(), nodes: 2);
        OrderCycle.Close(cluster);

        Assert.Empty(cluster.Where("a"));
        cluster.AssertRunsOn("db", "node1");
        Assert.Contains(cluster.Log, line => line.Contains("wait for each other: a_start_0, b_start_0.", StringComparison.Ordinal));
    }

    /// <summary>A step without a node is a pseudo action.</summary>
    private static Step Create(int id, GraphResource resource, string task, string? node, int[] inputs)
    {
        var action = new GraphAction
        {
            Id = id,
            Kind = node is null ? GraphActionKind.PseudoEvent : GraphActionKind.ResourceOperation,
            Task = task,
            Key = $"{resource.Id}_{task}_0",
            NodeName = node,
            Resource = node is null ? null : resource,
        };
        return new Step(action, new Synapse { Id = id, Actions = [action], Inputs = inputs }, transition: 1, coordinator: "node1");
    }
}
