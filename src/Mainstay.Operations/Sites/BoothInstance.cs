using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Mainstay.Operations.Hosts;

namespace Mainstay.Operations.Sites;

/// <summary>The configuration and the key of one instance of booth.</summary>
public sealed class BoothInstance
{
    private static readonly Dictionary<string, ValueRule> s_ticketOptions = ValueRule.Table(
        ("acquire-after attr-prereq before-acquire-handler expire renewal-freq retries timeout weights", ValueRule.Any),
        ("mode", ValueRule.OneOf("automatic", "manual")));

    // Booth reads its configuration and binds its port within milliseconds.
    private static readonly TimeSpan s_startWatch = TimeSpan.FromSeconds(3);

    private readonly HostSession _session;
    private readonly string? _keyFile;

    /// <summary>An instance by its name.</summary>
    /// <param name="session">The operation.</param>
    /// <param name="instance">The name.</param>
    /// <param name="confFile">Another configuration file than the instance's own.</param>
    /// <param name="keyFile">Another key than the one that the configuration names.</param>
    public BoothInstance(HostSession session, string instance = "booth", string? confFile = null, string? keyFile = null)
    {
        _session = session;
        _keyFile = keyFile;
        Instance = instance;
        if (!IsName(Instance))
        {
            throw CommandFailure.Of(
                "booth-name-invalid",
                $"'{Instance:instance}' is not a valid name for a booth instance: use letters, digits, '-' and '_'");
        }

        Conf = confFile ?? session.Paths.InEtc($"booth/{Instance}.conf");
    }

    /// <summary>The name.</summary>
    public string Instance { get; }

    /// <summary>The path of the configuration.</summary>
    public string Conf { get; }

    /// <summary>The daemon, as an arbitrator runs it.</summary>
    public HostService Daemon => new(_session.Paths, "booth@" + Instance);

    /// <summary>The text of the configuration.</summary>
    public string Content =>
        HostFile.ReadText(Conf) ?? throw CommandFailure.Of(
            "booth-configuration-not-found",
            $"'{Conf:id}' does not exist: use 'booth setup' or 'booth pull' first",
            ReportCategory.NotFound);

    /// <summary>The key that the configuration names, or null.</summary>
    public string? Key => _keyFile ?? Values("authfile").LastOrDefault();

    /// <summary>All values of a setting.</summary>
    public IEnumerable<string> Values(string name) =>
        AgentSettings.Assignments(Content).Where(pair => pair.Key == name).Select(pair => pair.Value);

    /// <summary>Starts the daemon of an arbitrator. Its unit counts as started before booth has read the configuration.</summary>
    /// <exception cref="CommandFailure">The daemon has ended at once.</exception>
    public void StartArbitrator()
    {
        var daemon = Daemon;
        daemon.Start();
        WatchStart(_session.Context.Waiter, () => daemon.IsRunning, () => HostProgram.Run("booth", ["status", "-c", Conf]));
    }

    /// <summary>Fails if the daemon ends soon. Booth is asked only after that, so that it cannot disturb a daemon that starts.</summary>
    internal void WatchStart(Waiter waiter, Func<bool> isRunning, Func<HostProgram> askStatus)
    {
        if (!waiter.Until(s_startWatch, () => !isRunning())) return;

        // 'booth status' reads the configuration as the daemon does, and prints the same errors.
        const int GeneralError = 1;
        var status = askStatus();
        var unit = Daemon.Name;
        throw status.Code == GeneralError
            ? CommandFailure.Of(
                "booth-configuration-refused",
                $"{unit:service} has not started: correct '{Conf:path}' on all hosts. Booth says: {status.Error.Trim():output}")
            : CommandFailure.Of("booth-daemon-ended", $"{unit:service} has ended after its start: 'journalctl -u {unit:_}' says why");
    }

    /// <summary>Writes a new configuration and a new key.</summary>
    public void SetUp(IReadOnlyList<string> sites, IReadOnlyList<string> arbitrators)
    {
        var findings = new Findings(_session);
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
            findings.Add(Report.Error("booth-address-invalid", $"'{wrong:address}' is not a valid address"));
        }

        if (HostFile.Read(Conf) is { Length: > 0 })
        {
            findings.Add(Report.Error(
                "booth-configuration-exists",
                $"'{Conf:id}' already exists",
                ReportCategory.AlreadyExists), isOverridable: true);
        }

