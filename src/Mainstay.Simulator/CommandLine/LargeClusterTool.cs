using System.Diagnostics;
using System.Globalization;
using Mainstay.Cib;
using Mainstay.CommandLine;
using Mainstay.Manager.Core;
using Mainstay.Scheduler;
using Mainstay.Simulator.Manager;

namespace Mainstay.Simulator.CommandLine;

/// <summary><c>mainstay-sim large</c>: measures what a cluster with many remote nodes costs its managers.</summary>
internal static class LargeClusterTool
{
    private const string Usage =
        """
        usage: mainstay-sim large [--remotes N]

        Simulates 3 members and N remote nodes with 5 resources each. The cluster starts, loses a remote node, and loses a member.
        Processor time and memory are those of all three managers and the simulator together.

          --remotes N        number of remote nodes, 2 to 100000 (default 500)
        """;

    private const int DefaultRemotes = 500;
    private const int RemotesMax = 100_000;
    private const int ResourcesPerNode = 5;
    private const int ExitViolation = 2;

    public static int Run(Terminal terminal, IReadOnlyList<string> args)
    {
        var given = OptionReader.ReadWithoutOperands([Option.Flag("help", 'h'), Option.Valued("remotes")], args);
        var remotes = DefaultRemotes;
        foreach (var (name, value) in given.Given)
        {
            if (name == "remotes" && !int.TryParse(value, NumberStyles.None, CultureInfo.InvariantCulture, out remotes)) break;
        }

        if (given.Error is not null || remotes is < 2 or > RemotesMax)
        {
            terminal.Error.WriteLine($"mainstay-sim large: {given.Error ?? $"--remotes must be a number from 2 to {RemotesMax}"}");
            terminal.Error.WriteLine(Usage);
            return 1;
        }

        if (!given.Has("help")) return Measure(terminal, remotes);
        terminal.Out.WriteLine(Usage);
        return 0;
    }

    private static int Measure(Terminal terminal, int remotes)
    {
        var planner = new TimedPlanner();
        var cluster = new LargeCluster(remotes, ResourcesPerNode, planner);
        terminal.Out.WriteLine($"3 members, {remotes} remote nodes, {remotes * ResourcesPerNode} resources on them");
        (string Name, Action Run)[] phases =
            [("start", cluster.Start), ("lose a remote node", cluster.LoseRemote), ("lose a member", cluster.LoseMember)];
        foreach (var phase in phases)
        {
            if (cluster.Violations.Count > 0 || terminal.Cancellation.IsCancellationRequested) break;
            var processorBefore = Environment.CpuUsage.TotalTime;
            var simulatedBefore = cluster.SimulatedTime;
            planner.Times.Clear();
            phase.Run();
            var processor = Environment.CpuUsage.TotalTime - processorBefore;

            // The line of the last phase stays the last one.
            if (phase.Name == phases[^1].Name || cluster.Violations.Count > 0) terminal.Out.WriteLine(cluster.Excused);
            using var process = Process.GetCurrentProcess();
            terminal.Out.WriteLine(
                $"{phase.Name}: {(cluster.SimulatedTime - simulatedBefore).TotalSeconds:0} s simulated, "
                + $"{processor.TotalSeconds:0.0} s of processor time; {planner.Times.Count} plans took {planner.Times.Sum():0.0} s, "
                + $"the longest {planner.Times.DefaultIfEmpty().Max():0.00} s; "
                + $"{GC.GetTotalMemory(forceFullCollection: true) >> 20} MiB live, {process.PeakWorkingSet64 >> 20} MiB at the peak");
        }

        foreach (var violation in cluster.Violations) terminal.Out.WriteLine($"FAILED: {violation}");
        return cluster.Violations.Count == 0 ? 0 : ExitViolation;
    }

    private sealed class TimedPlanner : ITransitionPlanner
    {
        private readonly RealPlanner _planner = new();

        /// <summary>The seconds that each plan has taken.</summary>
        public List<double> Times { get; } = [];

        public TransitionGraph Plan(CibDocument cib, CibDateTime now)
        {
            var clock = Stopwatch.StartNew();
            var graph = _planner.Plan(cib, now);
            Times.Add(clock.Elapsed.TotalSeconds);
            return graph;
        }
    }
}
