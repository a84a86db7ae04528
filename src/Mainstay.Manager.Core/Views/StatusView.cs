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
    /// Whether pending actions are added to the finished entries instead of replacing them. A plan made during a stop
    /// must still see the start.
    /// </param>
    /// <param name="showsPrivate">Whether to include private attributes, for access checks.</param>
    /// <param name="isBrief">Whether to omit histories that contain only probes that found nothing.</param>
    /// <param name="needsTimes">
    /// Whether <c>in_ccm</c> and <c>crmd</c> show timestamps regardless of the cluster property.
    /// </param>
    /// <param name="keepsRoles">
    /// See <see cref="StatusHistories.KeepsRoles"/>. It is off when a command is applied, because all releases must get
    /// the same result.
    /// </param>
    /// <param name="forTools">Whether a tool predicts with the scheduler's view. See <see cref="StatusHistories.AddsPending"/>.</param>
    public static CibDocument Compose(
        CibDocument configuration, CibVersion version, ReplicatedState state, bool forScheduler, bool showsPrivate = false,
        bool isBrief = false, bool needsTimes = false, bool keepsRoles = false, bool forTools = false)
    {
        var document = ComposeWithoutStatus(configuration, version, state);
        var histories = new StatusHistories(state, forScheduler)
        {
            IsBrief = isBrief,
            KeepsRoles = keepsRoles,
            AddsPending = forScheduler && !forTools,
        };
        var showsTimes = forScheduler || needsTimes || state.TimelessOptions.Boolean(NodePresence.TimesOption);
        FillStatus(document, state, histories, showsPrivate, showsTimes);
        return document;
    }

    /// <summary>The document with an empty status.</summary>
    public static CibDocument ComposeWithoutStatus(CibDocument configuration, CibVersion version, ReplicatedState state)
    {
        var document = configuration.Clone();
        Complete(document, version, state);
        return document;
    }

    /// <summary>The nodes and options, and at most one resource with its histories.</summary>
    public static CibDocument ComposeExcerpt(ReplicatedState state, string? resource)
    {
        var excerpt = ConfigurationExcerpt.Of(state.Configuration, resource);
        Complete(excerpt.Document, state.Version, state);
        var histories = new StatusHistories(state, forScheduler: false) { Only = excerpt.Primitives };
        var showsTimes = state.TimelessOptions.Boolean(NodePresence.TimesOption);
        FillStatus(excerpt.Document, state, histories, showsPrivate: false, showsTimes);
        return excerpt.Document;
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

    private static void Complete(CibDocument document, CibVersion version, ReplicatedState state)
    {
        var root = document.Root;
        document.Version = version;
        root.SetAttributeValue("have-quorum", state.Data.Quorum.IsQuorate ? "1" : "0");
        if (state.Data.Quorum.WasQuorate) root.SetAttributeValue("no-quorum-panic", "1");
        if (state.Coordinator != 0) root.SetAttributeValue("dc-uuid", Text(state.Coordinator));
        root.Element("status")?.Remove();
        root.Add(new XElement("status"));
    }

    private static void FillStatus(
        CibDocument document, ReplicatedState state, StatusHistories histories, bool showsPrivate, bool showsTimes)
    {
        var status = (XElement)document.PackedRoot.LastNode!;
        foreach (var node in state.Data.Nodes.Values)
        {
            if (!NodePresence.IsShown(node) || state.IsSuperseded(node)) continue;
            var element = Node(node, state, showsPrivate, showsTimes);
            status.Add(element);
            var recorded = histories.Of(node);
            if (!node.IsMember && recorded.Count == 0) continue;
            var resources = new XElement("lrm_resources");
            element.Add(new XElement("lrm", new XAttribute("id", node.CibId), resources));
            if (recorded.Count > 0) document.PackHistories(resources, recorded);
        }

        if (state.Data.Tickets.Count == 0) return;
        var tickets = new XElement("tickets");
        foreach (var ticket in state.Data.Tickets)
        {
            if (CibReader.Read(ticket).Document?.Root is { } element) tickets.Add(new XElement(element));
        }

        status.Add(tickets);
    }

    private static XElement Node(NodeRecord node, ReplicatedState state, bool showsPrivate, bool showsTimes)
    {
        var id = node.CibId;
        var element = new XElement("node_state", new XAttribute("id", id), new XAttribute("uname", node.Name));
        if (node.Remote is { } remote) NodePresence.WriteRemote(element, remote);
        else NodePresence.Write(element, node, showsTimes);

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
