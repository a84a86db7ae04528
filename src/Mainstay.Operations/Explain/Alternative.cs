using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Explain;

/// <summary>A change that an administrator (or time) could make, to be tried on a copy of the configuration.</summary>
/// <param name="Text">The change as the beginning of a sentence: "Without location constraint loc-web".</param>
/// <param name="Apply">Makes the change; false if it does not apply.</param>
public sealed record Alternative(Message Text, Func<CibDocument, bool> Apply)
{
    /// <summary>The change as a clause inside a sentence.</summary>
    public Message Clause =>
        KeepsCapital ? Text : Text with { Text = char.ToLowerInvariant(Text.Text[0]) + Text.Text[1..] };

    private bool KeepsCapital { get; init; }

    /// <summary>The change and what it would lead to, as a sentence.</summary>
    public Message Leads(Message outcome) => Message.Of("why-change-leads-to", $"{Text:change}, {outcome:outcome}.");

    /// <summary>The change that takes a reason away, or null if there is none to try.</summary>
    public static Alternative? Of(Reason reason, ReasonText text)
    {
        switch (reason.Kind)
        {
            case ReasonKind.Location or ReasonKind.Colocation or ReasonKind.DependentWishes or ReasonKind.ExclusiveDiscovery
                or ReasonKind.OrderBlocks or ReasonKind.OrderRequires or ReasonKind.ColocationBlocks when reason.Attribute != "interleave":
                return Removal(reason.Place, text);
            case ReasonKind.Ticket:
                var granted = Message.Of("why-if-ticket", $"If ticket {reason.Attribute:ticket} were granted");
                return new Alternative(granted, cib => Grant(cib, reason.Attribute!));
            case ReasonKind.Stickiness:
                return Setting(reason, "0", WithoutOption("resource-stickiness"));
            case ReasonKind.TargetRole when reason.Attribute == "target-role":
                return Setting(reason, "Started", WithOption("target-role", "Started"));
            case ReasonKind.Maintenance or ReasonKind.StopAllResources or ReasonKind.NodeHealth or ReasonKind.ShutdownLock:
                return RemovedOption(reason);
            case ReasonKind.NodeStandby when reason.Operation is null:
                return NodeOption(reason, Message.Of(
                    "why-if-no-standby", $"If {reason.Node:node} were not in standby"));
            case ReasonKind.NodeMaintenance:
                return NodeOption(reason, Message.Of(
                    "why-if-no-maintenance", $"If {reason.Node:node} were not in maintenance"));
            case ReasonKind.NodeOffline or ReasonKind.NodeUnclean or ReasonKind.NodePending
                when reason.Node is { Kind: NodeKind.Cluster } node:
                var online = Message.Of("why-if-online", $"If {node:node} were online");
                return new Alternative(online, cib => BringUp(cib, node));
            case ReasonKind.NoQuorum or ReasonKind.QuorumFreeze:
                var quorum = Message.Of("why-if-quorum", "With quorum");
                return new Alternative(quorum, static cib => Set(cib.Root, "have-quorum", "1"));
            case ReasonKind.NoFenceDevice:
                return new Alternative(Message.Of("why-if-fence-device", "With a fence device"), AddFenceDevice);
            case ReasonKind.InstanceLimit or ReasonKind.InstanceLimitOnNode when int.TryParse(reason.Limit, out int limit):
                string more = PlannedCluster.Number(limit + 1);
                return Setting(reason, more, WithOption(reason.Attribute, more));
            case ReasonKind.Utilization:
                return MoreCapacity(reason);
            case ReasonKind.Failure or ReasonKind.HardError or ReasonKind.FailureThreshold or ReasonKind.Blocked or ReasonKind.NodeStandby:
                return Cleanup(reason);
            default:
                return null;
        }
    }

    private static Message WithOption(string? option, string value) =>
        Message.Of("why-if-option", $"With {option:option}={value:value}");

    private static Message WithoutOption(string? option) => Message.Of("why-if-no-option", $"Without {option:option}");

    private static Alternative? Removal(ConfigurationPlace? place, ReasonText text)
    {
        if (place is null) return null;
        var without = Message.Of("why-if-no-element", $"Without {text.Place(place):element}");
        return new Alternative(without, cib => Remove(PlannedCluster.Locate(cib, place)));
    }

    private static Alternative? Setting(Reason reason, string value, Message text)
    {
        if (reason.Place is not { } place) return null;
        string attribute = place.Element == "nvpair" ? "value" : reason.Attribute!;
        return new Alternative(text, cib => Override(cib, reason, value) || Set(PlannedCluster.Locate(cib, place), attribute, value));
    }

    // The question is about one resource, so a value in a template or in a shared set stays as it is for the others.
    private static bool Override(CibDocument cib, Reason reason, string value)
    {
        if (reason is not { Resource: { } resource, Place: { } place }) return false;
        var source = PlannedCluster.Locate(cib, place);
        var owners = CibTree.FindResource(cib.Xml, PlainName(resource.Id))?.AncestorsAndSelf().TakeWhile(CibTree.IsResource) ?? [];
        foreach (var owner in owners)
        {
            var setting = owner.Effective().Settings(EffectiveResource.MetaSet).FirstOrDefault(found => found.Source == source);
            if (setting is not null) return SharedSettings.TrySet(owner, EffectiveResource.MetaSet, setting.Name, value) is not null;
        }

        return false;
    }

