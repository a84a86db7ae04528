using System.ComponentModel;
using System.Text.Json.Serialization;

namespace Mainstay.Api;

/// <summary>A preference of a resource for a node, or for the nodes that a rule selects.</summary>
[Description("A preference of a resource for a node, or for the nodes that a rule selects.")]
public sealed record LocationDefinition(
    [property: Description("The resource. A location has one of resource, resourcePattern and sets.")]
    string? Resource = null,
    [property: Description("A regular expression for the names of resources.")]
    string? ResourcePattern = null,
    [property: Description("Sets of resources, in place of single resources.")]
    IReadOnlyList<ResourceSetDefinition>? Sets = null,
    [property: Description("The node. A location has either node or rule.")]
    string? Node = null,
    [property: Description("The rule that selects nodes and times.")]
    RuleDefinition? Rule = null,
    [property: Description("How strong the preference is. An integer, INFINITY or -INFINITY.")]
    string? Score = null,
    [property: Description("With a rule: the node attribute that has the score, in place of score.")]
    string? ScoreAttribute = null,
    [property: Description("The role that the constraint is limited to.")]
    DefinedRole? Role = null,
    [property: Description("Whether the cluster probes the resource on these nodes.")]
    ProbePolicy? ResourceDiscovery = null) : ObjectDefinition;

/// <summary>Keeps a resource with another one, or away from it.</summary>
[Description("Keeps a resource with another one, or away from it.")]
public sealed record ColocationDefinition(
    [property: Description("The resource that follows.")]
    string? Resource = null,
    [property: Description("The resource that is placed first.")]
    string? WithResource = null,
    [property: Description("Sets of resources, in place of single resources.")]
    IReadOnlyList<ResourceSetDefinition>? Sets = null,
    [property: Description("A positive score keeps them together. An integer, INFINITY or -INFINITY.")]
    string? Score = null,
    [property: Description("The role of resource that the constraint is limited to.")]
    DefinedRole? Role = null,
    [property: Description("The role of withResource that the constraint is limited to.")]
    DefinedRole? WithRole = null,
    [property: Description("The node attribute that must be equal. The default is the name of the node.")]
    string? NodeAttribute = null) : ObjectDefinition;

/// <summary>Makes an action of a resource wait for an action of another one.</summary>
[Description("Makes an action of a resource wait for an action of another one.")]
public sealed record OrderDefinition(
    [property: Description("The resource that acts first.")]
    string? First = null,
    [property: Description("The resource that waits.")]
    string? Then = null,
    [property: Description("Sets of resources, in place of single resources.")]
    IReadOnlyList<ResourceSetDefinition>? Sets = null,
    [property: Description("The action of first. The default is start.")]
    OrderedAction? FirstAction = null,
    [property: Description("The action of then. The default is firstAction.")]
    OrderedAction? ThenAction = null,
    [property: Description("How strict the order is. The default is mandatory.")]
    OrderStrength? Kind = null,
    [property: Description("Whether the opposite actions run in the reverse order.")]
    bool? Symmetrical = null) : ObjectDefinition;

/// <summary>Lets a resource run only while the cluster has a ticket.</summary>
[Description("Lets a resource run only while the cluster has a ticket.")]
public sealed record TicketDependencyDefinition(
    [property: Description("The name of the ticket.")]
    string Ticket,
    [property: Description("The resource that needs the ticket.")]
    string? Resource = null,
    [property: Description("Sets of resources, in place of single resources.")]
    IReadOnlyList<ResourceSetDefinition>? Sets = null,
    [property: Description("The role that needs the ticket.")]
    DefinedRole? Role = null,
    [property: Description("What the cluster does when the ticket is revoked.")]
    TicketLossResponse? LossPolicy = null) : ObjectDefinition;

/// <summary>Several resources in one constraint.</summary>
[Description("Several resources in one constraint.")]
public sealed record ResourceSetDefinition(
    [property: Description("The names of the resources, in their order.")]
    IReadOnlyList<string> Resources,
    [property: Description("Whether the constraint also holds within the set. The default is true.")]
    bool? Sequential = null,
    [property: Description("In an order: whether the next set waits for all of these resources.")]
    bool? RequireAll = null,
    [property: Description("The role that the constraint is limited to.")]
    DefinedRole? Role = null,
    [property: Description("In an order: the action of these resources.")]
    OrderedAction? Action = null,
    [property: Description("In a colocation: the score within the set.")]
    string? Score = null);

/// <summary>Where the cluster probes a resource.</summary>
[Description("Where the cluster probes a resource.")]
[JsonConverter(typeof(KebabCaseEnumConverter<ProbePolicy>))]
public enum ProbePolicy
{
    /// <summary>It probes on these nodes.</summary>
    Always,

    /// <summary>It does not probe on these nodes.</summary>
    Never,

    /// <summary>It probes only on these nodes.</summary>
    Exclusive,
}

/// <summary>An action in an order constraint.</summary>
[Description("An action in an order constraint.")]
[JsonConverter(typeof(KebabCaseEnumConverter<OrderedAction>))]
public enum OrderedAction
{
    /// <summary>The resource starts.</summary>
    Start,

    /// <summary>The resource stops.</summary>
    Stop,

    /// <summary>An instance is promoted.</summary>
    Promote,

    /// <summary>An instance is demoted.</summary>
    Demote,
}

/// <summary>How strict an order constraint is.</summary>
[Description("How strict an order constraint is.")]
[JsonConverter(typeof(KebabCaseEnumConverter<OrderStrength>))]
public enum OrderStrength
{
    /// <summary>The second action needs the first.</summary>
    Mandatory,

    /// <summary>The order holds only if both actions are planned.</summary>
    Optional,

    /// <summary>The actions never run at the same time.</summary>
    Serialize,
}

/// <summary>What the cluster does when a ticket is revoked.</summary>
[Description("What the cluster does when a ticket is revoked.")]
[JsonConverter(typeof(KebabCaseEnumConverter<TicketLossResponse>))]
public enum TicketLossResponse
{
    /// <summary>It stops the resources.</summary>
    Stop,

    /// <summary>It demotes them.</summary>
    Demote,

    /// <summary>It fences their nodes.</summary>
    Fence,

    /// <summary>It leaves them as they are.</summary>
    Freeze,
}
