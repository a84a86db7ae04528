namespace Mainstay.Cli.Commands.Pcs;

/// <summary>The command line was not understood; the usage of the command is printed after the message.</summary>
/// <param name="reason">What is wrong, if there is something to say besides the usage.</param>
internal sealed class UsageFailure(Message? reason = null) : Exception(reason?.Text ?? "")
{
    /// <summary>What is wrong, if there is something to say besides the usage.</summary>
    public Message? Reason { get; } = reason;
}
