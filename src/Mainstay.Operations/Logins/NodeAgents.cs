using Mainstay.Hosts.Trust;
using Mainstay.Operations.Hosts;

namespace Mainstay.Operations.Logins;

/// <summary>Checks node agents, and changes the certificate and the tokens of this host's agent.</summary>
public sealed class NodeAgents(HostSession session)
{
    /// <summary>Asks node agents whether they accept this host's token. An empty list means all members.</summary>
    public List<PeerAnswer<string>> Check(IReadOnlyList<string> hosts)
    {
        var peers = session.Peers;
        return Peers.Each(peers.OrMembers(hosts), host => peers.CallAgent(host, HostCall.Of("check_auth")));
    }

    /// <summary>Installs a certificate and its key from files.</summary>
    public void ReplaceCertificate(string certificateFile, string keyFile)
    {
        var own = new HostCertificate(session.Paths);
        if (File.Exists(own.CertificateFile))
        {
            session.Overridable(Report.Error("host-certificate-exists", "certificate and key already exist"));
        }

        own.Replace(Read(certificateFile), Read(keyFile), session.Context.Now);
        session.Emit(Report.Info(
            "host-certificate-installed",
            $"The certificate is {own.Fingerprint():fingerprint} from now on. The other nodes will accept it automatically"));
    }

    /// <summary>Gives all members this host's certificate and key.</summary>
    public void ShareCertificate()
    {
        var own = new HostCertificate(session.Paths);
        var members = session.Peers.Reach(session.Peers.Members);
        var call = HostCall.Of("set_certs", ("ssl_cert", Read(own.CertificateFile)), ("ssl_key", Read(own.KeyFile)));
        session.Peers.Tell(members, call);
    }

    /// <summary>Revokes tokens that this host has issued. An empty list means all of them.</summary>
    public void RevokeTokens(IReadOnlyList<string> tokens)
    {
        var issued = session.Peers.Tokens;
        if (tokens.Any(token => issued.UserOf(token) is null))
        {
            throw CommandFailure.Of("token-not-issued-here", "one of the tokens does not belong to this host: no token was removed");
        }

        issued.Revoke(tokens);
    }

    /// <summary>Accepts the token of a file with all rights.</summary>
    public void AcceptToken(string file) =>
        session.Peers.Tokens.Issue(HostPermissions.Superuser, HostLogins.ReadToken(file));

    private static string Read(string file) => HostFile.ReadText(file)
        ?? throw CommandFailure.Of("input-file-not-found", $"'{file:id}' does not exist", ReportCategory.NotFound);
}