    private static Alternative? RemovedOption(Reason reason) => reason.Place is not { } place ? null
        : new Alternative(WithoutOption(reason.Attribute), cib => Remove(PlannedCluster.Locate(cib, place)));

    private static Alternative? NodeOption(Reason reason, Message text) => reason.Place is not { } place ? null
        : new Alternative(text, cib => Remove(PlannedCluster.Locate(cib, place)));

    private static bool Remove(XElement? element)
    {
        element?.Remove();
        return element is not null;
    }

    private static bool Set(XElement? element, string attribute, string value)
    {
        element?.SetAttributeValue(attribute, value);
        return element is not null;
    }

    private static bool Grant(CibDocument cib, string ticket)
    {
        if (cib.Status is not { } status) return false;
        var tickets = status.Element("tickets");
        if (tickets is null) status.Add(tickets = new XElement("tickets"));
        var state = tickets.Elements("ticket_state").FirstOrDefault(t => t.Id() == ticket);
        if (state is null) tickets.Add(state = new XElement("ticket_state", new XAttribute("id", ticket)));
        state.SetAttributeValue("standby", "false");
        return Set(state, "granted", "true");
    }

    private static bool BringUp(CibDocument cib, ClusterNode node)
    {
        if (cib.Status is not { } status) return false;
        var state = status.Elements("node_state").FirstOrDefault(e => IsOf(e, node));
        if (state is null)
        {
            state = new XElement("node_state", new XAttribute("id", node.Id), new XAttribute("uname", node.Name));
            status.Add(state);
        }

        foreach (string name in (string[])["join", "expected"]) state.SetAttributeValue(name, "member");
        state.SetAttributeValue("crmd", "online");
        return Set(state, "in_ccm", "true");
    }

    private static bool IsOf(XElement element, ClusterNode node) =>
        string.Equals(element.Value("uname"), node.Name, StringComparison.OrdinalIgnoreCase) || element.Id() == node.Id;

    private static bool AddFenceDevice(CibDocument cib)
    {
        cib.Section("resources")?.Add(new XElement(
            "primitive",
            new XAttribute("id", "explain-fence-device"),
            new XAttribute("class", "stonith"),
            new XAttribute("type", "fence_any")));
        return cib.Section("resources") is not null;
    }

    private static Alternative? MoreCapacity(Reason reason)
    {
        if (reason is not { Node: { } node, Attribute: { } name } || !int.TryParse(reason.Value, out int need)
            || !int.TryParse(reason.Limit, out int left))
        {
            return null;
        }

        var text = Message.Of("why-if-capacity", $"With {need - left:amount} more {name:attribute} on {node:node}");
        return new Alternative(text, cib =>
        {
            var pair = (cib.Section("nodes")?.Elements("node") ?? []).Where(e => IsOf(e, node)).Elements("utilization").Elements("nvpair")
                .FirstOrDefault(p => p.Value("name") == name);
            return int.TryParse(pair?.Value("value"), out int capacity)
                && Set(pair, "value", PlannedCluster.Number(capacity + need - left));
        });
    }

    /// <summary>What a cleanup does: fail counts and failed operations are forgotten.</summary>
    private static Alternative? Cleanup(Reason reason)
    {
        if (reason is not { Node: { } node, Resource: { } resource }) return null;
        string name = PlainName(resource.Id);
        string command = $"mainstay resource cleanup {name} node={node}";
        var text = Message.Of("why-if-cleanup", $"After '{command:command}'");
        return new Alternative(text, cib => Forget(cib, node, name)) { KeepsCapital = true };
    }

    /// <summary>An id without instance number.</summary>
    public static string PlainName(string id)
    {
        int colon = id.LastIndexOf(':');
        return colon > 0 && id[(colon + 1)..].All(char.IsAsciiDigit) ? id[..colon] : id;
    }

    private static bool Forget(CibDocument cib, ClusterNode node, string name)
    {
        bool any = false;
        foreach (var state in (cib.Status?.Elements("node_state") ?? []).Where(e => IsOf(e, node)).ToList())
        {
            foreach (var pair in state.Descendants("nvpair").Where(p => IsFailureOf(p.Value("name"), name)).ToList()) any |= Remove(pair);
            var failed = state.Descendants("lrm_rsc_op").Where(e => IsFailed(e) && BelongsTo(e, name)).ToList();
            foreach (var entry in failed) any |= Remove(entry);
        }

        return any;
    }

    private static bool IsFailureOf(string? attribute, string name)
    {
        if (attribute is null || !(attribute.StartsWith("fail-count-", StringComparison.Ordinal)
            || attribute.StartsWith("last-failure-", StringComparison.Ordinal)))
        {
            return false;
        }

        string rest = attribute[(attribute.IndexOf('-', 5) + 1)..];
        return PlainName(rest.Split('#')[0]) == name;
    }

    private static bool BelongsTo(XElement entry, string name) => entry.Parent?.Id() is { } id && PlainName(id) == name;

    private static bool IsFailed(XElement entry)
    {
        if (entry.Id()?.EndsWith("_last_failure_0", StringComparison.Ordinal) == true) return true;
        string? key = entry.Value("transition-key");
        var parts = key?.Split(':') ?? [];
        return parts.Length > 2 && parts[2] != entry.Value("rc-code") && entry.Value("rc-code") is not ("7" or "193");
    }
}
