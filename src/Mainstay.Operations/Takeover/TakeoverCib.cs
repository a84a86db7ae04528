using System.Globalization;
using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Operations.Health;
using Mainstay.Operations.Local;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Takeover;

/// <summary>The questions that a takeover asks of a CIB of either stack.</summary>
/// <param name="document">The CIB, which is not changed.</param>
/// <param name="now">The time for its rules.</param>
public sealed class TakeoverCib(CibDocument document, DateTimeOffset now)
{
    internal const string MaintenanceProperty = "maintenance-mode";

    /// <summary>The CIB as the cluster gave it.</summary>
    public CibDocument Document => document;

    internal DateTimeOffset Now => now;

    internal long Epoch => document.Version.Epoch;

    internal ClusterState State => field ??= Planner.ReadState(Upgraded(), Planning);

    internal IEnumerable<XElement> Properties => document.Section("crm_config")?.Descendants("nvpair") ?? [];

    internal string? MaintenanceMode => PropertiesNamed(MaintenanceProperty).FirstOrDefault()?.Value("value");

    internal IEnumerable<XElement> Tickets => document.Status?.Elements("tickets").Elements("ticket_state") ?? [];

    /// <summary>The primitives that have an agent.</summary>
    internal IEnumerable<EffectiveResource> AgentUsers =>
        EffectiveResource.Primitives(document.Section("resources")).Where(primitive => primitive.Type is not null);

    internal IEnumerable<ClusterResource> Primitives => State.Resources.SelectMany(ResourceStatus.Primitives);

    /// <summary>Whether a manager that stops would leave every service running.</summary>
    internal bool IsFrozen => Primitives.All(resource => !resource.IsManaged);

    /// <summary>Where the services run.</summary>
    internal IEnumerable<string> Places => PlacesOn(_ => true);

    /// <summary>The resources that have failed, each with its node.</summary>
    internal IEnumerable<string> Failures =>
        from resource in Primitives
        from node in State.Nodes
        where State.FailCount(resource, node) > 0 || (resource.IsFailed && resource.ActiveNodes.Contains(node))
        select $"{ResourceFamily.ConfiguredId(resource)} ({node.Name})";

    private PlannerOptions Planning => PlanningInput.Circumstances(now.ToUnixTimeSeconds(), isSanitized: false);

    /// <summary>Reads the text of a CIB.</summary>
    public static TakeoverCib Parse(string xml, DateTimeOffset now)
    {
        var loaded = CibLoad.OfParse(CibDocument.Parse(xml));
        return new TakeoverCib(loaded.Document ?? throw loaded.ToFailure(), now);
    }

    /// <summary>Whether an action of a transition touches a service or fences a node.</summary>
    internal static bool Disturbs(string? task, string? agentClass) =>
        task is "stonith" || (agentClass is not (null or "stonith")
            && task is not ("monitor" or "cancel" or "notify" or "delete" or "lrm_delete" or "clear_failcount"));

    /// <summary>The services on some nodes. Fence devices and connections are left out, because they end with their manager.</summary>
    internal IEnumerable<string> PlacesOn(Func<ClusterNode, bool> isMeant) =>
        from resource in Primitives
        where resource.AgentClass != "stonith"
        where !RemoteNodeList.IsConnectionAgent(resource.AgentClass, resource.Provider, resource.AgentType)
        from node in resource.ActiveNodes
        where isMeant(node)
        let role = resource.CurrentRole == Role.Promoted ? ", promoted" : ""
        select $"{ResourceFamily.ConfiguredId(resource)} ({node.Name}{role})";

    /// <summary>
    /// Whether a planned action, written as <c>KEY (NODE)</c>, only brings back what this CIB has on its remote and guest nodes. It
    /// makes a connection, or it starts a service on the node where that still runs.
    /// </summary>
    internal bool IsReconnection(string action)
    {
        if (action.TrimEnd(')').Split("_start_0 (") is not [var instance, var name]) return false;
        if (State.FindNode(instance) is { IsRemoteOrGuest: true }) return true;
        return State.FindNode(name) is { IsRemoteOrGuest: true } node
            && node.ActiveResources.Any(resource => ResourceFamily.ConfiguredId(resource) == ResourceStatus.BaseId(instance));
    }

