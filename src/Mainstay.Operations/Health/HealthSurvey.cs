using Mainstay.Api;
using Mainstay.Operations.Health.Inspection;
using Mainstay.Operations.Health.Readiness;
using Mainstay.Operations.Health.Rules;
using Mainstay.Operations.Health.Verdicts;
using Mainstay.Operations.Quorum;
using Mainstay.Scheduler;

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

    /// <summary>How the files of the running services compare. An earlier release did not store that.</summary>
    public IReadOnlyList<ServiceFiles.SurveyedFiles>? Files { get; init; }

    /// <summary>What the loss of each node would do to each service. An earlier release did not store that.</summary>
    public IReadOnlyList<SimulatedLoss>? Outcomes { get; init; }

    /// <summary>The nodes that were missing from the ring, and yet ran the cluster. It is null if there were none.</summary>
    public IReadOnlyList<OutsideMember>? Outside { get; init; }

    /// <summary>The findings about monitors and timeouts, which need the whole operation history.</summary>
    public IReadOnlyList<HealthFinding>? Operations { get; init; }

    /// <summary>When the services last ran on each node.</summary>
    public IReadOnlyList<LastRun>? LastRuns { get; init; }

    /// <summary>A digest of the settings that each fence device had. An earlier release did not store them.</summary>
    public IReadOnlyList<string>? DeviceSettings { get; init; }

    /// <summary>Whether actions were under way, so that the checks of stopped services were skipped.</summary>
    public bool WasClusterBusy { get; init; }

    /// <summary>The member that has made the survey; null for this node.</summary>
    public string? MadeBy { get; init; }

    /// <summary>Simulates the losses on the basis of the inspections.</summary>
    public static HealthSurvey Of(ClusterFacts cluster, IReadOnlyList<InspectedHost> hosts, ClusterReadiness? readiness = null)
    {
        var live = cluster.Status is null ? null : (readiness ?? ClusterReadiness.None).AddTo(PredictionFacts.Of(cluster, hosts), cluster);
        var (losses, outcomes) = LossRules.Find(cluster, live);
        return new HealthSurvey(cluster.Time, cluster.Situation, hosts, losses)
        {
            Outcomes = outcomes,
            Readiness = readiness,
            WasClusterBusy = cluster.IsBusy,
            DeviceSettings = [.. cluster.Means.Devices.Select(device => SettingsOf(device, cluster))],
            Operations = cluster.IsLimitedByAcls ? [] : OperationRules.Find(cluster),
        };
    }

    /// <summary>Its age in milliseconds. A clock that was set back does not keep it young.</summary>
    public long AgeAt(long now) => Math.Abs(now - Time);

    /// <summary>Whether it is younger than an age.</summary>
    public bool IsYoungerThan(TimeSpan age, long now) => TimeSpan.FromMilliseconds(AgeAt(now)) < age;

    /// <summary>Whether the survey needs no repetition before its <see cref="RefreshAge"/>.</summary>
    internal bool IsSettled(ClusterFacts cluster)
    {
        if (WasClusterBusy || Outcomes is null || Outside is not null) return false;

        // The death of a routine's driver changes nothing in the cluster, so only an inspection finds it.
        if (UnfinishedWorkRules.DriverOf(cluster) is not null) return false;

        // Hosts, links and arbiters often come back by themselves, so their faults are checked again each time.
        return Hosts.All(host => host.Inspection is { IsDeviceCheckDue: false, HasLostArbiter: false, BrokenLinks: [] });
    }

    internal static string SettingsOf(EnabledFenceDevice device, ClusterFacts cluster)
    {
        var parameters = device.Parameters.Select(pair => $"{pair.Key}={pair.Value}").Order(StringComparer.Ordinal);
        var targets = cluster.State.Nodes.Where(node => !node.IsGuest).Select(node => node.Name);
        string[] parts = [device.Id, device.Agent, .. parameters, .. targets];
        return HostInspector.DigestOf(string.Join('\0', parts));
    }
}
