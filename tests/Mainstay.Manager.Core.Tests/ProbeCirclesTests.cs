using Mainstay.Scheduler;

namespace Mainstay.Manager.Core.Tests;

/// <summary>The stop of a service waits for the end of a migration of remote1's connection.</summary>
public sealed class ProbeCirclesTests
{
    [Theory]
    [InlineData("node1", true, false)]
    [InlineData("node1", false, true)]
    [InlineData("remote1", true, true)]
    public void Only_a_circular_wait_on_another_node_is_dropped(string node, bool isCircular, bool waits)
    {
        var service = new GraphResource("db", LongId: null, "ocf", "sim", "Service");
        var connection = new GraphResource("remote1", LongId: null, "ocf", "pacemaker", "remote");
        Step[] steps =
        [
            Create(1, service, "stop", node, inputs: [3]),
            Create(2, connection, "migrate_from", "node2", inputs: isCircular ? [1] : []),
            Create(3, connection, "start", node: null, inputs: [2]),
        ];

        ProbeCircles.Break(steps.ToDictionary(step => step.Action.Id));

        Assert.Equal(waits, steps[0].Inputs.Contains(3));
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
