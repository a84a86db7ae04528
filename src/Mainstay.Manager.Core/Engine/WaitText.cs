using Mainstay.Scheduler;

namespace Mainstay.Manager.Core;

/// <summary>The words for each <see cref="Wait"/>. Each text continues "The start of web on node1 waits: ".</summary>
internal static class WaitText
{
    /// <summary>A step with its reason.</summary>
    public static WaitView Describe(Step step, Wait wait)
    {
        var action = step.Action;
        var operation = action.Task switch
        {
            "stonith" => action.Attribute("CRM_meta_stonith_action") == "on" ? "unfence" : "fence",
            "do_shutdown" => "shutdown",
            _ => step.IsProbe ? "probe" : action.Task,
        };
        return new WaitView(operation, step.Resource, action.NodeName, Of(wait));
    }

    /// <summary>The reason with its code and arguments.</summary>
    public static Message Of(Wait wait)
    {
        var node = wait.Node ?? "";
        var resource = wait.Resource ?? "";
        var task = OperationName.Of(wait.Task ?? "");
        var limit = wait.Limit;
        return wait.Kind switch
        {
            WaitKind.Action => Message.Of("wait-action", $"the {task:operation} of {resource:resource} on {node:node} has not ended"),
            WaitKind.EarlierConfiguration => Message.Of(
                "wait-earlier-configuration", "an action that began before the last change of the configuration has not ended"),
            WaitKind.Attribute => Message.Of(
                "wait-attribute", "an agent is about to set a node attribute that a location rule of the resource reads"),
            WaitKind.Manager => Message.Of("wait-manager", $"the manager on {node:node} has ended, and gets a few seconds to return"),
            WaitKind.NextPlan => Message.Of("wait-next-plan", "the resource is about to be planned again"),
            WaitKind.Machine => Message.Of("wait-machine", $"an action on the guest's machine {resource:resource} has not ended"),
            WaitKind.UnseenNodes => Message.Of(
                "wait-unseen-nodes", "the cluster has just started, and the other nodes may join until dc-deadtime is over"),
            WaitKind.Fencing => Message.Of("wait-fencing", $"the fencing of {node:node} has not ended"),
            WaitKind.Arrival => Message.Of("wait-arrival", $"a live migration to {node:node} must end before that node is fenced"),
            WaitKind.Copy => Message.Of("wait-copy", $"{resource:resource} may still run on {node:node}"),
            WaitKind.PromotedCopy => Message.Of("wait-promoted-copy", $"{resource:resource} may still be promoted on {node:node}"),
            WaitKind.AbsentCopy => Message.Of(
                "wait-absent-copy",
                $"{resource:resource} may still run on {node:node}. Bring that node back, or make sure that the service has stopped there "
                + $"and run 'mainstay resource refresh {InstanceName.Base(resource):name} node={node:node} --strict --confirm-stopped'"),
            WaitKind.UnseenGuest => Message.Of(
                "wait-unseen-guest", "the resource may still run in a guest whose machine has not been found"),
            WaitKind.Probe => Message.Of(
                "wait-probe", $"the probe of {resource:resource} on {node:node} may show that the action is not needed"),
            WaitKind.MigrationProbe => Message.Of("wait-migration-probe", "the target of a live migration has not been probed"),
            WaitKind.MigrationTarget => Message.Of(
                "wait-migration-target",
                $"a live migration may have put it on {node:node} after the reset of that node. Start the cluster there. "
                + $"On a remote node, start the daemon and clean up the connection. "
                + $"Or switch the node off and run 'mainstay stonith confirm {node:node}'"),
            WaitKind.MigrationSource => Message.Of("wait-migration-source", $"a live migration has taken it from {node:node}"),
            WaitKind.FirstHalf => Message.Of("wait-first-half", "the first half of the live migration has not ended"),
            WaitKind.Connection => Message.Of("wait-connection", $"the cluster has no connection to {node:node}"),
            WaitKind.ConnectionChange => Message.Of(
                "wait-connection-change", $"the connection to {node:node} is being started, moved or stopped"),
            WaitKind.ConnectionInUse => Message.Of("wait-connection-in-use", $"actions on {node:node} still use the connection"),
            WaitKind.Cycle => Message.Of(
                "wait-cycle", "it is one of several actions that wait for each other; check the order constraints of their resources"),
            WaitKind.BatchLimit => Message.Of("wait-batch-limit", $"the cluster has reached its batch-limit of {limit:limit}"),
            WaitKind.NodeLimit => Message.Of("wait-node-limit", $"{node:node} has reached the node-action-limit of {limit:limit}"),
            WaitKind.MigrationLimit => Message.Of(
                "wait-migration-limit", $"{node:node} has reached the migration-limit of {limit:limit}"),
            WaitKind.RemoteLimit => Message.Of("wait-remote-limit", $"{node:node} gets at most {limit:limit} actions at a time"),
            WaitKind.ProbeLimit => Message.Of("wait-probe-limit", $"{node:node} gets at most {limit:limit} probes at a time"),
            _ => throw new ArgumentOutOfRangeException(nameof(wait), wait.Kind, "The kind of wait has no text."),
        };
    }
}
