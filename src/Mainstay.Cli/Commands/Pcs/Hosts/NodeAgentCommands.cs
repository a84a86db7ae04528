using Mainstay.Hosts;
using Mainstay.Hosts.Trust;

namespace Mainstay.Cli.Commands.Pcs.Hosts;

/// <summary><c>pcsd ...</c> (spec/cli-pcs.md section 15).</summary>
internal static class NodeAgentCommands
{
    /// <summary><c>pcsd status [NODE...]</c>: exit code 2 unless all are online.</summary>
    public static int Status(PcsSession session, IReadOnlyList<string> names)
    {
        var peers = session.Peers;
        var answers = Peers.Each(names.Count > 0 ? names : peers.Members, name => peers.CallAgent(name, HostCall.Of("check_auth")));
        session.Print(answers.Select(answer => $"  {answer.Name}: "
            + answer.Failure switch { null => "Online", { IsOffline: true } => "Offline", _ => "Unable to authenticate" }));
        foreach (var answer in answers.Where(answer => answer.Failure?.Layer == HostLayer.Tls))
        {
            session.Emit(answer.Error!.AsWarning());
        }

        return answers.TrueForAll(answer => answer.Failure is null) ? 0 : 2;
    }

    /// <summary>The same as a part of the cluster's status, where the hosts know each other.</summary>
    public static void AppendStatus(PcsSession session)
    {
        if (!session.IsLive || session.Peers.Known.All().Count == 0 || session.Paths.ReadConf() is null) return;
        session.Out.Write("\nPCSD Status:\n");
        Status(session, []);
    }

    /// <summary><c>pcsd certkey</c>.</summary>
    public static int ReplaceCertificate(PcsSession session, IReadOnlyList<string> args)
    {
        if (args is not [var certificate, var key]) throw new UsageFailure();
        var own = new HostCertificate(session.Paths);
        if (File.Exists(own.CertificateFile))
        {
            session.Overridable(Report.Error("host-certificate-exists", "certificate and key already exist"));
        }

        own.Replace(Read(certificate), Read(key), session.Context.Now);
        session.Emit(Report.Info(
            "host-certificate-installed",
            $"The certificate is {own.Fingerprint():fingerprint} from now on. The other nodes follow by themselves"));
        return 0;
    }

    /// <summary><c>pcsd sync-certificates</c>.</summary>
    public static int ShareCertificate(PcsSession session, IReadOnlyList<string> args)
    {
        var (own, peers) = (new HostCertificate(session.Paths), session.Peers);
        var members = peers.Reach(peers.Members);
        peers.Tell(members, HostCall.Of("set_certs", ("ssl_cert", Read(own.CertificateFile)), ("ssl_key", Read(own.KeyFile))));
        return 0;
    }

    /// <summary><c>pcsd deauth</c>.</summary>
    public static int Revoke(PcsSession session, IReadOnlyList<string> tokens)
    {
        if (tokens.Any(token => session.Peers.Tokens.UserOf(token) is null))
        {
            throw CommandFailure.Of("token-not-issued-here", "a token is not one of this host's: none was removed");
        }

        session.Peers.Tokens.Revoke(tokens);
        return 0;
    }

    /// <summary><c>pcsd accept-token|accept_token</c>.</summary>
    public static int Accept(PcsSession session, IReadOnlyList<string> args)
    {
        session.Peers.Tokens.Issue(HostPermissions.Superuser, args is [var file] ? HostCommands.TokenOf(file) : throw new UsageFailure());
        return 0;
    }

    private static string Read(string file) => HostFile.ReadText(file) ?? throw CommandFailure.Of(
        "input-file-not-found", $"'{file:id}' does not exist", ReportCategory.NotFound);
}
