using System.Globalization;
using Mainstay.Cli.Text.Hosts;
using Mainstay.Hosts.Calls;
using Mainstay.Hosts.Trust;
using Mainstay.Operations.Logins;

namespace Mainstay.Cli.Commands.Pcs.Hosts;

/// <summary>Passes commands that need root to the node agent, for a user who has logged in there.</summary>
internal static class CommandRelay
{
    /// <summary>Returns the exit code of a command that the agent has run, or null if it is to run here.</summary>
    public static int? TryRun(PcsSession session)
    {
        var options = session.Options;
        if (RelayedCommands.Needs(options.Words) is null) return null;
        if (AgentRelay.FindLogin(session.Context) is not { } agent) return null;

        var result = AgentRelay.Run(session.Hosts, agent, new RelayedCommand(options.Words, [.. options.Typed]));
        return HostShellText.PrintRelayed(session.Context, result);
    }

    /// <summary><c>client local-auth [PORT]</c>.</summary>
    public static int LogIn(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count > 1 || !args.All(ValueRule.Port.Accepts)) throw new UsageFailure();
        var port = args is [var text] ? int.Parse(text, CultureInfo.InvariantCulture) : KnownHost.UsualPort;
        AgentRelay.LogIn(session.Context, session.Hosts, port, () => HostCommands.AskCredentials(session));
        return session.Print([$"{AgentRelay.LocalAgent}: Authorized"]);
    }
}
