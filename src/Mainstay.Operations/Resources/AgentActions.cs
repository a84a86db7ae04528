using System.Xml.Linq;
using Mainstay.Agents;
using Mainstay.Cib;
using Mainstay.Operations.Local;
using Mainstay.Scheduler;

namespace Mainstay.Operations.Resources;

/// <summary>Runs an action of an agent on this host. The cluster does not learn of it.</summary>
public static class AgentActions
{
    private const int DefaultTimeoutMs = 20_000;

    /// <summary>Runs the action of a configured primitive, or of the primitive in a clone.</summary>
    /// <exception cref="CommandFailure">The resource is unknown or no primitive, or the action is unsafe.</exception>
    public static DirectActionResult RunForResource(OperationContext context, string? resourceId, DirectAction action)
    {
        var selection = ResourceSelection.Open(context, resourceId);
        var primitive = FindPrimitive(selection.Resource(), action);
        var node = LocalNode.Name(context);
        RefuseActiveInstance(selection, primitive, node, action);

        var id = CibTree.Id(primitive);
        var cib = CibUpgrade.Upgrade(selection.Editor.Document.Clone()).Document;
        var planning = new PlannerOptions { Now = context.Now.ToUnixTimeSeconds() };
        var parameters = ActionParameters.Of(cib, planning, id, node, action.Task, action.Overrides)
            ?? throw ResourceSelection.LeftOut(id);
        var resource = ResourceStatus.Find(selection.State, id)[0];
        var agent = AgentId.FromAttributes(resource.AgentClass ?? "", resource.Provider, resource.AgentType ?? "");
        return new DirectActionResult(action, id, Run(context, agent, id, action, parameters.Values));
    }

    /// <summary>Runs the action of an agent without a resource. The overrides are its only parameters.</summary>
    /// <param name="context">The caller.</param>
    /// <param name="standard">The class of the agent.</param>
    /// <param name="provider">Its provider, which an OCF agent needs.</param>
    /// <param name="type">Its name.</param>
    /// <param name="action">The action.</param>
    /// <exception cref="CommandFailure">The class is unknown, or a part of the agent's name is missing.</exception>
    public static DirectActionResult RunForAgent(
        OperationContext context, string? standard, string? provider, string? type, DirectAction action)
    {
        var agent = AgentId.FromAttributes(standard ?? "", provider, type ?? "");
        var lacksProvider = agent.Standard == AgentStandard.Ocf && agent.Provider.Length == 0;
        if (agent.Standard == AgentStandard.Unknown || agent.Type.Length == 0 || lacksProvider)
        {
            throw CommandFailure.Of(
                "native-agent-incomplete",
                $"{standard:class}:{provider:provider}:{type:type} is not a known resource: "
                + $"give --class, --agent and, for ocf, --provider",
                exitCode: NativeExit.Usage);
        }

        return new DirectActionResult(action, null, Run(context, agent, type ?? "", action, action.Overrides));
    }

    private static XElement FindPrimitive(XElement resource, DirectAction action)
    {
        var cloned = CibTree.IsClone(resource) ? resource.Elements().FirstOrDefault(CibTree.IsResource) : null;
        var element = cloned ?? resource;
        if (element.Name == "primitive") return element;
        throw CommandFailure.Of(
            "native-needs-primitive",
            $"Sorry, the {action.Name:option} option doesn't support {element.Name:kind} resources: "
            + $"name one of its members",
            exitCode: NativeExit.Unimplemented);
    }

    private static void RefuseActiveInstance(
        ResourceSelection selection, XElement primitive, string node, DirectAction action)
    {
        var canDisturb = action.Task is "start" or "demote" or "promote";
        if (action.IsForced || !canDisturb) return;
        var places = selection.Locations().Select(location => location.Node).ToList();
        var isClone = CibTree.IsClone(CibTree.Outermost(primitive));
        var isMovedByHand = action.MayMoveInMaintenance && selection.Instances().All(instance => instance.IsInMaintenance);
        var knowsPlaces = !CibEditor.IsFile(selection.Context) && !isMovedByHand;
        var wouldRunTwice = action.Task == "start" && knowsPlaces && !places.Contains(node);
        var active = places.Find(place => isClone ? place == node : wouldRunTwice);
        if (active is null) return;
        var report = Report.Error(
            "native-resource-active",
            $"It is not safe to {action.Task:task} {selection.Id:resource} here: the cluster says that it is active "
            + $"on {active:node} already. Stop it first (target-role=Stopped), or give --force");
        throw new CommandFailure(report.WithForceNamed(), NativeExit.Unsafe);
    }

    private static ActionResult Run(
        OperationContext context,
        AgentId agent,
        string resourceId,
        DirectAction action,
        IEnumerable<KeyValuePair<string, string>> values)
    {
        var parameters = new Dictionary<string, string>(values, StringComparer.Ordinal);
        if (action.CheckLevel.Length > 0) parameters["OCF_CHECK_LEVEL"] = action.CheckLevel;
        return AgentCall.Run(context, new ResourceAction
        {
            CallId = 1,
            ResourceId = resourceId,
            Agent = agent,
            Name = action.Task,
            TimeoutMs = TimeoutMs(action, parameters),
            Parameters = parameters,
        });
    }

    private static int TimeoutMs(DirectAction action, Dictionary<string, string> parameters)
    {
        if (action.TimeoutMs > 0) return action.TimeoutMs;
        var hasOwn = int.TryParse(parameters.GetValueOrDefault("CRM_meta_timeout"), out var own) && own > 0;
        return hasOwn ? own : DefaultTimeoutMs;
    }
}
