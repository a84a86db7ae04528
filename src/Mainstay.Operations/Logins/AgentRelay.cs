using Mainstay.Hosts.Calls;
using Mainstay.Hosts.Trust;
using Mainstay.Operations.Hosts;

namespace Mainstay.Operations.Logins;

/// <summary>
/// Has a node agent run a command. After <c>client local-auth</c>, the agent of this host runs commands that need root
/// for another user, as far as that user's permissions go.
/// </summary>
public static class AgentRelay
{
    /// <summary>The name under which a user's login at the agent of this host is stored.</summary>
    public const string LocalAgent = "localhost";

    /// <summary>Whether the caller is unable to change the files and services of this host directly.</summary>
    public static bool IsNeeded(OperationContext context)
    {
        if (context.StandIn<CallingUser>() is { } user) return !user.CanChangeHost;
        return !Environment.IsPrivilegedProcess && HostPaths.Of(context.Environment).AreUsual;
    }

    /// <summary>
    /// Returns the caller's login at the agent of this host; null if there is none or none is needed.
    /// </summary>
    public static KnownHost? FindLogin(OperationContext context) =>
        IsNeeded(context) ? LoginsOfCaller(context)?.Find(LocalAgent) : null;

    /// <summary>Logs the caller in at the agent of this host, and stores the token in the home directory.</summary>
    public static void LogIn(
        OperationContext context, HostSession session, int port, Func<HostCredentials> askCredentials)
    {
        if (Environment.IsPrivilegedProcess)
        {
            throw CommandFailure.Of(
                "local-login-as-root", "root does not need to log in on this host: the command is for other users");
        }

        var logins = LoginsOfCaller(context)
            ?? throw CommandFailure.Of("home-variable-missing", "HOME is not set: there is no directory in which to store the token");
        var agent = new KnownHost(LocalAgent, LocalAgent, port);
        logins.Change([new HostLogins(session).Exchange(agent, askCredentials().ToCall())]);
    }

    /// <summary>Has an agent run a command, and returns the command's output and exit code.</summary>
    public static HostProgram Run(HostSession session, KnownHost agent, RelayedCommand command)
    {
        using var client = new AgentClient(agent);
        var call = HostCall.Of(
            RelayedCommands.Route,
            ("command", command.Words.ToJson().ToJsonString()),
            ("options", command.Options.ToJson().ToJsonString()));
        var answer = JsonReading.Parse(client.Call(call, session.Peers.LimitOf(call)), "response");
        if (answer.TextAt("status") != "ok")
        {
            throw CommandFailure.Of(
                "relay-options-refused", "the node agent does not run the command with these options: run it as root");
        }

        var result = answer.At("data");
        return new HostProgram((int)result.NumberAt("code"), result.TextAt("stdout") ?? "", result.TextAt("stderr") ?? "");
    }

    /// <summary>
    /// Introduces a new node to a member of a cluster, and has that member run the command to add it.
    /// </summary>
    public static HostProgram AddNodeAt(HostSession session, string member, string node, RelayedCommand addition)
    {
        session.Peers.Introduce([node], [member]);
        return Run(session, session.Peers.Entry(member), addition);
    }

    private static KnownHosts? LoginsOfCaller(OperationContext context) =>
        context.Environment("HOME") is { } home ? new KnownHosts(Path.Combine(home, ".pcs")) : null;
}
