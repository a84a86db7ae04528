using Mainstay.Simulator.Manager;
using Mainstay.Testing;

namespace Mainstay.Manager.Core.Tests;

/// <summary>A part of what <c>mainstay sim</c> runs, for every commit.</summary>
public sealed class ManagerSimulationTests
{
    [Theory]
    [InlineData(ManagerProfile.Storm, 12)]
    [InlineData(ManagerProfile.Failover, 1)]
    [Suite(Suite.Long)]
    public void Clusters_survive(ManagerProfile profile, int count)
    {
        var campaign = ManagerCampaign.Run(
            1, (ulong)count, jobs: 1, seed => ManagerScenario.Draw(seed, profile, nodes: 0, TimeSpan.Zero), finished: null, CancellationToken.None);

        TestContext.Current.TestOutputHelper?.WriteLine(campaign.Excused.ToString());
        Assert.Empty(campaign.Failures.Select(failure => $"{profile} seed {failure.Seed}: {failure.Violations[0]}"));
        Assert.True(campaign.Failovers > 20, $"{campaign.Failovers} failovers");
    }

    [Theory]
    [InlineData(ManagerProfile.Failover, 27)]
    [InlineData(ManagerProfile.Failover, 1499)]
    [InlineData(ManagerProfile.Storm, 149)]
    [InlineData(ManagerProfile.Storm, 154)]
    [InlineData(ManagerProfile.Storm, 169)]
    [InlineData(ManagerProfile.Storm, 301)]
    [InlineData(ManagerProfile.Storm, 1002)]
    [InlineData(ManagerProfile.Storm, 1087)]
    [InlineData(ManagerProfile.Storm, 2043)]
    [InlineData(ManagerProfile.Storm, 3072)]
    [InlineData(ManagerProfile.Storm, 3557)]
    [InlineData(ManagerProfile.Storm, 4529)]
    [Suite(Suite.Long)]
    public void Seeds_that_failed_once_pass(ManagerProfile profile, int seed)
    {
        // These seeds failed in clusters whose failures never expire.
        var scenario = ManagerScenario.Draw((ulong)seed, profile, nodes: 0, TimeSpan.Zero) with { FailureTimeoutSeconds = 0 };
        var campaign = ManagerCampaign.Run(
            (ulong)seed, 1, jobs: 1, _ => scenario, finished: null, CancellationToken.None);

        TestContext.Current.TestOutputHelper?.WriteLine(campaign.Excused.ToString());
        Assert.Empty(campaign.Failures.Select(failure => failure.Violations[0]));
    }
}
