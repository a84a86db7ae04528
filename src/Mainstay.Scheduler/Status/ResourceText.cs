namespace Mainstay.Scheduler;

/// <summary>Formats resources for status and simulation output (spec/cli-crm.md section 4.1).</summary>
public sealed class ResourceText
{
    private readonly ClusterState _state;
    private readonly ResourceTextOptions _options;
    private readonly ResourceFilter _filter;

    /// <summary>A printer for one state.</summary>
    public ResourceText(ClusterState state, ResourceTextOptions options, ResourceFilter filter)
    {
        _state = state;
        _options = options;
        _filter = filter;
    }

    /// <summary>The lines of top-level resources; inner ones are indented.</summary>
    /// <param name="belongs">Selects the resources, or <see langword="null"/> for all.</param>
    public IEnumerable<string> Lines(Func<ClusterResource, bool>? belongs = null)
    {
        var all = Listed().Where(r => belongs?.Invoke(r) != false).ToList();
        var shown = all.Where(r => _filter.Shows(r) && IsShown(r) && HasLine(r));
        return _options.Brief
            ? BriefLines(all.Where(r => r.Variant == ResourceVariant.Primitive), _options.ShowInactive)
                .Concat(shown.Where(r => r.Variant != ResourceVariant.Primitive).SelectMany(LinesOf))
            : shown.SelectMany(LinesOf);
    }

    /// <summary>The lines of top-level resources that are not active in all their parts.</summary>
    public IEnumerable<string> InactiveLines() => Listed().Where(r => HasLine(r) && !ResourceStatus.IsFullyActive(r)).SelectMany(LinesOf);

    /// <summary>The lines of a node's active primitives, without the node's name.</summary>
    public IEnumerable<string> LinesOn(ClusterNode node) => ActiveOn(node).Where(HasLine).Select(r => PrimitiveStatus.Line(
        _state,
        r,
        ResourceStatus.Name(r),
        location: null,
        new PrimitiveStatusOptions { WithPending = _options.ShowPending, WithNode = false, WithDescription = true }));

    /// <summary>The primitives of a node that are shown with it.</summary>
    public IEnumerable<ClusterResource> ActiveOn(ClusterNode node) =>
        node.ActiveResources.Where(r => r.Variant == ResourceVariant.Primitive && _filter.ShowsOnNode(r));

    /// <summary>The flags and description that follow the name of a group, clone or bundle.</summary>
    public string Remarks(ClusterResource resource, params IEnumerable<string> first) =>
        ResourceStatus.Brackets([.. first, .. ResourceStatus.CollectiveFlags(resource)])
        + (_options.ShowDescription && resource.Description is { } description ? $" ({description})" : "");

    /// <summary>
    /// Whether a resource is listed. Implicit connections to guests and replicas appear only in detailed output.
    /// </summary>
    private bool HasLine(ClusterResource resource) => _options.ShowDetail
        || resource.AgentType != "remote" || !(resource.IsImplicit || resource.Parent?.Variant == ResourceVariant.Bundle);

    /// <summary>Lines that count primitives by agent and node.</summary>
    private static IEnumerable<string> BriefLines(IEnumerable<ClusterResource> primitives, bool withTotal)
    {
        foreach (var agent in primitives.GroupBy(ResourceStatus.Agent, StringComparer.Ordinal).OrderBy(g => g.Key, StringComparer.Ordinal))
        {
            var nodes = agent.SelectMany(r => r.ActiveNodes).GroupBy(n => n.Name, StringComparer.Ordinal)
                .OrderBy(g => g.Key, Cib.NaturalOrder.Comparer).ToList();
            var total = withTotal ? $"/{agent.Count()}" : "";
            foreach (var node in nodes)
            {
                yield return $"{node.Count()}{total}\t({agent.Key}):\tActive {node.Key}";
            }

            if (nodes.Count == 0 && withTotal)
            {
                yield return $"0{total}\t({agent.Key}):\tActive";
            }
        }
    }

