using System.Collections.Concurrent;
using Mainstay.Simulator.Databases;
using Mainstay.Simulator.Excusing;

namespace Mainstay.Simulator.CommandLine;

/// <summary>A campaign of a simulator that runs keepers.</summary>
/// <typeparam name="TMutation">The deliberate bugs. The default value is none.</typeparam>
internal abstract record KeeperCampaign<TMutation> : CampaignOptions
    where TMutation : struct, Enum
{
    public TMutation Mutation { get; init; }

    protected abstract string Usage { get; }

    protected override ulong DefaultCount => 1000;

    protected override IReadOnlyList<string> OwnOptions => ["mutation"];

    protected int RunCampaign(Terminal terminal, IReadOnlyList<string> args)
    {
        var options = Parse(this, args, out var problem);
        if (options is not { Json: false, Progress: false })
        {
            terminal.Error.WriteLine($"{problem}\n{Usage}".Trim());
            return 64;
        }

        options.AnnounceSeed(terminal);
        if (!options.Help) return options.RunSeeds(TextWriter.Synchronized(terminal.Out), terminal.Cancellation);
        terminal.Out.WriteLine($"{Usage}\nMutations: {string.Join(", ", Enum.GetNames<TMutation>())}");
        return 0;
    }

    protected abstract KeeperRun Simulate(ulong seed, TextWriter? trace);

    protected override CampaignOptions? Take(string name, string value) =>
        name == "mutation" && Enum.TryParse<TMutation>(value, out var mutation) ? this with { Mutation = mutation } : null;

    private int RunSeeds(TextWriter output, CancellationToken cancellation)
    {
        var (runs, failovers, violations) = (0L, 0L, 0L);
        var points = new ConcurrentDictionary<string, int>(StringComparer.Ordinal);
        var excused = new ExcuseCounts();
        SeedWorkers.Run(Seed, Count, Jobs, RunSeed, cancellation);
        foreach (var point in Coverage ? points.Keys.Order(StringComparer.Ordinal).ToList() : [])
        {
            output.WriteLine($"{points[point],8} {point}");
        }

        output.WriteLine(excused);
        output.WriteLine($"{runs} runs, {failovers} failovers, {points.Count} kinds of crash point, {violations} violations");
        return violations == 0 ? 0 : 1;

        void RunSeed(ulong seed)
        {
            var run = Simulate(seed, Trace ? output : null);
            Interlocked.Increment(ref runs);
            Interlocked.Add(ref failovers, run.Failovers);
            excused.Add(run.Excused);
            foreach (var point in run.CrashPoints) points.AddOrUpdate(point, 1, (_, count) => count + 1);
            if (run.Violation is null) return;
            Interlocked.Increment(ref violations);
            output.WriteLine($"--seed={seed}: {run.Violation}");
        }
    }
}
