using System.Net;
using Mainstay.Hosts.Calls;
using Mainstay.Operations.Ring;
using Mainstay.Ring.Core.Configuration;

namespace Mainstay.Operations.Hosts;

/// <summary>
/// Whether hosts can be a cluster: the checks of <c>cluster setup</c>, <c>cluster node add</c> and <c>doctor</c>.
/// </summary>
public sealed class Checkup
{
    /// <summary>By how much the clocks of two hosts may differ.</summary>
    internal const int SkewMaxSeconds = 5;

    /// <summary>The folders in which a host tries a write.</summary>
    internal const string TriedFolders = "/etc/corosync /var/lib/mainstay /var/lib/pcsd";

    private const int RingPort = 5405;
    private readonly HostSession _session;
    private readonly CorosyncConf _conf;

    /// <summary>Asks hosts about themselves and about the nodes of a configuration.</summary>
    public Checkup(HostSession session, CorosyncConf conf, IEnumerable<string> hosts)
        : this(session, conf, hosts, areMembers: false)
    {
    }

    private Checkup(HostSession session, CorosyncConf conf, IEnumerable<string> hosts, bool areMembers)
    {
        _session = session;
        _conf = conf;
        foreach (var answer in Peers.Each(hosts, Examine))
        {
            if (answer.Failure is not { } failure) Reports.Add(answer.Value!);
            else Add(answer.Name, NameOf(failure.Layer), failure.Detail, isOverridable: false);
        }

        foreach (var host in Reports)
        {
            CheckServices(host);
            if (!areMembers) CheckClockAndDisk(host);
        }

        // The health rules know only the versions of Mainstay.
        if (!areMembers || Reports.Exists(host => !host.RunsMainstay)) CheckVersions();
    }

    /// <summary>The reports of the hosts that have answered.</summary>
    public List<HostReport> Reports { get; } = [];

    /// <summary>All that is wrong.</summary>
    public List<HostProblem> Problems { get; } = [];

    /// <summary>Asks members of the cluster. It leaves their clocks, disks and versions to the health rules.</summary>
    public static Checkup OfMembers(HostSession session, CorosyncConf conf, IEnumerable<string> members) =>
        new(session, conf, members, areMembers: true);

    /// <summary>Notes a problem.</summary>
    public void Add(string host, string layer, Message text, bool isOverridable = true) =>
        Problems.Add(new HostProblem(host, layer, text, isOverridable));

    /// <summary>Notes a host that belongs to another cluster.</summary>
    public void AddLeftOver(HostReport host) => AddLeftOver(host, isOverridable: true);

    /// <inheritdoc cref="AddLeftOver(HostReport)"/>
    public void AddLeftOver(HostReport host, bool isOverridable)
    {
        var cluster = host.Conf is null
            ? Message.Of("checkup-earlier-cluster", "an earlier cluster")
            : Message.Of("checkup-named-cluster", $"the cluster '{CorosyncConf.Parse(host.Conf).ClusterName:cluster}'");
        var problem = host.IsRunning
            ? Message.Of(
                "checkup-runs-other-cluster", $"it runs {cluster:cluster}; 'cluster destroy' there removes it cleanly")
            : Message.Of(
                "checkup-has-other-cluster",
                $"it has the files of {cluster:cluster}; 'cluster destroy' there removes it cleanly");
        Add(host.Name, "left-over cluster", problem, isOverridable);
    }

    /// <summary>Checks names and addresses of all links, and sends datagrams where no ring has the port.</summary>
    /// <param name="newLink">A link that running rings do not use yet.</param>
    public void CheckLinks(int? newLink = null)
    {
        foreach (var link in LinkChanges.Numbers(_conf))
        {
            var port = ushort.TryParse(_conf.Link(link)?["mcastport"], out var given) ? given : RingPort + link;
            var ends = new Dictionary<string, string>(StringComparer.Ordinal);
            foreach (var host in Reports.Where(host => host.RunsMainstay))
            {
                if (CheckNames(host, link) is { } own && (!host.IsRunning || link == newLink))
                {
                    ends[host.Name] = new IPEndPoint(own, port).ToString();
                }
            }

            if (ends.Count > 1) Probe(ends, port);
        }
    }

    /// <summary>Ends the command with all problems, unless <c>--force</c> overrides them.</summary>
    public void StopIfAny()
    {
        var findings = new Findings(_session);
        foreach (var (host, layer, text, isOverridable) in Problems.Distinct())
        {
            findings.Add(Report.Error("checkup-problem", $"{host:host}: [{layer:layer}] {text:problem}"), isOverridable);
        }

        findings.StopIfAny();
    }

    private static IPAddress? Resolved(HostReport host, string? name) =>
        IPAddress.TryParse(host.Facts?.Resolved.GetValueOrDefault(name ?? ""), out var found) ? found : null;

    private static string NameOf(HostLayer layer) => layer == HostLayer.Tls ? "TLS" : $"{layer}".ToLowerInvariant();

    private HostReport Examine(string name)
    {
        var peers = _session.Peers;
        var check = peers.Ask(name, HostCall.Of("check_host"));
        var addresses = _conf.Nodes.SelectMany(node => node.Addresses).Select(link => link.Address).ToList();
        var asked = _session.Context.Now.ToUnixTimeSeconds();
        var facts = peers.AskIfKnown(name, OwnCalls.Facts.With(addresses));
        var answered = _session.Context.Now.ToUnixTimeSeconds();

        // The host has read its clock at some moment between the question and the answer.
        var skew = facts is null ? 0 : Math.Max(asked - facts.Time, facts.Time - answered);
        var conf = check.IsTrueAt("cluster_configuration_exists")
            ? Peers.Try(name, host => CorosyncConf.Parse(peers.Call(host, "get_corosync_conf")).Print())
            : null;
        return new HostReport(name, check, facts, conf?.Value, skew);
    }

