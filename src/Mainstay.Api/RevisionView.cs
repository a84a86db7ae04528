using System.ComponentModel;
using Mainstay.Reports;

namespace Mainstay.Api;

/// <summary>One change of the configuration.</summary>
public sealed record RevisionView(
    [property: Description("The version that the change has made. It is the same on all nodes.")] string Revision,
    [property: Description("When it was made, in milliseconds since 1970; null if that is unknown.")] long? Time,
    [property: Description("The user who made it; null if that is unknown.")] string? User,
    [property: Description("The node that took it; null if that is unknown.")] string? Node,
    [property: Description("The program, or 'api:' and the name of the API's caller; null if that is unknown.")]
    string? Client,
    [property: Description("The revision that it is compared with; null for the oldest one of the node.")]
    string? Previous,
    [property: Description("False if the node lacks revisions in between, which others may have made.")]
    bool IsSingleChange,
    [property: Description("The objects that differ from the previous revision.")]
    IReadOnlyList<ChangedObject> Objects)
{
    /// <summary>What the name of the client begins with, for a change that came through the API.</summary>
    public const string ApiClientPrefix = "api:";

    /// <summary>The difference in the language of crm, with secrets masked. Lists leave it out.</summary>
    [Description("The difference in the language of crm, with secrets masked. Lists leave it out.")]
    public string? Difference { get; init; }

    /// <summary>Set if nobody made this change, but the node had to drop its revisions up to the previous one.</summary>
    [Description("Set if nobody made this change, but the node had to drop its revisions up to the previous one.")]
    public ForkView? Fork { get; init; }

    /// <summary>The rolling work or drill that has made this change; null for any other change.</summary>
    [Description("The rolling work or drill that has made this change. It is null for any other change.")]
    public RoutineMark? Routine { get; init; }
}

/// <summary>Says that a revision is a step of rolling work or of a drill.</summary>
public sealed record RoutineMark(
    [property: Description("All revisions of one routine have the same id.")] string Id,
    [property: Description("The command that began the routine.")] string Command,
    [property: Description("Whether this revision began the routine, and so names its author.")] bool IsFirst);

/// <summary>A place where the history of a node has parted from that of the cluster.</summary>
public sealed record ForkView(
    [property: Description("The last revision before the dropped ones.")] string Common,
    [property: Description("Whether the dropped changes were brought back or dismissed.")] bool IsSettled);

/// <summary>An object that a revision has touched.</summary>
public sealed record ChangedObject(
    [property: Description("'created', 'changed' or 'deleted'.")] string Action,
    [property: Description("The word that defines it in the language of crm.")] string Kind,
    [property: Description("Its id, or the name of a node.")] string Id,
    [property: Description("The names of the parameters, attributes and properties that were changed.")]
    IReadOnlyList<string> Settings)
{
    /// <summary>The kind of the record by which the cluster knows of a change on trial.</summary>
    public const string TrialKind = "trial";

    /// <summary>What the change means, if it is an everyday act such as a standby.</summary>
    [Description("What the change means, if it is an everyday act such as a standby. It is null otherwise.")]
    public Message? Summary { get; init; }
}
