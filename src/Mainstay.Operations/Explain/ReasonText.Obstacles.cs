using Mainstay.Scheduler;

namespace Mainstay.Operations.Explain;

/// <content>Why something cannot be on a node, and why actions are done.</content>
public sealed partial class ReasonText
{
    /// <summary>Why a resource cannot be on a node, as a clause that needs no further context.</summary>
    public Message Obstacle(Reason reason, ClusterResource resource, ClusterNode node) =>
        PartnerObstacle(reason, resource, node) ?? NodeObstacle(reason, resource, node) ?? Fact(reason);

    private Message? PartnerObstacle(Reason reason, ClusterResource resource, ClusterNode node) => reason.Kind switch
    {
        ReasonKind.Colocation => Together(reason, resource, node),
        ReasonKind.DependentWishes => Message.Of(
            "why-not-dependent",
            $"{reason.Resource:dependent}, which {Colocation(reason):constraint} ties to {resource:resource}, "
            + $"cannot run {On(node):where}"),
        ReasonKind.Group or ReasonKind.Container when reason.Node is not null => Message.Of(
            "why-not-partner-elsewhere",
            $"{resource:resource} has to be with {reason.Resource:partner}, which is {On(reason.Node):where}"),
        ReasonKind.Group or ReasonKind.Container => Message.Of(
            "why-not-partner-absent",
            $"{resource:resource} has to be with {reason.Resource:partner}, which has no node or cannot be "
            + $"{On(node):where}"),
        ReasonKind.Bundle when reason.Resource is null =>
            Message.Of("why-not-bundle-node", $"{node:node} runs only what its bundle contains"),
        ReasonKind.Bundle =>
            Message.Of("why-not-outside-container", $"{resource:resource} runs only inside its own container"),
        ReasonKind.CollectiveBanned =>
            Message.Of("why-not-collective", $"{reason.Resource:resource} as a whole may not run {On(node):where}"),
        _ => null,
    };

    private Message? NodeObstacle(Reason reason, ClusterResource resource, ClusterNode node) => reason.Kind switch
    {
        ReasonKind.Start => Message.Of("why-not-node-score", $"the score of {node:node} itself is negative"),
        ReasonKind.Location => Message.Of(
            "why-not-location",
            $"{Cause(reason):constraint} keeps {reason.Resource ?? resource:resource} away from {node:node} (score "
            + $"{Score(reason.Score ?? 0):score})"),
        ReasonKind.Utilization => Message.Of(
            "why-not-capacity",
            $"{node:node} has {reason.Limit:left} {reason.Attribute:attribute} left, {reason.Value:needed} needed"),
        ReasonKind.NotAllowed => Message.Of(
            "why-not-opt-in",
            $"the cluster is opt-in (symmetric-cluster=false) and no location constraint allows "
            + $"{resource:resource} {On(node):where}"),
        ReasonKind.FailureThreshold => Message.Of(
            "why-not-failures",
            $"{Failures(reason):failures} {On(node):where} and migration-threshold is "
            + $"{reason.Limit:limit}{In(reason):source}"),
        ReasonKind.NodeHealth => Message.Of(
            "why-not-health",
            $"the health of {node:node} forbids it ({reason.Attribute:attribute}={reason.Value:value})"),
        ReasonKind.ShutdownLock => Message.Of(
            "why-not-shutdown-lock",
            $"{resource:resource} is reserved for {reason.Node:node}, which was shut down (shutdown-lock)"),
        ReasonKind.ExclusiveDiscovery => Message.Of(
            "why-not-exclusive",
            $"{Location(reason):constraint} allows only the nodes it names (resource-discovery=exclusive)"),
        _ => null,
    };

    private Message Together(Reason reason, ClusterResource resource, ClusterNode node)
    {
        var constraint = Colocation(reason);
        var primary = Primary(reason);
        if (reason.Score < 0)
        {
            return Message.Of(
                "why-not-apart",
                $"{constraint:constraint} keeps {resource:resource} away from {primary:primary}, which is {On(reason.Node ?? node):where}");
        }

        if (reason.Node is { } elsewhere && elsewhere != node)
        {
            return Message.Of(
                "why-not-primary-elsewhere",
                $"{constraint:constraint} requires {resource:resource} to run with {primary:primary}, which is {On(elsewhere):where}");
        }

        bool runs = reason.Resource is { } other
            && ResourceStatus.Primitives(other).Any(primitive => Plan.WillRunOn(primitive) is not null);
        var place = runs ? On(node) : Message.Of("why-anywhere", "anywhere");
        return Message.Of(
            "why-not-primary-absent",
            $"{constraint:constraint} requires {resource:resource} to run with {primary:primary}, which will not run {place:where}");
    }

    private Message? ActionFact(Reason reason)
    {
        var resource = reason.Resource is { } named ? Message.Verbatim(named.Id) : Message.Of("why-it", "it");
        return RoleFact(reason, resource) ?? OrderFact(reason, resource) ?? UpkeepFact(reason, resource);
    }

