namespace Mainstay.Api;

/// <summary>One change of the configuration.</summary>
/// <param name="Revision">The version that the change has made. It is the same on all nodes.</param>
/// <param name="Time">When it was made, in milliseconds since 1970; null if that is unknown.</param>
/// <param name="User">The user who made it; null if that is unknown.</param>
/// <param name="Node">The node that took it; null if that is unknown.</param>
/// <param name="Client">The program, or <c>api:</c> and the name of the API's caller; null if that is unknown.</param>
/// <param name="Previous">The revision that it is compared with; null for the oldest one of the node.</param>
/// <param name="IsSingleChange">False if the node lacks revisions in between, which others may have made.</param>
/// <param name="Objects">The objects that differ from the previous revision.</param>
public sealed record RevisionView(
    string Revision,
    long? Time,
    string? User,
    string? Node,
    string? Client,
    string? Previous,
    bool IsSingleChange,
    IReadOnlyList<ChangedObject> Objects)
{
    /// <summary>What the name of the client begins with, for a change that came through the API.</summary>
    public const string ApiClientPrefix = "api:";

    /// <summary>The difference in the language of crm, with secrets masked. Lists leave it out.</summary>
    public string? Difference { get; init; }

    /// <summary>Set if nobody made this change, but the node had to drop its revisions up to the previous one.</summary>
    public ForkView? Fork { get; init; }
}

/// <summary>A place where the history of a node has parted from that of the cluster.</summary>
/// <param name="Common">The last revision before the dropped ones.</param>
/// <param name="IsSettled">Whether the dropped changes were brought back or dismissed.</param>
public sealed record ForkView(string Common, bool IsSettled);

/// <summary>An object that a revision has touched.</summary>
/// <param name="Action"><c>created</c>, <c>changed</c> or <c>deleted</c>.</param>
/// <param name="Kind">The word that defines it in the language of crm.</param>
/// <param name="Id">Its id, or the name of a node.</param>
/// <param name="Settings">The names of the parameters, attributes and properties that were changed.</param>
public sealed record ChangedObject(string Action, string Kind, string Id, IReadOnlyList<string> Settings)
{
    /// <summary>The kind of the record by which the cluster knows of a change on trial.</summary>
    public const string TrialKind = "trial";
}
