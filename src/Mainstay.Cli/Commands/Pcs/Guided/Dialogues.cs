using Mainstay.Operations.Guided;

namespace Mainstay.Cli.Commands.Pcs.Guided;

/// <summary>Finds out with whom a command talks. A command that uses this works on a terminal and in the browser alike.</summary>
internal static class Dialogues
{
    /// <summary>The caller of an interactive task, or else the terminal.</summary>
    public static ISetupDialogue Of(PcsSession session) => OfTask(session) ?? new TerminalDialogue(session);

    /// <summary>The caller of an interactive task; null if there is none, or if an option leaves nothing to ask.</summary>
    public static ISetupDialogue? OfTask(PcsSession session) =>
        session.Options.Has("yes") || session.Options.Has("preview") ? null : session.Context.StandIn<ISetupDialogue>();
}
