using Mainstay.Scheduler;

namespace Mainstay.Operations.Explain;

/// <content>Facts about resources, nodes and the cluster, as clauses.</content>
public sealed partial class ReasonText
{
    private Message? OwnFact(Reason reason) =>
        ResourceFact(reason) ?? ClusterFact(reason) ?? ChoiceFact(reason) ?? NodeFact(reason) ?? ActionFact(reason);

    private Message? ResourceFact(Reason reason) => reason.Kind switch
    {
        ReasonKind.TargetRole =>
            Message.Of("why-target-role", $"{reason.Attribute:attribute} is {reason.Value:value}{In(reason):source}"),
        ReasonKind.Ticket => TicketFact(reason),
        ReasonKind.Failure => FailureFact(reason),
        ReasonKind.HardError when reason.Value == "6" => Message.Of(
            "why-fatal-error",
            $"{Operation(reason):operation} on {reason.Node:node} ended with exit status {Exit(reason):status}, "
            + $"which rules it out on every node"),
        ReasonKind.HardError => Message.Of(
            "why-hard-error",
            $"{Operation(reason):operation} {On(reason.Node):where} ended with exit status {Exit(reason):status}, "
            + $"which rules it out there"),
        ReasonKind.MultipleActive => Message.Of(
            "why-multiple-active",
            $"{reason.Resource:resource} is active on more than one node (multiple-active={reason.Value ?? "stop_start":policy})"),
        ReasonKind.Unmanaged => Message.Of("why-unmanaged", $"{reason.Resource:resource} is not managed"),
        ReasonKind.PossibleCopy =>
            Message.Of("why-possible-copy", $"{reason.Resource:resource} may still run on {reason.Node:node}"),
        ReasonKind.Removed =>
            Message.Of("why-removed", $"{reason.Resource:resource} is no longer in the configuration"),
        ReasonKind.Blocked when reason.Operation is null =>
            Message.Of("why-blocked", $"{reason.Resource:resource} is blocked"),
        ReasonKind.Blocked =>
            Message.Of("why-blocked-by-failure", $"{FailureFact(reason):failure}, and nothing more is done"),
        _ => null,
    };

    private Message? ClusterFact(Reason reason) => reason.Kind switch
    {
        ReasonKind.NotAllowed => Message.Of(
            "why-opt-in", "the cluster is opt-in (symmetric-cluster=false) and no location constraint allows it there"),
        ReasonKind.StopAllResources => Message.Of("why-stop-all", $"stop-all-resources is set{In(reason):source}"),
        ReasonKind.Maintenance => Message.Of(
            "why-maintenance",
            $"{reason.Attribute:attribute}={reason.Value ?? "true":value}{In(reason):source} keeps the cluster from "
            + $"acting"),
        ReasonKind.NoFenceDevice when reason.Value == "false" =>
            Message.Of("why-fencing-off", $"fencing is switched off{In(reason):source}"),
        ReasonKind.NoFenceDevice =>
            Message.Of("why-no-fence-device", "fencing is enabled, but there is no fence device"),
        ReasonKind.NoQuorum => Message.Of(
            "why-no-quorum",
            $"the partition has no quorum (no-quorum-policy={reason.Value:policy}{In(reason):source})"),
        ReasonKind.QuorumFreeze => Message.Of(
            "why-quorum-freeze",
            $"the partition has no quorum and is frozen (no-quorum-policy=freeze{In(reason):source})"),
        _ => null,
    };

    private static Message? ChoiceFact(Reason reason) => reason.Kind switch
    {
        ReasonKind.NoNode => Message.Of("why-no-node", "no node can run it"),
        ReasonKind.Quarantine => Message.Of("why-quarantined", $"{reason.Node:node} is quarantined"),
        ReasonKind.HighestScore =>
            Message.Of("why-higher-score", $"the score is higher than that of {reason.Node:node}"),
        ReasonKind.TieCurrentNode =>
            Message.Of("why-equal-current", $"the score equals that of {reason.Node:node}, and it runs there already"),
        ReasonKind.TieCapacity =>
            Message.Of("why-equal-capacity", $"the score equals that of {reason.Node:node}, which has less capacity left"),
        ReasonKind.TieFewerResources =>
            Message.Of("why-equal-resources", $"the score equals that of {reason.Node:node}, which has more resources"),
        ReasonKind.TieName =>
            Message.Of("why-equal-name", $"the score equals that of {reason.Node:node}, whose name comes later"),
        ReasonKind.OnlyNode => Message.Of("why-no-other-node", "no other node can run it"),
        ReasonKind.Preferred => Message.Of(
            "why-preferred",
            $"the score is not less than that of {reason.Node:node}, and the node was considered first"),
        _ => null,
    };

