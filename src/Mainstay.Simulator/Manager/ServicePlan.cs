using System.Globalization;
using System.Text;
using Mainstay.Manager.Core;

namespace Mainstay.Simulator.Manager;

/// <summary>What a resource is to do when all is well.</summary>
internal enum ServiceKind
{
    /// <summary>Run on one node.</summary>
    Single,

    /// <summary>Run on every node.</summary>
    Clone,

    /// <summary>Run on every node, promoted on one.</summary>
    Promotable,

    /// <summary>Run nowhere: its agent cannot start it.</summary>
    Hopeless,
}

/// <summary>A resource of a simulated cluster, by the id that its agents know.</summary>
/// <param name="Id">Id of the primitive.</param>
/// <param name="Kind">What is expected of it.</param>
/// <param name="Top">Id of the outermost element: what constraints and commands name.</param>
internal sealed record ServicePlan(string Id, ServiceKind Kind, string Top)
{
    /// <summary>It can move without a break.</summary>
    public bool IsMigratable { get; init; }

    /// <summary>The number of a clone's copies; null for the usual number of its profile.</summary>
    public int? Copies { get; init; }
}

/// <summary>Composes a cluster's configuration and remembers what is to run.</summary>
internal sealed class ServicePlans
{
    private readonly StringBuilder _resources = new();
    private readonly StringBuilder _constraints = new();

    /// <summary>What is to run.</summary>
    public List<ServicePlan> Services { get; } = [];

    /// <summary>For each service that depends on another one on the same host, that other service.</summary>
    public Dictionary<string, string> Leaders { get; } = new(StringComparer.Ordinal);

    /// <summary>For each address of a bundle, the container that it serves.</summary>
    public Dictionary<string, string> Containers { get; } = new(StringComparer.Ordinal);

    /// <summary>For each service that returns to a certain host in spite of its stickiness, that host.</summary>
    public Dictionary<string, string> Homes { get; } = new(StringComparer.Ordinal);

    /// <summary>Options besides those that every cluster has: name and value.</summary>
    public Dictionary<string, string> Options { get; } = new(StringComparer.Ordinal);

    /// <summary>The <c>failure-timeout</c> of all resources; 0 if failures never expire.</summary>
    public int FailureTimeoutSeconds { get; init; }

    /// <summary>Length of a monitor's interval in seconds.</summary>
    public int MonitorSeconds { get; init; } = 10;

    /// <summary>The resource is to run on one node.</summary>
    public bool IsSingle(string id) => Services.Exists(service => service.Id == id && service.Kind == ServiceKind.Single);

    /// <summary>A fence device for all members, and for the given remote nodes.</summary>
    public void AddDevice(int nodes, bool isUnfencing, IEnumerable<string>? remotes = null)
    {
        var names = Enumerable.Range(1, nodes).Select(id => $"node{id}").Concat(remotes ?? []);
        var meta = isUnfencing
            ? "<meta_attributes id=\"fence-meta\"><nvpair id=\"fence-u\" name=\"provides\" value=\"unfencing\"/></meta_attributes>"
            : "";
        AddDevice("fence", "fence_sim", names, meta);
    }

    /// <summary>A fence device for the given hosts.</summary>
    public void AddDevice(string id, string agent, IEnumerable<string> targets, string meta = "")
    {
        var names = string.Join(',', targets);
        _resources.Append(CultureInfo.InvariantCulture, $"""
            <primitive id="{id}" class="stonith" type="{agent}">{meta}<instance_attributes id="{id}-p"><nvpair id="{id}-l"
             name="pcmk_host_list" value="{names}"/></instance_attributes></primitive>
            """);
    }

    /// <summary>A resource as XML. The caller adds its services.</summary>
    public void AddResource(string xml) => _resources.Append(xml);

    /// <summary>A resource on its own.</summary>
    public void AddSingle(string id, ServiceKind kind = ServiceKind.Single)
    {
        _resources.Append(Primitive(id, ""));
        Services.Add(new ServicePlan(id, kind, id));
    }

    /// <summary>A virtual machine that is configured to be a guest node: it is to run as any other resource.</summary>
    public void AddGuest(string id)
    {
        _resources.Append(Primitive(id, GuestSetting(id)));
        Services.Add(new ServicePlan(id, ServiceKind.Single, id));
    }

