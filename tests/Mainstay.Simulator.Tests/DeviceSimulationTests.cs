using Mainstay.Simulator.Arbitration;
using Mainstay.Simulator.Excusing;
using Mainstay.Testing;

namespace Mainstay.Simulator.Tests;

/// <summary>Rings with quorum devices and their arbiter.</summary>
public sealed class DeviceSimulationTests
{
    private static IEnumerable<ulong> Seeds => Enumerable.Range(1, 200).Select(seed => (ulong)seed);

    [Fact]
    [Suite(Suite.Long)]
    public void Never_two_sides_and_at_last_one()
    {
        var excused = new ExcuseCounts();
        Assert.All(Seeds, seed =>
        {
            var simulation = new DeviceSimulation(seed);
            Assert.Null(simulation.Run());
            excused.Add(simulation.Excused);
        });
        TestContext.Current.TestOutputHelper?.WriteLine(excused.ToString());
    }

    [Theory]
    [InlineData("test", true)]
    [InlineData("2nodelms", false)]
    [InlineData("ffsplit", false)]
    [Suite(Suite.Long)]
    public void An_arbiter_that_is_careless_or_forgets_is_found_out(string algorithm, bool hasDisk) =>
        Assert.Contains(Seeds, seed => new DeviceSimulation(seed, algorithm, hasDisk: hasDisk).Run()?.Contains("two sides") == true);

    [Fact]
    public void A_device_that_is_restarted_while_its_ring_synchronises_leaves_no_vote_behind() =>
        Assert.Null(new DeviceSimulation(7350).Run());

    [Fact]
    public void A_seed_decides_everything()
    {
        using StringWriter first = new(), second = new();
        new DeviceSimulation(7, trace: first).Run();
        new DeviceSimulation(7, trace: second).Run();
        Assert.Contains("gives its vote", first.ToString());
        Assert.Equal(first.ToString(), second.ToString());
    }
}
