using Mainstay.Cib;

namespace Mainstay.Scheduler;

/// <summary>The status wording for resources that all displays share (spec/scheduler-output.md section 5).</summary>
public static class ResourceStatus
{
    /// <summary>The id as shown: anonymous instances without their number.</summary>
    /// <param name="resource">Any resource.</param>
    public static string Name(ClusterResource resource) => resource.IsUnique ? resource.Id : resource.BaseName;

    /// <summary>The primitives in a resource, itself included, in order.</summary>
    /// <param name="resource">Any resource.</param>
    public static IEnumerable<ClusterResource> Primitives(ClusterResource resource) => resource.Primitives();

    /// <summary>An id without the number of an instance.</summary>
    /// <param name="id">Any resource's id.</param>
    public static string BaseId(string id) => ClusterResource.WithoutInstanceNumber(id);

    /// <summary>Returns the resource with an id, or all instances if the id names a cloned resource.</summary>
    /// <param name="state">The cluster.</param>
    /// <param name="id">The id.</param>
    public static IReadOnlyList<ClusterResource> Find(ClusterState state, string id) => state.FindResource(id) is { } exact
        ? [exact] : [.. state.ResourceList.SelectMany(r => r.SelfAndDescendants()).Where(r => r.BaseName == id)];

    /// <summary>
    /// The nodes on which the resources are active, sorted by name, and whether an instance is promoted on each.
    /// </summary>
    /// <param name="resources">The resources.</param>
    public static IReadOnlyList<(string Node, bool IsPromoted)> Locations(IEnumerable<ClusterResource> resources) =>
    [
        .. Copies(resources)
            .GroupBy(place => place.Node, StringComparer.Ordinal)
            .OrderBy(group => group.Key, NaturalOrder.Comparer)
            .Select(group => (group.Key, group.Any(place => place.IsPromoted))),
    ];

    /// <summary>Where each primitive of the resources is active, in their order.</summary>
    /// <param name="resources">Any resources.</param>
    public static IEnumerable<(string Node, bool IsPromoted)> Copies(IEnumerable<ClusterResource> resources) =>
        resources.SelectMany(r => r.Primitives()).SelectMany(p => p.Active.Select(node => (node.Name, p.CurrentRole == Role.Promoted)));

    /// <summary>Class, provider and type of a primitive.</summary>
    /// <param name="primitive">The primitive.</param>
    public static string Agent(ClusterResource primitive) => primitive.AgentClass == "ocf"
        ? $"ocf:{primitive.Provider}:{primitive.AgentType}" : $"{primitive.AgentClass}:{primitive.AgentType}";

    /// <summary>The node a resource counts as being on, or <see langword="null"/>.</summary>
    /// <param name="resource">Any resource.</param>
    public static ClusterNode? Location(ClusterResource resource) => resource.CurrentNode();

    /// <summary>
    /// The node shown with a primitive. It is the given location, or else the node of a pending action, or else the
    /// node of a shutdown lock.
    /// </summary>
    /// <param name="primitive">The primitive.</param>
    /// <param name="location">The current node of the primitive, or of the resource that it represents.</param>
    public static ClusterNode? ShownNode(ClusterResource primitive, ClusterNode? location) =>
        location ?? primitive.PendingNode ?? primitive.LockNode;

    /// <summary>Role or failure of a primitive, or what is being done with it.</summary>
    /// <param name="primitive">The primitive.</param>
    /// <param name="withPending">Whether pending actions are shown.</param>
    public static string State(ClusterResource primitive, bool withPending)
    {
        if (primitive.IsFailed) return primitive.CurrentRole > Role.Unpromoted ? "FAILED Promoted" : "FAILED";
        return (withPending ? PendingState(primitive) : null) ?? RoleName(primitive);
    }

    /// <summary>What is being done with a primitive, or <see langword="null"/>; recurring actions change no state.</summary>
    /// <param name="primitive">The primitive.</param>
    public static string? PendingState(ClusterResource primitive) => primitive.PendingTask switch
    {
        "start" => "Starting",
        "stop" => "Stopping",
        "migrate_to" or "migrate_from" => "Migrating",
        "promote" => "Promoting",
        "demote" => "Demoting",
        _ => null,
    };

    /// <summary>The displayed role. A started instance of a promotable clone is shown as unpromoted.</summary>
    /// <param name="primitive">The primitive.</param>
    public static string RoleName(ClusterResource primitive) => primitive.CurrentRole switch
    {
        Role.Started when primitive.Top.IsPromotable => nameof(Role.Unpromoted),
        Role.Unknown => nameof(Role.Stopped),
        var role => role.ToString(),
    };

