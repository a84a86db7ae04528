using Mainstay.Simulator.Excusing;
using Mainstay.Simulator.Predictions;

namespace Mainstay.Simulator.CommandLine;

/// <summary><c>mainstay-sim predictions</c>.</summary>
internal sealed record PredictionTool(string? Blindness = null, bool NeedsUtilization = false) : CampaignOptions
{
    private static readonly string s_usage = $"""
        usage: mainstay-sim predictions [--seed=N|random] [--count=N] [--jobs=N] [--blind=FACT] [--profile=utilization] [--trace]

        Compares predictions of losses and edits with what random clusters really do. Each seed is one cluster.
        --blind hides a kind of fact from the predictor: {string.Join(", ", PredictorBlindness.Kinds)}.
        --profile=utilization gives every cluster capacities, instead of one in six.
        The exit code is 1 if a prediction has said "safe" and harm came.
        """;

    protected override ulong DefaultCount => 200;

    protected override IReadOnlyList<string> OwnOptions => ["blind", "profile"];

    public static int Run(Terminal terminal, IReadOnlyList<string> args)
    {
        var options = Parse(new PredictionTool(), args, out var problem);
        if (options is not { Json: false, Coverage: false, Progress: false })
        {
            terminal.Error.WriteLine($"{problem}\n{s_usage}".Trim());
            return 64;
        }

        options.AnnounceSeed(terminal);
        if (!options.Help) return options.RunSeeds(TextWriter.Synchronized(terminal.Out), terminal.Cancellation);
        terminal.Out.WriteLine(s_usage);
        return 0;
    }

    protected override CampaignOptions? Take(string name, string value) => name switch
    {
        "blind" when PredictorBlindness.Kinds.Contains(value, StringComparer.Ordinal) => this with { Blindness = value },
        "profile" when value == "utilization" => this with { NeedsUtilization = true },
        _ => null,
    };

    private static bool IsWrong(PredictionVerdict verdict) =>
        verdict is PredictionVerdict.FalseSafe or PredictionVerdict.IncompleteAlarm or PredictionVerdict.FalseAlarm;

    private int RunSeeds(TextWriter output, CancellationToken cancellation)
    {
        var verdicts = Enum.GetValues<PredictionVerdict>();
        var counts = new long[verdicts.Length];
        var excused = new ExcuseCounts();
        SeedWorkers.Run(Seed, Count, Jobs, RunSeed, cancellation);
        output.WriteLine(excused);
        output.WriteLine($"{counts.Sum(),8} comparisons");
        foreach (var verdict in verdicts) output.WriteLine($"{counts[(int)verdict],8} {verdict}");
        return counts[(int)PredictionVerdict.FalseSafe] == 0 ? 0 : 1;

        void RunSeed(ulong seed)
        {
            var judge = new PredictionJudge(seed, Blindness, Trace ? output : null, NeedsUtilization);
            foreach (var comparison in judge.Run())
            {
                Interlocked.Increment(ref counts[(int)comparison.Verdict]);
                if (IsWrong(comparison.Verdict)) output.WriteLine($"--seed={seed}: {comparison}");
            }

            excused.Add(judge.Excused);
        }
    }
}
