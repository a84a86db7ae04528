using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Mainstay.Cli.Commands.Pcs.Hosts;
using Mainstay.Hosts;

namespace Mainstay.Cli.Commands.Pcs.Sites;

/// <summary>The configuration and the key of one instance of booth, and the commands that write them.</summary>
internal sealed class BoothFiles
{
    private static readonly Dictionary<string, ValueRule> s_ticketOptions = ValueRule.Table(
        ("acquire-after attr-prereq before-acquire-handler expire renewal-freq retries timeout weights", ValueRule.Any),
        ("mode", ValueRule.OneOf("automatic", "manual")));

    private readonly PcsSession _session;

    public BoothFiles(PcsSession session, string? instance = null)
    {
        (_session, Instance) = (session, instance ?? session.Options["name"] ?? "booth");
        if (!IsName(Instance))
        {
            throw CommandFailure.Of(
                "booth-name-invalid",
                $"'{Instance:instance}' is no name of a booth instance: use letters, digits, '-' and '_'");
        }

        if (session.Options.Has("booth-conf") != session.Options.Has("booth-key"))
        {
            throw CommandFailure.Of("booth-files-go-together", "--booth-conf and --booth-key go together");
        }

        Conf = session.Options["booth-conf"] ?? session.Paths.InEtc($"booth/{Instance}.conf");
    }

    public string Instance { get; }

    public string Conf { get; }

    public string Content =>
        HostFile.ReadText(Conf) ?? throw CommandFailure.Of(
            "booth-configuration-not-found",
            $"'{Conf:id}' does not exist: use 'booth setup' or 'booth pull' first",
            ReportCategory.NotFound);

    /// <summary>The key that the configuration names, or null.</summary>
    public string? Key => _session.Options["booth-key"] ?? Values("authfile").LastOrDefault();

    public IEnumerable<string> Values(string name) =>
        AgentSettings.Assignments(Content).Where(pair => pair.Key == name).Select(pair => pair.Value);

    /// <summary><c>booth setup sites ADDRESS... [arbitrators ADDRESS...]</c>.</summary>
    public int SetUp(IReadOnlyList<string> args)
    {
        var groups = PcsArguments.Groups(args, "sites", "arbitrators");
        if (groups[0].Words.Count > 0 || PcsArguments.Single(groups, "sites") is not { Count: > 0 } sites) throw new UsageFailure();
        var (arbitrators, findings) = (PcsArguments.Single(groups, "arbitrators") ?? [], new Findings(_session));
        List<string> all = [.. sites, .. arbitrators];
        if (sites.Count < 2) findings.Add(Report.Error("booth-sites-too-few", "booth needs at least two sites"));
        if (all.Count % 2 == 0)
        {
            findings.Add(Report.Error(
                "booth-peers-even", $"sites and arbitrators together must be an odd number, not {all.Count:count}"));
        }

        if (all.Distinct(StringComparer.Ordinal).Count() < all.Count)
        {
            findings.Add(Report.Error("booth-address-twice", "an address is given twice"));
        }

        foreach (var wrong in all.Where(address => Uri.CheckHostName(address) == UriHostNameType.Unknown))
        {
            findings.Add(Report.Error("booth-address-invalid", $"'{wrong:address}' is no address"));
        }

        if (HostFile.Read(Conf) is { Length: > 0 })
        {
            findings.Add(Report.Error(
                "booth-configuration-exists",
                $"'{Conf:id}' already exists",
                ReportCategory.AlreadyExists), isOverridable: true);
        }

        findings.StopIfAny();
        var key = Path.GetFullPath(_session.Options["booth-key"] ?? Path.ChangeExtension(Conf, "key"));
        WriteKey(key, RandomNumberGenerator.GetBytes(64));
        return Write([$"authfile = {key}", .. sites.Select(one => $"site = {one}"), .. arbitrators.Select(one => $"arbitrator = {one}")]);
    }

