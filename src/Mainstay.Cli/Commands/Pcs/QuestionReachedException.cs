namespace Mainstay.Cli.Commands.Pcs;

/// <summary>Ends a previewed command where it would ask for confirmation.</summary>
internal sealed class QuestionReachedException(Message warning) : Exception(warning.Text)
{
    /// <summary>What the command would do next.</summary>
    public Message Warning { get; } = warning;
}
