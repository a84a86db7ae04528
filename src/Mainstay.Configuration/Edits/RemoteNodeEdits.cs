using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Configuration.Checks;

namespace Mainstay.Configuration.Edits;

/// <summary>Edits the resources that are remote nodes or guest nodes.</summary>
public static class RemoteNodeEdits
{
    private static readonly Dictionary<string, ValueRule> s_guestOptions = ValueRule.Table(
        ("remote-addr", ValueRule.Any), ("remote-connect-timeout", ValueRule.Time), ("remote-port", ValueRule.Port));

    /// <summary>The agent of the connection to a remote node.</summary>
    public static AgentId ConnectionAgent { get; } = new(AgentStandard.Ocf, "pacemaker", "remote");

    /// <summary>The name of the node that a resource is; null if it is none.</summary>
    public static string? NodeName(XElement resource) => NodeOf(resource)?.Name;

    /// <summary>Makes a primitive a guest node.</summary>
    public static void AddGuest(ICibDraft draft, string node, string id, IReadOnlyDictionary<string, string> options)
    {
        var findings = new Findings(draft);
        findings.Check("guest", options, s_guestOptions);
        findings.StopIfAny();
        var resource = draft.Resource(id);
        if (resource.Name != "primitive")
        {
            throw CommandFailure.Of("not-a-primitive", $"'{id:id}' is not a primitive resource");
        }

        if (NodeOf(resource) is not null)
        {
            throw CommandFailure.Of("resource-is-node", $"the resource '{id:id}' is already a node");
        }

        var meta = new Dictionary<string, string>(options, StringComparer.Ordinal) { ["remote-node"] = node };
        meta.TryAdd("remote-addr", node);
        NvSetEditor.SetInFront(resource, "meta_attributes", meta.ByName(), draft.Ids);
        CheckNew(draft, resource);
    }

    /// <summary>Removes the connections of remote nodes.</summary>
    public static void DeleteRemote(ICibDraft draft, List<XElement> connections)
    {
        foreach (var connection in connections) NodeSection.RemoveRemote(draft.Cib, connection.Id());
        DependantRemoval.Remove(draft, connections);
    }

    /// <summary>Makes guest nodes ordinary resources.</summary>
    public static void DeleteGuest(ICibDraft draft, List<XElement> resources)
    {
        foreach (var name in resources.Select(NodeName).OfType<string>()) NodeSection.RemoveRemote(draft.Cib, name);
        var pairs = resources.Elements("meta_attributes").Elements("nvpair");
        pairs.Where(IsGuestOption).Remove();
    }

    /// <summary>Refuses a name or an address that another node has.</summary>
    public static void CheckNew(ICibDraft draft, XElement primitive)
    {
        if (NodeOf(primitive) is not var (name, address, isGuest)) return;
        var others = CibTree.Resources(draft.Cib)
            .Where(other => other != primitive)
            .Select(NodeOf)
            .OfType<Attached>()
            .ToList();
        var isMember = CibTree.Nodes(draft.Cib).Any(node => node.Text("type") != "remote" && node.Text("uname") == name);
        if (isMember || others.Exists(other => other.Name == name) || (isGuest && draft.Ids.Contains(name)))
        {
            throw CommandFailure.Of(
                "node-name-taken",
                $"Cannot name the node '{name:id}': that id already exists in the cluster configuration");
        }

        if (others.Find(other => other.Address == address) is { } holder)
        {
            throw CommandFailure.Of(
                "remote-address-taken",
                $"Node address '{address:address}' is already used by node '{holder.Name:node}': use another "
                + $"address");
        }
    }

    /// <summary>The resources of the remote or guest nodes that have this name, address or resource id.</summary>
    /// <exception cref="CommandFailure">There is none, or there are several and the command is not forced.</exception>
    public static List<XElement> Find(ICibDraft draft, string key, bool isGuest)
    {
        var found = CibTree.Resources(draft.Cib)
            .Where(resource =>
                NodeOf(resource) is { } node && node.IsGuest == isGuest
                    && (node.Name == key || node.Address == key || resource.Id() == key))
            .ToList();
        if (found.Count > 1)
        {
            draft.Overridable(Report.Error(
                "remote-node-ambiguous",
                $"more than one resource for '{key:word}' found: "
                + $"{OptionNames.Quoted(found.Select(resource => resource.Id())):resources}"));
        }

        if (found.Count > 0) return found;
        var missing = Message.Of(
            "attached-node-not-found",
            $"{(isGuest ? "guest" : "remote"):_} node '{key:id}' does not appear to exist in configuration");
        if (RemoteNodeAdvice.KindAndDeletion(draft, key) is { } advice) missing = missing.WithAdvice(advice);
        throw new CommandFailure(new Report(ReportSeverity.Error, missing, ReportCategory.NotFound));
    }

    /// <summary>Refuses the name of a new remote node if its connection cannot have it as its id.</summary>
    public static void CheckConnectionId(ICibDraft draft, string name)
    {
        if (!draft.Ids.Contains(name)) return;
        var advice = RemoteNodeAdvice.KindAndDeletion(draft, name) ?? Message.Of(
            "remote-id-is-resource",
            $"{name:id} is no node, and the name of a remote node is also the id of its connection. To make a virtual machine "
            + $"a node, use 'mainstay cluster node add-guest'");
        var taken = Message.Of("id-taken", $"id '{name:id}' already exists, choose another one");
        throw new CommandFailure(new Report(ReportSeverity.Error, taken.WithAdvice(advice), ReportCategory.AlreadyExists));
    }

    /// <summary>The ids of the location constraints that name one of the nodes.</summary>
    public static List<string> ConstraintsOn(XDocument cib, IReadOnlyList<string> nodes) =>
    [
        .. from constraint in CibTree.FindSection(cib, "constraints")?.Elements("rsc_location") ?? []
           where nodes.Contains(constraint.Text("node"), StringComparer.OrdinalIgnoreCase)
           select constraint.Id(),
    ];

    private static bool IsGuestOption(XElement pair) =>
        pair.Text("name") is { } name && (name == "remote-node" || s_guestOptions.ContainsKey(name));

    private static Attached? NodeOf(XElement resource)
    {
        if (ConfiguredAgent.AgentOf(resource) == ConnectionAgent)
        {
            var server = resource.Effective().Parameter("server");
            return new Attached(resource.Id(), server ?? resource.Id(), IsGuest: false);
        }

        // The scheduler finds a guest node only in the resource's own pairs.
        return NvSetEditor.Value(resource, "meta_attributes", "remote-node") is { } name
            ? new Attached(name, NvSetEditor.Value(resource, "meta_attributes", "remote-addr") ?? name, IsGuest: true)
            : null;
    }

    private sealed record Attached(string Name, string Address, bool IsGuest);
}
