namespace Mainstay.Api;

/// <summary>
/// What the node agent hands to <c>mainstay api serve</c> as its first line of input. Each line of the answer is a word and JSON:
/// <c>result</c> or <c>problem</c>; for a task <c>task</c> at each new state; for the events <c>state</c> and <c>event</c>.
/// </summary>
public sealed record WorkOrder(
    string Operation, IReadOnlyDictionary<string, string> Arguments, string User, IReadOnlyList<string> Scopes,
    ChangeRequest? Change = null)
{
    /// <summary>The later line of input that ends a trial well. Any other, and the end of input, takes the change back.</summary>
    public const string Keep = "keep";

    /// <summary>The operation by which the agent itself asks whether access control lists limit the user.</summary>
    public const string IsUnderAcls = "isUnderAcls";

    /// <summary>The word in place of <c>task</c> for one that only reads: a script that polls must not fill the audit log.</summary>
    public const string Reading = "reading";

    /// <summary>The word before a report that the agent adds to a later failure, also if the worker dies.</summary>
    public const string Aftermath = "aftermath";

    /// <summary>The word before a task that has only the reports and the output since the last line.</summary>
    public const string Progress = "progress";

    /// <summary>The word before a <see cref="TaskQuestion"/>. The next line of input is its <see cref="TaskAnswer"/>.</summary>
    public const string Question = "question";

    /// <summary>The operation that returns the text of <c>/metrics</c>.</summary>
    public const string Metrics = "metrics";

    /// <summary>The word with which a worker that has stayed confirms each further order, before it begins.</summary>
    public const string Accepted = "accepted";

    /// <summary>Whether the worker waits for another order after a result.</summary>
    public bool KeepsWorker { get; init; }

    /// <summary>Whether the agent knows <see cref="Progress"/>. An earlier one may run on after an upgrade.</summary>
    public bool WantsProgress { get; init; }

    /// <summary>The name of the user or the token that asks, for the history of the configuration.</summary>
    public string? Caller { get; init; }

    /// <summary>The JSON of a request that is no change, such as the object in a <c>PUT</c>.</summary>
    public string? Body { get; init; }

    /// <summary>The header <c>If-Match</c> of a write.</summary>
    public string? IfMatch { get; init; }

    /// <summary>The header <c>If-None-Match</c> of a write.</summary>
    public string? IfNoneMatch { get; init; }
}