    /// <summary>Lines that count a node's active primitives by agent.</summary>
    public IEnumerable<string> BriefLinesOn(ClusterNode node) => ActiveOn(node)
        .GroupBy(ResourceStatus.Agent, StringComparer.Ordinal)
        .OrderBy(g => g.Key, StringComparer.Ordinal)
        .Select(g => $"{g.Count()}\t({g.Key}):\tActive ");

    /// <summary>Where a primitive is active, as far as those nodes are shown.</summary>
    public IReadOnlyList<ClusterNode> Nodes(ClusterResource resource) => [.. resource.ActiveNodes.Where(_filter.Shows)];

    /// <summary>One primitive.</summary>
    /// <param name="resource">The primitive.</param>
    public string Primitive(ClusterResource resource) =>
        Primitive(resource, ResourceStatus.Name(resource), ResourceStatus.Location(resource));

    /// <summary>One primitive under another name.</summary>
    /// <param name="resource">The primitive.</param>
    /// <param name="name">The name to show.</param>
    /// <param name="location">The node to show it on.</param>
    public string Primitive(ClusterResource resource, string name, ClusterNode? location) => PrimitiveStatus.Line(
        _state,
        resource,
        name,
        _options.HideNodes ? null : location,
        new PrimitiveStatusOptions
        {
            WithPending = _options.ShowPending,
            WithNode = !_options.HideNodes,
            WithDescription = _options.ShowDescription,
        });

    private IEnumerable<ClusterResource> Listed() => _state.Resources
        .Where(r => !(r.IsRemoved && r.ActiveNodes.Count == 0) && _filter.IsWanted(r));

    private bool IsShown(ClusterResource resource) => _options.ShowInactive || ResourceStatus.IsActive(resource);

    /// <summary>The lines of any resource with what is in it.</summary>
    /// <param name="resource">The resource.</param>
    public IEnumerable<string> LinesOf(ClusterResource resource) => resource.Variant switch
    {
        ResourceVariant.Primitive => [Primitive(resource)],
        ResourceVariant.Group => Group(resource),
        ResourceVariant.Clone => Clone(resource),
        _ => BundleText.Lines(resource, this, _options, _filter),
    };

    private IEnumerable<string> Group(ClusterResource group)
    {
        var members = group.Children.Where(c => _filter.ShowsMember(group, c)).ToList();
        var attributes = new List<string>();
        var hidden = _options.ShowInactive ? 0 : group.Children.Count(m => !ResourceStatus.IsActive(m));
        if (hidden > 0)
        {
            attributes.Add($"{hidden} member{(hidden == 1 ? "" : "s")} inactive");
        }

        yield return $"Resource Group: {group.Id}{Remarks(group, attributes)}:";
        var shown = members.Where(member => IsShown(member) || _filter.NamesPartsOf(group));
        foreach (var line in _options.Brief ? BriefLines(members, withTotal: true) : shown.SelectMany(LinesOf))
        {
            yield return "  " + line;
        }
    }

    private IEnumerable<string> Clone(ClusterResource clone)
    {
        yield return $"Clone Set: {clone.Id} [{clone.ClonedId}]{Remarks(clone)}:";
        var status = CloneStatus.Of(_state, clone, new CloneStatusOptions
        {
            WithPending = _options.ShowPending,
            WithStopped = _options.ShowInactive,
            OneByOne = _options.ShowDetail,
            Shows = instance => _filter.ShowsInstance(clone, instance),
        });

        // A stopped primitive instance gets a line. A stopped group gets one only if inactive resources are shown.
        foreach (var line in status.Single.Where(i => i.Variant == ResourceVariant.Primitive || IsShown(i)).SelectMany(LinesOf))
        {
            yield return "  " + line;
        }

        foreach (var (title, nodes) in status.Lists)
        {
            if (nodes.Where(_filter.Shows).Select(n => n.Name).ToList() is { Count: > 0 } names)
            {
                yield return $"  {title}: [ {string.Join(' ', names)} ]";
            }
        }
    }
}
