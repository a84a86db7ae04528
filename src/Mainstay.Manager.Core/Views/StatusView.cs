using System.Globalization;
using System.Text;
using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <summary>
/// The CIB as tools and the scheduler see it: the configuration and a status section made from the state (spec/manager.md section 7).
/// </summary>
internal static class StatusView
{
    /// <summary>The whole document.</summary>
    /// <param name="configuration">Configuration without status; copied.</param>
    /// <param name="version">Version to show.</param>
    /// <param name="state">The state.</param>
    /// <param name="forScheduler">
    /// Pending actions beside the finished entries instead of in their place: a plan made while a stop is in flight must still see the
    /// start.
    /// </param>
    /// <param name="showsPrivate">Private attributes among the others, to judge who may see and change them.</param>
    /// <param name="isBrief">Without the histories that only say that a probe has found nothing.</param>
    /// <param name="needsTimes">Times in <c>in_ccm</c> and <c>crmd</c>, whatever the cluster property says.</param>
    public static CibDocument Compose(
        CibDocument configuration, CibVersion version, ReplicatedState state, bool forScheduler, bool showsPrivate = false,
        bool isBrief = false, bool needsTimes = false)
    {
        var document = configuration.Clone();
        var root = document.Root;
        document.Version = version;
        root.SetAttributeValue("have-quorum", state.Data.Quorum.IsQuorate ? "1" : "0");
        if (state.Data.Quorum.WasQuorate) root.SetAttributeValue("no-quorum-panic", "1");
        if (state.Coordinator != 0) root.SetAttributeValue("dc-uuid", Text(state.Coordinator));
        root.Element("status")?.Remove();
        var showsTimes = forScheduler || needsTimes || state.TimelessOptions.Boolean(NodePresence.TimesOption);
        root.Add(Status(state, forScheduler, showsPrivate, isBrief, showsTimes));
        return document;
    }

    /// <summary>An attribute as the status shows it.</summary>
    public static XElement Attribute(string? set, string name, string value) => new(
        "nvpair",
        new XAttribute("id", $"{set}-{XmlId(name)}"),
        new XAttribute("name", name),
        new XAttribute("value", value));

    /// <summary>The attributes of a node as the status holds them.</summary>
    public static XElement Attributes(string node, IEnumerable<XElement> pairs) => new(
        "transient_attributes",
        new XAttribute("id", node),
        new XElement("instance_attributes", new XAttribute("id", "status-" + node), pairs));

    private static XElement Status(
        ReplicatedState state, bool forScheduler, bool showsPrivate, bool isBrief, bool showsTimes)
    {
        var status = new XElement("status");
        var migrated = isBrief ? Migrated(state) : null;
        foreach (var node in state.Data.Nodes.Values)
        {
            status.Add(Node(node, state, forScheduler, showsPrivate, showsTimes, migrated));
        }

        if (state.Data.Tickets.Count > 0)
        {
            var tickets = new XElement("tickets");
            foreach (var ticket in state.Data.Tickets)
            {
                if (CibReader.Read(ticket).Document?.Root is { } element) tickets.Add(new XElement(element));
            }

            status.Add(tickets);
        }

        return status;
    }

    private static XElement Node(
        NodeRecord node, ReplicatedState state, bool forScheduler, bool showsPrivate, bool showsTimes,
        HashSet<string>? migrated)
    {
        var id = Text(node.Id);
        var element = new XElement("node_state", new XAttribute("id", id), new XAttribute("uname", node.Name));
        NodePresence.Write(element, node, showsTimes);
        element.Add(
            new XAttribute("crm-debug-origin", "mainstay"),
            new XAttribute("join", node is { IsMember: true, IsFenced: false } ? "member" : "down"),
            new XAttribute("expected", node.IsExpectedDown ? "down" : "member"));
        var attributes = new XElement("instance_attributes", new XAttribute("id", "status-" + id));
        var capacities = new XElement("utilization", new XAttribute("id", $"status-{id}-utilization"));
        foreach (var (name, attribute) in showsPrivate ? node.Attributes : ShownAttributes.Of(state.Data, node))
        {
            var set = attribute.IsUtilization ? capacities : attributes;
            set.Add(Attribute(set.Id(), name, attribute.Value));
        }

        var transient = new XElement("transient_attributes", new XAttribute("id", id));
        if (attributes.HasElements) transient.Add(attributes);
        if (capacities.HasElements) transient.Add(capacities);
        if (transient.HasElements) element.Add(transient);
        var resources = Resources(node, state, forScheduler, migrated);
        if (node.IsMember || resources.HasElements) element.Add(new XElement("lrm", new XAttribute("id", id), resources));
        return element;
    }

    // How a migration has ended is judged by what is known of its other node: those resources keep all their probes.
    private static HashSet<string> Migrated(ReplicatedState state) => state.Data.Nodes.Values.SelectMany(node => node.History)
        .Where(pair => pair.Value.Entries.Values.Any(record => record.Operation is "migrate_to" or "migrate_from"))
        .Select(pair => pair.Key)
        .Concat(state.Data.InFlight.Values.Where(action => action.Task is "migrate_to" or "migrate_from")
            .Select(action => action.ResourceId))
        .ToHashSet(StringComparer.Ordinal);

