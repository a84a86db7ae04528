using Mainstay.Manager.Core;
using Mainstay.Operations.Local;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Predictions;

/// <summary>What a prediction pretends, and how far it goes.</summary>
public sealed record PredictionRequest
{
    /// <summary>The events to which the cluster has to react.</summary>
    public SimulationScenario Scenario { get; init; } = new();

    /// <summary>The time to take as the present (ISO 8601). The default is the CIB's time, else the clock's.</summary>
    public string? Date { get; init; }

    /// <summary>Whether the CIB is that of the running cluster. Any other CIB may have lost its secrets.</summary>
    public bool IsLive { get; init; }

    /// <summary>Whether the scheduler plans a transition. Otherwise only the events are applied.</summary>
    public bool Plans { get; init; }

    /// <summary>Whether the plan is Pacemaker's also where a running manager deviates from it on purpose.</summary>
    public bool PlansAsPacemaker { get; init; }

    /// <summary>Whether the planned transition is also carried out on a copy of the CIB.</summary>
    public bool Executes { get; init; }

    /// <summary>Whether the plan records the scores of the placement.</summary>
    public bool RecordsScores { get; init; }

    /// <summary>Whether the plan records the capacities of the nodes and their use.</summary>
    public bool RecordsUtilization { get; init; }

    /// <summary>Whether the plan records scores or utilization.</summary>
    public bool RecordsPlacement => RecordsScores || RecordsUtilization;

    /// <summary>Returns the options for the scheduler's simulator.</summary>
    /// <param name="now">The effective time, in seconds since 1970.</param>
    public SimulationOptions ToSimulation(long now) => new()
    {
        Planning = OptionsAt(now) with
        {
            RecordScores = RecordsScores,
            RecordUtilization = RecordsUtilization,
        },
        Scenario = Scenario,
        Plan = Plans || Executes || RecordsPlacement,
        Execute = Executes,
    };

    private PlannerOptions OptionsAt(long now)
    {
        var options = PlanningInput.Circumstances(now, isSanitized: !IsLive);
        return PlansAsPacemaker ? options : options.ForPrediction();
    }
}
