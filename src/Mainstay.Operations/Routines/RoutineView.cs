using Mainstay.Operations.Health;
using Mainstay.Operations.Records;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Routines;

/// <summary>A cluster node, as a routine sees it.</summary>
/// <param name="Name">Its name.</param>
/// <param name="IsOnline">Whether it is a clean member.</param>
/// <param name="IsStandby">Whether it is in standby.</param>
/// <param name="Active">The resources that are active on it.</param>
public sealed record RoutineNode(string Name, bool IsOnline, bool IsStandby, IReadOnlyList<string> Active)
{
    /// <summary>The active resources that the cluster will not move.</summary>
    public IReadOnlyList<string> Unmanaged { get; init; } = [];

    /// <summary>Whether it is online, and has been asked to stop.</summary>
    public bool IsStopping { get; init; }

    /// <summary>Whether it is lost, and still has to be fenced.</summary>
    public bool IsUnclean { get; init; }
}

/// <summary>The cluster at one moment, as a routine sees it.</summary>
/// <param name="Nodes">The cluster nodes.</param>
/// <param name="Services">
/// The services that run. Fence devices are left out, because they work without that. The connections of guests are left out, because
/// they follow their machines and no constraint can name them.
/// </param>
public sealed record RoutineView(IReadOnlyList<RoutineNode> Nodes, IReadOnlyList<ServicePlace> Services)
{
    /// <summary>Reads the view out of the scheduler's state.</summary>
    public static RoutineView Of(ClusterState state) => new(
        [.. state.Nodes.Where(node => !node.IsRemoteOrGuest).Select(NodeOf)],
        [.. state.Resources.Where(resource => !resource.IsImplicit).Select(resource => PlaceOf(state, resource))
            .Where(place => place.Primitives > 0)])
    {
        IsFencingOff = !state.Options.FencingEnabled,
    };

    /// <summary>Whether a lost node counts as down without any proof.</summary>
    public bool IsFencingOff { get; init; }

    internal bool IsOnline(string name) => Nodes.Any(node => node.Name == name && node.IsOnline);

    internal ServicePlace? Service(string id) => Services.FirstOrDefault(service => service.Id == id);

    internal RoutineNode Node(string name) => Nodes.FirstOrDefault(node => node.Name == name)
        ?? throw CommandFailure.Of(
            "routine-node-unknown",
            $"'{name:id}' is not a cluster node; the nodes are {Message.Join(ListStyle.And, Nodes.Select(node => node.Name)):nodes}",
            ReportCategory.NotFound);

    private static RoutineNode NodeOf(ClusterNode node)
    {
        var isOnline = node is { Online: true, Unclean: false, Pending: false };
        var unmanaged = node.ActiveResources.Where(resource => !resource.IsManaged || node.Maintenance);
        return new RoutineNode(node.Name, isOnline, node.Standby, [.. node.ActiveResources.Select(ResourceStatus.Name)])
        {
            IsStopping = isOnline && node.ShuttingDown,
            IsUnclean = node.Unclean,
            Unmanaged = [.. unmanaged.Select(ResourceStatus.Name)],
        };
    }

    // The replicas of a bundle count once, as the instances of a clone do. They are where their containers are.
    private static ServicePlace PlaceOfBundle(ClusterState state, ClusterResource bundle)
    {
        var replicas = state.Nodes.Where(node => node.IsBundleNode && ResourceFamily.TopOf(node.Connection!) == bundle).ToList();
        var parts = replicas.Count > 0 ? replicas.SelectMany(node => node.ActiveResources) : ResourceStatus.Primitives(bundle);
        var running = parts.Where(IsServing).ToList();
        var locations = ResourceStatus.Locations(running);
        return new ServicePlace(
            bundle.Id,
            Math.Min(running.Count, 1),
            [.. locations.Select(location => HostOf(state, location.Node)).Distinct(StringComparer.Ordinal)],
            [.. locations.Where(location => location.IsPromoted).Select(location => HostOf(state, location.Node))]);
    }

    private static string HostOf(ClusterState state, string node)
    {
        var container = state.FindNode(node) is { IsBundleNode: true } replica ? replica.Connection?.Meta["container"] : null;
        return container is not null && state.FindResource(container)?.ActiveNodes is [var host, ..] ? host.Name : node;
    }

    private static ServicePlace PlaceOf(ClusterState state, ClusterResource resource)
    {
        if (resource.Variant == ResourceVariant.Bundle) return PlaceOfBundle(state, resource);
        var running = ResourceStatus.Primitives(resource).Where(IsServing).ToList();
        var locations = ResourceStatus.Locations(running);
        return new ServicePlace(
            resource.Id,
            running.DistinctBy(primitive => ResourceStatus.BaseId(primitive.Id), StringComparer.Ordinal).Count(),
            [.. locations.Select(location => location.Node)],
            [.. locations.Where(location => location.IsPromoted).Select(location => location.Node)]);
    }

    private static bool IsServing(ClusterResource primitive) =>
        primitive is { AgentClass: not "stonith", IsFailed: false, IsRemoved: false }
        && ResourceStatus.PendingState(primitive) is null
        && primitive.ActiveNodes.Any(node => node.Online && !node.Unclean);
}