    /// <summary>The connection to a remote node. It gets a <c>reconnect_interval</c> if the seconds are not 0.</summary>
    public void AddConnection(string node, int reconnectSeconds = 0)
    {
        var reconnect = reconnectSeconds > 0 ? Pair(node, "reconnect_interval", $"{reconnectSeconds}s") : "";
        _resources.Append(CultureInfo.InvariantCulture, $"""
            <primitive id="{node}" class="ocf" provider="pacemaker" type="remote">
            <instance_attributes id="{node}-p">{Pair(node, "server", node)}{reconnect}</instance_attributes>
            <operations><op id="{node}-m" name="monitor" interval="{MonitorSeconds}s" timeout="10s"/></operations></primitive>
            """);
    }

    /// <summary>The virtual machine of a guest node. It stays where it is for as long as it may.</summary>
    public void AddMachine(string id, string guest, bool migrates)
    {
        var migration = migrates ? Pair(id, "allow-migrate", "true") + Pair(id, "remote-allow-migrate", "true") : "";
        _resources.Append(Primitive(id, Pair(id, "remote-node", guest) + Pair(id, "resource-stickiness", "INFINITY") + migration));
        Services.Add(new ServicePlan(id, ServiceKind.Single, id) { IsMigratable = migrates });
    }

    /// <summary>A location constraint. Its <c>resource-discovery</c> says where the resource is probed.</summary>
    public void Locate(string id, string node, string score, string discovery = "always")
    {
        _constraints.Append(CultureInfo.InvariantCulture, $"""
            <rsc_location id="{id}-on-{node}" rsc="{id}" node="{node}" score="{score}" resource-discovery="{discovery}"/>
            """);
    }

    /// <summary>The meta attribute that makes a guest node of a resource.</summary>
    public static string GuestSetting(string id) => $"<nvpair id=\"{id}-node\" name=\"remote-node\" value=\"{id}1\"/>";

    /// <summary>
    /// A resource that moves without a break. It prefers one node to the other: no other resource's place is a reason for it to move.
    /// </summary>
    public void AddMigratable(string id, int nodes)
    {
        for (var node = 1; node <= nodes; node++)
        {
            _constraints.Append(
                CultureInfo.InvariantCulture, $"<rsc_location id=\"{id}-{node}\" rsc=\"{id}\" node=\"node{node}\" score=\"{10 * node}\"/>");
        }

        _resources.Append(Primitive(id, $"<nvpair id=\"{id}-migrate\" name=\"allow-migrate\" value=\"true\"/>"));
        Services.Add(new ServicePlan(id, ServiceKind.Single, id) { IsMigratable = true });
    }

    /// <summary>Resources that start one after the other on one node.</summary>
    public void AddGroup(string id, params string[] members)
    {
        _resources.Append(CultureInfo.InvariantCulture, $"<group id=\"{id}\">");
        foreach (var member in members)
        {
            _resources.Append(Primitive(member, ""));
            Services.Add(new ServicePlan(member, ServiceKind.Single, id));
        }

        _resources.Append("</group>");
        foreach (var (leader, member) in members.Zip(members.Skip(1))) Leaders[member] = leader;
    }

    /// <summary>A copy on every node; with <paramref name="after"/> each waits for that clone's copy on its own node.</summary>
    public void AddClone(string id, bool isInterleaved, string? after = null)
    {
        AppendClone(id, [("interleave", isInterleaved ? "true" : "false")]);
        Services.Add(new ServicePlan(id, ServiceKind.Clone, id + "-clone"));
        if (after is null) return;
        Leaders[id] = after;
        _constraints.Append(CultureInfo.InvariantCulture, $"""
            <rsc_order id="{id}-order" first="{after}-clone" then="{id}-clone"/>
            <rsc_colocation id="{id}-with" rsc="{id}-clone" with-rsc="{after}-clone" score="INFINITY"/>
            """);
    }

    /// <summary>A copy on every node, one of them promoted; <paramref name="address"/> follows the promoted one.</summary>
    public void AddPromotable(string id, bool notifies, string? address)
    {
        AppendClone(id, [("promotable", "true"), ("notify", notifies ? "true" : "false"), ("interleave", "true")]);
        Services.Add(new ServicePlan(id, ServiceKind.Promotable, id + "-clone"));
        if (address is null) return;
        AddSingle(address);
        Leaders[address] = id;
        _constraints.Append(CultureInfo.InvariantCulture, $"""
            <rsc_colocation id="{address}-with" rsc="{address}" with-rsc="{id}-clone" with-rsc-role="Promoted" score="INFINITY"/>
            <rsc_order id="{address}-order" first="{id}-clone" first-action="promote" then="{address}" then-action="start"/>
            """);
    }