    private Message? RoleFact(Reason reason, Message resource) => reason.Kind switch
    {
        ReasonKind.Container =>
            Message.Of("why-container-stops", $"its container {resource:resource} is stopped or restarted"),
        ReasonKind.ToRun or ReasonKind.Moves =>
            Message.Of("why-to-run", $"{resource:resource} is to run {On(reason.Node):where}"),
        ReasonKind.NotToRun =>
            Message.Of("why-not-to-run", $"{resource:resource} is not to run {On(reason.Node):where}"),
        ReasonKind.ToPromote => Message.Of(
            "why-to-promote",
            $"{resource:resource} is to be promoted {On(reason.Node):where}{Promotion(reason):score}"),
        ReasonKind.ToDemote => Message.Of(
            "why-to-demote",
            $"{resource:resource} is not to be promoted {On(reason.Node):where}{Promotion(reason):score}"),
        ReasonKind.Restart => Message.Of("why-restart", $"{resource:resource} is restarted{At(reason):where}"),
        ReasonKind.DefinitionChanged => Message.Of(
            "why-definition-changed",
            $"{resource:resource} was started with other parameters than it has now{In(reason):source}"),
        ReasonKind.LiveMigration => Message.Of(
            "why-live-migration",
            $"{resource:resource} is moved without being stopped (allow-migrate{In(reason):source})"),
        ReasonKind.StartPending => Message.Of("why-start-pending", $"a start of {resource:resource} was under way"),
        _ => null,
    };

    private Message? OrderFact(Reason reason, Message resource) => reason.Kind switch
    {
        ReasonKind.OrderRequires => Message.Of(
            "why-order-requires", $"{ActionWords.Of(reason.Operation):action}{At(reason):where} requires it: {Order(reason):order}"),
        ReasonKind.OrderBlocks when reason.Attribute == "interleave" => Message.Of(
            "why-no-interleaved-instance",
            $"there is no instance of {resource:resource} on the same node (interleave{In(reason):source})"),
        ReasonKind.OrderBlocks => Message.Of(
            "why-order-blocks",
            $"{ActionWords.Of(reason.Operation):action}{At(reason):where} has to come first and cannot be done: {Order(reason):order}"),
        ReasonKind.ColocationBlocks => Message.Of(
            "why-colocation-blocks",
            $"{resource:resource}, with which it has to be ({Colocation(reason):constraint}), cannot start"),
        ReasonKind.MembersAct when reason.Operation is { } action =>
            Message.Of("why-action-is-part", $"{ActionWords.Of(action):action}{At(reason):where} is part of it"),
        ReasonKind.MembersAct =>
            Message.Of("why-member-is-part", $"{resource:resource}{At(reason):where} is part of it"),
        ReasonKind.OneOrMore => Message.Of(
            "why-one-or-more",
            $"at least {reason.Limit:count} of the resources before it must be active ({Ordering(reason):constraint})"),
        _ => null,
    };

    private Message? UpkeepFact(Reason reason, Message resource) => reason.Kind switch
    {
        ReasonKind.StateUnknown => Message.Of(
            "why-state-unknown", $"it is not known whether {resource:resource} runs {On(reason.Node):where}"),
        ReasonKind.RecurringOperation =>
            Message.Of("why-recurring", $"the operation is configured to be repeated{In(reason):source}"),
        ReasonKind.RecurringEnds => Message.Of(
            "why-recurring-ends",
            $"the recurring operation is not wanted {On(reason.Node):where}{Because(reason):reason}"),
        ReasonKind.Notify => Message.Of(
            "why-notify",
            $"instances of {resource:resource} are notified of each {OperationName.Of(reason.Operation ?? ""):task} "
            + $"(notify=true{In(reason):source})"),
        ReasonKind.FailCountObsolete => Message.Of(
            "why-fail-count-obsolete",
            $"the fail count of {resource:resource} {On(reason.Node):where} is obsolete{Because(reason):reason}"),
        ReasonKind.HistoryObsolete => Message.Of(
            "why-history-obsolete",
            $"the history of {resource:resource} {On(reason.Node):where} is no longer needed"),
        _ => null,
    };

    private static Message? Because(Reason reason) =>
        reason.Cause is { } cause ? Message.Of("why-because", $": {cause:reason}") : null;

    private static Message? Promotion(Reason reason) => reason.Score is { } score
        ? Message.Of("why-with-promotion-score", $" (promotion score {Score(score):score})")
        : null;

    private Message Order(Reason reason) => Constraint(reason) ?? reason.Attribute switch
    {
        "same" => Message.Of("why-order-same-resource", "both are steps of the same resource"),
        "member" or "parent" => Message.Of("why-order-member", "one is part of the other"),
        "group" => Message.Of("why-order-group", "members of a group act in order"),
        "container" => Message.Of("why-order-container", "one runs inside the other"),
        "cluster" => Message.Of("why-order-cluster", "resources and nodes depend on each other"),
        _ => Message.Of("why-order-structure", "the structure of the resources orders them"),
    };
}
