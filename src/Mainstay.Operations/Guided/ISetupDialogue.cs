using Mainstay.Api;

namespace Mainstay.Operations.Guided;

/// <summary>The administrator with whom a guided command talks.</summary>
public interface ISetupDialogue
{
    /// <summary>Whether anybody answers questions.</summary>
    bool CanAsk { get; }

    /// <summary>Asks for a value. Returns null for an empty answer, and if nobody can be asked.</summary>
    string? Ask(Message question, bool isSecret = false);

    /// <summary>Shows what the command has found, and asks for one of those or another name. Returns null like <see cref="Ask"/>.</summary>
    string? Choose(TaskQuestion question);

    /// <summary>Whether the answer to a question is yes. It is no if nobody can be asked.</summary>
    bool Agrees(Message question);

    /// <summary>Shows a plan, and returns whether to carry it out. A preview also shows the verdict, and returns false.</summary>
    /// <exception cref="CommandFailure">The administrator has not agreed.</exception>
    bool Approve(IReadOnlyList<Message> plan, Message verdict);
}