    /// <summary><c>booth ticket add TICKET [OPTION=VALUE...]</c>.</summary>
    public int AddTicket(IReadOnlyList<string> args)
    {
        if (args.Count == 0) throw new UsageFailure();
        var (options, findings) = (PcsArguments.Pairs(args.Skip(1)), new Findings(_session));
        if (!IsName(args[0]))
        {
            findings.Add(Report.Error(
                "booth-ticket-name-invalid",
                $"'{args[0]:ticket}' is no name of a ticket: use up to 63 letters, digits, '-' and '_'"));
        }

        if (Values("ticket").Contains(args[0], StringComparer.Ordinal))
        {
            findings.Add(Report.Error(
                "booth-ticket-exists", $"booth ticket '{args[0]:id}' already exists", ReportCategory.AlreadyExists));
        }

        if (args.Any(word => word.Any(char.IsControl)))
        {
            findings.Add(Report.Error("booth-option-line-break", "an option cannot have line breaks"));
        }

        findings.Require("booth ticket", options, [.. options.Keys]);
        findings.Check("booth ticket", options, s_ticketOptions, isOverridable: true);
        findings.StopIfAny();
        return Write([Content.TrimEnd(), $"ticket = \"{args[0]}\"", .. options.ByName().Select(pair => $"  {pair.Key} = {pair.Value}")]);
    }

    /// <summary><c>booth ticket delete TICKET</c>.</summary>
    public int RemoveTicket(IReadOnlyList<string> args)
    {
        if (args is not [var ticket]) throw new UsageFailure();
        if (!Values("ticket").Contains(ticket, StringComparer.Ordinal))
        {
            throw CommandFailure.Of(
                "booth-ticket-not-found", $"booth ticket '{ticket:id}' does not exist", ReportCategory.NotFound);
        }

        var (kept, isInside) = (new List<string>(), false);
        foreach (var line in Content.TrimEnd().Split('\n'))
        {
            var (name, value) = AgentSettings.Assignments(line).FirstOrDefault();
            if (name is "ticket" or "site" or "arbitrator" or "authfile" or "port" or "transport")
            {
                isInside = name == "ticket" && value == ticket;
            }

            if (!isInside) kept.Add(line);
        }

        return Write(kept);
    }

    /// <summary><c>booth pull NODE</c>.</summary>
    public int Pull(IReadOnlyList<string> args)
    {
        var files = Fetch(args);
        if (files.TextAt("authfile", "data") is { } key)
        {
            WriteKey(_session.Paths.InEtc("booth/" + Path.GetFileName(files.TextAt("authfile", "name"))), HostCall.Decode(key, "the key"));
        }

        return Write([files.TextAt("config", "data")?.TrimEnd() ?? throw CommandFailure.Of(
            "host-answer-malformed", $"{args[0]:host}: Invalid format of response")]);
    }

    /// <summary>Both files of another host.</summary>
    public JsonNode? Fetch(IReadOnlyList<string> args) =>
        args.Count == 1
            ? Peers.All(args, node => _session.Peers.Ask(node, HostCall.Of("booth_get_config", ("name", Instance))))[0]
            : throw new UsageFailure();

    /// <summary>Gives both files to hosts.</summary>
    public int Send(List<string> hosts)
    {
        if (Key is { } file && HostFile.Read(file) is { } key)
        {
            Peers.All(hosts, host => _session.Peers.Put(host, "booth_authfile", key, Path.GetFileName(file)));
        }

        var content = Encoding.UTF8.GetBytes(Content);
        Peers.All(hosts, host => _session.Peers.Put(host, "booth_config", content, Instance + ".conf"));
        return 0;
    }

    private static bool IsName(string name) =>
        name is [not '-', ..] and { Length: < 64 } && name.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_');

    private static void WriteKey(string file, byte[] key)
    {
        HostFile.Write(file, key);

        // Booth runs as that user, where there is one.
        HostProgram.Run("chown", ["hacluster:haclient", "--", file]);
    }

    private int Write(IEnumerable<string> lines)
    {
        HostFile.Write(Conf, string.Concat(lines.Select(line => line + "\n")), HostFile.Open);
        return 0;
    }
}