    /// <summary>The CIB as new managers have it, which have not connected to any remote or guest node.</summary>
    internal TakeoverCib WithoutConnections()
    {
        var copy = document.Clone();
        copy.Status?.Elements("node_state")
            .Where(state => State.FindNode(state.Value("uname") ?? "") is { IsRemoteOrGuest: true })
            .Remove();
        copy.Status?.Descendants("lrm_resource")
            .Where(history => RemoteNodeList.IsConnectionAgent(history.Value("class"), history.Value("provider"), history.Value("type")))
            .Remove();
        return new TakeoverCib(copy, now);
    }

    /// <summary>The names of the ring's nodes by their ids.</summary>
    internal SortedDictionary<uint, string> MemberNames()
    {
        var names = new SortedDictionary<uint, string>();
        foreach (var node in document.Section("nodes")?.Elements("node").Where(node => node.Value("type") != "remote") ?? [])
        {
            if (uint.TryParse(node.Id(), CultureInfo.InvariantCulture, out var id)) names[id] = node.Value("uname") ?? "";
        }

        return names;
    }

    internal IEnumerable<XElement> PropertiesNamed(string name) => Properties.Where(pair => pair.Value("name") == name);

    internal bool IsOnline(string node) =>
        State.FindNode(node) is { Online: true, Unclean: false, Pending: false, ShuttingDown: false };

    /// <summary>The transient attributes of a node, without those that belong to its manager.</summary>
    internal Dictionary<string, string> AttributesOf(string node)
    {
        var states = document.Status?.Elements("node_state").Where(state => state.Value("uname") == node) ?? [];
        var attributes = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var pair in states.Elements("transient_attributes").Descendants("nvpair"))
        {
            var name = pair.Value("name");
            if (name is null or "#feature-set" or "shutdown" or "terminate") continue;
            if (pair.Value("value") is { Length: > 0 } value) attributes[name] = value;
        }

        return attributes;
    }

    internal TakeoverCib WithoutMaintenanceMode()
    {
        var copy = new TakeoverCib(document.Clone(), now);
        copy.PropertiesNamed(MaintenanceProperty).Remove();
        return copy;
    }

    /// <summary>Pacemaker writes its version only at an election, so the other stack's would stay on display.</summary>
    internal TakeoverCib WithVersionOf(TakeoverCib running)
    {
        var copy = new TakeoverCib(document.Clone(), now);
        var version = running.PropertiesNamed("dc-version").FirstOrDefault()?.Value("value") ?? "unknown";
        foreach (var pair in copy.PropertiesNamed("dc-version")) pair.SetAttributeValue("value", version);
        return copy;
    }

    /// <summary>An empty cluster names the newest schema that it knows, and refuses a later one.</summary>
    internal TakeoverCib WithinSchemaOf(TakeoverCib empty)
    {
        if (CibSchema.Find(empty.Document.SchemaName) is not { } newest) return this;
        if (CibSchema.Find(document.SchemaName) is not { } own || own.CompareTo(newest) <= 0) return this;
        var copy = document.Clone();
        copy.Root.SetAttributeValue("validate-with", newest.Name);
        SchemaFit.SpellRoles(copy.Xml, newest);
        return new TakeoverCib(copy, now);
    }

    /// <summary>What Mainstay would do to services and nodes after it has taken this cluster over.</summary>
    internal List<string> PlannedActions()
    {
        // Fence devices are placed anew, which can push a service without stickiness to another node.
        var trial = WithoutMaintenanceMode().Upgraded();
        trial.Status?.Descendants("lrm_resource").Where(history => history.Value("class") == "stonith").Remove();
        return
        [
            .. from synapse in Planner.Plan(trial, Planning).Graph.Synapses
               from action in synapse.Actions
               where Disturbs(action.Task, action.Resource?.Class)
               select $"{action.Key} ({action.NodeName})",
        ];
    }

    private CibDocument Upgraded() => PlanningInput.PrepareOrThrow(document.Clone());
}
