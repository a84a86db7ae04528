using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;
using Mainstay.Hosts;
using Mainstay.Hosts.Calls;
using Mainstay.Hosts.Trust;
using Mainstay.Operations.Hosts;

namespace Mainstay.Cli.Commands.Pcs.Metrics;

/// <summary><c>metrics ...</c> (docs/reference/metrics.md).</summary>
internal static class MetricsCommands
{
    /// <summary><c>metrics</c>.</summary>
    public static int Print(PcsSession session, IReadOnlyList<string> args) =>
        args.Count == 0 ? new Scrape(session).Run() : throw new UsageFailure();

    /// <summary><c>metrics enable</c>.</summary>
    public static int Enable(PcsSession session, IReadOnlyList<string> args)
    {
        var (folder, peers) = (args is [var given] ? Path.GetFullPath(given) : throw new UsageFailure(), session.Peers);
        var members = peers.Reach(peers.Members);
        if (members.Find(peers.IsLocal) is { } own) peers.StartAgent(own);

        // Kept before any node takes it, and used again: a repetition, as for a new node, does not lock a Prometheus out.
        var tokenFile = Path.Combine(folder, "token");
        var token = HostFile.ReadText(tokenFile)?.Trim() ?? IssuedTokens.NewSecret();
        if (token.Length < 32 || !token.All(char.IsAsciiLetterOrDigit))
        {
            throw CommandFailure.Of(
                "metrics-token-invalid",
                $"{tokenFile:file} is not a token of at least 32 letters and digits: remove it to get a new one");
        }

        HostFile.Write(tokenFile, token + "\n");
        var call = OwnCalls.SetMetricsToken.With(token);
        var certificates = Peers.All(members, name => peers.AskIfKnown(name, call)
            ?? throw new HostException(Message.Of("metrics-need-mainstay", "it runs pcsd, which has no metrics")));
        HostFile.Write(
            Path.Combine(folder, "certificates.pem"), string.Concat(certificates.Distinct(StringComparer.Ordinal)), HostFile.Open);
        var job = Path.Combine(folder, "prometheus.yml");
        HostFile.Write(job, Job(session, members, certificates.TrueForAll(HasSharedName)), HostFile.Open);
        session.Emit(Report.Info(
            "metrics-enabled",
            $"Metrics are served by {string.Join(", ", members):nodes}. Copy {folder:folder} to Prometheus, which "
            + $"has to be able to read the token, and take the job from {job:job}. Repeat this when nodes or their "
            + $"certificates change."));
        return 0;
    }

    /// <summary><c>metrics disable</c>.</summary>
    public static int Disable(PcsSession session, IReadOnlyList<string> args)
    {
        if (args.Count > 0) throw new UsageFailure();
        Peers.All(session.Peers.Members, name => session.Peers.AskIfKnown(name, OwnCalls.SetMetricsToken.With("")));
        return 0;
    }

    private static bool HasSharedName(string pem)
    {
        using var certificate = X509Certificate2.CreateFromPem(pem);
        return certificate.MatchesHostname(HostCertificate.SharedName, allowWildcards: false, allowCommonName: false);
    }

    // A text in JSON's quotes is one in YAML, too.
    private static string Quoted(string text) => JsonValue.Create(text).ToJsonString();

    private static string Job(PcsSession session, List<string> members, bool hasSharedName)
    {
        var cluster = Quoted(session.Paths.ReadConf()!.ClusterName);
        var targets = members.Select(name => (Name: name, Host: session.Peers.Entry(name))).Select(one =>
            $"      - targets: [{Quoted($"{new UriBuilder("https", one.Host.Address).Host}:{one.Host.Port}")}]\n"
            + $"        labels: {{cluster: {cluster}, instance: {Quoted(one.Name)}}}\n");
        return $"scrape_configs:\n  - job_name: {cluster}\n    scheme: https\n    authorization:\n      credentials_file: token\n"
            + "    tls_config:\n      ca_file: certificates.pem\n"
            + (hasSharedName ? $"      server_name: {HostCertificate.SharedName}\n" : "")
            + "    static_configs:\n" + string.Concat(targets);
    }
}
