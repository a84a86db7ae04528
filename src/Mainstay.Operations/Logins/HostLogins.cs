using System.Globalization;
using Mainstay.Hosts.Calls;
using Mainstay.Hosts.Trust;
using Mainstay.Operations.Hosts;

namespace Mainstay.Operations.Logins;

/// <summary>Changes which hosts this one may talk to: by passwords, tokens or invitations (docs/operations/hosts.md).</summary>
public sealed class HostLogins(HostSession session)
{
    private const int TokenSizeMax = 256;

    /// <summary>Called for each host as soon as its token is stored, even if the login at another host fails.</summary>
    public Action<KnownHost>? OnAuthorized { get; init; }

    /// <summary>Whether a login accepts another certificate than the one that is known for the host.</summary>
    public bool AcceptsNewCertificates { get; init; }

    /// <summary>
    /// Describes a host that is reached at <c>ADDRESS</c>, <c>ADDRESS:PORT</c> or <c>[IPV6]:PORT</c>.
    /// </summary>
    /// <exception cref="CommandFailure">The port is not valid.</exception>
    public static KnownHost HostAt(string name, string endpoint)
    {
        var address = endpoint;
        var port = KnownHost.UsualPort;
        if (endpoint.Contains("]:", StringComparison.Ordinal) || endpoint.Count(letter => letter == ':') == 1)
        {
            var colon = endpoint.LastIndexOf(':');
            var portText = endpoint[(colon + 1)..];
            if (ValueRule.Port.Problem("port", portText) is { } problem) throw new CommandFailure(problem);
            address = endpoint[..colon];
            port = int.Parse(portText, CultureInfo.InvariantCulture);
        }

        return new KnownHost(name, address.Length > 0 ? address.Trim('[', ']') : name, port);
    }

    /// <summary>Reads a token from a file. The other host takes the same file with <c>pcsd accept-token</c>.</summary>
    public static string ReadToken(string file)
    {
        if (HostFile.ReadSmall(file, TokenSizeMax) is { Length: > 0 } content) return Convert.ToBase64String(content);
        throw CommandFailure.Of("token-file-size", $"'{file:file}' has to be a file of 1 to 256 bytes");
    }

    /// <summary>Logs in at hosts. The credentials are asked for only if a login is needed.</summary>
    public void LogIn(IReadOnlyList<KnownHost> hosts, Func<HostCredentials> askCredentials)
    {
        if (hosts.All(host => session.Peers.IsLocal(host.Name)) && !session.Peers.Local.Agent.IsRunning)
        {
            session.Emit(Report.Info("host-needs-no-login", "This host needs no authorisation."));
            return;
        }

        LogInAtEach(hosts, askCredentials());
    }

    /// <summary>Stores the token of a file for hosts, and contacts none of them.</summary>
    public void UseToken(IEnumerable<KnownHost> hosts, string file)
    {
        var known = session.Peers.Known;
        var token = ReadToken(file);
        known.Change([.. hosts.Select(host => host with { Token = token })]);
    }

    /// <summary>Returns the members of the cluster whose node agents accept this host's token.</summary>
    public List<string> FindAuthorizedMembers() =>
    [
        .. new NodeAgents(session).Check([]).Where(answer => answer.Failure is null).Select(answer => answer.Name),
    ];

    /// <summary>Logs in at the members that are not authorized yet, and introduces all members to each other.</summary>
    public void LogInAtOtherMembers(IReadOnlyList<string> authorized, Func<HostCredentials> askCredentials)
    {
        var peers = session.Peers;
        var hosts = new List<KnownHost>();
        foreach (var node in session.Paths.ReadConf()!.Nodes)
        {
            var name = node.NodeName;
            if (authorized.Contains(name, StringComparer.Ordinal)) continue;
            var host = peers.Known.Find(name) ?? new KnownHost(name, node["ring0_addr"] ?? name);
            hosts.Add(host with { Fingerprint = null });
        }

        if (hosts.Count > 0) LogInAtEach(hosts, askCredentials());
        peers.Introduce(peers.Members, peers.Members);
    }

    /// <summary>Drops the tokens for hosts, here and on the other members. An empty list means all hosts.</summary>
    public void Forget(IReadOnlyList<string> names)
    {
        session.RefuseDuringRoutine();
        var known = session.Peers.Known.All().Select(host => host.Name).ToList();
        foreach (var name in names.Except(known, StringComparer.Ordinal))
        {
            session.Emit(Report.Warning("host-unknown-here", $"Host '{name:host}' is not known here"));
        }

        var forgotten = known.FindAll(name => names.Count == 0 || names.Contains(name, StringComparer.Ordinal));
        if (forgotten.Count == 0) return;
        PassOnToMembers(PeerFiles.KnownHostsChange([], forgotten));
        session.Peers.Known.Change([], forgotten);
    }

