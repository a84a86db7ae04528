using Mainstay.Cib;

namespace Mainstay.Scheduler;

/// <summary>
/// Finds the services that a forecast runs although they may find no room. Under a placement strategy, the scheduler
/// assigns resources in an order that depends on where they run now. A manager plans again while a transition is under
/// way, so the timing of the agents can decide which resource gets the last capacity.
/// </summary>
/// <param name="options">The circumstances of the forecast.</param>
/// <param name="expected">The state in which the forecast ends.</param>
internal sealed class CapacityRisk(ForecastOptions options, ClusterState expected)
{
    // A large transition is cut at no more points than this, so that the work stays linear in its size.
    private const int CutsMax = 10;

    private readonly SortedSet<string> _endangered = new(StringComparer.Ordinal);

    /// <summary>The work that the trials took, as <see cref="WorkCounter"/> counts it.</summary>
    public long Steps { get; private set; }

    /// <summary>One doubt for each service that a trial has left without room.</summary>
    public IEnumerable<Message> Doubts => _endangered.Select(DoubtAbout);

    /// <summary>Creates the warning that a service may lack capacity.</summary>
    public static Message DoubtAbout(string service) => Message.Of(
        "loss-capacity-uncertain",
        $"{service:resource} may find no room, because the nodes are nearly full and the timing of the actions decides");

    /// <summary>Whether capacities can influence the plans of a cluster.</summary>
    public static bool Applies(ClusterState state) => state.Options.Placement != PlacementStrategy.Default
        && state.AllResources.Any(resource => resource.Settings.Utilization.Count > 0);

    /// <summary>
    /// Simulates the cluster from a CIB until it is stable, replanning in mid-transition. It tries two action orders.
    /// </summary>
    public void Try(CibDocument start)
    {
        Try(start, ActionOrder.Forward);
        Try(start, ActionOrder.StopsFirst);
    }

    private static int Assigned(ServiceCount service) =>
        service.Instances.Count(instance => instance.AssignedNode is not null);

    private void Try(CibDocument start, ActionOrder order)
    {
        var census = ServiceCensus.Of(expected);
        int portion = 1;
        var interruptions = new PlanInterruptions(Cut, 2 * CutsMax);
        Steps += new Forecaster(start, options with { KeepsTransitions = false }, interruptions).Run().Steps;

        TransitionGraph Cut(Plan plan, TransitionGraph graph)
        {
            if (plan.State.HasFullNode) Compare(census, ServiceCensus.Of(plan.State));
            portion = Math.Max(portion, (PartialTransition.CountChanges(graph) + CutsMax - 1) / CutsMax);
            return PartialTransition.Beginning(graph, portion, order);
        }
    }

    private void Compare(ServiceCensus forecast, ServiceCensus planned)
    {
        foreach (var (id, service) in forecast.Services)
        {
            int needed = Math.Min(service.Active, Assigned(service));
            if (Assigned(planned.CountOf(id)) < needed) _endangered.Add(id);
        }
    }
}

/// <summary>Makes a <see cref="Forecaster"/> plan again before a transition has ended.</summary>
/// <param name="Cut">Gets each plan and its graph, and returns the part that is carried out.</param>
/// <param name="Count">How many more plans the forecaster may make for that.</param>
internal sealed record PlanInterruptions(Func<Plan, TransitionGraph, TransitionGraph> Cut, int Count);
