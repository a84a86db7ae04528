using Mainstay.Cib;
using Mainstay.Operations.Hosts;
using Mainstay.Operations.Volumes;

namespace Mainstay.Operations.Cluster;

/// <summary>Destroys the cluster on this host, or on all members and the hosts of their remote nodes.</summary>
public sealed class ClusterDestruction
{
    private readonly HostSession _session;
    private readonly IReadOnlyList<string> _members;
    private readonly List<ConfiguredRemoteNode> _attached = [];
    private readonly List<string> _toClear = [];
    private readonly bool _areRemotesUnknown;

    /// <summary>Finds the hosts. It changes nothing.</summary>
    public ClusterDestruction(HostSession session, bool isAll)
    {
        _session = session;
        _members = new ClusterDaemons(session).Choose([], isAll);

        // On a host that is no member, the command destroys no cluster, so the other remote nodes must keep their daemons.
        if (!isAll || session.Paths.ReadConf() is null) return;
        if (session.Cluster.RemoteNodes() is not { } remotes)
        {
            _areRemotesUnknown = true;
            return;
        }

        _attached = [.. remotes.Nodes.Where(node => node.Kind != RemoteNodeKind.Bundle)];

        // A host that is not connected may have gone to another cluster. A guest stops with the members.
        var hosts = _attached.Where(node => node.Kind == RemoteNodeKind.Remote).Select(node => node.Name);
        _toClear = [.. hosts.Intersect(session.Cluster.ConnectedRemoteNodes(), StringComparer.Ordinal)];
    }

    /// <summary>The hosts that <see cref="Run"/> changes.</summary>
    public IReadOnlyList<string> Hosts => [.. _members, .. _toClear];

    /// <summary>Says where the data of volumes stays. It belongs before the question, because only a cluster can release them.</summary>
    public void WarnOfVolumes()
    {
        foreach (var warning in StrandedData.OfDestruction(_session, _members)) _session.Emit(warning);
    }

    /// <summary>Destroys the members first, because the cluster would fence a connected node whose daemon ends.</summary>
    /// <exception cref="CommandFailure">A member was not destroyed.</exception>
    public void Run()
    {
        IReadOnlyList<string> destroyed;
        try
        {
            destroyed = new ClusterDaemons(_session).Destroy(_members);
        }
        catch (CommandFailure) when (!File.Exists(_session.Paths.CorosyncConf))
        {
            // This host has lost its CIB, so a repeated command could no longer name these nodes.
            WarnOf(_attached);
            throw;
        }

        // A member that was skipped as offline may still run, and hold the connections.
        var cleared = destroyed.Count == _members.Count ? _toClear : [];
        new RemoteHosts(_session).ClearAfterDestruction(cleared);
        WarnOf(_attached.Where(node => !cleared.Contains(node.Name)));
        if (!_areRemotesUnknown) return;
        _session.Emit(Report.Warning(
            "remote-hosts-unknown",
            "The CIB could not be read. If the cluster had remote or guest nodes, run 'mainstay cluster destroy' on each of them"));
    }

    private void WarnOf(IEnumerable<ConfiguredRemoteNode> nodes)
    {
        foreach (var node in nodes) _session.Emit(RemoteHosts.Remains(node.Name, node.Kind));
    }
}
