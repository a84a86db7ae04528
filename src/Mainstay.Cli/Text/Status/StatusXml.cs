using System.Xml.Linq;
using Mainstay.Operations.Local;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Text.Status;

/// <summary>
/// The status as XML (spec/cli-crm.md section 4.2). Agents read it with regular expressions, so the order of attributes is part of the
/// format (spec/agents.md section 14.5).
/// </summary>
internal sealed class StatusXml
{
    private readonly ClusterSnapshot _snapshot;
    private readonly MonitorOptions _options;
    private readonly StatusFilter _filter;

    /// <summary>A printer for one snapshot.</summary>
    public StatusXml(ClusterSnapshot snapshot, MonitorOptions options, StatusFilter filter)
    {
        _snapshot = snapshot;
        _options = options;
        _filter = filter;
    }

    /// <summary>The elements of the sections.</summary>
    public static IEnumerable<XElement> Elements(ClusterSnapshot snapshot, MonitorOptions options, DateTimeOffset now)
    {
        var printer = new StatusXml(snapshot, options, new StatusFilter(snapshot, options));
        var sections = new StatusSectionXml(snapshot, options, printer._filter);
        var parts = new[]
        {
            options.Shows(StatusSections.Summary | StatusSections.Options) || snapshot.State.Dc is null ? printer.Summary(now) : null,
            options.Shows(StatusSections.Nodes) ? printer.Nodes() : null,
            options.Shows(StatusSections.Resources) ? printer.Resources() : null,
            options.Shows(StatusSections.Attributes) ? sections.Attributes() : null,
            options.Shows(StatusSections.Operations | StatusSections.FailCounts) ? sections.History() : null,
            options.Shows(StatusSections.Failures) ? sections.Failures() : null,
            options.Shows(StatusSections.Fencing) ? sections.Fencing() : null,
            options.Shows(StatusSections.Tickets) ? sections.Tickets() : null,
            options.Shows(StatusSections.Bans) ? sections.Bans() : null,
        };
        return parts.OfType<XElement>();
    }

    /// <summary>An element; missing values are left out.</summary>
    public static XElement Make(string name, params (string Name, object? Value)[] attributes) => new(
        name,
        attributes.Where(a => a.Value is not null)
            .Select(a => new XAttribute(a.Name, a.Value is bool b ? b ? "true" : "false" : a.Value!)));

    private XElement Summary(DateTimeOffset now)
    {
        var summary = new XElement("summary");
        var state = _snapshot.State;
        if (_options.Shows(StatusSections.Stack))
        {
            summary.Add(Make("stack", ("type", state.Options.Text("cluster-infrastructure", "unknown")),
                ("pacemakerd-state", _snapshot.IsLive ? "running" : null)));
        }

        // That nobody coordinates is told whatever is asked for.
        if (_options.Shows(StatusSections.Dc) || state.Dc is null)
        {
            summary.Add(state.Dc is { } dc
                ? Make("current_dc", ("present", true), ("version", state.Options.Text("dc-version", "")), ("name", dc.Name),
                    ("id", dc.Id), ("with_quorum", state.HasQuorum), ("mixed_version", _snapshot.HasMixedVersions))
                : Make("current_dc", ("present", false)));
        }

        if (_options.Shows(StatusSections.Times))
        {
            var root = _snapshot.Cib.Root!;
            summary.Add(Make("last_update", ("time", StatusTime.Text(now))));
            summary.Add(Make(
                "last_change",
                ("time", root.Text("cib-last-written") ?? ""),
                ("user", root.Text("update-user") ?? ""),
                ("client", root.Text("update-client") ?? ""),
                ("origin", root.Text("update-origin") ?? "")));
        }

        if (_options.Shows(StatusSections.Counts))
        {
            var counts = state.InstanceCounts;
            summary.Add(Make("nodes_configured", ("number", state.Nodes.Count)));
            summary.Add(Make("resources_configured", ("number", counts.Total), ("disabled", counts.Disabled), ("blocked", counts.Blocked)));
        }

        if (_options.Shows(StatusSections.Options))
        {
            summary.Add(ClusterOptions());
        }

        return summary;
    }

    private XElement ClusterOptions()
    {
        var values = _snapshot.State.Options.Values!;
        return Make(
            "cluster_options",
            ("fencing-enabled", values.Boolean("fencing-enabled")),
            ("fencing-timeout-ms", values.Milliseconds("fencing-timeout")),
            ("symmetric-cluster", values.Boolean("symmetric-cluster")),
            ("no-quorum-policy", values.Choice("no-quorum-policy")),
            ("maintenance-mode", values.Boolean("maintenance-mode")),
            ("stop-all-resources", values.Boolean("stop-all-resources")),
            ("priority-fencing-delay-ms", values.Milliseconds("priority-fencing-delay")),
            ("stonith-enabled", values.Boolean("fencing-enabled")),
            ("stonith-timeout-ms", values.Milliseconds("fencing-timeout")));
    }

    private XElement Nodes() => new("nodes", _snapshot.State.Nodes.Where(_filter.Shows).Select(Node));

