using System.ComponentModel;
using System.Text.Json.Serialization;
using Mainstay.Reports;

namespace Mainstay.Api;

/// <summary>
/// One command of the tools: its words as <c>GET /commands</c> lists them, the operands, and options without dashes (a flag is empty).
/// </summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record ChangeStep(
    [property: Description("The words of the command, as GET /commands lists them.")] string Command,
    [property: Description("The words after those of the command.")] IReadOnlyList<string>? Arguments = null,
    [property: Description("The options by their names without dashes. A flag has an empty value.")]
    IReadOnlyDictionary<string, string>? Options = null)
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
    [Description("The version that it was made on, or '*' for any. A task that edits the configuration needs it.")]
    public string? Version { get; init; }

    /// <summary>Writes and deletions of objects, in their order. They come before the steps, and are sent only if set.</summary>
    [Description(
        "Writes and deletions of objects, in their order. They come before the steps, and are sent only if set.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public IReadOnlyList<ObjectEdit>? Edits { get; init; }

    /// <summary>Commands, in their order.</summary>
    [Description("Commands, in their order.")]
    public IReadOnlyList<ChangeStep>? Steps { get; init; }

    /// <summary>Definitions as in a file of <c>mainstay apply</c>; they come after the steps.</summary>
    [Description("Definitions as in a file of 'mainstay apply'; they come after the steps.")]
    public string? Text { get; init; }

    /// <summary>
    /// Also removes what <see cref="Text"/> does not name. It is sent only if set, so that older nodes take the rest.
    /// </summary>
    [Description("Also removes what 'text' does not name. It is sent only if set, so that older nodes take the rest.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Prune { get; init; }

    /// <summary>The revision whose change is reverted, in place of steps and a text. It is sent only if set.</summary>
    [Description("The revision whose change is reverted, in place of steps and a text. It is sent only if set.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public string? Undo { get; init; }

    /// <summary>Goes on in spite of reports that can be overridden.</summary>
    [Description("Goes on in spite of reports that can be overridden.")]
    public bool Force { get; init; }

    /// <summary>The change is taken back after so many seconds, or at the first failed operation, unless somebody keeps it.</summary>
    [Description(
        "The change is taken back after so many seconds, or at the first failed operation, unless somebody keeps "
        + "it.")]
    public int? TakeBackAfter { get; init; }

    /// <summary>
    /// A kept change ends only with its actions. Without this, the confirmation ends the task, as released clients
    /// expect. It is sent only if set, so that older nodes take the rest.
    /// </summary>
    [Description(
        "A kept change ends only with its actions. Without this, the confirmation ends the task, as released "
        + "clients expect. It is sent only if set, so that older nodes take the rest.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool WaitAfterKeep { get; init; }

    /// <summary>The caller answers the questions of guided commands. It is sent only if set.</summary>
    [Description("For a task only: the caller answers the questions of guided commands, and approves their plans.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Interactive { get; init; }

    /// <summary>Asks for <see cref="ChangePreview.Safety"/>. It is sent only if set.</summary>
    [Description("For a preview only: compares the safety before and after the change, and marks needless moves.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool CompareSafety { get; init; }

    /// <summary>For a preview only: what else is assumed to happen.</summary>
    [Description("For a preview only: what else is assumed to happen.")]
    public IReadOnlyList<Assumption>? Assumptions { get; init; }
}

/// <summary>
/// <c>node-fails</c>, <c>node-stops</c> and <c>node-starts</c> name a node, <c>resource-fails</c> a resource, <c>ticket-granted</c> and
/// <c>ticket-revoked</c> a ticket, <c>time-is</c> a date; <c>quorum-lost</c> names nothing.
/// </summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record Assumption(
    [property: Description(
        "'node-fails', 'node-stops', 'node-starts', 'resource-fails', 'ticket-granted', 'ticket-revoked', "
        + "'time-is' or 'quorum-lost'.")]
    string Kind,
    [property: Description("The node, resource, ticket or date.")] string Subject = "");

/// <summary>
/// What a change would do. It is not predicted where a step's effect cannot be planned. The change is also given as commands of either
/// grammar, and as a file for <c>mainstay apply</c> where one can say it.
/// </summary>
public sealed record ChangePreview(
    [property: Description("The version of the configuration; null if the cluster is down.")] string? Version,
    [property: Description("False if the effect of a step cannot be planned.")] bool IsPredicted,
    [property: Description("Whether the change can use 'takeBackAfter'.")] bool CanTakeBack,
    [property: Description("What would start, stop or move.")] IReadOnlyList<PlannedMove> Moves,
    [property: Description("Warnings and information.")] IReadOnlyList<ApiReport> Reports,
    [property: Description("What the commands have printed.")] string Output,
    [property: Description("The lines of the configuration that would change.")] string Difference,
    [property: Description("The change as commands of pcs.")] string Pcs,
    [property: Description("The change as commands of crm.")] string Crm,
    [property: Description("The change as a file for 'mainstay apply', if there is one.")] string? File)
{
    /// <summary>The nodes that the change declares to be off. The cluster does not fence them.</summary>
    [Description("The nodes that the change declares to be off. The cluster does not fence them.")]
    public IReadOnlyList<string> ConfirmedOff { get; set; } = [];

    /// <summary>What the change costs in safety; null unless the request has asked for it.</summary>
    [Description("What the change costs in safety. It is null without compareSafety, and while the cluster is down.")]
    public SafetyComparison? Safety { get; init; }
}

/// <summary>How a change makes the cluster less safe.</summary>
public sealed record SafetyComparison(
    [property: Description("The weaknesses that the change adds. An error endangers data or all services.")]
    IReadOnlyList<ApiReport> Risks,
    [property: Description("The objects that the change deletes, and the sets and tags that lose a member.")]
    IReadOnlyList<Message> Deletions,
    [property: Description("False if a part of the comparison was left out, for example in a very large cluster.")]
    bool IsComplete);

/// <summary>An action of the plan (<c>start</c>, <c>stop</c>, <c>move</c>, <c>promote</c>, <c>fence</c> ...) and its reasons.</summary>
public sealed record PlannedMove(
    [property: Description("The action, such as 'start', 'stop', 'move', 'promote' or 'fence'.")] string Action,
    [property: Description("The resource, or the node of a fencing.")] string Subject,
    [property: Description("The node on which the resource runs before.")] string? From,
    [property: Description("The node on which the resource runs afterwards.")] string? To,
    [property: Description("Whether the cluster cannot begin the action.")] bool IsBlocked,
    [property: Description("The reasons in English.")] IReadOnlyList<string> Why)
{
    /// <summary><see cref="Why"/> with codes and arguments.</summary>
    [Description("'why' with codes and arguments.")]
    public IReadOnlyList<Message> WhyDetail { get; set; } = [];

    /// <summary>The outermost group or clone of the subject, or else the subject. It is null for a fencing.</summary>
    [Description("The outermost group or clone of the subject, or else the subject. It is null for a fencing.")]
    public string? Service { get; init; }

    /// <summary>Whether a default stickiness would prevent this move.</summary>
    [Description("Whether a default stickiness of 1 would prevent this move. It is false without compareSafety.")]
    public bool IsNeedless { get; init; }

    /// <summary>The nodes that it is about, in their order.</summary>
    public IEnumerable<string> Places() => new[] { From, To }.OfType<string>().Distinct(StringComparer.Ordinal);
}

/// <summary>A change that was begun.</summary>
public sealed record TaskView
{
    /// <summary>Its name on the node that runs it.</summary>
    [Description("The name of the task on the node that runs it.")]
    public string Id { get; set; } = "";

    /// <summary>One of <see cref="TaskStates"/>.</summary>
    [Description("'running', 'on-trial', 'succeeded', 'failed' or 'taken-back'. An interactive task can also be 'asking'.")]
    public string State { get; set; } = TaskStates.Running;

    /// <summary>What the task waits for in the state <c>asking</c>.</summary>
    [Description("What the task waits for in the state 'asking'.")]
    public TaskQuestion? Question { get; set; }

    /// <summary>Whether the state is <c>failed</c> only because a query has answered no.</summary>
    [Description("Whether the state is 'failed' only because a query has answered no.")]
    public bool IsNegativeAnswer { get; set; }

    /// <summary>Who has asked for it.</summary>
    [Description("Who has asked for it.")]
    public string Caller { get; set; } = "";

    /// <summary>When.</summary>
    [Description("When the task began, in milliseconds since 1970.")]
    public long Started { get; set; }

    /// <summary>Its commands, without secrets.</summary>
    [Description("Its commands, without secrets.")]
    public string Summary { get; set; } = "";

    /// <summary>When a change on trial is taken back.</summary>
    [Description("When an unconfirmed change is rolled back, in milliseconds since 1970.")]
    public long? Deadline { get; set; }

    /// <summary>The version of the configuration after an edit.</summary>
    [Description("The version of the configuration after an edit.")]
    public string? Version { get; set; }

    /// <summary>What the commands had to say.</summary>
    [Description("The errors, warnings and information of the commands.")]
    public IReadOnlyList<ApiReport> Reports { get; set; } = [];

    /// <summary>What they have printed.</summary>
    [Description("What the commands have printed.")]
    public string Output { get; set; } = "";
}

/// <summary>The values of <see cref="TaskView.State"/>.</summary>
public static class TaskStates
{
    /// <summary>Its commands run.</summary>
    public const string Running = "running";

    /// <summary>A command waits for the answer to a question.</summary>
    public const string Asking = "asking";

    /// <summary>It is applied, and waits to be kept.</summary>
    public const string OnTrial = "on-trial";

    /// <summary>It is done.</summary>
    public const string Succeeded = "succeeded";

    /// <summary>The reports say why, and what was done until then.</summary>
    public const string Failed = "failed";

    /// <summary>The configuration is as before.</summary>
    public const string TakenBack = "taken-back";

    /// <summary>Whether a task in a state has not ended.</summary>
    public static bool IsOpen(string state) => state is Running or Asking or OnTrial;
}