    private Message? NodeFact(Reason reason) => reason.Kind switch
    {
        ReasonKind.NodeOffline when reason.Resource is { } connection => Message.Of(
            "why-node-disconnected", $"{reason.Node:node} is not connected ({connection:resource} is not running)"),
        ReasonKind.NodeOffline => Message.Of("why-node-offline", $"{reason.Node:node} is offline"),
        ReasonKind.NodeUnclean =>
            Message.Of("why-node-unclean", $"{reason.Node:node} is unclean: it has to be fenced first"),
        ReasonKind.NodeStandby when reason.Operation is not null => Message.Of(
            "why-node-failure-standby", $"{reason.Node:node} is in standby because {FailureFact(reason):failure}"),
        ReasonKind.NodeStandby =>
            Message.Of("why-node-standby", $"{reason.Node:node} is in standby{In(reason):source}"),
        ReasonKind.NodeMaintenance =>
            Message.Of("why-node-maintenance", $"{reason.Node:node} is in maintenance{In(reason):source}"),
        ReasonKind.NodeShutdown => Message.Of("why-node-shutdown", $"{reason.Node:node} is shutting down"),
        ReasonKind.NodePending => Message.Of("why-node-pending", $"{reason.Node:node} is joining and not ready yet"),
        ReasonKind.Fencing => Message.Of("why-fencing", $"{reason.Node:node} has to be fenced: {reason.Cause:reason}"),
        ReasonKind.Unfencing =>
            Message.Of("why-unfencing", $"{reason.Node:node} has to be unfenced first: {reason.Cause:reason}"),
        ReasonKind.MaintenanceNotice =>
            Message.Of("why-maintenance-notice", $"{reason.Node:node} has to be informed whether it is in maintenance"),
        ReasonKind.LoadOrder => Message.Of(
            "why-load-order",
            $"resources that leave {reason.Node:node} have to stop before others start there (placement-strategy)"),
        _ => null,
    };

    private Message TicketFact(Reason reason)
    {
        var constraint = Constraint(reason) ?? Message.Of("why-some-ticket-constraint", "a ticket constraint");
        if (reason.Value == "standby")
        {
            return Message.Of(
                "why-ticket-standby",
                $"ticket {reason.Attribute:ticket} is in standby, and {constraint:constraint} needs it");
        }

        return Message.Of(
            "why-ticket-not-granted",
            $"ticket {reason.Attribute:ticket} is not granted, and {constraint:constraint} needs it");
    }

    private Message FailureFact(Reason reason)
    {
        if (reason.Operation is null)
        {
            return Message.Of("why-resource-failed", $"{reason.Resource:resource} failed{At(reason):where}");
        }

        var policy = reason.Attribute == "on-fail" ? Message.Of(
            "why-on-fail", $" (on-fail={reason.Limit:policy})") : null;
        return Message.Of(
            "why-operation-failed",
            $"{reason.Operation:operation} failed {On(reason.Node):where} with exit status "
            + $"{Exit(reason):status}{policy:policy}");
    }

    private static Message Operation(Reason reason) =>
        reason.Operation is { } key ? Message.Verbatim(key) : Message.Of("why-some-operation", "an operation");

    private static Message Exit(Reason reason)
    {
        var status = ExitName(reason.Value) is { } name
            ? Message.Of("why-exit-status", $"{reason.Value:status} ({name:meaning})")
            : Message.Verbatim(reason.Value ?? "");
        return string.IsNullOrEmpty(reason.Detail)
            ? status
            : Message.Of("why-exit-reason", $"{status:status}: {Message.Verbatim(reason.Detail):exitReason}");
    }

    private static Message? ExitName(string? status) => status switch
    {
        "0" => Message.Of("why-exit-ok", "ok"),
        "1" => Message.Of("why-exit-error", "error"),
        "2" => Message.Of("why-exit-invalid-parameter", "invalid parameter"),
        "3" => Message.Of("why-exit-unimplemented", "unimplemented"),
        "4" => Message.Of("why-exit-insufficient-privileges", "insufficient privileges"),
        "5" => Message.Of("why-exit-not-installed", "not installed"),
        "6" => Message.Of("why-exit-not-configured", "not configured"),
        "7" => Message.Of("why-exit-not-running", "not running"),
        "8" => Message.Of("why-exit-promoted", "promoted"),
        "9" => Message.Of("why-exit-promoted-failed", "promoted, failed"),
        "193" => Message.Of("why-exit-unknown", "unknown"),
        _ => null,
    };
}
