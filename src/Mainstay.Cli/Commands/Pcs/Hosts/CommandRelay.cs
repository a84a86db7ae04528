using Mainstay.Hosts;
using Mainstay.Hosts.Calls;
using Mainstay.Hosts.Trust;

namespace Mainstay.Cli.Commands.Pcs.Hosts;

/// <summary><c>client local-auth</c>: afterwards the node agent runs for this user what needs root, as far as the permissions go.</summary>
internal static class CommandRelay
{
    private const string Host = "localhost";

    /// <summary>The exit code of a command that the agent has run; null for one to be run here.</summary>
    public static int? TryRun(PcsSession session)
    {
        if (Environment.IsPrivilegedProcess || RelayedCommands.Needs(session.Options.Words) is null || !session.Paths.AreUsual) return null;
        return Own(session)?.Find(Host) is { } agent ? Run(session, agent, session.Options.Words) : null;
    }

    /// <summary>Has an agent run a command, with the options of this one.</summary>
    public static int Run(PcsSession session, KnownHost agent, List<string> words)
    {
        using var client = new AgentClient(agent);
        var call = HostCall.Of(
            RelayedCommands.Route, ("command", words.ToJson().ToJsonString()), ("options", session.Options.Typed.ToJson().ToJsonString()));
        var answer = JsonReading.Parse(client.Call(call, session.Peers.LimitOf(call)), "response");
        if (answer.TextAt("status") != "ok")
        {
            throw CommandFailure.Of(
                "relay-options-refused", "the node agent does not run the command with these options: run it as root");
        }

        session.Out.Write(answer.TextAt("data", "stdout"));
        session.Context.Error.Write(answer.TextAt("data", "stderr"));
        return (int)answer.NumberAt("data", "code");
    }

    private static KnownHosts? Own(PcsSession session) =>
        session.Context.Environment("HOME") is { } home ? new(Path.Combine(home, ".pcs")) : null;

    /// <summary><c>client local-auth</c>.</summary>
    public static int LogIn(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count > 1 || !args.All(ValueRule.Port.Accepts)) throw new UsageFailure();
        if (Environment.IsPrivilegedProcess)
        {
            throw CommandFailure.Of(
                "local-login-as-root", "root needs no login at this host: the command is for other users");
        }

        var known = Own(session) ?? throw CommandFailure.Of(
            "home-variable-missing", "HOME is not set: the token would have no place");
        var agent = new KnownHost(Host, Host, args is [var port] ? int.Parse(port) : KnownHost.UsualPort);
        known.Change([HostCommands.Exchange(session, agent, HostCommands.Credentials(session))]);
        return session.Print([$"{Host}: Authorized"]);
    }
}
