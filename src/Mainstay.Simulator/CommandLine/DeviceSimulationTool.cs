using Mainstay.Simulator.Arbitration;
using Mainstay.Simulator.Excusing;

namespace Mainstay.Simulator.CommandLine;

/// <summary><c>mainstay-sim quorum</c>.</summary>
internal sealed record DeviceSimulationTool(string? Algorithm = null) : CampaignOptions
{
    private const string Usage = """
        usage: mainstay-sim quorum [--seed=N|random] [--count=N] [--jobs=N] [--algorithm=ffsplit|lms|2nodelms|test] [--trace]

        Rings, their quorum devices and an arbiter under faults. Exit code 1: two sides had quorum, or none got it back.
        """;

    protected override ulong DefaultCount => 1000;

    protected override IReadOnlyList<string> OwnOptions => ["algorithm"];

    public static int Run(Terminal terminal, IReadOnlyList<string> args)
    {
        var options = Parse(new DeviceSimulationTool(), args, out var problem);
        if (options is not { Json: false, Coverage: false, Progress: false })
        {
            terminal.Error.WriteLine($"{problem}\n{Usage}".Trim());
            return 64;
        }

        options.AnnounceSeed(terminal);
        if (!options.Help) return options.RunSeeds(TextWriter.Synchronized(terminal.Out), terminal.Cancellation);
        terminal.Out.WriteLine(Usage);
        return 0;
    }

    protected override CampaignOptions? Take(string name, string value) =>
        name == "algorithm" && value is "ffsplit" or "lms" or "2nodelms" or "test" ? this with { Algorithm = value } : null;

    private int RunSeeds(TextWriter output, CancellationToken cancellation)
    {
        var (runs, violations) = (0L, 0L);
        var excused = new ExcuseCounts();
        SeedWorkers.Run(Seed, Count, Jobs, RunSeed, cancellation);
        output.WriteLine(excused);
        output.WriteLine($"{runs} runs of {DeviceSimulation.Faults} faults, {violations} violations");
        return violations == 0 ? 0 : 1;

        void RunSeed(ulong seed)
        {
            Interlocked.Increment(ref runs);
            var simulation = new DeviceSimulation(seed, Algorithm, Trace ? output : null);
            var finding = simulation.Run();
            excused.Add(simulation.Excused);
            if (finding is null) return;
            Interlocked.Increment(ref violations);
            output.WriteLine($"--seed={seed}: {finding}");
        }
    }
}