    /// <summary>Starts the node agent of this host, and makes an invitation.</summary>
    /// <param name="lifetime">How long the invitation can be used.</param>
    /// <param name="address">The address at which others reach this host, or null for the known one.</param>
    public HostInvitation Invite(TimeSpan lifetime, string? address)
    {
        var peers = session.Peers;
        var own = peers.StartAgent(session.Paths.Name);
        if (address is not null)
        {
            own = own with { Address = address };
            peers.Known.Change([own]);
        }

        return new HostInvitation(own, peers.Tokens.Invite(lifetime), session.Context.Now + lifetime);
    }

    /// <summary>Accepts the invitation of a host. Afterwards each of the two may administer the other.</summary>
    public void Join(KnownHost host, string secret) =>
        Accept(host, secret, session.Peers.StartAgent(session.Paths.Name));

    /// <summary>Accepts the invitation of a host, and gives that host no token in return.</summary>
    public void JoinOneWay(KnownHost host, string secret) =>
        Accept(host, secret, new KnownHost(session.Paths.Name, session.Paths.Name));

    /// <summary>Exchanges a password or an invitation for a token.</summary>
    internal KnownHost Exchange(KnownHost host, HostCall login)
    {
        using var client = new AgentClient(host with { Token = null });
        var token = client.Call(login, session.Peers.LimitOf(login)).Trim();
        if (token.Length > 0) return host with { Token = token, Fingerprint = client.Fingerprint };
        if (login.Name == "auth")
        {
            throw new HostException(Message.Of(
                "host-login-refused",
                "Username and/or password is incorrect, or the user is not in the group haclient there. If the "
                + "account is locked or has expired, the audit log of that host says so"));
        }

        throw new HostException(Message.Of(
            "invitation-ended", "the invitation has already been used or has expired: run 'mainstay host invite' there again"));
    }

    private void Accept(KnownHost host, string secret, KnownHost own)
    {
        var call = OwnCalls.Join.With(new JoinRequest(secret, own)).Call;
        Remember(Peers.All([host.Name], _ => Exchange(host, call)));
    }

    private void LogInAtEach(IReadOnlyList<KnownHost> hosts, HostCredentials credentials)
    {
        var peers = session.Peers;
        if (hosts.FirstOrDefault(host => peers.IsLocal(host.Name)) is { } own) peers.StartAgent(own.Name);

        var login = credentials.ToCall();
        var answers = Peers.Each(
            hosts.Select(host => host.Name),
            name => Exchange(WithExpectedCertificate(hosts.First(host => host.Name == name)), login));
        Remember([.. answers.Select(answer => answer.Value).OfType<KnownHost>()]);
        Peers.Require(answers);
    }

    private KnownHost WithExpectedCertificate(KnownHost host)
    {
        if (host.Fingerprint is not null || AcceptsNewCertificates) return host;
        return host with { Fingerprint = session.Peers.Known.Find(host.Name)?.Fingerprint };
    }

    private void Remember(List<KnownHost> hosts)
    {
        if (hosts.Count == 0) return;
        foreach (var host in hosts)
        {
            var earlier = session.Peers.Known.Find(host.Name)?.Fingerprint ?? host.Fingerprint;
            session.Peers.Known.Change([host]);
            OnAuthorized?.Invoke(host);
            // A terminal has the name of the host in the line above. A client of the API needs it as an argument.
            var line = Message.Of("host-fingerprint", $"  certificate fingerprint {host.Fingerprint:fingerprint}");
            var owner = new MessageArgument("host", host.Name, null);
            session.Emit(new Report(ReportSeverity.Info, line with { Arguments = [.. line.Arguments, owner] }));
            if (earlier != host.Fingerprint)
            {
                session.Emit(Report.Warning(
                    "host-certificate-changed",
                    $"{host.Name:host} had the certificate {earlier:fingerprint}: compare with 'mainstay host "
                    + $"fingerprint' there"));
            }
        }

        PassOnToMembers(PeerFiles.KnownHostsChange(hosts, []));
    }

    private void PassOnToMembers(HostCall change)
    {
        var peers = session.Peers;
        var members = session.Paths.ReadConf()?.NodeNames ?? [];
        var others = members.Where(name => !peers.IsLocal(name) && peers.Known.Find(name) is not null);
        foreach (var answer in Peers.Each(others, name => peers.Call(name, change)))
        {
            if (answer.Problem is not { } problem) continue;
            session.Emit(Report.Warning("hosts-not-passed-on", $"not passed on to {problem:problem}"));
        }
    }
}
