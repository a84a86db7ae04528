using Mainstay.Api;
using Mainstay.Operations.Health.Inspection;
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

    /// <summary>Simulates the losses on the basis of the inspections.</summary>
    public static HealthSurvey Of(ClusterFacts cluster, IReadOnlyList<InspectedHost> hosts) =>
        new(cluster.Time, cluster.Situation, hosts, LossRules.Find(cluster, hosts));

    /// <summary>Whether it is younger than an age. A clock that was set back does not keep it young.</summary>
    public bool IsYoungerThan(TimeSpan age, long now) => TimeSpan.FromMilliseconds(Math.Abs(now - Time)) < age;
}
