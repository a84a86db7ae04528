namespace Mainstay.Cli.Commands.Pcs;

/// <summary>Questions to the user.</summary>
internal static class Confirmation
{
    /// <summary>Goes on with <c>--yes</c> (or <c>--force</c>), or where the person at the terminal says y.</summary>
    /// <exception cref="CommandFailure">The answer is no, or there is no terminal to ask at.</exception>
    public static void Require(PcsSession session, Message warning)
    {
        if (session.EndsAtQuestion) throw new QuestionReachedException(warning);
        if (session.Options.Has("yes") || session.Options.Force)
        {
            if (!session.Options.Has("yes"))
            {
                session.Deprecated(Message.Of(
                    "force-as-confirmation-deprecated",
                    "Using --force to confirm this action is deprecated and might be removed in a future "
                    + "release, use --yes instead"));
            }

            session.Emit(new Report(ReportSeverity.Warning, warning));
            return;
        }

        if (!session.Context.Terminal.IsInteractive)
        {
            throw new CommandFailure(new Report(ReportSeverity.Error, warning) { OverrideHint = ", use --yes to override" });
        }

        session.Context.Error.Write($"WARNING: {warning}\nType 'yes' or 'y' to proceed, anything else to cancel: ");
        if (InputFile.ReadLine(session.Context)?.Trim().ToLowerInvariant() is not ("y" or "yes"))
        {
            throw CommandFailure.Of("confirmation-refused", "Canceled");
        }
    }
}