    /// <summary>One resource follows another: same node, started after it.</summary>
    public void Follow(string id, string leader)
    {
        Leaders[id] = leader;
        _constraints.Append(CultureInfo.InvariantCulture, $"""
            <rsc_colocation id="{id}-with" rsc="{id}" with-rsc="{leader}" score="INFINITY"/>
            <rsc_order id="{id}-order" first="{leader}" then="{id}"/>
            """);
    }

    /// <summary>The whole document.</summary>
    public string ToXml(int nodes)
    {
        var text = new StringBuilder();
        text.Append("<cib crm_feature_set=\"3.20.5\" validate-with=\"pacemaker-4.0\" admin_epoch=\"0\" epoch=\"7\" num_updates=\"0\">");
        text.Append("<configuration><crm_config><cluster_property_set id=\"cib-bootstrap-options\">");
        Dictionary<string, string> options = new(Options, StringComparer.Ordinal)
        {
            ["have-watchdog"] = "false",
            ["dc-version"] = FlightStart.PresentVersion + "-mainstay",
            ["cluster-infrastructure"] = "corosync",
            ["cluster-name"] = "sim",
        };
        foreach (var (name, value) in options.OrderBy(pair => pair.Key, StringComparer.Ordinal))
        {
            text.Append(CultureInfo.InvariantCulture, $"<nvpair id=\"cib-bootstrap-options-{name}\" name=\"{name}\" value=\"{value}\"/>");
        }

        text.Append("</cluster_property_set></crm_config><nodes>");
        for (var id = 1; id <= nodes; id++) text.Append(CultureInfo.InvariantCulture, $"<node id=\"{id}\" uname=\"node{id}\"/>");
        text.Append("</nodes><resources>").Append(_resources).Append("</resources><constraints>").Append(_constraints);
        text.Append("</constraints>");
        if (FailureTimeoutSeconds > 0)
        {
            text.Append(CultureInfo.InvariantCulture, $"""
                <rsc_defaults><meta_attributes id="expiry">
                <nvpair id="expiry-timeout" name="failure-timeout" value="{FailureTimeoutSeconds}s"/>
                </meta_attributes></rsc_defaults>
                """);
        }

        return text.Append("</configuration><status/></cib>").ToString();
    }

    /// <summary>A primitive as XML, for configurations and for changes.</summary>
    public static string Primitive(string id, string meta, int monitorSeconds, bool isPromotable)
    {
        var monitors = isPromotable
            ? $"<op id=\"{id}-m\" name=\"monitor\" interval=\"{monitorSeconds}s\" timeout=\"20s\" role=\"Unpromoted\"/>"
                + $"<op id=\"{id}-p\" name=\"monitor\" interval=\"{monitorSeconds - 1}s\" timeout=\"20s\" role=\"Promoted\"/>"
            : $"<op id=\"{id}-m\" name=\"monitor\" interval=\"{monitorSeconds}s\" timeout=\"20s\"/>";
        var attributes = meta.Length > 0 ? $"<meta_attributes id=\"{id}-meta\">{meta}</meta_attributes>" : "";
        return $"<primitive id=\"{id}\" class=\"ocf\" provider=\"heartbeat\" type=\"{SimAgentType.For(id).Name}\">{attributes}"
            + $"<operations>{monitors}</operations></primitive>";
    }

    private static string Pair(string id, string name, string value) => $"<nvpair id=\"{id}-{name}\" name=\"{name}\" value=\"{value}\"/>";

    private string Primitive(string id, string meta) => Primitive(id, meta, MonitorSeconds, isPromotable: false);

    private void AppendClone(string id, (string Name, string Value)[] meta)
    {
        _resources.Append(CultureInfo.InvariantCulture, $"<clone id=\"{id}-clone\"><meta_attributes id=\"{id}-clone-meta\">");
        foreach (var (name, value) in meta)
        {
            _resources.Append(CultureInfo.InvariantCulture, $"<nvpair id=\"{id}-clone-{name}\" name=\"{name}\" value=\"{value}\"/>");
        }

        var isPromotable = meta[0].Name == "promotable";
        _resources.Append("</meta_attributes>").Append(Primitive(id, "", MonitorSeconds, isPromotable)).Append("</clone>");
    }
}