    /// <summary>Whether <c>target-role</c> keeps a resource stopped.</summary>
    /// <param name="resource">Any resource.</param>
    public static bool IsDisabled(ClusterResource resource) => ConfigReader.ParseRole(resource.Meta["target-role"]) == Role.Stopped;

    /// <summary>
    /// Whether a collective is shown as disabled. This includes a promotable clone whose target role is Unpromoted.
    /// </summary>
    /// <param name="resource">A group or clone.</param>
    public static bool IsHeldBack(ClusterResource resource) =>
        IsDisabled(resource) || (resource.Top.IsPromotable && ConfigReader.ParseRole(resource.Meta["target-role"]) == Role.Unpromoted);

    /// <summary>What is unusual about a primitive, in words.</summary>
    /// <param name="primitive">The primitive.</param>
    /// <param name="node">The node it is shown with, if there is just one.</param>
    /// <param name="withPending">Whether pending actions are shown.</param>
    public static IReadOnlyList<string> Flags(ClusterResource primitive, ClusterNode? node, bool withPending)
    {
        var flags = new List<string>();
        if (node is { Online: false, Unclean: true }) flags.Add("UNCLEAN");
        if (node is not null && node == primitive.LockNode) flags.Add("LOCKED");
        if (withPending && primitive is { PendingTask: "monitor", PendingIntervalMs: > 0 }) flags.Add("Monitoring");
        var target = ConfigReader.ParseRole(primitive.Meta["target-role"]);
        if (target == Role.Stopped) flags.Add("disabled");
        else if (target == Role.Unpromoted && primitive.Top.IsPromotable)
        {
            flags.Add("target-role:" + primitive.Meta["target-role"]);
        }

        if (primitive.IsBlocked) flags.Add("blocked");
        else if (primitive.IsInMaintenance) flags.Add("maintenance");
        else if (!primitive.IsManaged) flags.Add("unmanaged");
        if (primitive.IsFailureIgnored) flags.Add("failure ignored");
        return flags;
    }

    /// <summary>What is unusual about a group, clone or bundle, in words.</summary>
    /// <param name="resource">The group, clone or bundle.</param>
    public static IReadOnlyList<string> CollectiveFlags(ClusterResource resource)
    {
        var flags = new List<string>();
        if (resource.IsPromotable && resource.IsClone) flags.Add("promotable");
        if (resource.IsUnique && resource.IsCloneOrBundle) flags.Add("unique");
        if (IsHeldBack(resource) && !resource.IsBundle) flags.Add("disabled");
        if (resource.IsInMaintenance) flags.Add("maintenance");
        else if (!resource.IsManaged) flags.Add("unmanaged");
        return flags;
    }

    /// <summary>Formats words in parentheses after a space. Returns an empty string if there are no words.</summary>
    /// <param name="words">The words.</param>
    public static string Brackets(IReadOnlyCollection<string> words) => words.Count == 0 ? "" : $" ({string.Join(", ", words)})";

    /// <summary>The result of a probe that found the agent missing or not configured, which counts as "not running".</summary>
    /// <param name="state">The cluster.</param>
    /// <param name="primitive">The primitive.</param>
    /// <param name="node">Only on this node, if given.</param>
    public static string? FailedProbe(ClusterState state, ClusterResource primitive, ClusterNode? node)
    {
        foreach (var failure in state.FailedList)
        {
            if (!failure.IsMaskableProbe || (node is not null && failure.Node != node)) continue;

            // Anonymous instances are interchangeable, so one probe result applies to all inactive instances.
            bool isSame = primitive.IsUnique
                ? failure.ResourceId == primitive.Id : ClusterResource.WithoutInstanceNumber(failure.ResourceId) == primitive.BaseName;
            if (isSame) return ResultText.ExitStatus(failure.ExitStatus);
        }

        return null;
    }

    /// <summary>
    /// Whether a resource or any descendant is shown as active. A managed resource on a node that is known to be down
    /// does not count.
    /// </summary>
    /// <param name="resource">Any resource.</param>
    public static bool IsActive(ClusterResource resource) =>
        resource.IsPrimitive ? resource.IsFullyActive() : resource.ChildList.Exists(IsActive);

    /// <summary>Whether all primitives of a resource are shown as active.</summary>
    /// <param name="resource">Any resource.</param>
    public static bool IsFullyActive(ClusterResource resource) => resource.IsFullyActive();
}
