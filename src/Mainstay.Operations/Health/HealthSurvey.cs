using Mainstay.Api;
using Mainstay.Operations.Health.Inspection;
using Mainstay.Operations.Health.Readiness;
using Mainstay.Operations.Health.Rules;

namespace Mainstay.Operations.Health;

/// <summary>The slow part of a health check: the inspections of the hosts, and the simulated losses of nodes.</summary>
/// <param name="Time">When it began, in milliseconds since 1970.</param>
/// <param name="Situation">The <see cref="ClusterFacts.Situation"/> for which the losses were simulated.</param>
/// <param name="Hosts">The members that were online.</param>
/// <param name="Losses">What the loss of each node would do.</param>
public sealed record HealthSurvey(
    long Time, string Situation, IReadOnlyList<InspectedHost> Hosts, IReadOnlyList<HealthFinding> Losses)
{
    /// <summary>After this time, the node agent repeats a survey.</summary>
    public static TimeSpan RefreshAge { get; } = TimeSpan.FromMinutes(5);

    /// <summary>After this time, a survey is no evidence any more.</summary>
    public static TimeSpan MaximumAge { get; } = TimeSpan.FromMinutes(15);

    /// <summary>Whether the nodes could run their services. It is null if they were not asked.</summary>
    public ClusterReadiness? Readiness { get; init; }

    /// <summary>The findings about monitors and timeouts, which need the whole operation history.</summary>
    public IReadOnlyList<HealthFinding>? Operations { get; init; }

    /// <summary>When the services last ran on each node.</summary>
    public IReadOnlyList<LastRun>? LastRuns { get; init; }

    /// <summary>Simulates the losses on the basis of the inspections.</summary>
    public static HealthSurvey Of(ClusterFacts cluster, IReadOnlyList<InspectedHost> hosts, ClusterReadiness? readiness = null)
    {
        var live = cluster.Status is null ? null : (readiness ?? ClusterReadiness.None).AddTo(PredictionFacts.Of(cluster, hosts), cluster);
        return new HealthSurvey(cluster.Time, cluster.Situation, hosts, LossRules.Find(cluster, live))
        {
            Readiness = readiness,
            Operations = cluster.IsLimitedByAcls ? [] : OperationRules.Find(cluster),
        };
    }

    /// <summary>Whether it is younger than an age. A clock that was set back does not keep it young.</summary>
    public bool IsYoungerThan(TimeSpan age, long now) => TimeSpan.FromMilliseconds(Math.Abs(now - Time)) < age;
}
