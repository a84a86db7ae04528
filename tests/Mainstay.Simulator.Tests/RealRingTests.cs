using Mainstay.Simulator.CommandLine;
using Mainstay.Simulator.Manager;
using Mainstay.Testing;

namespace Mainstay.Simulator.Tests;

/// <summary>Simulated managers on the ring's real core.</summary>
public sealed class RealRingTests
{
    private static ManagerScenario OnlyCarrierLosses => new()
    {
        Nodes = 3,
        Profile = ManagerProfile.Storm,
        Length = TimeSpan.FromMinutes(2),
        Faults = [],
        HasRealRing = true,
    };

    [Fact]
    public void Short_losses_of_carrier_move_no_service()
    {
        var result = Run(1, OnlyCarrierLosses);

        Assert.Empty(result.Violations);
        Assert.NotEqual(0, result.Faults[(int)ManagerFault.CarrierLoss]);
        Assert.Equal(0, result.Failovers);
    }

    [Fact]
    public void A_daemon_that_gives_up_its_peers_with_its_carrier_is_found_out()
    {
        var result = Run(1, OnlyCarrierLosses with { Mutation = ManagerMutation.PeersGivenUpWithCarrier });

        Assert.Contains(result.Violations, violation => violation.StartsWith("REST-1: stop of ", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(ManagerProfile.Storm)]
    [InlineData(ManagerProfile.SelfFencing)]
    [InlineData(ManagerProfile.Remote)]
    [Suite(Suite.Long)]
    public void A_seed_repeats_its_run(ManagerProfile profile)
    {
        var scenario = ManagerScenario.Draw(2, profile, nodes: 4, TimeSpan.FromMinutes(2)) with { HasRealRing = true };

        var first = Run(2, scenario);
        var second = Run(2, scenario);

        Assert.Empty(first.Violations);
        Assert.Equal((first.HistoryHash, first.EventCount), (second.HistoryHash, second.EventCount));
    }

    [Theory]
    [InlineData("--profile storm", 1UL, 0, 0)]
    [InlineData("--profile storm", RandomSeeds.Least, 70, 130)]
    [InlineData("--profile endurance", RandomSeeds.Least, 0, 0)]
    [InlineData("--ring model", RandomSeeds.Least, 0, 0)]
    [InlineData("--ring real", 1UL, 1000, 1000)]
    public void A_tenth_of_the_random_seeds_has_the_real_ring(string line, ulong firstSeed, int least, int most)
    {
        var options = ManagerSimulationOptions.Parse(line.Split(' '), out _)!;

        var count = Enumerable.Range(0, 1000).Count(index => options.Draw(firstSeed + (ulong)index).HasRealRing);

        Assert.InRange(count, least, most);
        Assert.Contains(line, options.ReplayCommand(firstSeed), StringComparison.Ordinal);
    }

    private static ManagerSimulationResult Run(ulong seed, ManagerScenario scenario) =>
        ManagerSimulation.Run(seed, scenario, trace: null, isLogging: false);
}
