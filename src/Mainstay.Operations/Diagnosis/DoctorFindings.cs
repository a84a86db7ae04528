using Mainstay.Api;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Local;

namespace Mainstay.Operations.Diagnosis;

/// <summary>What <c>doctor</c> has found.</summary>
/// <param name="SoundHosts">The hosts that have answered and have no problem.</param>
/// <param name="Watchdogs">What the examined members have promised about their watchdogs.</param>
/// <param name="Problems">All that is wrong.</param>
public sealed record DoctorFindings(
    IReadOnlyList<HostReport> SoundHosts, IReadOnlyList<NodeWatchdog> Watchdogs, IReadOnlyList<HostProblem> Problems)
{
    /// <summary>The health of the cluster, if it runs on this host.</summary>
    public HealthReport? Health { get; init; }
}
