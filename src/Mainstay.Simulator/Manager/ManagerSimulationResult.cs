using Mainstay.Simulator.Excusing;

namespace Mainstay.Simulator.Manager;

/// <summary>What came of one run.</summary>
public sealed record ManagerSimulationResult
{
    /// <summary>The seed.</summary>
    public required ulong Seed { get; init; }

    /// <summary>Whether it ran on the ring's real core.</summary>
    public bool HasRealRing { get; init; }

    /// <summary>What was wrong, in the order in which it was noticed.</summary>
    public required IReadOnlyList<string> Violations { get; init; }

    /// <summary>What the checkers have let pass.</summary>
    public required ExcuseCounts Excused { get; init; }

    /// <summary>The features and kinds of fault that the seed has switched on; null in a profile that draws no features.</summary>
    public string? SwitchedOn { get; init; }

    /// <summary>Virtual time.</summary>
    public required TimeSpan SimulatedTime { get; init; }

    /// <summary>Services and promoted roles brought back after a fault.</summary>
    public required long Failovers { get; init; }

    /// <summary>Faults by <see cref="ManagerFault"/>.</summary>
    public required IReadOnlyList<long> Faults { get; init; }

    /// <summary>Events handled.</summary>
    public required long EventCount { get; init; }

    /// <summary>Plans made.</summary>
    public required long PlanCount { get; init; }

    /// <summary>The longest time from the end of trouble until everything ran and the cluster was idle.</summary>
    public required TimeSpan SlowestRecovery { get; init; }

    /// <summary>Digest of what agents and devices did, and when: equal for equal seeds and code.</summary>
    public required ulong HistoryHash { get; init; }

    /// <summary>The latest lines of the log, where one was kept.</summary>
    public required IReadOnlyList<string> Log { get; init; }
}
