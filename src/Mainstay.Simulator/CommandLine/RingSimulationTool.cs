using System.Diagnostics;
using Mainstay.Simulator.Fuzzing;
using Mainstay.Simulator.Ring;

namespace Mainstay.Simulator.CommandLine;

/// <summary><c>mainstay ring-sim</c>: runs the deterministic ring simulator, or repeats one run of it readably.</summary>
internal static class RingSimulationTool
{
    /// <summary>A run found a violation.</summary>
    private const int ExitViolation = 2;

    public static int Run(Terminal terminal, IReadOnlyList<string> args)
    {
        if (RingSimulationOptions.Parse(args, out var problem) is not { } options)
        {
            terminal.Error.WriteLine($"mainstay ring-sim: {problem}");
            terminal.Error.WriteLine(RingSimulationOptions.Usage);
            return 1;
        }

        if (options.Help)
        {
            terminal.Out.WriteLine(RingSimulationOptions.Usage);
            return 0;
        }

        options.AnnounceSeed(terminal);
        if (options.FuzzCount > 0)
        {
            return Fuzz(terminal, options);
        }

        return options.Trace ? Trace(terminal, options) : RunSeeds(terminal, options);
    }

    /// <summary>One seed after the other, readably.</summary>
    private static int Trace(Terminal terminal, RingSimulationOptions options)
    {
        var failed = 0;
        for (var index = 0UL; index < options.Count && !terminal.Cancellation.IsCancellationRequested; index++)
        {
            var seed = options.Seed + index;
            var result = Mainstay.Simulator.Ring.RingSimulation.Run(
                seed, RingScenario.Draw(seed, options.Profile, options.Transport), terminal.Out);
            failed += result.Violations.Count > 0 ? 1 : 0;
            terminal.Out.WriteLine(result.Excused);
            terminal.Out.WriteLine(
                $"seed {seed}: {result.EventCount} events, history {result.HistoryHash:x16}, {result.Violations.Count} violations");
        }

        return failed == 0 ? 0 : ExitViolation;
    }

    private static int Fuzz(Terminal terminal, RingSimulationOptions options)
    {
        var clock = Stopwatch.StartNew();
        var fuzzer = DecoderFuzzer.Run(options.FuzzCount, options.Seed, options.Jobs, options.Captures, terminal.Cancellation);
        foreach (var (target, count) in fuzzer.Accepted)
        {
            terminal.Out.WriteLine($"{count,14} accepted by {target}");
        }

        foreach (var problem in fuzzer.Problems)
        {
            terminal.Out.WriteLine($"{problem.Target} FAILED: {problem.Problem}");
            terminal.Out.WriteLine($"  {Convert.ToHexString(problem.Packet)}");
        }

        terminal.Out.WriteLine(
            $"{fuzzer.PacketCount} packets, made of {fuzzer.CorpusSize} good ones with seed {options.Seed}, in "
            + $"{clock.Elapsed.TotalSeconds:0} s with {options.Jobs} jobs: {fuzzer.Problems.Count} problems; "
            + $"at most {fuzzer.AllocationPeak} bytes allocated by decoders for a packet, {fuzzer.AllocatedPerPacket} on average with the "
            + "machines behind them");
        return fuzzer.Problems.Count == 0 ? 0 : ExitViolation;
    }

    private static int RunSeeds(Terminal terminal, RingSimulationOptions options)
    {
        var clock = Stopwatch.StartNew();
        var reported = TimeSpan.Zero;
        var campaign = RingCampaign.Run(
            options.Profile, options.Seed, options.Count, options.Jobs, options.Transport, Finished, terminal.Cancellation);
        var report = new RingCampaignReport(campaign, options, clock.Elapsed);
        if (options.Json)
        {
            report.WriteJson(terminal.Out);
        }
        else
        {
            report.WriteText(terminal.Out);
        }

        return campaign.Failures.Count == 0 ? 0 : ExitViolation;

        void Finished(RingCampaign sofar, RingSimulationResult result)
        {
            if (result.Violations.Count > 0)
            {
                terminal.Error.WriteLine($"seed {result.Seed} FAILED: {result.Violations[0]}");
                terminal.Error.WriteLine($"  {RingCampaignReport.ReplayCommand(result.Seed, options)}");
            }

            if (options.Progress && clock.Elapsed - reported >= TimeSpan.FromMinutes(1))
            {
                reported = clock.Elapsed;
                terminal.Error.WriteLine(
                    $"{clock.Elapsed.TotalMinutes:0} min: {sofar.RunCount} of {options.Count} seeds, {sofar.NodeTime.TotalHours:0} "
                        + $"node-hours");
            }
        }
    }
}