    private static bool IsNeverSeen(ResourceHistory history) => history.ShutdownLock is null && history.Entries.Values.All(record =>
        record is { Operation: "monitor", IntervalMs: 0, ExitCode: 7 } && !ReplicatedState.IsFailed(record));

    private static XElement Resources(NodeRecord node, ReplicatedState state, bool forScheduler, HashSet<string>? migrated)
    {
        var byId = new SortedDictionary<string, XElement>(StringComparer.Ordinal);
        foreach (var (id, history) in node.History)
        {
            if (migrated?.Contains(id) == false && IsNeverSeen(history)) continue;
            var element = Resource(id, history.Class, history.Provider, history.Type);
            if (history.Container is { } container) element.SetAttributeValue("container", container);
            if (history.ShutdownLock is { } since) element.SetAttributeValue("shutdown-lock", Text(since));
            foreach (var record in history.Entries.Values) element.Add(Operation(record));
            byId[id] = element;
        }

        foreach (var action in state.Data.InFlight.Values)
        {
            if (action.NodeId != node.Id || action.Task is "notify" or "cancel") continue;
            if (!byId.TryGetValue(action.ResourceId, out var element))
            {
                element = Resource(action.ResourceId, action.Class, action.Provider, action.Type);
                byId[action.ResourceId] = element;
            }

            AddPending(element, action, node.Name, forScheduler);
        }

        return new XElement("lrm_resources", byId.Values);
    }

    private static void AddPending(XElement resource, InFlightAction action, string node, bool forScheduler)
    {
        var id = action.IntervalMs == 0 && action.Task is not ("migrate_to" or "migrate_from") && !forScheduler
            ? $"{action.ResourceId}_last_0"
            : $"{action.ResourceId}_{action.Task}_{Text(action.IntervalMs)}";
        if (!forScheduler)
        {
            resource.Elements().FirstOrDefault(entry => string.Equals(entry.Id(), id, StringComparison.Ordinal))?.Remove();
        }

        resource.Add(Operation(new OperationRecord
        {
            Id = id,
            Key = $"{action.ResourceId}_{action.Task}_{Text(action.IntervalMs)}",
            Operation = action.Task,
            IntervalMs = action.IntervalMs,
            TransitionKey = action.TransitionKey,
            CallId = -1,
            ExitCode = 193,
            Status = -1,
            Node = node,
            LastChange = action.Since,
            MigrateSource = action.Attribute("CRM_meta_migrate_source"),
            MigrateTarget = action.Attribute("CRM_meta_migrate_target"),
            Digest = OperationDigest.All(action.Attributes, action.IntervalMs),
        }));
    }

    private static XElement Resource(string id, string? standard, string? provider, string? type)
    {
        var element = new XElement("lrm_resource", new XAttribute("id", id));
        if (standard is not null) element.SetAttributeValue("class", standard);
        if (provider is not null) element.SetAttributeValue("provider", provider);
        if (type is not null) element.SetAttributeValue("type", type);
        return element;
    }

    private static XElement Operation(OperationRecord record)
    {
        var element = new XElement(
            "lrm_rsc_op",
            new XAttribute("id", record.Id),
            new XAttribute("operation_key", record.Key),
            new XAttribute("operation", record.Operation),
            new XAttribute("crm-debug-origin", "mainstay"),
            new XAttribute("crm_feature_set", CibSchema.FeatureSet),
            new XAttribute("transition-key", record.TransitionKey),
            new XAttribute("transition-magic", $"{Text(record.Status)}:{Text(record.ExitCode)};{record.TransitionKey}"),
            new XAttribute("exit-reason", record.ExitReason),
            new XAttribute("on_node", record.Node),
            new XAttribute("call-id", Text(record.CallId)),
            new XAttribute("rc-code", Text(record.ExitCode)),
            new XAttribute("op-status", Text(record.Status)),
            new XAttribute("interval", Text(record.IntervalMs)),
            new XAttribute("last-rc-change", Text(record.LastChange)),
            new XAttribute("exec-time", Text(record.ExecTimeMs)),
            new XAttribute("queue-time", Text(record.QueueTimeMs)));
        element.SetAttributeValue("migrate_source", record.MigrateSource);
        element.SetAttributeValue("migrate_target", record.MigrateTarget);
        element.SetAttributeValue("op-digest", record.Digest);
        element.SetAttributeValue("op-force-restart", record.ForceRestart);
        element.SetAttributeValue("op-restart-digest", record.RestartDigest);
        element.SetAttributeValue("op-secure-params", record.SecureParameters);
        element.SetAttributeValue("op-secure-digest", record.SecureDigest);
        return element;
    }

    /// <summary>Characters that an XML id must not contain become dots (spec/manager.md section 7).</summary>
    private static string XmlId(string name)
    {
        var id = new StringBuilder(name.Length);
        foreach (var character in name)
        {
            id.Append(char.IsAsciiLetterOrDigit(character) || character is '-' or '_' or '.' ? character : '.');
        }

        return id.ToString();
    }

    private static string Text(long value) => value.ToString(CultureInfo.InvariantCulture);
}
