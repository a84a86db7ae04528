using Mainstay.Simulator.Excusing;

namespace Mainstay.Simulator.Manager;

/// <summary>Many seeds, several at a time, and what came of them. The totals do not depend on how many run side by side.</summary>
public sealed class ManagerCampaign
{
    /// <summary>One seed in so many is run twice: what differs depends on more than the seed.</summary>
    private const int RepeatEvery = 50;

    private readonly Lock _gate = new();
    private readonly List<ManagerSimulationResult> _failures = [];

    /// <summary>Runs finished.</summary>
    public ulong RunCount { get; private set; }

    /// <summary>Runs on the ring's real core.</summary>
    public ulong RealRingCount { get; private set; }

    /// <summary>Runs with a violation, ascending by seed.</summary>
    public IReadOnlyList<ManagerSimulationResult> Failures => _failures;

    /// <summary>What the checkers have let pass.</summary>
    public ExcuseCounts Excused { get; } = new();

    /// <summary>Virtual time of all clusters.</summary>
    public TimeSpan SimulatedTime { get; private set; }

    /// <summary>Services and promoted roles brought back after a fault.</summary>
    public long Failovers { get; private set; }

    /// <summary>Events handled.</summary>
    public long EventCount { get; private set; }

    /// <summary>Plans made.</summary>
    public long PlanCount { get; private set; }

    /// <summary>The longest recovery.</summary>
    public TimeSpan SlowestRecovery { get; private set; }

    /// <summary>The seed that had it.</summary>
    public ulong SlowestSeed { get; private set; }

    /// <summary>Digest of all histories: equal for equal seeds and code.</summary>
    public ulong HistoryHash { get; private set; }

    /// <summary>Faults by <see cref="ManagerFault"/>.</summary>
    public long[] Faults { get; } = new long[Enum.GetValues<ManagerFault>().Length];

    /// <summary>Runs seeds.</summary>
    /// <param name="firstSeed">The first seed.</param>
    /// <param name="count">How many.</param>
    /// <param name="jobs">How many side by side.</param>
    /// <param name="draw">Draws a seed's scenario.</param>
    /// <param name="finished">Called after each run, one at a time; may be <see langword="null"/>.</param>
    /// <param name="cancellation">Ends the campaign between two runs.</param>
    public static ManagerCampaign Run(
        ulong firstSeed,
        ulong count,
        int jobs,
        Func<ulong, ManagerScenario> draw,
        Action<ManagerCampaign, ManagerSimulationResult>? finished,
        CancellationToken cancellation)
    {
        var campaign = new ManagerCampaign();
        SeedWorkers.Run(
            firstSeed,
            count,
            jobs,
            seed => campaign.Add(RunOnce(seed, draw(seed), isRepeated: seed % RepeatEvery == 0 && count > 1), finished),
            cancellation);
        campaign._failures.Sort((left, right) => left.Seed.CompareTo(right.Seed));
        return campaign;
    }

    private static ManagerSimulationResult RunOnce(ulong seed, ManagerScenario scenario, bool isRepeated)
    {
        var result = ManagerSimulation.Run(seed, scenario, trace: null, isLogging: false);
        if (!isRepeated || result.Violations.Count > 0) return result;
        var again = ManagerSimulation.Run(seed, scenario, trace: null, isLogging: false);
        return again.HistoryHash == result.HistoryHash
            ? result
            : result with { Violations = [$"SEED: two runs differ ({result.HistoryHash:x16} and {again.HistoryHash:x16})"] };
    }

    private void Add(ManagerSimulationResult result, Action<ManagerCampaign, ManagerSimulationResult>? finished)
    {
        lock (_gate)
        {
            RunCount++;
            if (result.HasRealRing) RealRingCount++;
            SimulatedTime += result.SimulatedTime;
            Failovers += result.Failovers;
            EventCount += result.EventCount;
            PlanCount += result.PlanCount;
            Excused.Add(result.Excused);
            HistoryHash += result.HistoryHash;
            for (var kind = 0; kind < Faults.Length; kind++) Faults[kind] += result.Faults[kind];
            if (result.SlowestRecovery > SlowestRecovery) (SlowestRecovery, SlowestSeed) = (result.SlowestRecovery, result.Seed);
            if (result.Violations.Count > 0) _failures.Add(result);
            finished?.Invoke(this, result);
        }
    }
}
