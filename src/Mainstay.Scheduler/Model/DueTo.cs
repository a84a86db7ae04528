namespace Mainstay.Scheduler;

/// <summary>
/// Why an action is planned, in Pacemaker's wording (spec/scheduler-output.md section 6). Most reasons are never shown,
/// so the message is built on first use.
/// </summary>
internal sealed class DueTo(Func<Message> describe)
{
    private static readonly TaskNames s_names = new();

    public static DueTo TicketLost { get; } = new(() => Message.Of("due-ticket-lost", "deadman ticket was lost"));

    public static DueTo Removed { get; } = new(() => Message.Of("due-removed", "it is removed"));

    public static DueTo OperationRemoved { get; } = new(() => Message.Of("due-operation-removed", "removed"));

    public static DueTo Expired { get; } = new(() => Message.Of("due-expired", "it expired"));

    public static DueTo ReconnectInterval { get; } =
        new(() => Message.Of("due-reconnect-interval", "reconnect interval is set"));

    public static DueTo NoQuorum { get; } = new(() => Message.Of("due-no-quorum", "no quorum"));

    public static DueTo QuorumFreeze { get; } = new(() => Message.Of("due-quorum-freeze", "quorum freeze"));

    public static DueTo MaintenanceMode { get; } = new(() => Message.Of("due-maintenance-mode", "maintenance mode"));

    public static DueTo NodeAvailability { get; } = new(() => Message.Of("due-node-availability", "node availability"));

    public static DueTo MultiplyActive { get; } = new(() => Message.Of("due-multiply-active", "being multiply active"));

    public static DueTo DefinitionChange { get; } =
        new(() => Message.Of("due-definition-change", "resource definition change"));

    public static DueTo ParameterChange { get; } =
        new(() => Message.Of("due-parameter-change", "resource parameters have changed"));

    public static DueTo OperationChange { get; } =
        new(() => Message.Of("due-operation-change", "action definition changed"));

    public static DueTo SomeDeviceChange { get; } =
        new(() => Message.Of("due-some-device-change", "the definition of a device changed"));

    public static DueTo DeviceChange { get; } = new(() => Message.Of("due-device-change", "Device definition changed"));

    public static DueTo DeviceParameters { get; } =
        new(() => Message.Of("due-device-parameters", "Device parameters changed"));

    public static DueTo DeviceReschedule { get; } =
        new(() => Message.Of("due-device-reschedule", "Device parameters changed (reschedule)"));

    public static DueTo DeviceReload { get; } =
        new(() => Message.Of("due-device-reload", "Device parameters changed (reload)"));

    public static DueTo StopUnrunnable { get; } = new(() => Message.Of("due-stop-unrunnable", "stop is unrunnable"));

    public static DueTo ConnectionLost { get; } =
        new(() => Message.Of("due-connection-lost", "the connection is unrecoverable"));

    public static DueTo RemoteConnectionLost { get; } =
        new(() => Message.Of("due-remote-connection-lost", "remote connection is unrecoverable"));

    public static DueTo ActiveWithoutConnection { get; } =
        new(() => Message.Of("due-active-without-connection", "resources are active but connection is unrecoverable"));

    public static DueTo UnknownWithoutConnection { get; } =
        new(() => Message.Of(
            "due-unknown-without-connection", "resources are in unknown state and connection is unrecoverable"));

    public static DueTo ContainerFailure { get; } = new(() => Message.Of("due-container-failure", "container failed"));

    public static DueTo NodeUnclean { get; } = new(() => Message.Of("due-node-unclean", "node is unclean"));

    public static DueTo GuestUnclean { get; } = new(() => Message.Of("due-guest-unclean", "guest is unclean"));

    public static DueTo ClusterWithoutQuorum { get; } =
        new(() => Message.Of("due-cluster-without-quorum", "cluster does not have quorum"));

    public static DueTo PeerDown { get; } = new(() => Message.Of("due-peer-down", "peer is unexpectedly down"));

    public static DueTo PeerUnseen { get; } =
        new(() => Message.Of("due-peer-unseen", "peer has not been seen by the cluster"));

    public static DueTo PeerRejected { get; } =
        new(() => Message.Of("due-peer-rejected", "peer failed Pacemaker membership criteria"));

    public static DueTo FencingRequest { get; } = new(() => Message.Of("due-fencing-request", "fencing was requested"));

    public static DueTo PeerLeft { get; } =
        new(() => Message.Of("due-peer-left", "peer is no longer part of the cluster"));

    public static DueTo PeerProcessGone { get; } =
        new(() => Message.Of("due-peer-process-gone", "peer process is no longer available"));

    public static DueTo PeerStateUnknown { get; } =
        new(() => Message.Of("due-peer-state-unknown", "peer was in an unknown state"));

    public static DueTo PeerPendingTimeout { get; } =
        new(() => Message.Of("due-peer-pending-timeout", "peer pending timed out on joining the process group"));

    public Message Message => field ??= describe();

    public static DueTo PossiblyActive(ClusterResource resource) =>
        new(() => Message.Of("due-possibly-active", $"{resource:resource} is thought to be active there"));

    public static DueTo ActiveOnRemoteNode(ClusterResource resource) => new(() => Message.Of(
        "due-active-on-remote-node",
        $"{resource:resource} is active there (fencing will be revoked if remote connection can be re-established "
        + $"elsewhere)"));

    public static DueTo Failure(ClusterResource resource) =>
        new(() => Message.Of("due-failure", $"{resource:resource} failed there"));

    public static DueTo RequiredBy(ClusterResource resource, string task) =>
        new(() => Message.Of("due-required-by", $"required by {resource:resource} {OperationName.Of(task):task}"));

    public static DueTo Colocation(ClusterResource primary) =>
        new(() => Message.Of("due-colocation", $"colocation with {primary:resource}"));

    /// <summary>An ordering with another action has cleared a flag.</summary>
    public static DueTo Order(ActionFlags cleared, PlanAction cause)
    {
        // A later pass may give the action another task.
        var task = cause.Task;
        return new DueTo(() => Order(cleared, NameOf(cause, task)));
    }

    private static Message Order(ActionFlags cleared, Message action) => cleared switch
    {
        ActionFlags.Optional => Message.Of("due-required-action", $"required {action:action}"),
        ActionFlags.Runnable => Message.Of("due-unrunnable-action", $"unrunnable {action:action}"),
        _ => Message.Of("due-unmigratable-action", $"unmigrateable {action:action}"),
    };

    private static Message NameOf(PlanAction action, TaskKind kind)
    {
        var task = OperationName.Of(kind < TaskKind.FirstCustom ? s_names.Name(kind) : "operation");
        if (action.Resource is { } resource)
        {
            return Message.Of("due-resource-task", $"{resource:resource} {task:task}");
        }

        return kind is TaskKind.OneOrMore or TaskKind.LoadStopped ? Message.Verbatim(action.FixedKey ?? "") : task;
    }
}
