using Mainstay.Operations.Hosts;

namespace Mainstay.Operations.Fencing;

/// <summary>The state of the daemon of sbd on one host.</summary>
/// <param name="IsInstalled">Whether the host has sbd.</param>
/// <param name="IsEnabled">Whether it starts with the cluster.</param>
/// <param name="IsRunning">Whether it runs now.</param>
public sealed record SbdDaemonState(bool IsInstalled, bool IsEnabled, bool IsRunning);

/// <summary>The settings of sbd on one node.</summary>
/// <param name="Node">The node.</param>
/// <param name="Values">The assignments of its file, in their order.</param>
public sealed record SbdNodeSettings(string Node, IReadOnlyList<KeyValuePair<string, string>> Values);

/// <summary>Reads how the nodes have set up sbd.</summary>
public sealed class SbdInspection(HostSession session)
{
    /// <summary>Whether the managers feed the watchdogs themselves.</summary>
    public bool UsesOwnWatchdog() => SbdSetup.IsOwnWatchdog(session.ReadRing());

    /// <summary>Asks each member for the state of its daemon.</summary>
    public List<PeerAnswer<SbdDaemonState?>> ReadDaemonStates() => Peers.Each(session.Peers.Members, ReadDaemonState);

    /// <summary>Returns the shared disks that this host's settings name.</summary>
    public string[] ReadOwnDisks()
    {
        var settings = AgentSettings.Assignments(HostFile.ReadText(session.Paths.SbdConf) ?? "");
        var disks = settings.LastOrDefault(setting => setting.Key == "SBD_DEVICE").Value ?? "";
        return disks.Split(';', StringSplitOptions.RemoveEmptyEntries);
    }

    /// <summary>Asks each member for its settings.</summary>
    public List<SbdNodeSettings> ReadSettings()
    {
        var peers = session.Peers;
        return Peers.All(
            peers.Reach(peers.Members),
            node => new SbdNodeSettings(node, [.. AgentSettings.Assignments(peers.Call(node, "get_sbd_config"))]));
    }

    private SbdDaemonState? ReadDaemonState(string node)
    {
        var answer = session.Peers.Ask(node, HostCall.Of("check_sbd", ("watchdog", ""), ("device_list", "[]")));
        if (answer is null) return null;
        return new SbdDaemonState(
            answer.IsTrueAt("sbd", "installed"), answer.IsTrueAt("sbd", "enabled"), answer.IsTrueAt("sbd", "running"));
    }
}
