namespace Mainstay.Hosts;

/// <summary>
/// Where the daemons of a host keep their files. The environment may name other places, for several nodes on one machine.
/// </summary>
/// <param name="CorosyncConf">The configuration of the ring (<c>MAINSTAY_COROSYNC_CONF</c>).</param>
/// <param name="StateDir">What survives a restart of the host (<c>MAINSTAY_STATE_DIR</c>).</param>
/// <param name="RunDir">Sockets and pid files (<c>MAINSTAY_RUN_DIR</c>).</param>
/// <param name="Node">The node's name where the host's does not tell it (<c>MAINSTAY_NODE</c>).</param>
public sealed record HostPaths(string CorosyncConf, string StateDir, string RunDir, string? Node = null)
{
    /// <summary>The <see cref="AgentDir"/> of the package.</summary>
    public const string UsualAgentDir = "/var/lib/pcsd";

    private static readonly HostPaths s_usual = new("/etc/corosync/corosync.conf", "/var/lib/mainstay", "/run/mainstay");

    /// <summary>Whether the paths are the packaged ones, which the systemd units use.</summary>
    public bool AreUsual => this == s_usual;

    /// <summary>The name that this host goes by.</summary>
    public string Name => Node ?? Environment.MachineName;

    /// <summary>Tokens, known hosts and the certificate: pcsd's folder and formats, so either can take over from the other.</summary>
    public string AgentDir => AreUsual ? UsualAgentDir : Path.Combine(StateDir, "node");

    /// <summary>What an arbiter remembers. It is about other clusters, so it outlives this host's own.</summary>
    public string ArbiterDir => Path.Combine(StateDir, "qnetd");

    /// <summary>Tests of the host's watchdog and the administrator's word about it. They outlive a cluster.</summary>
    public string WatchdogDir => Path.Combine(StateDir, "watchdog");

    /// <summary>What the nodes of this cluster have promised about their watchdogs.</summary>
    public string Promises => Path.Combine(StateDir, "promises.json");

    /// <summary>Where the manager keeps the <see cref="Promises"/> while the disk refuses them.</summary>
    public string UnstoredPromises => Path.Combine(RunDir, "unstored-promises.json");

    /// <summary>The key of the ring.</summary>
    public string RingKey => BesideConf("authkey");

    /// <summary>The key of Pacemaker's remote nodes; only handed on.</summary>
    public string RemoteKey => InEtc("pacemaker/authkey");

    /// <summary>The settings of sbd, which the manager's watchdog follows too.</summary>
    public string SbdConf =>
        InEtc(File.Exists(InEtc("sysconfig/sbd")) || !Directory.Exists(InEtc("default")) ? "sysconfig/sbd" : "default/sbd");

    /// <summary>The manager's revisions.</summary>
    public string CibDir => Path.Combine(StateDir, "cib");

    /// <summary>The manager's store of incidents.</summary>
    public string IncidentDir => Path.Combine(StateDir, "incidents");

    /// <summary>The manager's socket.</summary>
    public string ManagerSocket => Path.Combine(RunDir, "manager.sock");

    /// <summary>The result of the latest health inspection.</summary>
    public string HealthFile => Path.Combine(RunDir, "health.json");

    /// <summary>Where the node agent serves its API without TLS, to who has a token.</summary>
    public string ApiSocket => Path.Combine(RunDir, "api.sock");

    /// <summary>Sessions, tokens and roles of the API.</summary>
    public string AccessBook => OfAgent("access");

    /// <summary>The digest of the token that reads metrics.</summary>
    public string MetricsToken => OfAgent("metrics-token");

    /// <summary>The environment in which another program means the same host.</summary>
    public IReadOnlyList<(string Name, string? Value)> Variables => AreUsual ? [] :
    [
        ("MAINSTAY_COROSYNC_CONF", CorosyncConf), ("MAINSTAY_STATE_DIR", StateDir), ("MAINSTAY_RUN_DIR", RunDir), ("MAINSTAY_NODE", Node),
        ("MAINSTAY_MANAGER_SOCKET", ManagerSocket), ("MAINSTAY_RING_SOCKET", Path.Combine(RunDir, "ring.sock")),
    ];

    /// <summary>The places that an environment means.</summary>
    public static HostPaths Of(Func<string, string?> environment)
    {
        return new HostPaths(
            Named("MAINSTAY_COROSYNC_CONF") ?? s_usual.CorosyncConf,
            Named("MAINSTAY_STATE_DIR") ?? s_usual.StateDir,
            Named("MAINSTAY_RUN_DIR") ?? s_usual.RunDir,
            Named("MAINSTAY_NODE"));

        string? Named(string variable) => environment(variable) is { Length: > 0 } value ? value : null;
    }

    /// <summary>A file of the node agent.</summary>
    public string OfAgent(string name) => Path.Combine(AgentDir, name);

    /// <summary>A file in the folder of corosync.conf.</summary>
    public string BesideConf(string name) => Path.Combine(Path.GetDirectoryName(Path.GetFullPath(CorosyncConf))!, name);

    /// <summary>A file of another program.</summary>
    public string InEtc(string name) => AreUsual ? Path.Combine("/etc", name) : BesideConf(name);

    /// <summary>The ring's configuration; null on a host that is in no cluster.</summary>
    public CorosyncConf? ReadConf() =>
        HostFile.Read(CorosyncConf) is { } content
            && Hosts.CorosyncConf.Parse(content, CorosyncConf, static _ => { }) is { IsExample: false } conf
            ? conf
            : null;
}
