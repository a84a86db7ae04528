namespace Mainstay.Scheduler;

/// <summary>Predicts how missing agents, units and secrets on the hosts affect the actions of a plan.</summary>
internal sealed class HostDefects(LiveFacts live)
{
    private const int NotInstalled = 5;

    /// <summary>The starts and probes that would fail.</summary>
    public List<OperationSpec> Failures(IEnumerable<GraphAction> actions) =>
    [
        .. actions.Where(action => DefectOf(action) is { } defect && (IsStart(action) || (IsProbe(action) && !defect.HasAgent)))
            .Select(action => new OperationSpec(action.Resource!.Id, action.Task, IntervalMs: 0, action.NodeName!, NotInstalled)),
    ];

    /// <summary>Why some of the actions, which were taken to succeed, may fail.</summary>
    public IEnumerable<Message> Doubts(IEnumerable<GraphAction> actions)
    {
        foreach (var action in actions)
        {
            // A fence device works without being started.
            if (action.Resource is null or { Class: "stonith" }) continue;
            if (IsStart(action) && live.UncheckedNodes.TryGetValue(action.NodeName!, out var reason))
            {
                yield return Unchecked(action.NodeName!, reason);
            }
            else if (DoubtAbout(action) is { } defect)
            {
                yield return MayFail(action, defect);
            }
        }
    }

    /// <summary>
    /// The doubts about failed starts after which the scheduler still counts the service as active, as it does with
    /// on-fail=block or ignore.
    /// </summary>
    public IEnumerable<Message> HiddenFailures(IEnumerable<GraphAction> failed, ClusterState end)
    {
        foreach (var start in failed.Where(IsStart))
        {
            if (DefectOf(start) is not { } defect) continue;
            bool seemsActive = end.Primitives().Any(instance =>
                ResourceStatus.BaseId(instance.Id) == defect.Resource
                && instance.Active.Any(node => node.Name == start.NodeName));
            if (seemsActive) yield return MayFail(start, defect);
        }
    }

    /// <summary>The doubt about a node whose agents were not inspected.</summary>
    public static Message Unchecked(string node, Message reason) =>
        Message.Of("loss-node-unchecked", $"the agents of {node:node} were not inspected: {reason:reason}");

    private static Message MayFail(GraphAction action, UnrunnableResource defect) => Message.Of(
        "loss-action-uncertain",
        $"the {action.Task:action} of {defect.Resource:resource} on {defect.Node:node} may fail: "
        + $"{defect.Reason:reason}");

    private static bool IsStart(GraphAction action) => action.Task is "start" or "migrate_from";

    private static bool IsProbe(GraphAction action) =>
        action.Task == "monitor" && action.Key.EndsWith("_0", StringComparison.Ordinal);

    // The stop of a missing unit succeeds. That of a missing agent fails, and the node is then fenced.
    private static bool NeedsSoftware(GraphAction action) =>
        action.Task is "promote" or "demote" or "migrate_to"
        || action is { Task: "stop", Resource.Class: not "systemd" };

    private UnrunnableResource? DoubtAbout(GraphAction action)
    {
        if (NeedsSoftware(action) && DefectOf(action) is { HasAgent: false } missing) return missing;
        if (!IsStart(action) && action.Task != "promote") return null;
        return live.DoubtAbout(ResourceStatus.BaseId(action.Resource!.Id), action.NodeName!);
    }

    private UnrunnableResource? DefectOf(GraphAction action) =>
        action is { Kind: GraphActionKind.ResourceOperation, Resource: { } resource, NodeName: { } node }
            ? live.DefectOf(ResourceStatus.BaseId(resource.Id), node)
            : null;
}
