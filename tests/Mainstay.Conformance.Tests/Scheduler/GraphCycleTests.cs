using Mainstay.Manager.Core;
using Mainstay.Scheduler;

namespace Mainstay.Conformance.Tests.Scheduler;

/// <summary>What the manager's check for cycles does with the graphs of all recorded cases.</summary>
public sealed class GraphCycleTests
{
    [Fact]
    public void Breaking_cycles_changes_no_recorded_graph_and_the_corrections_close_none()
    {
        var changed = new List<string>();
        var cyclic = new List<string>();
        foreach (var test in SchedulerCorpus.Cases())
        {
            var (document, options) = SchedulerCorpus.Read(test);
            var graph = Planner.Plan(document, options).Graph;
            var steps = graph.Synapses.ToDictionary(Number, synapse => new Step(synapse.Actions[0], synapse, 1, "coordinator"));
            CycleBreaking.Break(steps);
            if (graph.Synapses.Any(synapse => !steps[Number(synapse)].Inputs.SequenceEqual(synapse.Inputs))) changed.Add(test.Name);

            var corrected = GraphCorrections.Apply(graph, 1, "coordinator", state: null, runsRemotes: true);
            if (corrected.Values.Any(step => step.Wait is not null)) cyclic.Add(test.Name);
        }

        Assert.Empty(changed);
        Assert.Empty(cyclic);
    }

    private static int Number(Synapse synapse) => synapse.Actions[0].Id;
}
