using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// Which resources a configuration has, and whether the cluster may stop them on one node. A setting that takes a resource out
/// of the cluster's hands counts whatever its rule says, because leaving a service alone is the safe side.
/// </summary>
internal sealed class ManagedResources
{
    private readonly Dictionary<string, bool> _primitives = new(StringComparer.Ordinal);
    private readonly List<(string Prefix, bool IsManaged)> _bundles = [];
    private readonly bool _stopsDeleted;
    private readonly bool _leavesAllAlone;

    public ManagedResources(CibDocument configuration, string node, CibDateTime now)
    {
        var options = ClusterOptions.Read(configuration, now);
        var entry = configuration.Section("nodes")?.Elements("node")
            .FirstOrDefault(element => string.Equals(element.Value("uname"), node, StringComparison.OrdinalIgnoreCase));
        _leavesAllAlone = options.Boolean("maintenance-mode") || Unmanages(entry) || Unmanages(configuration.Section("rsc_defaults"));
        _stopsDeleted = options.Boolean("stop-removed-resources") && !_leavesAllAlone;

        var resources = configuration.Section("resources");
        foreach (var primitive in EffectiveResource.Primitives(resources))
        {
            var settings = primitive.Possible(EffectiveResource.MetaSet);
            _primitives[primitive.Id] = !settings.Any(setting => Unmanages(setting.Name, setting.Value));
        }

        // The containers and addresses of a bundle have no elements. Their ids begin with that of the bundle.
        foreach (var bundle in resources?.Elements("bundle") ?? []) _bundles.Add(($"{bundle.Id()}-", !Unmanages(bundle)));
    }

    public bool Contains(string resource) => IsManaged(resource) is not null;

    /// <summary>Whether this configuration lets the cluster stop the resource once it is deleted.</summary>
    public bool MayStop(string resource) => _stopsDeleted && IsManaged(resource) != false;

    /// <summary>Whether a setting keeps the cluster from stopping the resource.</summary>
    public bool IsLeftAlone(string resource) => _leavesAllAlone || IsManaged(resource) == false;

    private static bool Unmanages(XElement? parent) =>
        parent?.Descendants("nvpair").Any(pair => Unmanages(pair.Value("name"), pair.Value("value"))) == true;

    private static bool Unmanages(string? name, string? value) =>
        (name, CibBoolean.Parse(value)) is ("is-managed", false) or ("maintenance", true);

    /// <summary>Returns null for a resource that is not configured.</summary>
    private bool? IsManaged(string resource)
    {
        if (_primitives.TryGetValue(resource, out var isManaged)) return isManaged;
        if (_primitives.TryGetValue(InstanceName.Base(resource), out isManaged)) return isManaged;
        var bundles = _bundles.FindAll(bundle => resource.StartsWith(bundle.Prefix, StringComparison.Ordinal));
        return bundles.Count > 0 ? bundles.TrueForAll(bundle => bundle.IsManaged) : null;
    }
}
