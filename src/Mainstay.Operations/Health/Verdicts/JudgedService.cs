using Mainstay.Operations.Databases;
using Mainstay.Operations.Volumes;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Health.Verdicts;

/// <summary>Something of which a service needs one working instance.</summary>
/// <param name="Id">The name of the primitive, or of a bundle without one.</param>
/// <param name="Instances">Its instances, whether they run or not.</param>
/// <param name="NeedsPromotion">Whether only a promoted instance will do.</param>
internal sealed record ServicePart(string Id, IReadOnlyList<ClusterResource> Instances, bool NeedsPromotion);

/// <summary>What users call one service: an outermost resource, a volume, or a replicated database with its addresses.</summary>
/// <param name="Name">The id of the resource, or the name of the database or the volume.</param>
/// <param name="Tops">The outermost resources. The clone of a database comes first.</param>
/// <param name="IsDatabase">Whether it is a database of Mainstay's own agents.</param>
internal sealed record JudgedService(string Name, IReadOnlyList<ClusterResource> Tops, bool IsDatabase)
{
    /// <summary>Whether it is a replicated volume.</summary>
    public bool IsVolume { get; init; }

    /// <summary>The resource that commands name.</summary>
    public ClusterResource Main => Tops[0];

    /// <summary>The parts that are not disabled.</summary>
    public List<ServicePart> Parts => field ??= [.. Tops.SelectMany(PartsOf)];

    /// <summary>The primitives that are disabled, or kept from their promotion.</summary>
    public List<string> HeldBack => field ??=
    [
        .. Tops.SelectMany(ResourceStatus.Primitives)
            .Where(primitive => primitive is { IsRemoved: false, IsImplicit: false, AgentClass: not "stonith" })
            .Where(ResourceStatus.IsHeldBack)
            .Select(ResourceFamily.ConfiguredId)
            .Distinct(StringComparer.Ordinal),
    ];

    /// <summary>The instances of all parts.</summary>
    public List<ClusterResource> Instances => field ??= [.. Parts.SelectMany(part => part.Instances).Distinct()];

    /// <summary>The ids of all primitives in the configuration, also of the disabled ones.</summary>
    public HashSet<string> Ids => field ??=
        Tops.SelectMany(ResourceStatus.Primitives).Select(ResourceFamily.ConfiguredId).ToHashSet(StringComparer.Ordinal);

    /// <summary>The nodes on which it is active. For a bundle, these are the hosts of its containers.</summary>
    public List<ClusterNode> Hosts => field ??= [.. Instances.SelectMany(HostsOf).Distinct()];

    /// <summary>The services of a cluster, in the order of the configuration.</summary>
    public static List<JudgedService> AllOf(ClusterFacts cluster)
    {
        var tops = cluster.State.Resources.Where(resource => IsService(cluster.State, resource)).ToList();
        var byId = tops.ToLookup(top => top.Id, StringComparer.Ordinal);
        var databases = new Dictionary<string, JudgedService>(StringComparer.Ordinal);
        foreach (var database in ConfiguredDatabase.AllIn(cluster.Cib.Section("resources")))
        {
            string[] ids = [database.Service, DatabaseResources.AddressId(database.Name), DatabaseResources.ReadAddressId(database.Name)];
            databases.TryAdd(database.Service, new JudgedService(database.Name, [.. ids.SelectMany(id => byId[id])], IsDatabase: true));
        }

        var volumes = ConfiguredVolume.AllIn(cluster.Cib.Section("resources")).ToLookup(volume => volume.Service, StringComparer.Ordinal);
        var addresses = databases.Values.SelectMany(database => database.Tops.Skip(1)).ToHashSet();
        return
        [
            .. tops.Where(top => !addresses.Contains(top))
                .Select(top => databases.GetValueOrDefault(top.Id) ?? Alone(top)),
        ];

        JudgedService Alone(ClusterResource top) => volumes[top.Id].FirstOrDefault() is { } volume
            ? new(volume.Name, [top], IsDatabase: false) { IsVolume = true }
            : new(top.Id, [top], IsDatabase: false);
    }

    /// <summary>Whether the cluster is meant to run a primitive.</summary>
    public static bool IsWanted(ClusterResource primitive) =>
        primitive is { IsRemoved: false, IsImplicit: false, AgentClass: not "stonith" } && !ResourceStatus.IsDisabled(primitive);

    /// <summary>Whether one of the wanted primitives of a resource is meant to be promoted.</summary>
    public static bool NeedsPrimary(ClusterResource top, List<ClusterResource> wanted) =>
        top.IsPromotable
        && (top.Meta["promoted-max"] ?? top.Meta["master-max"]) != "0"
        && wanted.Exists(primitive => !ResourceStatus.IsHeldBack(primitive));

    /// <summary>The nodes that carry an instance.</summary>
    public static IEnumerable<ClusterNode> HostsOf(ClusterResource instance)
    {
        var replica = ResourceFamily.TopOf(instance).Replicas.FirstOrDefault(replica => replica.Child == instance);
        return replica is null || instance.ActiveNodes.Count == 0 ? instance.ActiveNodes : replica.Container.ActiveNodes;
    }

    // The connection of a remote node is reported with that node.
    private static bool IsService(ClusterState state, ClusterResource top) =>
        top is { IsRemoved: false, IsImplicit: false }
        && state.FindNode(top.Id)?.Connection != top
        && ResourceStatus.Primitives(top).Any(primitive => primitive.AgentClass != "stonith");

    private static List<ServicePart> PartsOf(ClusterResource top)
    {
        if (top.Replicas is [{ Child: null }, ..])
        {
            var containers = top.Replicas.Select(replica => replica.Container).ToList();
            return ResourceStatus.IsDisabled(top) ? [] : [new ServicePart(top.Id, containers, NeedsPromotion: false)];
        }

        var wanted = ResourceStatus.Primitives(top).Where(IsWanted).ToList();
        var parts = wanted.GroupBy(ResourceStatus.Name, StringComparer.Ordinal)
            .Select(instances => new ServicePart(instances.Key, [.. instances], NeedsPromotion: false))
            .ToList();
        if (!NeedsPrimary(top, wanted)) return parts;
        return parts is [var only]
            ? [only with { NeedsPromotion = true }]
            : [.. parts, new ServicePart(top.Id, wanted, NeedsPromotion: true)];
    }
}
