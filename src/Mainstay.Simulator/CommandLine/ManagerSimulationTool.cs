using System.Diagnostics;
using System.Globalization;
using Mainstay.Simulator.Manager;

namespace Mainstay.Simulator.CommandLine;

/// <summary><c>mainstay sim</c>: runs the deterministic simulator of whole clusters, or repeats one run of it readably.</summary>
internal static class ManagerSimulationTool
{
    /// <summary>A run found a violation.</summary>
    private const int ExitViolation = 2;

    /// <summary>The first failures say enough.</summary>
    private const int RecordingsMax = 10;

    public static int Run(Terminal terminal, IReadOnlyList<string> args)
    {
        if (ManagerSimulationOptions.Parse(args, out var problem) is not { } options)
        {
            terminal.Error.WriteLine($"mainstay sim: {problem}");
            terminal.Error.WriteLine(ManagerSimulationOptions.Usage);
            return 1;
        }

        if (options.Help)
        {
            terminal.Out.WriteLine(ManagerSimulationOptions.Usage);
            return 0;
        }

        options.AnnounceSeed(terminal);
        try
        {
            return options.Trace ? Trace(terminal, options) : RunSeeds(terminal, options);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            terminal.Error.WriteLine($"mainstay sim: {exception.Message}");
            return 1;
        }
    }

    /// <summary>One seed after the other, readably.</summary>
    private static int Trace(Terminal terminal, ManagerSimulationOptions options)
    {
        var failed = 0;
        for (var index = 0UL; index < options.Count && !terminal.Cancellation.IsCancellationRequested; index++)
        {
            var seed = options.Seed + index;
            var result = Run(options, seed, terminal.Out);
            failed += result.Violations.Count > 0 ? 1 : 0;
            terminal.Out.WriteLine(result.Excused);
            terminal.Out.WriteLine(
                $"seed {seed}: {result.EventCount} events, {result.Failovers} failovers, history {result.HistoryHash:x16}, "
                + $"{result.Violations.Count} violations");
        }

        return failed == 0 ? 0 : ExitViolation;
    }

    /// <summary>One run, recorded where that is asked for.</summary>
    private static ManagerSimulationResult Run(ManagerSimulationOptions options, ulong seed, TextWriter? trace)
    {
        Func<string, int, Stream>? record = null;
        if (options.Record.Length > 0)
        {
            var directory = Path.Combine(options.Record, string.Create(CultureInfo.InvariantCulture, $"seed-{seed}"));
            if (Directory.Exists(directory)) throw new IOException($"{directory} exists: give another directory, or remove it");
            Directory.CreateDirectory(directory);
            record = (node, run) => new FileStream(
                Path.Combine(directory, string.Create(CultureInfo.InvariantCulture, $"{node}-{run:00000}.flight")), FileMode.CreateNew);
        }

        return Mainstay.Simulator.Manager.ManagerSimulation.Run(seed, options.Draw(seed), trace, isLogging: trace is not null, record);
    }

    private static int RunSeeds(Terminal terminal, ManagerSimulationOptions options)
    {
        var clock = Stopwatch.StartNew();
        var reported = TimeSpan.Zero;
        var campaign = ManagerCampaign.Run(
            options.Seed, options.Count, options.Jobs, options.Draw, Finished, terminal.Cancellation);
        var report = new ManagerCampaignReport(campaign, options, clock.Elapsed);
        if (options.Json) report.WriteJson(terminal.Out);
        else report.WriteText(terminal.Out);
        if (options.Record.Length > 0)
        {
            foreach (var failure in campaign.Failures.Take(RecordingsMax))
            {
                Run(options, failure.Seed, trace: null);
                terminal.Error.WriteLine($"recorded: mainstay replay {Path.Combine(options.Record, $"seed-{failure.Seed}")}");
            }
        }

        return campaign.Failures.Count == 0 ? 0 : ExitViolation;

        void Finished(ManagerCampaign sofar, ManagerSimulationResult result)
        {
            var isDescribed = result.SwitchedOn is not null && (options.Count == 1 || result.Violations.Count > 0);
            if (isDescribed) terminal.Error.WriteLine($"seed {result.Seed}: {result.SwitchedOn}");
            if (result.Violations.Count > 0)
            {
                terminal.Error.WriteLine($"seed {result.Seed} FAILED: {result.Violations[0]}");
                terminal.Error.WriteLine($"  {options.ReplayCommand(result.Seed)}");
            }

            if (!options.Progress || clock.Elapsed - reported < TimeSpan.FromMinutes(1)) return;
            reported = clock.Elapsed;
            terminal.Error.WriteLine(
                $"{clock.Elapsed.TotalMinutes:0} min: {sofar.RunCount} of {options.Count} seeds, {sofar.SimulatedTime.TotalDays:0} "
                + $"cluster-days, {sofar.Failovers} failovers");
        }
    }
}
