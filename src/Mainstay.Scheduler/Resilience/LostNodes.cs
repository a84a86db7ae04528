using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Scheduler;

/// <summary>
/// Marks nodes in a CIB as lost without a clean shutdown. A cluster node leaves the membership
/// (spec/scheduler-history.md section 3.4), so it must be fenced. A remote node's connection fails and is banned
/// everywhere, so that node must be fenced too. A guest node's hosting resource is banned everywhere, and stopping that
/// resource fences the guest.
/// </summary>
internal static class LostNodes
{
    // The interval of the connection's simulated failed monitor. Any positive interval that is not configured gives the
    // default failure handling.
    private const long MonitorIntervalMs = 1;

    /// <summary>A copy of the CIB in which the nodes are lost.</summary>
    /// <param name="cib">The CIB; not changed.</param>
    /// <param name="state">The same CIB as read.</param>
    /// <param name="lost">Nodes that are online.</param>
    /// <param name="hasQuorum">Whether the rest has quorum.</param>
    /// <param name="now">The time of the loss, seconds since 1970.</param>
    public static CibDocument Mark(CibDocument cib, ClusterState state, IReadOnlyList<ClusterNode> lost, bool hasQuorum, long now)
    {
        var copy = cib.Clone();
        foreach (var node in lost)
        {
            if (node.IsRemoteOrGuest) Disconnect(copy, state, node, now);
            else Leave(copy, node);
        }

        copy.Root.SetAttributeValue("have-quorum", hasQuorum ? "1" : "0");
        var survivor = state.NodeList.Find(n => n is { Kind: NodeKind.Cluster, IsOnlineAndClean: true } && !lost.Contains(n));
        if (survivor is not null && lost.Any(n => n.IsDc)) copy.Root.SetAttributeValue("dc-uuid", survivor.Id);
        return copy;
    }

    /// <summary>
    /// Returns a remote node's connection or a guest node's hosting resource. Null for cluster nodes and bundle nodes.
    /// </summary>
    public static ClusterResource? CarrierOf(ClusterState state, ClusterNode node) => node switch
    {
        { IsRemoteOrGuest: false } or { IsBundleNode: true } => null,
        { IsGuest: true } => state.AllResources.Find(r => r.IsPrimitive && r.RemoteTarget == node.Name),
        _ => node.Connection,
    };

    private static void Leave(CibDocument cib, ClusterNode node)
    {
        var entry = cib.Status?.Elements("node_state").FirstOrDefault(e =>
            string.Equals(e.Id(), node.Id, StringComparison.OrdinalIgnoreCase)
            || string.Equals(e.Value("uname"), node.Name, StringComparison.OrdinalIgnoreCase));
        if (entry is null) return;
        entry.SetAttributeValue("in_ccm", "false");
        entry.SetAttributeValue("crmd", "offline");
        entry.SetAttributeValue("expected", "member");
    }

    private static void Disconnect(CibDocument cib, ClusterState state, ClusterNode node, long now)
    {
        if (CarrierOf(state, node) is not { } carrier || cib.Configuration is not { } configuration) return;
        if (configuration.Element("constraints") is not { } constraints) configuration.Add(constraints = new XElement("constraints"));
        constraints.Add(new XElement(
            "rsc_location",
            new XAttribute("id", $"lost-{node.Name}"),
            new XAttribute("rsc", carrier.Id),
            new XElement(
                "rule",
                new XAttribute("id", $"lost-{node.Name}-everywhere"),
                new XAttribute("score", "-INFINITY"),
                new XElement(
                    "expression",
                    new XAttribute("id", $"lost-{node.Name}-any"),
                    new XAttribute("attribute", "#uname"),
                    new XAttribute("operation", "defined")))));
        if (!node.IsGuest) Fail(new SimulatedStatus(cib, now, new WorkCounter()), carrier, now);
    }

    private static void Fail(SimulatedStatus status, ClusterResource carrier, long now)
    {
        foreach (var host in carrier.Active)
        {
            var nodeState = status.NodeState(host.Name, host.Id);
            var described = new GraphResource(carrier.Id, null, carrier.AgentClass, carrier.Provider, carrier.AgentType);
            var history = status.History(nodeState, carrier.Id, described, out int callId);
            var failure = new SimulatedResult
            {
                Resource = history.Id() ?? carrier.Id,
                Task = "monitor",
                IntervalMs = MonitorIntervalMs,
                Result = 1,
                Target = 0,
            };
            SimulatedStatus.Record(history, failure, callId, now);
        }
    }
}
