using System.ComponentModel;
using System.Text.Json.Serialization;

namespace Mainstay.Api;

/// <summary>A primitive resource: one service that an agent runs.</summary>
[Description("A primitive resource: one service that an agent runs.")]
public sealed record ResourceDefinition(
    [property: Description("The full name of the agent, such as ocf:heartbeat:IPaddr2 or systemd:nginx.")]
    string? Agent = null,
    [property: Description("The parameters of the agent. A secret is shown as ******, which keeps it in a PUT.")]
    IReadOnlyDictionary<string, string>? Parameters = null,
    [property: Description("Options for the cluster, such as target-role and resource-stickiness.")]
    IReadOnlyDictionary<string, string>? Meta = null,
    [property: Description("The operations. The cluster monitors the resource only if one is a monitor.")]
    IReadOnlyList<OperationDefinition>? Operations = null,
    [property: Description("The capacity that the resource needs on its node.")]
    IReadOnlyDictionary<string, string>? Utilization = null,
    [property: Description("The resource template that supplies the agent, in place of agent.")]
    string? Template = null,
    [property: Description("Free text for people.")]
    string? Description = null) : ObjectDefinition;

/// <summary>A device that can switch nodes off or cut them off.</summary>
[Description("A device that can switch nodes off or cut them off.")]
public sealed record FenceDeviceDefinition(
    [property: Description("The name of the fence agent, such as fence_ipmilan.")]
    string? Agent = null,
    [property: Description("The parameters of the agent. A secret is shown as ******, which keeps it in a PUT.")]
    IReadOnlyDictionary<string, string>? Parameters = null,
    [property: Description("Options for the cluster, such as target-role and provides.")]
    IReadOnlyDictionary<string, string>? Meta = null,
    [property: Description("The operations, usually one monitor.")]
    IReadOnlyList<OperationDefinition>? Operations = null,
    [property: Description("The resource template that supplies the agent, in place of agent.")]
    string? Template = null,
    [property: Description("Free text for people.")]
    string? Description = null) : ObjectDefinition;

/// <summary>Resources that run on one node and start in their order.</summary>
[Description("Resources that run on one node and start in their order.")]
public sealed record GroupDefinition(
    [property: Description("The members in their order. A PUT deletes a member that is no longer listed.")]
    IReadOnlyList<ResourceDefinition> Members,
    [property: Description("Options for the cluster, which the members inherit.")]
    IReadOnlyDictionary<string, string>? Meta = null,
    [property: Description("Free text for people.")]
    string? Description = null) : ObjectDefinition;

/// <summary>A resource or a group that runs on several nodes.</summary>
[Description("A resource or a group that runs on several nodes.")]
public sealed record CloneDefinition(
    [property: Description("The cloned resource. A clone has either resource or group.")]
    ResourceDefinition? Resource = null,
    [property: Description("The cloned group.")]
    GroupDefinition? Group = null,
    [property: Description("Whether instances can be promoted. The default is false.")]
    bool? Promotable = null,
    [property: Description("Options for the cluster, such as clone-max, notify and interleave.")]
    IReadOnlyDictionary<string, string>? Meta = null,
    [property: Description("Free text for people.")]
    string? Description = null) : ObjectDefinition;

/// <summary>A name for several resources.</summary>
[Description("A name for several resources.")]
public sealed record TagDefinition(
    [property: Description("The names of the resources.")]
    IReadOnlyList<string> Members) : ObjectDefinition;

/// <summary>An action of an agent with its timing.</summary>
[Description("An action of an agent with its timing.")]
public sealed record OperationDefinition(
    [property: Description("The action, such as monitor, start or stop.")]
    string Name,
    [property: Description("The time between two runs, such as 10s. The default is 0s: it does not recur.")]
    string? Interval = null,
    [property: Description("The time after which the action has failed, such as 20s.")]
    string? Timeout = null,
    [property: Description("The role in which a monitor runs.")]
    DefinedRole? Role = null,
    [property: Description("What the cluster does when the action fails.")]
    FailureResponse? OnFail = null,
    [property: Description("False pauses a recurring operation.")]
    bool? Enabled = null,
    [property: Description("The time to wait before the first run.")]
    string? StartDelay = null,
    [property: Description("Parameters for this action alone, such as OCF_CHECK_LEVEL.")]
    IReadOnlyDictionary<string, string>? Parameters = null,
    [property: Description("Free text for people.")]
    string? Description = null);

/// <summary>The role of a resource.</summary>
[Description("The role of a resource.")]
[JsonConverter(typeof(KebabCaseEnumConverter<DefinedRole>))]
public enum DefinedRole
{
    /// <summary>It runs.</summary>
    Started,

    /// <summary>It does not run.</summary>
    Stopped,

    /// <summary>It is the primary instance.</summary>
    Promoted,

    /// <summary>It is a secondary instance.</summary>
    Unpromoted,
}

/// <summary>What the cluster does when an operation fails.</summary>
[Description("What the cluster does when an operation fails.")]
[JsonConverter(typeof(KebabCaseEnumConverter<FailureResponse>))]
public enum FailureResponse
{
    /// <summary>Nothing.</summary>
    Ignore,

    /// <summary>It leaves the resource alone.</summary>
    Block,

    /// <summary>It demotes the instance.</summary>
    Demote,

    /// <summary>It stops the resource.</summary>
    Stop,

    /// <summary>It stops and starts the resource.</summary>
    Restart,

    /// <summary>It moves all resources off the node.</summary>
    Standby,

    /// <summary>It fences the node.</summary>
    Fence,

    /// <summary>It restarts the container of the resource.</summary>
    RestartContainer,
}
