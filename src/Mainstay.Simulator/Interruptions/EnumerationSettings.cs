using Mainstay.Simulator.Manager;

namespace Mainstay.Simulator.Interruptions;

/// <summary>Which cases are played, and how.</summary>
internal sealed record EnumerationSettings
{
    /// <summary>Selects cases by their names (<see cref="CaseWords.Match"/>).</summary>
    public string Pattern { get; init; } = "";

    /// <summary>One in so many of the selected cases is played.</summary>
    public ulong Sample { get; init; } = 1;

    /// <summary>Determines the pace of the ring, the disks and the agents, and which cases a sample has.</summary>
    public ulong Seed { get; init; } = 1;

    public int Jobs { get; init; } = 1;

    /// <summary>Gets one line for each event; null for none.</summary>
    public TextWriter? Trace { get; init; }

    /// <summary>What is wrong on purpose.</summary>
    public ManagerMutation Mutation { get; init; }

    /// <summary>The protocol of the managers; null for that of this release.</summary>
    public int? Protocol { get; init; }
}
