using Mainstay.Manager.Core;
using Mainstay.Operations.Health;
using Mainstay.Operations.Health.Inspection;
using Mainstay.Operations.Local;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Explain.Resilience;

/// <summary>Finds out which services the loss of nodes would stop.</summary>
public static class ClusterResilience
{
    /// <summary>Simulates the losses. The cluster is not changed.</summary>
    /// <exception cref="CommandFailure">The CIB cannot be used, or a node to be lost is not online.</exception>
    public static ResilienceReport Check(OperationContext context, ResilienceRequest request)
    {
        var input = PlanningInput.Load(context, request.File, date: null);
        var isLive = !input.IsFile && CibSource.Of(context).IsLive;
        if (isLive && LocalNode.IsRemoteIn(context, input.Document))
        {
            throw CommandFailure.Of(
                "resilience-needs-member",
                "this host is a remote node, which knows neither the votes nor the members' hosts: run 'mainstay check resilience' "
                + "on a member");
        }

        var liveFacts = isLive ? ReadLiveFacts(context, input) : null;
        var check = new ResilienceCheck(input.Document, input.Options.ForPrediction(), request.Quorum, liveFacts);
        RequireOnlineNodes(check, request);
        var scenarios = request.Losses.Count > 0 ? request.Losses : AllLosses(check.Nodes, request.IncludesPairs);
        return new ResilienceReport(check, new ScenarioRunner(check, scenarios).Run());
    }

    private static LiveFacts ReadLiveFacts(OperationContext context, PlanningInput input)
    {
        var means = new FencingMeans(input.Document, input.Options.Now);
        var nodes = Planner.ReadState(input.Document, input.Options).Nodes
            .Where(node => node is { Online: true, IsGuest: false })
            .Select(node => node.Name);
        var facts = ClusterHealth.KnownFacts(context, DeviceCheckScope.Due);
        return facts with { Targets = DeviceQuestions.Ask(context, means, [.. nodes], facts) };
    }

    private static void RequireOnlineNodes(ResilienceCheck check, ResilienceRequest request)
    {
        if (check.Nodes.Count == 0)
        {
            throw CommandFailure.Of(
                "resilience-no-node-online",
                "no node of the cluster is online, so none can be lost: give a CIB with the status of a running "
                + "cluster ('mainstay cluster cib' writes one)",
                exitCode: NativeExit.Data);
        }

        foreach (var node in request.Losses.SelectMany(loss => loss))
        {
            if (check.Nodes.Contains(node, StringComparer.OrdinalIgnoreCase)) continue;
            throw CommandFailure.Of(
                "resilience-node-not-online",
                $"'{node:node}' is not an online node{Suggestion.ForNode(node, check.Nodes):hint}",
                exitCode: NativeExit.Usage);
        }
    }

    private static List<IReadOnlyList<string>> AllLosses(IReadOnlyList<string> nodes, bool includesPairs)
    {
        var losses = new List<IReadOnlyList<string>>();
        foreach (var node in nodes) losses.Add([node]);
        if (!includesPairs) return losses;
        for (var first = 0; first < nodes.Count; first++)
        {
            for (var second = first + 1; second < nodes.Count; second++) losses.Add([nodes[first], nodes[second]]);
        }

        return losses;
    }
}
