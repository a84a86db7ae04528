namespace Mainstay.Scheduler;

/// <summary>The constraints that name a resource.</summary>
[ChangedBy(Passes.Constraints)]
internal sealed class ResourceConstraints
{
    /// <summary>Location constraints, oldest first.</summary>
    public List<LocationConstraint> Locations { get; } = [];

    public List<ColocationConstraint> ThisWith { get; } = [];

    public List<ColocationConstraint> WithThis { get; } = [];

    public List<TicketConstraint> Tickets { get; } = [];
}
