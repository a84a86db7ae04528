using System.Text.Json.Serialization;
using Mainstay.Reports;

namespace Mainstay.Api;

/// <summary>
/// One command of the tools: its words as <c>GET /commands</c> lists them, the operands, and options without dashes (a flag is empty).
/// </summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record ChangeStep(
    string Command, IReadOnlyList<string>? Arguments = null, IReadOnlyDictionary<string, string>? Options = null)
{
    /// <summary>A step without options.</summary>
    public static ChangeStep Of(string command, params IEnumerable<string> arguments) => new(command, [.. arguments]);

    /// <summary>The same with an option.</summary>
    public ChangeStep With(string option, string value = "") => this with
    {
        Options = new Dictionary<string, string>(Options?.AsEnumerable() ?? [], StringComparer.Ordinal) { [option] = value },
    };
}

/// <summary>What is to be previewed or done. Edits of the configuration that follow each other are written as one change.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record ChangeRequest
{
    /// <summary>The version that it was made on, or <c>*</c> for any. A task that edits the configuration needs it.</summary>
    public string? Version { get; init; }

    /// <summary>Writes and deletions of objects, in their order. They come before the steps, and are sent only if set.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public IReadOnlyList<ObjectEdit>? Edits { get; init; }

    /// <summary>Commands, in their order.</summary>
    public IReadOnlyList<ChangeStep>? Steps { get; init; }

    /// <summary>Definitions as in a file of <c>mainstay apply</c>; they come after the steps.</summary>
    public string? Text { get; init; }

    /// <summary>
    /// Also removes what <see cref="Text"/> does not name. It is sent only if set, so that older nodes take the rest.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Prune { get; init; }

    /// <summary>The revision whose change is reverted, in place of steps and a text. It is sent only if set.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? Undo { get; init; }

    /// <summary>Goes on in spite of reports that can be overridden.</summary>
    public bool Force { get; init; }

    /// <summary>The change is taken back after so many seconds, or at the first failed operation, unless somebody keeps it.</summary>
    public int? TakeBackAfter { get; init; }

    /// <summary>
    /// A kept change ends only with its actions. Without this, the confirmation ends the task, as released clients
    /// expect. It is sent only if set, so that older nodes take the rest.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool WaitAfterKeep { get; init; }

    /// <summary>For a preview only: what else is assumed to happen.</summary>
    public IReadOnlyList<Assumption>? Assumptions { get; init; }
}

/// <summary>
/// <c>node-fails</c>, <c>node-stops</c> and <c>node-starts</c> name a node, <c>resource-fails</c> a resource, <c>ticket-granted</c> and
/// <c>ticket-revoked</c> a ticket, <c>time-is</c> a date; <c>quorum-lost</c> names nothing.
/// </summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record Assumption(string Kind, string Subject = "");

/// <summary>
/// What a change would do. It is not predicted where a step's effect cannot be planned. The change is also given as commands of either
/// grammar, and as a file for <c>mainstay apply</c> where one can say it.
/// </summary>
public sealed record ChangePreview(
    string? Version, bool IsPredicted, bool CanTakeBack, IReadOnlyList<PlannedMove> Moves, IReadOnlyList<ApiReport> Reports,
    string Output, string Difference, string Pcs, string Crm, string? File);

/// <summary>An action of the plan (<c>start</c>, <c>stop</c>, <c>move</c>, <c>promote</c>, <c>fence</c> ...) and its reasons.</summary>
public sealed record PlannedMove(string Action, string Subject, string? From, string? To, bool IsBlocked, IReadOnlyList<string> Why)
{
    /// <summary><see cref="Why"/> with codes and arguments.</summary>
    public IReadOnlyList<Message> WhyDetail { get; set; } = [];

    /// <summary>The outermost group or clone of the subject, or else the subject. It is null for a fencing.</summary>
    public string? Service { get; init; }

    /// <summary>The nodes that it is about, in their order.</summary>
    public IEnumerable<string> Places() => new[] { From, To }.OfType<string>().Distinct(StringComparer.Ordinal);
}

/// <summary>A change that was begun.</summary>
public sealed record TaskView
{
    /// <summary>Its name on the node that runs it.</summary>
    public string Id { get; set; } = "";

    /// <summary><c>running</c>, <c>on-trial</c>, <c>succeeded</c>, <c>failed</c> or <c>taken-back</c>.</summary>
    public string State { get; set; } = TaskStates.Running;

    /// <summary>Who has asked for it.</summary>
    public string Caller { get; set; } = "";

    /// <summary>When.</summary>
    public long Started { get; set; }

    /// <summary>Its commands, without secrets.</summary>
    public string Summary { get; set; } = "";

    /// <summary>When a change on trial is taken back.</summary>
    public long? Deadline { get; set; }

    /// <summary>The version of the configuration after an edit.</summary>
    public string? Version { get; set; }

    /// <summary>What the commands had to say.</summary>
    public IReadOnlyList<ApiReport> Reports { get; set; } = [];

    /// <summary>What they have printed.</summary>
    public string Output { get; set; } = "";
}

/// <summary>The values of <see cref="TaskView.State"/>.</summary>
public static class TaskStates
{
    /// <summary>Its commands run.</summary>
    public const string Running = "running";

    /// <summary>It is applied, and waits to be kept.</summary>
    public const string OnTrial = "on-trial";

    /// <summary>It is done.</summary>
    public const string Succeeded = "succeeded";

    /// <summary>The reports say why, and what was done until then.</summary>
    public const string Failed = "failed";

    /// <summary>The configuration is as before.</summary>
    public const string TakenBack = "taken-back";
}
