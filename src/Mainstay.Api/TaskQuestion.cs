using System.ComponentModel;
using System.Text.Json.Serialization;
using Mainstay.Reports;

namespace Mainstay.Api;

/// <summary>What kind of answer a question takes.</summary>
[JsonConverter(typeof(KebabCaseEnumConverter<QuestionKind>))]
public enum QuestionKind
{
    /// <summary>One line of text.</summary>
    Text,

    /// <summary>One line that must not be shown.</summary>
    Secret,

    /// <summary>One of the choices, or another name.</summary>
    Choice,

    /// <summary>Yes or no.</summary>
    YesNo,

    /// <summary>Whether to carry a plan out: yes or no.</summary>
    Plan,
}

/// <summary>A question of a guided command, for which its task waits.</summary>
public sealed record TaskQuestion(
    [property: Description("What kind of answer it takes. 'yes-no' and 'plan' take 'yes' or 'no'.")] QuestionKind Kind,
    [property: Description("The question. For a plan, it is the verdict on that plan.")] Message Text)
{
    /// <summary>Its number within the task.</summary>
    [Description("Its number within the task. The answer has to repeat it.")]
    public int Number { get; init; }

    /// <summary>What the command would do.</summary>
    [Description("For a plan: what the command would do. It has changed nothing yet.")]
    public IReadOnlyList<Message> Plan { get; set; } = [];

    /// <summary>Stands above the choices.</summary>
    [Description("For a choice: the line above the choices.")]
    public Message? Heading { get; init; }

    /// <summary>Says which other names are possible.</summary>
    [Description("For a choice: says which other names are possible.")]
    public Message? Hint { get; init; }

    /// <summary>What the command has found.</summary>
    [Description("For a choice: what the command has found, with the better ones first.")]
    public IReadOnlyList<QuestionChoice> Choices { get; set; } = [];

    /// <summary>Further names that the command knows.</summary>
    [Description("For a choice: further names that the command knows.")]
    public IReadOnlyList<string> Others { get; set; } = [];

    /// <summary>What an empty answer means.</summary>
    [Description("For a choice: what an empty answer means.")]
    public string? Proposal { get; init; }

    /// <summary>Whether it takes only yes or no.</summary>
    public bool IsDecision() => Kind is QuestionKind.YesNo or QuestionKind.Plan;
}

/// <summary>One answer that a question offers.</summary>
public sealed record QuestionChoice(
    [property: Description("The value for the answer.")] string Value,
    [property: Description("Whether it suits this cluster.")] bool IsUsable,
    [property: Description("Why it suits this cluster, or why not.")] Message Reason);

/// <summary>The answer to the open question of a task.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record TaskAnswer(
    [property: Description("The number of the question.")] int Question,
    [property: Description("One line, which may be empty. Null cancels the command, or means 'no'.")] string? Value)
{
    /// <summary>The value that agrees.</summary>
    public const string Yes = "yes";

    /// <summary>The value that declines.</summary>
    public const string No = "no";
}
