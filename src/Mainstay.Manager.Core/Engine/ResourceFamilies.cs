using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// Groups resources into families whose placement or order depend on each other. Groups, clones, bundles, colocations
/// and orders all join resources. Families are independent, so a busy family does not delay the recovery of another.
/// </summary>
internal sealed class ResourceFamilies
{
    private readonly Dictionary<string, string> _parents = new(StringComparer.Ordinal);
    private readonly HashSet<string> _bundles = new(StringComparer.Ordinal);

    /// <summary>Reads the families of a configuration.</summary>
    public static ResourceFamilies Of(CibDocument configuration)
    {
        var families = new ResourceFamilies();
        foreach (var top in configuration.Section("resources")?.Elements() ?? [])
        {
            if (top.Id() is not { } id) continue;
            foreach (var inner in top.Descendants().Where(IsResource)) families.Join(id, inner.Id());
        }

        families.JoinGuests(configuration.Section("resources"));
        var constraints = configuration.Section("constraints");
        var named = constraints?.Descendants().Attributes().Select(attribute => attribute.Value).ToHashSet(StringComparer.Ordinal)
            ?? [with(StringComparer.Ordinal)];
        foreach (var tag in configuration.Configuration?.Elements("tags").Elements("tag") ?? [])
        {
            // A tag stands for its resources wherever a constraint names it.
            if (tag.Id() is not { } id || !named.Contains(id)) continue;
            foreach (var member in tag.Elements("obj_ref")) families.Join(id, member.Id());
        }

        foreach (var primitive in configuration.Section("resources")?.Descendants("primitive") ?? [])
        {
            // A template also stands for its resources in constraints.
            if (primitive.Value("template") is { } template && named.Contains(template)) families.Join(template, primitive.Id());
        }

        foreach (var constraint in constraints?.Elements() ?? []) families.Join(constraint);
        return families;
    }

    /// <summary>The name of the family a resource (by its id in the history) belongs to.</summary>
    public string Find(string resource)
    {
        var id = InstanceName.Base(resource);
        id = BundleOf(id) ?? id;
        while (_parents.TryGetValue(id, out var parent)) id = parent;
        return id;
    }

    private static bool IsResource(XElement element) => element.Name.LocalName is "primitive" or "group" or "clone" or "master" or "bundle";

    /// <summary>The connection of a guest depends on its machine, although no constraint says so.</summary>
    private void JoinGuests(XElement? resources)
    {
        foreach (var node in RemoteNodeList.Read(resources).Nodes)
        {
            if (node.Kind == RemoteNodeKind.Remote) continue;
            Join(node.Definition.Id(), node.Name);
            if (node.Kind == RemoteNodeKind.Bundle) _bundles.Add(node.Definition.Id() ?? "");
        }
    }

    /// <summary>The bundle that a container or an address belongs to (spec/agents.md section 13.3); otherwise null.</summary>
    private string? BundleOf(string resource)
    {
        if (_bundles.Count == 0) return null;
        foreach (var part in (ReadOnlySpan<string>)["-podman-", "-docker-", "-ip-"])
        {
            var end = resource.LastIndexOf(part, StringComparison.Ordinal);
            if (end > 0 && _bundles.Contains(resource[..end])) return resource[..end];
        }

        return null;
    }

    private void Join(XElement constraint)
    {
        string? first = null;
        if (constraint.Name.LocalName is not ("rsc_colocation" or "rsc_order")) return;
        IEnumerable<string?> named =
        [
            constraint.Value("rsc"), constraint.Value("with-rsc"), constraint.Value("first"), constraint.Value("then"),
            .. constraint.Descendants("resource_ref").Select(reference => reference.Id()),
        ];
        foreach (var id in named.OfType<string>())
        {
            first ??= id;
            Join(first, id);
        }
    }

    private void Join(string? one, string? other)
    {
        if (one is null || other is null) return;
        var (root, child) = (Find(one), Find(other));
        if (root != child) _parents[child] = root;
    }
}
