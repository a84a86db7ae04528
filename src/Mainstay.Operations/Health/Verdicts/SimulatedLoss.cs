using Mainstay.Scheduler;

namespace Mainstay.Operations.Health.Verdicts;

/// <summary>A reason that concerns one primitive. Without a resource, it concerns all.</summary>
public sealed record LossNote(string? Resource, Message Reason);

/// <summary>What the simulated loss of one node does to the services. A survey keeps it.</summary>
/// <param name="Node">The node.</param>
/// <param name="Stopped">The primitives that would not run again, or not be promoted again.</param>
/// <param name="Doubts">The assumptions that could not be verified.</param>
/// <param name="Successors">For each primitive that was on the node, the nodes that take its place.</param>
public sealed record SimulatedLoss(
    string Node,
    IReadOnlyList<LossNote> Stopped,
    IReadOnlyList<LossNote> Doubts,
    IReadOnlyDictionary<string, IReadOnlyList<string>> Successors)
{
    /// <summary>Keeps what the verdicts need of an outcome.</summary>
    public static SimulatedLoss Of(ScenarioOutcome outcome)
    {
        var node = outcome.Lost[0];
        var stopped = outcome.Services.Where(service => service.Loss != ServiceLoss.Degraded)
            .Select(service => new LossNote(service.Resource, service.Reason));
        var doubts = outcome.Doubts.Select(doubt => new LossNote(doubt.ValueOf("resource"), doubt)).ToList();
        if (outcome.Unsettled.Count > 0)
        {
            doubts.Add(new LossNote(Resource: null, Message.Of("fact-loss-unsettled", "the cluster would not reach a stable state")));
        }

        return new SimulatedLoss(node, [.. stopped], doubts, outcome.Successors);
    }
}
