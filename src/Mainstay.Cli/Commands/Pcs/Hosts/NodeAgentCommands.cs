using Mainstay.Hosts;
using Mainstay.Operations.Logins;

namespace Mainstay.Cli.Commands.Pcs.Hosts;

/// <summary><c>pcsd ...</c> (spec/cli-pcs.md section 15).</summary>
internal static class NodeAgentCommands
{
    /// <summary><c>pcsd status [NODE...]</c>. The exit code is 2 unless all agents are online.</summary>
    public static int Status(PcsSession session, IReadOnlyList<string> names)
    {
        var answers = new NodeAgents(session.Hosts).Check(names);
        session.Print(answers.Select(answer => $"  {answer.Name}: {State(answer.Failure)}"));
        foreach (var answer in answers.Where(answer => answer.Failure?.Layer == HostLayer.Tls))
        {
            session.Emit(answer.Error!.AsWarning());
        }

        return answers.TrueForAll(answer => answer.Failure is null) ? 0 : 2;
    }

    /// <summary>Adds the state of the agents to the cluster's status, if the hosts know each other.</summary>
    public static void AppendStatus(PcsSession session)
    {
        if (!session.IsLive || session.Peers.Known.All().Count == 0 || session.Paths.ReadConf() is null) return;
        session.Print(["", session.Heading("PCSD Status:", "Node Agents:")]);
        Status(session, []);
    }

    /// <summary><c>pcsd certkey</c>.</summary>
    public static int ReplaceCertificate(PcsSession session, IReadOnlyList<string> args)
    {
        session.Hosts.RefuseDuringRoutine();
        if (args is not [var certificate, var key]) throw new UsageFailure();
        new NodeAgents(session.Hosts).ReplaceCertificate(certificate, key);
        return 0;
    }

    /// <summary><c>pcsd sync-certificates</c>.</summary>
    public static int ShareCertificate(PcsSession session, IReadOnlyList<string> args)
    {
        session.Hosts.RefuseDuringRoutine();
        new NodeAgents(session.Hosts).ShareCertificate();
        return 0;
    }

    /// <summary><c>pcsd deauth</c>.</summary>
    public static int Revoke(PcsSession session, IReadOnlyList<string> tokens)
    {
        session.Hosts.RefuseDuringRoutine();
        new NodeAgents(session.Hosts).RevokeTokens(tokens);
        return 0;
    }

    /// <summary><c>pcsd accept-token|accept_token</c>.</summary>
    public static int Accept(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var file]) throw new UsageFailure();
        new NodeAgents(session.Hosts).AcceptToken(file);
        return 0;
    }

    private static string State(HostException? failure) => failure switch
    {
        null => "Online",
        { IsOffline: true } => "Offline",
        _ => "Unable to authenticate",
    };
}
