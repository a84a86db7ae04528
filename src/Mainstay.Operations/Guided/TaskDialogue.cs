using Mainstay.Api;

namespace Mainstay.Operations.Guided;

/// <summary>Talks with the caller of an interactive task, such as the web interface.</summary>
/// <param name="exchange">Sends a question, and waits for its answer. It returns null if the caller has cancelled or is gone.</param>
public sealed class TaskDialogue(Func<TaskQuestion, string?> exchange) : ISetupDialogue
{
    private int _asked;

    /// <inheritdoc/>
    public bool CanAsk => true;

    /// <inheritdoc/>
    public string? Ask(Message question, bool isSecret = false) =>
        ReadLine(new TaskQuestion(isSecret ? QuestionKind.Secret : QuestionKind.Text, question));

    /// <inheritdoc/>
    public string? Choose(TaskQuestion question) => ReadLine(question);

    /// <inheritdoc/>
    public bool Agrees(Message question) => Send(new TaskQuestion(QuestionKind.YesNo, question)) == TaskAnswer.Yes;

    /// <inheritdoc/>
    public bool Approve(IReadOnlyList<Message> plan, Message verdict)
    {
        if (Send(new TaskQuestion(QuestionKind.Plan, verdict) { Plan = plan }) == TaskAnswer.Yes) return true;
        throw CommandFailure.Of("task-plan-declined", "nothing was changed, because the plan was not approved: begin again");
    }

    private string? ReadLine(TaskQuestion question)
    {
        var answer = Send(question)
            ?? throw CommandFailure.Of("task-question-cancelled", "a question was cancelled, or not answered in time: begin again");
        if (question.Kind != QuestionKind.Secret) answer = answer.Trim();
        return answer.Length > 0 ? answer : null;
    }

    private string? Send(TaskQuestion question) => exchange(question with { Number = ++_asked });
}
