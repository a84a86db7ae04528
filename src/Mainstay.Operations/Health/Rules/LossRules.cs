using Mainstay.Api;
using Mainstay.Operations.Explain.Resilience;
using Mainstay.Operations.Health.Verdicts;
using Mainstay.Scheduler;
using static Mainstay.Api.HealthSeverity;

namespace Mainstay.Operations.Health.Rules;

/// <summary>Simulates the loss of each node, as <c>check resilience</c> does.</summary>
internal static class LossRules
{
    private const int EvidenceMax = 5;

    public static (List<HealthFinding> Findings, List<SimulatedLoss> Outcomes) Find(ClusterFacts cluster, LiveFacts? live)
    {
        try
        {
            return Simulate(cluster, live);
        }
        catch (Exception error)
        {
            // A fault of the scheduler also stops the cluster's own plans. The other findings matter most then.
            var summary = Message.Of("health-simulation-failed", "The loss of a node could not be simulated.");
            var finding = new HealthFinding("loss-unknown", Unknown, HealthArea.Resilience, summary)
            {
                Evidence = [Message.Verbatim(error.Message)],
                Command = "mainstay check resilience",
            };
            return ([finding], []);
        }
    }

    private static (List<HealthFinding>, List<SimulatedLoss>) Simulate(ClusterFacts cluster, LiveFacts? live)
    {
        var check = new ResilienceCheck(cluster.Cib, cluster.Planning, QuorumAssumption.Majority, live);
        var outcomes = new ScenarioRunner(check, [.. check.Nodes.Select(node => new[] { node })]).Run();
        return ([.. outcomes.Select(Judge).OfType<HealthFinding>()], [.. outcomes.Select(SimulatedLoss.Of)]);
    }

    private static HealthFinding? Judge(ScenarioOutcome outcome)
    {
        var node = outcome.Lost[0];
        if (outcome.Services.Count > 0)
        {
            var count = outcome.Services.Count;
            var summary = Message.Of(
                "health-loss-stops",
                $"{count:count} {(count == 1 ? "resource" : "resources"):_} would not recover from the loss of {node:node}.");
            var reasons = outcome.Services.Select(service => About(service.Resource, service.Reason));
            return Finding("loss-stops-services", Warning, summary, reasons);
        }

        if (outcome.IsHalted)
        {
            var summary = Message.Of("health-loss-halts", $"The loss of {node:node} would leave no quorum.");
            return Finding("loss-weakens", Warning, summary, []);
        }

        if (outcome.Overflows.Count > 0 || outcome.Unsettled.Count > 0)
        {
            var summary = outcome.Overflows.Count > 0
                ? Message.Of("health-loss-overloads", $"The loss of {node:node} would overload another node.")
                : Message.Of("health-loss-unsettled", $"The cluster would not reach a stable state after the loss of {node:node}.");
            return Finding("loss-weakens", Warning, summary, []);
        }

        if (outcome.Doubts.Count > 0)
        {
            var summary = Message.Of(
                "health-loss-unknown", $"It is unknown whether the services would survive the loss of {node:node}.");
            return Finding("loss-unknown", Unknown, summary, outcome.Doubts);
        }

        // FencingRules reports a node that cannot be fenced now. These gaps matter only for a second failure.
        var gaps = outcome.FencingGaps.Where(gap => gap.Node != node).ToList();
        if (gaps.Count == 0) return null;
        var weakened = Message.Of("health-loss-fencing-gap", $"The loss of {node:node} would leave a gap in fencing.");
        return Finding("loss-weakens-fencing", Notice, weakened, gaps.Select(gap => About(gap.Device ?? gap.Node, gap.Reason)));

        HealthFinding Finding(string code, HealthSeverity severity, Message summary, IEnumerable<Message> evidence) =>
            new(code, severity, HealthArea.Resilience, summary)
            {
                Node = node,
                Evidence = [.. evidence.Take(EvidenceMax)],
                Command = HealthRules.Command("mainstay check resilience --lose", node),
            };
    }

    private static Message About(string? name, Message reason) =>
        Message.Of("health-reason", $"{name:name}: {reason:reason}");
}