    private void CheckVersions()
    {
        var versions = Reports.GroupBy(host => host.Version, host => host.Name, StringComparer.Ordinal).ToList();
        if (versions.Count <= 1) return;

        var found = string.Join("; ", versions.Select(group => $"{OptionNames.Quoted(group)}: {group.Key}"));
        var areStacksMixed = Reports.DistinctBy(host => host.RunsMainstay).Count() > 1;
        var problem = areStacksMixed
            ? Message.Of(
                "checkup-stacks-differ",
                $"{found:versions}. Pacemaker and Mainstay's manager would fence each other: install the same stack on all hosts")
            : Message.Of("checkup-versions-differ", $"{found:versions}. Install the same software on all hosts");
        Add("all", "version", problem);
    }

    private void CheckServices(HostReport host)
    {
        string[] needed = host.RunsMainstay ? [] : ["corosync", "pacemaker"];
        foreach (var service in needed.Where(name => !host.Check.IsTrueAt("services", name, "installed")))
        {
            Add(host.Name, "version", Message.Of(
                "checkup-service-missing", $"{service:service} is not installed: install the package there"));
        }
    }

    private void CheckClockAndDisk(HostReport host)
    {
        if (host.Skew > SkewMaxSeconds)
        {
            Add(host.Name, "clock",
                Message.Of(
                    "checkup-clock",
                    $"it differs from this host's by {host.Skew:seconds} s, which affects time-based rules and logs: "
                    + $"run chrony or systemd-timesyncd on all hosts"));
        }

        if (host.Facts?.Disk is { } problem)
        {
            var command = DiskFailure.CommandFor(problem, TriedFolders);
            var text = DiskFailure.IsLackOfSpace(problem)
                ? Message.Of("checkup-disk-full", $"{problem:problem}; free some disk space there")
                : Message.Of("checkup-disk-failing", $"{problem:problem}; look for the cause with '{command:command}' there");
            Add(host.Name, "disk", text, isOverridable: false);
        }
    }

    /// <returns>The host's own address on the link, if nothing is wrong with it.</returns>
    private IPAddress? CheckNames(HostReport host, int link)
    {
        var key = $"ring{link}_addr";
        var held = host.Facts!.Addresses.Select(IPAddress.Parse).ToList();
        var onLink = _conf.Nodes.Select(node => Resolved(host, node[key])).OfType<IPAddress>().ToList();
        IPAddress? own = null;
        foreach (var node in _conf.Nodes.Where(node => node[key] is not null))
        {
            var name = node[key]!;
            var owner = Reports.Find(report => report.Name == node.NodeName);
            if (Resolved(host, name) is not { } address)
            {
                Add(host.Name, "name",
                    Message.Of(
                        "checkup-name-unresolved",
                        $"Unable to resolve '{name:name}' there: put it into DNS or /etc/hosts, or give "
                        + $"'{node.NodeName:node} addr=ADDRESS'"));
            }
            else if (LoopbackAddress.Problem(name, address, onLink, held) is { } problem)
            {
                Add(host.Name, "name", Message.Of(
                    "checkup-loopback", $"{problem:problem} (an address is given as 'NODE addr=ADDRESS')"));
            }
            else if (owner == host)
            {
                own = held.Contains(address) || IPAddress.IsLoopback(address) ? address : null;
                if (own is null && Reports.Count > 1)
                {
                    Add(host.Name, "address", Message.Of(
                        "checkup-address-missing",
                        $"it does not have {address:address}; it has {string.Join(", ", held):addresses}"));
                }
            }
            else if (owner is not null && Resolved(owner, name) is { } theirs
                && !IPAddress.IsLoopback(theirs) && !theirs.Equals(address))
            {
                Add(host.Name, "name", Message.Of(
                    "checkup-name-differs",
                    $"'{name:name}' is {address:address} there, but {theirs:other} on {owner.Name:owner}: correct "
                    + $"DNS or /etc/hosts"));
            }
        }

        return own;
    }

    private void Probe(Dictionary<string, string> ends, int port)
    {
        var answers = Peers.Each(ends.Keys, name =>
        {
            var others = ends.Values.Where(end => end != ends[name]).ToList();
            return _session.Peers.Ask(name, OwnCalls.Probe.With(new ProbeRequest(ends[name], others)));
        });
        var senders = answers.Where(answer => answer.Failure is null).Select(answer => answer.Name).ToList();
        foreach (var answer in answers)
        {
            if (answer.Failure is { } failure) Add(answer.Name, "port", failure.Detail);

            // Each host answers with the endpoints from which nothing has arrived.
            var silent = senders.FindAll(name => answer.Value?.Contains(ends[name], StringComparer.Ordinal) == true);
            if (silent.Count == 0) continue;
            Add(answer.Name, "firewall",
                Message.Of(
                    "checkup-firewall",
                    $"no packets arrive from {OptionNames.Quoted(silent):hosts} to UDP {ends[answer.Name]:endpoint}: "
                    + $"open UDP {port:port} on both sides (firewalld: the service high-availability), and check the route"));
        }
    }
}
