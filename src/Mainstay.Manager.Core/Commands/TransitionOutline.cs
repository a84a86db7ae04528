using Mainstay.Scheduler;

namespace Mainstay.Manager.Core;

/// <summary>The first steps of a plan. Every member builds its own event text from them.</summary>
/// <param name="Steps">The steps that the event names.</param>
/// <param name="More">The number of further steps.</param>
internal sealed record TransitionOutline(List<OutlineStep> Steps, int More)
{
    private const int StepsMax = 12;

    public static TransitionOutline Of(TransitionGraph graph)
    {
        List<OutlineStep> steps = graph.Changes is { } changes
            ? [.. changes.Nodes.Select(Fencing), .. changes.Resources.Select(Change)]
            : [];

        // A plan that changes no place and no role probes resources, begins or ends monitors, or cleans histories.
        if (steps.Count == 0) steps.AddRange(Operations(graph));
        return new TransitionOutline([.. steps.Take(StepsMax)], Math.Max(0, steps.Count - StepsMax));
    }

    private static OutlineStep Fencing(PlannedNodeChange change) =>
        new(OutlineStep.FencingKind, change.Action, change.Container, change.Guest ?? change.Node)
        {
            Cause = change.Cause,
        };

    private static OutlineStep Change(PlannedResourceChange change) =>
        new(OutlineStep.ChangeKind, change.Change, change.Resource, change.Details)
        {
            Cause = change.Cause,
            IsBlocked = change.IsBlocked ? true : null,
        };

    private static IEnumerable<OutlineStep> Operations(TransitionGraph graph)
    {
        var groups = graph.Synapses
            .SelectMany(synapse => synapse.Actions)
            .Where(action => action.Kind != GraphActionKind.PseudoEvent)
            .GroupBy(action => $"{action.Task} {action.Resource?.Id}", StringComparer.Ordinal);
        foreach (var group in groups)
        {
            var first = group.First();
            var nodes = string.Join(", ", group.Select(action => action.NodeName).Distinct(StringComparer.Ordinal));
            yield return new OutlineStep(OutlineStep.OperationKind, first.Task, first.Resource?.Id, nodes);
        }
    }
}

/// <summary>A step of a <see cref="TransitionOutline"/>.</summary>
/// <param name="Kind">
/// One of the constants. It is a string, so that a member can read the kinds of later releases.
/// </param>
/// <param name="Name">The fencing action, the change or the operation.</param>
/// <param name="Resource">The resource, or the container of a fenced guest node; null if there is none.</param>
/// <param name="Place">The nodes, with the roles of a change.</param>
internal sealed record OutlineStep(string Kind, string Name, string? Resource, string Place)
{
    /// <summary>A node is fenced.</summary>
    public const string FencingKind = "fence";

    /// <summary>A resource changes its place or its role.</summary>
    public const string ChangeKind = "change";

    /// <summary>An operation runs that changes neither.</summary>
    public const string OperationKind = "operation";

    /// <summary>The scheduler's reason; null if it gives none.</summary>
    public Message? Cause { get; init; }

    /// <summary>True if the step cannot be carried out; otherwise null, which takes no room in a command.</summary>
    public bool? IsBlocked { get; init; }
}
