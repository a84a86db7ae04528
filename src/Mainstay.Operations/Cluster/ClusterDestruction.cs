using Mainstay.Cib;

namespace Mainstay.Operations;

/// <summary>Destroys the cluster on this host, or on all members and the hosts of their remote nodes.</summary>
public sealed class ClusterDestruction
{
    private readonly HostSession _session;
    private readonly IReadOnlyList<string> _members;
    private readonly List<ConfiguredRemoteNode> _attached = [];
    private readonly List<string> _cleared = [];

    /// <summary>Finds the hosts. It changes nothing.</summary>
    public ClusterDestruction(HostSession session, bool isAll)
    {
        _session = session;
        _members = new ClusterDaemons(session).Choose([], isAll);

        // On a host that is no member, the command destroys no cluster, so the other remote nodes must keep their daemons.
        if (!isAll || session.Paths.ReadConf() is null) return;
        var remotes = session.Cluster.RemoteNodes(out var isRunning);
        _attached = [.. remotes.Nodes.Where(node => node.Kind != RemoteNodeKind.Bundle)];

        // A stored CIB may name a host that has since gone to another cluster. A guest stops with the members.
        if (isRunning) _cleared = [.. _attached.Where(node => node.Kind == RemoteNodeKind.Remote).Select(node => node.Name)];
    }

    /// <summary>The hosts that <see cref="Run"/> changes.</summary>
    public IReadOnlyList<string> Hosts => [.. _members, .. _cleared];

    /// <summary>Destroys the members first, because the cluster would fence a connected node whose daemon ends.</summary>
    /// <exception cref="CommandFailure">A member was not destroyed.</exception>
    public void Run()
    {
        try
        {
            new ClusterDaemons(_session).Destroy(_members);
        }
        catch (CommandFailure) when (!File.Exists(_session.Paths.CorosyncConf))
        {
            // This host has lost its CIB, so a repeated command could no longer name these nodes.
            WarnOf(_attached);
            throw;
        }

        new RemoteHosts(_session).ClearAfterDestruction(_cleared);
        WarnOf(_attached.Where(node => !_cleared.Contains(node.Name)));
    }

    private void WarnOf(IEnumerable<ConfiguredRemoteNode> nodes)
    {
        foreach (var node in nodes) _session.Emit(RemoteHosts.Remains(node.Name, node.Kind));
    }
}