    private XElement Node(ClusterNode node)
    {
        var element = Make(
            "node",
            ("name", node.Name),
            ("id", node.Id),
            ("online", node.Online),
            ("standby", node.Standby),
            ("standby_onfail", node.FailStandby),
            ("maintenance", node.Maintenance),
            ("pending", node.Pending),
            ("unclean", node.Unclean),
            ("health", node.Health.ToString().ToLowerInvariant()),
            ("feature_set", _snapshot.FeatureSet(node)),
            ("shutdown", node.ShuttingDown),
            ("expected_up", node.ExpectedUp),
            ("is_dc", node.IsDc),
            ("resources_running", node.ActiveResources.Count(r => r.Variant == ResourceVariant.Primitive)),
            ("type", node.Kind == NodeKind.Cluster ? "member" : "remote"),
            ("id_as_resource", node.Kind == NodeKind.Guest ? NodeText.ContainerOf(node) : null));
        if (_options.GroupByNode)
        {
            var printer = new StatusXml(_snapshot, _options with { ShowDescription = true }, _filter);
            var active = node.ActiveResources.Where(r => r.Variant == ResourceVariant.Primitive && _filter.ShowsOnNode(r));
            element.Add(active.Select(printer.Primitive));
        }

        return element;
    }

    /// <summary>All resources that are shown.</summary>
    // Below their nodes are those that are active: what is left are those that are not, or not in all their parts.
    public XElement? Resources()
    {
        var shown = _snapshot.State.Resources
            .Where(r => (_options.GroupByNode || _filter.ShowsApartFromName(r)) && !(r.IsRemoved && r.ActiveNodes.Count == 0))
            .Where(r => _options.GroupByNode ? !ResourceStatus.IsFullyActive(r) : _options.ShowInactive || ResourceStatus.IsActive(r))
            .ToList();

        // That none of a name was found is told by an empty element.
        return shown.Count == 0 ? null : new XElement(
            "resources", shown.Where(_filter.IsWanted).Select(Resource).Where(e => e.HasElements || e.Name != "bundle"));
    }

    /// <summary>Any resource with what is in it.</summary>
    public XElement Resource(ClusterResource resource) => resource.Variant switch
    {
        ResourceVariant.Primitive => Primitive(resource),
        ResourceVariant.Group => Group(resource),
        ResourceVariant.Clone => Clone(resource),
        _ => Bundle(resource),
    };

    private XElement Primitive(ClusterResource r)
    {
        var nodes = r.ActiveNodes.ToList();
        return Make(
            "resource",
            ("id", ResourceStatus.Name(r)),
            ("resource_agent", ResourceStatus.Agent(r)),
            ("role", ResourceStatus.PendingState(r) ?? ResourceStatus.RoleName(r)),
            ("target_role", r.Meta["target-role"]),
            ("active", ResourceStatus.IsActive(r)),
            ("orphaned", r.IsRemoved),
            ("removed", r.IsRemoved),
            ("blocked", r.IsBlocked),
            ("maintenance", r.IsInMaintenance),
            ("description", _options.ShowDescription ? r.Description : null),
            ("managed", r.IsManaged),
            ("failed", r.IsFailed),
            ("failure_ignored", r.IsFailureIgnored),
            ("nodes_running_on", nodes.Count),
            ("pending", r is { PendingTask: "monitor", PendingIntervalMs: > 0 } ? "Monitoring" : null),
            ("locked_to", r.LockNode?.Name)).With(nodes.Select(n => Make("node", ("name", n.Name), ("id", n.Id), ("cached", n.Online))));
    }

    private XElement Group(ClusterResource group)
    {
        var members = group.Children.Where(c => _filter.ShowsMember(group, c)).ToList();
        return Make(
            "group",
            ("id", group.Id),

            // The reference counts from the first member that it shows.
            ("number_resources", group.Children.SkipWhile(member => !members.Contains(member)).Count()),
            ("maintenance", group.IsInMaintenance),
            ("description", _options.ShowDescription ? group.Description : null),
            ("managed", group.IsManaged),
            ("disabled", ResourceStatus.IsHeldBack(group))).With(members.Select(Resource));
    }

    private XElement Clone(ClusterResource clone) => Make(
        "clone",
        ("id", clone.Id),
        ("multi_state", clone.IsPromotable),
        ("unique", clone.Children is [{ IsUnique: true }, ..]),
        ("maintenance", clone.IsInMaintenance),
        ("description", _options.ShowDescription ? clone.Description : null),
        ("managed", clone.IsManaged),
        ("disabled", ResourceStatus.IsHeldBack(clone)),
        ("failed", clone.IsFailed),
        ("failure_ignored", clone.IsFailureIgnored),
        ("target_role", clone.Meta["target-role"] ?? (clone.Children is [var first, ..] ? first.Meta["target-role"] : null)))
        .With(clone.Children.Where(c => _filter.ShowsInstance(clone, c)).Select(Resource));

    private XElement Bundle(ClusterResource bundle) => Make(
        "bundle",
        ("id", bundle.Id),
        ("type", bundle.ContainerKind),
        ("image", bundle.ContainerImage),
        ("unique", bundle.IsUnique),
        ("maintenance", bundle.IsInMaintenance),
        ("description", _options.ShowDescription ? bundle.Description : null),
        ("managed", bundle.IsManaged),
        ("failed", bundle.IsFailed)).With(bundle.Replicas.Where(_filter.ShowsReplica)
                .Select(replica => Make("replica", ("id", replica.Offset)).With(
            BundleText.Parts(replica).Where(r => _filter.ShowsMember(bundle, r)).Select(Primitive))).Where(e => e.HasElements));
}

/// <summary>Building of XML trees.</summary>
internal static class XmlBuilding
{
    /// <summary>The element with children added.</summary>
    public static XElement With(this XElement element, IEnumerable<XElement> children)
    {
        element.Add(children);
        return element;
    }
}
