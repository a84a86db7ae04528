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

    [Fact]
    public void A_random_seed_is_new_and_starts_a_whole_campaign()
    {
        var first = RingSimulationOptions.Parse(["--seed=random"], out _)!;
        var second = RingSimulationOptions.Parse(["--seed=random"], out _)!;

        Assert.NotEqual(first.Seed, second.Seed);
        Assert.InRange(first.Seed, RandomSeeds.Least, 1UL << 53);
        Assert.Equal(1000UL, first.Count);
    }

    [Theory]
    [InlineData("ring")]
    [InlineData("cluster")]
    [InlineData("quorum")]
    [InlineData("predictions")]
    public void Every_simulator_prints_its_random_seed_apart_from_its_report(string simulator)
    {
        using var error = new StringWriter();
        Func<Terminal, IReadOnlyList<string>, int> run = simulator switch
        {
            "ring" => RingSimulationTool.Run,
            "cluster" => ManagerSimulationTool.Run,
            "quorum" => DeviceSimulationTool.Run,
            _ => PredictionTool.Run,
        };

        var exitCode = run(new Terminal(TextWriter.Null, error, CancellationToken.None), ["--seed=random", "--count=0"]);

        Assert.Equal(0, exitCode);
        Assert.Matches(@"^first seed \d{10,}, drawn at random\n$", error.ToString());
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
