using Mainstay.Api;
using Mainstay.Operations.Local;
using static Mainstay.Api.HealthSeverity;

namespace Mainstay.Operations.Health.Rules;

/// <summary>Finds what keeps the whole cluster from its work.</summary>
internal static class ClusterRules
{
    public static IEnumerable<HealthFinding> Find(ClusterFacts cluster)
    {
        if (cluster.Status is { Replica: not "member" } status)
        {
            var summary = Message.Of(
                "health-not-joined", $"{status.Node:node} has not joined the cluster, so its view may be outdated.");
            yield return new HealthFinding("not-joined", Unknown, HealthArea.Cluster, summary)
            {
                Node = status.Node,
                Command = "mainstay ring status",
            };
        }

        if (cluster.Status?.PlanningProblem is { } planning)
        {
            var summary = ProblemMessages.Describe(planning);
            yield return new HealthFinding("planning-fails", Critical, HealthArea.Cluster, summary)
            {
                Node = planning.Node,
                Since = planning.Since * 1000,
                Command = "mainstay cluster verify --full",
            };
        }

        var properties = cluster.State.Options.Values!;
        if (properties.Boolean("maintenance-mode"))
        {
            var summary = Message.Of("problem-maintenance-mode", "The cluster is in maintenance: nothing is recovered.");
            yield return new HealthFinding("maintenance-mode", Warning, HealthArea.Cluster, summary)
            {
                Command = "mainstay property set maintenance-mode=false",
            };
        }

        if (properties.Boolean("stop-all-resources"))
        {
            var summary = Message.Of("health-all-stopped", "The property stop-all-resources keeps all services down.");
            yield return new HealthFinding("all-resources-stopped", Warning, HealthArea.Cluster, summary)
            {
                Command = "mainstay property set stop-all-resources=false",
            };
        }
    }
}
