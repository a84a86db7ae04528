using Mainstay.Api;
using Mainstay.Cli.Text.Hosts;
using Mainstay.Operations.Guided;

namespace Mainstay.Cli.Commands.Pcs.Guided;

/// <summary>Talks with the person at the terminal. With <c>--yes</c>, or without a terminal, it asks nothing.</summary>
internal sealed class TerminalDialogue(PcsSession session) : ISetupDialogue
{
    private readonly ToolContext _context = session.Context;

    public bool CanAsk => _context.IsTyped && !session.Options.Has("yes");

    public string? Ask(Message question, bool isSecret = false)
    {
        if (!CanAsk) return null;
        _context.Out.Flush();
        _context.Error.Write($"{question}: ");

        // A read does not end at Ctrl-C once the command handles that signal.
        var reading = Task.Run(() => isSecret ? LoginPrompt.ReadWithoutEcho(_context) : InputFile.ReadLine(_context)?.Trim());
        var answer = reading.WaitAsync(_context.Cancellation).GetAwaiter().GetResult();
        return string.IsNullOrEmpty(answer) ? null : answer;
    }

    public string? Choose(TaskQuestion question)
    {
        if (question.Heading is { } heading) session.Emit(new Report(ReportSeverity.Info, heading));
        foreach (var choice in question.Choices)
        {
            var method = choice.Value.PadRight(question.Choices.Max(other => other.Value.Length));
            session.Emit(choice.IsUsable
                ? Report.Info("fencing-choice-usable", $"  {method:method}  yes  {choice.Reason:reason}")
                : Report.Info("fencing-choice-unusable", $"  {method:method}  no   {choice.Reason:reason}"));
        }

        if (question.Hint is { } hint) session.Emit(new Report(ReportSeverity.Info, hint));
        return Ask(question.Proposal is { } proposal
            ? Message.Of("guided-ask-or", $"{question.Text:question} [{proposal:proposal}]")
            : question.Text);
    }

    public bool Agrees(Message question) =>
        Ask(Message.Of("guided-yes-or-no", $"{question:question} [y/N]"))?.ToLowerInvariant() is "y" or "yes";

    public bool Approve(IReadOnlyList<Message> plan, Message verdict)
    {
        session.Emit(Report.Info("guided-plan", "Plan:"));
        foreach (var line in plan) session.Emit(Report.Info("guided-plan-line", $"  {line:line}"));
        if (session.Options.Has("preview"))
        {
            session.Emit(Report.Info("guided-verdict", $"Verdict: {verdict:verdict}"));
            session.Emit(Report.Info("guided-preview", "This was a preview. Nothing was changed."));
            return false;
        }

        if (session.Options.Has("yes") || Agrees(Message.Of("guided-ask-go-on", "Go on?"))) return true;
        throw CommandFailure.Of("guided-not-approved", "nothing was changed: answer y, or give --yes, to carry the plan out");
    }
}
