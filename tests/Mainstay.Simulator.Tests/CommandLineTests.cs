using Mainstay.Simulator.CommandLine;

namespace Mainstay.Simulator.Tests;

public sealed class CommandLineTests
{
    [Theory]
    [InlineData("--json", 1, 1000)]
    [InlineData("--seed=5", 5, 1)]
    [InlineData("--count 3 --seed 5", 5, 3)]
    public void A_seed_without_a_count_is_one_run(string line, ulong seed, ulong count)
    {
        var options = RingSimulationOptions.Parse(line.Split(' '), out _);

        Assert.Equal((seed, count), (options?.Seed, options?.Count));
    }

    [Theory]
    [InlineData("--nodes 33", "--nodes cannot be '33'")]
    [InlineData("--seed", "--seed needs a value")]
    [InlineData("storm", "unknown option 'storm'")]
    public void A_mistake_is_named(string line, string expected)
    {
        Assert.Null(ManagerSimulationOptions.Parse(line.Split(' '), out var problem));
        Assert.Equal(expected, problem);
    }
}
