using System.Xml.Linq;
using Mainstay.Api;
using Mainstay.Cib;
using Mainstay.Operations.Definitions;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Changes;

/// <summary>Lets the assumptions of a preview happen in a CIB.</summary>
internal static class AssumedEvents
{
    /// <summary>The events that the assumptions mean in a cluster.</summary>
    public static SimulationScenario Scenario(List<Assumption> assumptions, ClusterState state)
    {
        var nodes = new List<ScenarioNode>();
        var tickets = new List<ScenarioTicket>();
        var operations = new List<OperationSpec>();
        foreach (var (kind, subject) in assumptions)
        {
            switch (kind)
            {
                case "node-fails":
                    nodes.AddRange(NodeChange(state, subject, NodeEvent.Fail));
                    break;
                case "node-stops":
                    nodes.AddRange(NodeChange(state, subject, NodeEvent.Down));
                    break;
                case "node-starts":
                    nodes.AddRange(NodeChange(state, subject, NodeEvent.Up));
                    break;
                case "ticket-granted" or "ticket-revoked":
                    tickets.Add(new(kind == "ticket-granted" ? TicketEvent.Grant : TicketEvent.Revoke, subject));
                    break;
                case "resource-fails":
                    operations.Add(FailedMonitor(state, subject));
                    break;
                case not ("time-is" or "quorum-lost"):
                    throw new ApiException(ApiCodes.InvalidRequest, Message.Of(
                        "assumption-unknown", $"'{kind:kind}' is not a known kind of assumption: docs/reference/api.md lists them"));
            }
        }

        return new SimulationScenario { Nodes = nodes, Tickets = tickets, Results = operations };
    }

    /// <summary>The CIB in which the events of a scenario have happened.</summary>
    public static CibDocument Inject(CibDocument cib, PlannerOptions options, SimulationScenario scenario)
    {
        var leaves = scenario.Nodes.ToLookup(node => node.Event == NodeEvent.Down);
        foreach (var node in leaves[true]) AskToLeave(cib, node.Node, options.Now);
        var rest = scenario with { Nodes = [.. leaves[false]] };
        return Simulation.Run(cib, new SimulationOptions { Planning = options, Scenario = rest, Plan = false }).Input;
    }

    // The simulator's "down" is a node that has left already: what runs on it would seem to start from nowhere.
    private static void AskToLeave(CibDocument cib, string node, long now)
    {
        var state = cib.Status!.Elements().First(element => element.Text("uname") == node);
        var request = new XElement("nvpair", new XAttribute("name", "shutdown"), new XAttribute("value", now));
        CrmObject.Child(CrmObject.Child(state, "transient_attributes"), "instance_attributes").AddFirst(request);
    }

    // A node that is in the assumed state already needs no event.
    private static ScenarioNode[] NodeChange(ClusterState state, string name, NodeEvent change)
    {
        var node = state.FindNode(name) ?? throw new ApiException(
            ApiCodes.NotFound, Message.Of("assumption-node-not-found", $"there is no node '{name:id}'"));
        return node.Online == (change == NodeEvent.Up) ? [] : [new ScenarioNode(change, node.Name)];
    }

    private static OperationSpec FailedMonitor(ClusterState state, string id)
    {
        var running =
            ResourceStatus.Find(state, id).SelectMany(ResourceStatus.Primitives).Where(ResourceStatus.IsActive);
        var active = running.MaxBy(instance => instance.CurrentRole) ?? throw new ApiException(
            ApiCodes.NotFound, Message.Of(
                "assumption-resource-not-running", $"there is no running resource '{id:id}'"));
        return new OperationSpec(ResourceStatus.Name(active), "monitor", IntervalMs: 1, active.ActiveNodes[0].Name, Result: 1);
    }
}
