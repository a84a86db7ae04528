using Mainstay.Manager.Core;

namespace Mainstay.Simulator.Manager;

/// <summary>What an agent does with an action.</summary>
/// <param name="DurationMs">How long it takes.</param>
/// <param name="ExitCode">What it says in the end; 0 where it does what it is asked for.</param>
/// <param name="Hangs">It never ends by itself.</param>
internal readonly record struct AgentCourse(long DurationMs, int ExitCode, bool Hangs);

/// <summary>An agent at work: a process of its own, which outlives its manager.</summary>
internal sealed class AgentRun(SimHost node, RunAction action, long began, AgentCourse course)
{
    public SimHost Node { get; } = node;

    public RunAction Action { get; } = action;

    /// <summary>The manager's run that began it; a later one only waits for its end.</summary>
    public int ManagerRun { get; } = node.Run;

    public long Began { get; } = began;

    public AgentCourse Course { get; } = course;

    /// <summary>It was killed because its time was over.</summary>
    public bool IsTimedOut { get; set; }

    /// <summary>What it said; valid once it has ended.</summary>
    public int ExitCode { get; set; }
}
