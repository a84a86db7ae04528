using System.Globalization;
using System.Xml.Linq;
using Mainstay.Manager.Core;

namespace Mainstay.Simulator.Manager.Checkers;

/// <summary>Collects the events during one live migration, and says whether any of them concerns its service.</summary>
internal sealed class MigrationGrounds
{
    /// <summary>The subject of a cleanup or a refresh.</summary>
    public const string Histories = "(histories)";

    private const int Infinity = 1_000_000;

    private readonly SimCluster _cluster;
    private readonly string _service;

    /// <summary>The service, both ends, and the hosts and machines that any of these has needed.</summary>
    private readonly HashSet<string> _concerned = new(StringComparer.Ordinal);

    private readonly HashSet<string?> _subjects = new(StringComparer.Ordinal);

    public MigrationGrounds(SimCluster cluster, string service, string source, string target)
    {
        (_cluster, _service, Source, Target) = (cluster, service, source, target);
        _concerned.UnionWith([service, source, target]);
        Look();
    }

    public string Source { get; }

    public string Target { get; }

    public bool HasArrived { get; set; }

    public void Note(string? subject)
    {
        _subjects.Add(subject);
        Look();
    }

    /// <summary>Whether there is a reason to give the migration up.</summary>
    /// <param name="hasFailed">Whether the service has ever failed, so that a cleanup can change its place.</param>
    public bool Exist(bool hasFailed)
    {
        Look();
        if (_subjects.Contains(null) || _concerned.Any(_subjects.Contains)) return true;

        // A member of 0.4.0 keeps the cluster from using the record that outlasts a refresh.
        var isMixed = _cluster.Nodes.Exists(node => node.OwnProtocol < HelloCommand.Release5Protocol);
        if (_subjects.Contains(Histories) && (hasFailed || isMixed)) return true;

        // The return of a remote host is no event. It must have been away, or the service would not migrate to a worse host.
        return BetterHosts().Any(host => host is SimRemoteHost || _subjects.Contains(host.Name));
    }

    private static bool Works(SimNode node) =>
        node is { IsRunning: true, IsHung: false, IsPaused: false, Core.State.Data.Quorum.IsQuorate: true };

    private static int ScoreOf(XElement location) => (string?)location.Attribute("score") switch
    {
        "INFINITY" => Infinity,
        "-INFINITY" => -Infinity,
        var score => int.Parse(score ?? "0", CultureInfo.InvariantCulture),
    };

    private void Look()
    {
        // An end that is remote needs its owner and its machine. A machine is stopped to fence its guest.
        foreach (var host in _cluster.Remotes.Where(host => host.Name == Source || host.Name == Target || host.Machine == _service))
        {
            _concerned.UnionWith(new[] { host.Name, host.Machine, host.Carrier?.Name }.OfType<string>());
            _concerned.UnionWith(host.Owners.Select(owner => owner.Name));
            if (!host.IsListening || host.Owners.TrueForAll(host.IsCutFrom)) _subjects.Add(host.Name);
        }

        // A fault can begin before the migration, and be noticed during it.
        _subjects.UnionWith(_cluster.Nodes.Where(node => !Works(node)).Select(node => node.Name));
    }

    /// <summary>The other hosts that the constraints prefer to the target.</summary>
    private IEnumerable<SimHost> BetterHosts()
    {
        var configuration = _cluster.Nodes.Find(Works)?.Core.State!.Configuration;
        var locations = (configuration?.Section("constraints")?.Elements("rsc_location") ?? [])
            .Where(location => (string?)location.Attribute("rsc") == _service)
            .ToLookup(location => (string?)location.Attribute("node"), ScoreOf, StringComparer.Ordinal);
        return _cluster.Hosts.Where(host => host.Name != Source && locations[host.Name].Sum() > locations[Target].Sum());
    }
}
