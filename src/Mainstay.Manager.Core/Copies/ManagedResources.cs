using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// Which resources a configuration has, and whether the cluster may stop them. A setting that takes a resource out of the
/// cluster's hands counts whatever its rule says, because leaving a service alone is the safe side.
/// </summary>
internal sealed class ManagedResources
{
    /// <summary>If more new resources than this look like a deleted one, the change is no renaming.</summary>
    private const int NewNamesMax = 8;

    private readonly Dictionary<string, EffectiveResource> _primitives = new(StringComparer.Ordinal);
    private readonly List<XElement> _bundles;
    private HashSet<string?>? _nodesInMaintenance;
    private ClusterOptionValues? _options;
    private bool? _leavesAnyAlone;

    public ManagedResources(CibDocument configuration)
    {
        Configuration = configuration;
        var resources = configuration.Section("resources");
        foreach (var primitive in EffectiveResource.Primitives(resources)) _primitives[primitive.Id] = primitive;
        _bundles = [.. resources?.Elements("bundle") ?? []];
    }

    public CibDocument Configuration { get; }

    /// <summary>Whether any setting takes a resource out of the cluster's hands.</summary>
    public bool LeavesAnyAlone => _leavesAnyAlone ??= Options.Boolean("maintenance-mode") || Unmanages(Configuration.Configuration);

    /// <summary>By primitive, the nodes to which it may migrate although it is never probed there.</summary>
    public ILookup<string, UnprobedPlace> UnprobedTargets => field ??= FindUnprobedTargets();

    /// <summary>All members must come to the same result, so rules about the time see a fixed date.</summary>
    private ClusterOptionValues Options => _options ??= ClusterOptions.Read(Configuration, new CibDateTime(0));

    private HashSet<string?> NodesInMaintenance => _nodesInMaintenance ??= (Configuration.Section("nodes")?.Elements("node") ?? [])
        .Where(Unmanages)
        .Select(node => node.Value("uname"))
        .ToHashSet(StringComparer.OrdinalIgnoreCase);

    public bool Contains(string resource) => FindPrimitive(resource) is not null || BundlesOf(resource).Any();

    /// <summary>Whether a resource is a container, an address or a connection that a bundle implies.</summary>
    public bool IsPartOfBundle(string resource, XElement bundle) =>
        FindPrimitive(resource) is null && BundlesOf(resource).MaxBy(other => other.Id()!.Length)?.Id() == bundle.Id();

    /// <summary>
    /// The entry of a copy of which only the name is known. It has the parameters that its first probe will have, so that
    /// it can be stopped even if it is deleted before. Parameters under a rule stay unknown.
    /// </summary>
    public PossibleCopy AsConfigured(string resource, uint nodeId)
    {
        var copy = new PossibleCopy(resource, nodeId);
        if (FindPrimitive(resource) is not { } primitive) return copy;
        if (primitive.Possible(EffectiveResource.ParameterSet).Any(setting => setting.IsConditional)) return copy;
        var parameters = new SmallMap<string>();
        foreach (var (name, value) in primitive.Values(EffectiveResource.ParameterSet).ToDictionary()) parameters[name] = value;
        return copy with { Class = primitive.Class, Provider = primitive.Provider, Type = primitive.Type, Parameters = parameters };
    }

    /// <summary>Whether this configuration lets the cluster stop the resource on a node once it is deleted.</summary>
    public bool MayStop(string resource, string node) => Options.Boolean("stop-removed-resources") && !IsLeftAlone(resource, node);

    /// <summary>Whether a setting keeps the cluster from stopping the resource on a node.</summary>
    public bool IsLeftAlone(string resource, string node)
    {
        if (Options.Boolean("maintenance-mode") || NodesInMaintenance.Contains(node)) return true;
        if (Unmanages(Configuration.Section("rsc_defaults"))) return true;
        if (FindPrimitive(resource) is not { } primitive) return BundlesOf(resource).Any(Unmanages);
        return primitive.Possible(EffectiveResource.MetaSet).Any(setting => Unmanages(setting.Name, setting.Value));
    }

    private ILookup<string, UnprobedPlace> FindUnprobedTargets()
    {
        var places = UnprobedPlaces.Read(Configuration).ToList();
        var migratable = places.Count == 0
            ? [with(StringComparer.Ordinal)]
            : UnrecordedArrivals.FindMigratable(Configuration.Section("resources"), Configuration.Section("rsc_defaults"));
        return places
            .Where(place => migratable.Contains(place.Primitive.Id() ?? ""))
            .ToLookup(place => place.Primitive.Id()!, StringComparer.Ordinal);
    }

    /// <summary>Whether the <c>on-fail</c> of an action may have an effect that outlasts the recovery, such as a standby.</summary>
    public bool HasLastingFailure(string resource, string action)
    {
        // A demotion inherits the reaction of the promoted role's monitor.
        string[] names = action == "demote" ? [action, "monitor"] : [action];
        var operations = FindPrimitive(resource)?.Operations.Where(operation => names.Contains(operation.Value("name"))) ?? [];
        IEnumerable<XElement?> owners = [Configuration.Section("op_defaults"), .. operations];
        return owners.OfType<XElement>()
            .SelectMany(owner => owner.DescendantsAndSelf())
            .Select(element => element.Value("name") == "on-fail" ? element.Value("value") : element.Value("on-fail"))
            .Any(reaction => reaction is "standby" or "migrate" or "stop" or "fence");
    }

    /// <summary>
    /// Returns a function that gives the new names of a deleted resource, or null for none. These are the resources that
    /// the later configuration adds with the same agent and parameters.
    /// </summary>
    public Func<string, List<string>?> NewNamesIn(ManagedResources later)
    {
        var added = later._primitives.Values
            .Where(primitive => !_primitives.ContainsKey(primitive.Id))
            .ToLookup(Definition, primitive => primitive.Id, StringComparer.Ordinal);
        return resource =>
        {
            if (added.Count == 0 || FindPrimitive(resource) is not { } deleted) return null;
            var names = added[Definition(deleted)].Take(NewNamesMax + 1).Order(StringComparer.Ordinal).ToList();
            return names.Count is > 0 and <= NewNamesMax ? names : null;
        };
    }

    private static string Definition(EffectiveResource primitive)
    {
        var parameters = primitive.Possible(EffectiveResource.ParameterSet)
            .Select(setting => $"{setting.Name}={setting.Value}")
            .Order(StringComparer.Ordinal);
        return $"{primitive.Class}:{primitive.Provider}:{primitive.Type}\0{string.Join('\0', parameters)}";
    }

    private static bool Unmanages(XElement? parent) =>
        parent?.Descendants("nvpair").Any(pair => Unmanages(pair.Value("name"), pair.Value("value"))) == true;

    private static bool Unmanages(string? name, string? value) =>
        (name, CibBoolean.Parse(value)) is ("is-managed", false) or ("maintenance", true);

    private EffectiveResource? FindPrimitive(string resource) =>
        _primitives.GetValueOrDefault(resource) ?? _primitives.GetValueOrDefault(InstanceName.Base(resource));

    /// <summary>The containers and addresses of a bundle have no elements. Their ids begin with that of the bundle.</summary>
    private IEnumerable<XElement> BundlesOf(string resource) =>
        _bundles.Where(bundle => resource.StartsWith($"{bundle.Id()}-", StringComparison.Ordinal));
}
