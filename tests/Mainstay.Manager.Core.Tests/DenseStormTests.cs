using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>
/// Storms in which administrators act every second while managers restart and nodes shut down.
/// The ordinary storms seldom bring these events close enough together.
/// </summary>
public sealed class DenseStormTests
{
    [Theory]
    [InlineData(436ul, "PM", 1700)]
    [InlineData(752ul, "P", 1100)]
    public void A_refresh_after_a_shutdown_in_maintenance_promotes_no_second_copy(ulong seed, string services, int periodMs)
    {
        var scenario = ManagerScenario.Draw(seed, ManagerProfile.Storm, nodes: 3, TimeSpan.FromMinutes(2)) with
        {
            Services = services,
            Faults = [ManagerFault.ManagerKill, ManagerFault.Changes, ManagerFault.Changes, ManagerFault.Shutdown],
            FaultPeriodMs = periodMs,
            EpisodeMs = 40_000,
        };
        Assert.Empty(ManagerSimulation.Run(seed, scenario, trace: null, isLogging: false).Violations);
    }
}