        findings.StopIfAny();
        var key = Path.GetFullPath(_keyFile ?? Path.ChangeExtension(Conf, "key"));
        WriteKey(key, RandomNumberGenerator.GetBytes(64));
        Write([$"authfile = {key}", .. sites.Select(site => $"site = {site}"),
            .. arbitrators.Select(arbitrator => $"arbitrator = {arbitrator}")]);
    }

    /// <summary>Adds a ticket.</summary>
    public void AddTicket(string ticket, Dictionary<string, string> options)
    {
        var findings = new Findings(_session);
        if (!IsName(ticket))
        {
            findings.Add(Report.Error(
                "booth-ticket-name-invalid",
                $"'{ticket:ticket}' is not a valid name for a ticket: use up to 63 letters, digits, '-' and '_'"));
        }

        if (Values("ticket").Contains(ticket, StringComparer.Ordinal))
        {
            findings.Add(Report.Error(
                "booth-ticket-exists", $"booth ticket '{ticket:id}' already exists", ReportCategory.AlreadyExists));
        }

        if (options.Keys.Concat(options.Values).Append(ticket).Any(word => word.Any(char.IsControl)))
        {
            findings.Add(Report.Error("booth-option-line-break", "an option cannot have line breaks"));
        }

        findings.Require("booth ticket", options, [.. options.Keys]);
        findings.Check("booth ticket", options, s_ticketOptions, isOverridable: true);
        findings.StopIfAny();
        var lines = options.OrderBy(pair => pair.Key, StringComparer.Ordinal).Select(pair => $"  {pair.Key} = {pair.Value}");
        Write([Content.TrimEnd(), $"ticket = \"{ticket}\"", .. lines]);
    }

    /// <summary>Removes a ticket.</summary>
    public void RemoveTicket(string ticket)
    {
        if (!Values("ticket").Contains(ticket, StringComparer.Ordinal))
        {
            throw CommandFailure.Of(
                "booth-ticket-not-found", $"booth ticket '{ticket:id}' does not exist", ReportCategory.NotFound);
        }

        var kept = new List<string>();
        var isInside = false;
        foreach (var line in Content.TrimEnd().Split('\n'))
        {
            var (name, value) = AgentSettings.Assignments(line).FirstOrDefault();
            if (name is "ticket" or "site" or "arbitrator" or "authfile" or "port" or "transport")
            {
                isInside = name == "ticket" && value == ticket;
            }

            if (!isInside) kept.Add(line);
        }

        Write(kept);
    }

    /// <summary>Takes both files from another host.</summary>
    public void Pull(string host)
    {
        var files = Fetch(host);
        if (files.TextAt("authfile", "data") is { } key)
        {
            WriteKey(_session.Paths.InEtc("booth/" + Path.GetFileName(files.TextAt("authfile", "name"))), HostCall.Decode(key, "the key"));
        }

        Write([files.TextAt("config", "data")?.TrimEnd() ?? throw CommandFailure.Of(
            "host-answer-malformed", $"{host:host}: Invalid format of response")]);
    }

    /// <summary>Both files of another host.</summary>
    public JsonNode? Fetch(string host) =>
        Peers.One(host, node => _session.Peers.Ask(node, HostCall.Of("booth_get_config", ("name", Instance))));

    /// <summary>Gives both files to hosts.</summary>
    public void Send(List<string> hosts)
    {
        if (Key is { } file && HostFile.Read(file) is { } key)
        {
            Peers.All(hosts, host => _session.Peers.Put(host, "booth_authfile", key, Path.GetFileName(file)));
        }

        var content = Encoding.UTF8.GetBytes(Content);
        Peers.All(hosts, host => _session.Peers.Put(host, "booth_config", content, Instance + ".conf"));
    }

    /// <summary>Gives both files to all nodes of this cluster.</summary>
    public void Sync() => Send(_session.Peers.Reach(_session.Peers.Members));

    /// <summary>Gives new nodes the files of all instances.</summary>
    public static void ShareAll(HostSession session, List<string> hosts)
    {
        var folder = session.Paths.InEtc("booth");
        foreach (var file in Directory.Exists(folder) ? Directory.GetFiles(folder, "*.conf") : [])
        {
            new BoothInstance(session, Path.GetFileNameWithoutExtension(file)).Send(hosts);
        }
    }

    private static bool IsName(string name) =>
        name is [not '-', ..] and { Length: < 64 } && name.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_');

    private static void WriteKey(string file, byte[] key)
    {
        HostFile.Write(file, key);

        // Booth runs as that user, where there is one.
        HostProgram.Run("chown", ["hacluster:haclient", "--", file]);
    }

    private void Write(IEnumerable<string> lines)
    {
        HostFile.Write(Conf, string.Concat(lines.Select(line => line + "\n")), HostFile.Open);
    }
}
