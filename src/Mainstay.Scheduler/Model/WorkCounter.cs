namespace Mainstay.Scheduler;

/// <summary>
/// Counts the work of planning in hardware-independent steps. The counts reveal work that grows faster than the
/// cluster.
/// </summary>
internal sealed class WorkCounter
{
    /// <summary>Scores of single nodes looked at while resources were assigned.</summary>
    public long Scores { get; set; }

    /// <summary>The number of inputs examined while action flags were updated.</summary>
    public long Inputs { get; set; }

    /// <summary>Synapses, inputs and histories looked at while the plan was carried out in a simulation.</summary>
    public long Simulated { get; set; }

    /// <summary>The sum.</summary>
    public long Total => Scores + Inputs + Simulated;
}
