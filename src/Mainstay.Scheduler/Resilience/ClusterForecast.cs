using Mainstay.Cib;

namespace Mainstay.Scheduler;

/// <summary>What a forecast needs besides the CIB.</summary>
/// <param name="Planning">Time and other circumstances.</param>
/// <param name="Live">Facts about the running cluster that are not in its CIB, or null for a CIB file.</param>
public sealed record ForecastOptions(PlannerOptions Planning, LiveFacts? Live)
{
    /// <summary>
    /// Nodes that need no fence device, because they shut down cleanly or an administrator confirms that they are down.
    /// </summary>
    public IReadOnlyList<string> KnownDown { get; init; } = [];

    /// <summary>Whether <see cref="ClusterForecast.Transitions"/> is filled. Each keeps a CIB in memory.</summary>
    public bool KeepsTransitions { get; init; } = true;

    /// <summary>Whether the agent of a newly started instance is taken to ask for its promotion.</summary>
    public bool AssumesPromotion { get; init; } = true;
}

/// <summary>A transition that changes a resource or fences a node.</summary>
/// <param name="Input">The CIB that it is planned from.</param>
/// <param name="Changes">What it does. A change that fails or cannot begin is marked as blocked.</param>
public sealed record ForecastTransition(CibDocument Input, PlannedChanges Changes);

/// <summary>What a cluster does from a given state until it is at rest.</summary>
public sealed class ClusterForecast
{
    internal ClusterForecast(CibDocument cib, ClusterState state, IReadOnlyList<GraphAction> remaining)
    {
        Cib = cib;
        State = state;
        RemainingActions = remaining;
    }

    /// <summary>The CIB at the end.</summary>
    public CibDocument Cib { get; }

    /// <summary>The state at the end.</summary>
    public ClusterState State { get; }

    /// <summary>The transitions in their order.</summary>
    public IReadOnlyList<ForecastTransition> Transitions { get; internal init; } = [];

    /// <summary>The nodes that are fenced on the way.</summary>
    public IReadOnlyList<string> Fenced { get; internal init; } = [];

    /// <summary>The nodes that have to be fenced and cannot be.</summary>
    public IReadOnlyList<string> Unfenced { get; internal init; } = [];

    /// <summary>Why actions that were taken to succeed may fail.</summary>
    public IReadOnlyList<Message> Doubts { get; internal set; } = [];

    /// <summary>What is planned again and again, as <c>KEY on NODE</c>; empty if the cluster comes to rest.</summary>
    public IReadOnlyList<string> Remaining => RemainingWithout([]);

    /// <summary>The doubts about services that <see cref="State"/> shows as active although their starts would fail.</summary>
    internal IReadOnlyList<Message> HiddenFailures { get; init; } = [];

    /// <summary>The work that the forecast took, as <see cref="WorkCounter"/> counts it.</summary>
    internal long Steps { get; set; }

    /// <summary>The actions that are planned again and again.</summary>
    public IReadOnlyList<GraphAction> RemainingActions { get; }

    /// <summary>Whether the remaining actions never begin, because they wait for one that cannot be carried out.</summary>
    public bool IsStuck { get; internal init; }

    /// <summary>Plans and carries out transitions until nothing is left that can be done.</summary>
    /// <param name="cib">The CIB in the form of the newest schema; not changed.</param>
    /// <param name="options">The circumstances.</param>
    public static ClusterForecast Of(CibDocument cib, ForecastOptions options)
    {
        var forecast = new Forecaster(cib, options).Run();
        forecast.AddDoubts(forecast.HiddenFailures);
        if (CapacityRisk.Applies(forecast.State)) forecast.AddCapacityDoubts(cib, options);
        return forecast;
    }

    /// <summary>Adds doubts about services that may lack capacity between the given CIB and the final state.</summary>
    internal void AddCapacityDoubts(CibDocument start, ForecastOptions options)
    {
        var risk = new CapacityRisk(options, State);
        risk.Try(start);
        AddDoubts(risk.Doubts);
        Steps += risk.Steps;
    }

    /// <summary>Adds doubts to the forecast, skipping duplicates.</summary>
    internal void AddDoubts(IEnumerable<Message> doubts) =>
        Doubts = [.. Doubts.Concat(doubts).DistinctBy(doubt => doubt.Text, StringComparer.Ordinal)];

    /// <summary>
    /// Returns the remaining actions without the fencing of the given nodes. A remote node is fenced repeatedly until
    /// its connection is back.
    /// </summary>
    internal IReadOnlyList<string> RemainingWithout(IReadOnlyList<ClusterNode> fenced) =>
    [
        .. RemainingActions.Where(action => action.Task != "stonith" || !fenced.Any(n => n.Name == action.NodeName))
            .Select(action => action.NodeName is { } node ? $"{action.Key} on {node}" : action.Key),
    ];
}
