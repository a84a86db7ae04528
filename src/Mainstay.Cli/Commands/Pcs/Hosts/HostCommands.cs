using Mainstay.Cli.Text.Hosts;
using Mainstay.Hosts.Trust;
using Mainstay.Operations.Logins;

namespace Mainstay.Cli.Commands.Pcs.Hosts;

/// <summary><c>host ...</c> and <c>cluster auth</c>: which hosts this one may talk to (docs/operations/hosts.md).</summary>
internal static class HostCommands
{
    private const long DefaultLifetimeMs = 15 * TimeSpan.MillisecondsPerMinute;

    /// <summary><c>host fingerprint</c>.</summary>
    public static int PrintFingerprint(PcsSession session, IReadOnlyList<string> args) =>
        session.Print([new HostCertificate(session.Paths).Fingerprint()]);

    /// <summary><c>host list</c>.</summary>
    public static int ListKnown(PcsSession session, IReadOnlyList<string> args) => session.Print(
        session.Peers.Known.All().Select(host => $"{host.Name} {host.Address} {host.Port} {host.Fingerprint ?? "-"}"));

    /// <summary><c>cluster auth [NODE...]</c>. Without names, it logs in at the members that need it.</summary>
    public static int AuthenticateCluster(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count > 0) return Authenticate(session, args);
        var logins = Logins(session);
        var authorized = logins.FindAuthorizedMembers();
        session.Print(authorized.Select(name => $"{name}: Already authorized"));
        logins.LogInAtOtherMembers(authorized, () => AskCredentials(session));
        return 0;
    }

    /// <summary><c>host auth</c>.</summary>
    public static int Authenticate(PcsSession session, IReadOnlyList<string> args)
    {
        var hosts = ReadHosts(args, "addr", "fingerprint");
        if (session.Options["token"] is { } file) Logins(session).UseToken(hosts, file);
        else Logins(session).LogIn(hosts, () => AskCredentials(session));
        return 0;
    }

    /// <summary><c>host deauth</c>.</summary>
    public static int Forget(PcsSession session, IReadOnlyList<string> args)
    {
        Logins(session).Forget(args);
        return 0;
    }

    /// <summary><c>host invite</c>.</summary>
    public static int Invite(PcsSession session, IReadOnlyList<string> args)
    {
        var options = PcsArguments.Pairs(args);
        var atMostADay = new ValueRule(
            Message.Of("expect-at-most-a-day", "a time of at most 24h"),
            text => DurationText.Milliseconds(text) is > 0 and <= TimeSpan.MillisecondsPerDay);
        var host = new ValueRule(
            Message.Of("expect-host", "a host name or an IP address"), text => Uri.CheckHostName(text) != UriHostNameType.Unknown);
        var findings = new Findings(session);
        findings.Check("invitation", options, ValueRule.Table(("addr", host), ("lifetime", atMostADay)));
        findings.StopIfAny();

        var lifetimeMs = DurationText.Milliseconds(options.GetValueOrDefault("lifetime", "")) ?? DefaultLifetimeMs;
        var address = options.GetValueOrDefault("addr");
        var invitation = Logins(session).Invite(TimeSpan.FromMilliseconds(lifetimeMs), address);
        var end = invitation.End.ToString("HH:mm");
        session.Emit(Report.Info(
            "invitation-made",
            $"Type this line on one other host before {end:time}. It "
            + $"works once, and lets each of the two administer the other:"));
        return session.Print([JoinLine(invitation)]);
    }

    /// <summary><c>host join</c>.</summary>
    public static int Join(PcsSession session, IReadOnlyList<string> args)
    {
        var hosts = ReadHosts(args, "addr", "fingerprint", "invitation");
        if (hosts is not [{ Token: { } secret, Fingerprint: not null } host]) throw new UsageFailure();
        Logins(session).Join(host, secret);
        return 0;
    }

    /// <summary>Takes the credentials from <c>-u</c> and <c>-p</c>, and asks for what is missing.</summary>
    public static HostCredentials AskCredentials(PcsSession session) =>
        LoginPrompt.AskCredentials(session.Context, session.Options["u"], session.Options["p"]);

    private static HostLogins Logins(PcsSession session) => new(session.Hosts)
    {
        OnAuthorized = host => LoginPrompt.PrintAuthorized(session.Context, host),

        // Automation for pcs replaces certificates and logs in again, and knows no option for that.
        AcceptsNewCertificates = session.Options.Force || session.IsPcs,
    };

    private static string JoinLine(HostInvitation invitation)
    {
        var host = invitation.Host;
        var line = $"mainstay host join {ShellScript.Quote(host.Name)}";
        if (host.Address != host.Name || host.Port != KnownHost.UsualPort)
        {
            // The builder puts brackets around an IPv6 address.
            var endpoint = new UriBuilder("https", host.Address, host.Port);
            line += " " + ShellScript.Quote($"addr={endpoint.Host}:{endpoint.Port}");
        }

        return $"{line} invitation={invitation.Secret} fingerprint={host.Fingerprint}";
    }

    private static List<KnownHost> ReadHosts(IReadOnlyList<string> args, params string[] allowed)
    {
        if (args.Count == 0) throw new UsageFailure(Message.Of("host-name-missing", "No host specified"));
        if (PcsArguments.IsPair(args[0]))
        {
            throw new UsageFailure(Message.Of(
                "option-before-host", $"'{args[0]:word}' comes before the name of a host"));
        }

        var hosts = new List<KnownHost>();
        string[] names = [.. args.Where(word => !PcsArguments.IsPair(word))];
        foreach (var (name, words) in PcsArguments.Groups(args, names).Skip(1))
        {
            var options = PcsArguments.Pairs(words);
            PcsArguments.CheckNames(options.Keys, allowed, "host ");
            hosts.Add(HostLogins.HostAt(name, options.GetValueOrDefault("addr", name)) with
            {
                Token = options.GetValueOrDefault("invitation"),
                Fingerprint = options.GetValueOrDefault("fingerprint"),
            });
        }

        return hosts;
    }
}
