using Mainstay.Manager.Core;

namespace Mainstay.Simulator.Manager;

/// <summary>Carries out what the core of one member wants done with remote nodes.</summary>
internal sealed class SimRemoteBridge(SimCluster cluster, SimNode member)
{
    private readonly SortedDictionary<string, (RemoteSession Session, SimConnection Connection)> _sessions = new(StringComparer.Ordinal);

    public void CarryOut(RemoteOutput output)
    {
        var (session, connection) = _sessions.GetValueOrDefault(output.Session.Node);
        if (session != output.Session) connection = null;
        switch (output)
        {
            case OpenRemote open: Begin(open.Session)?.Open(open.WatchdogMs ?? 0); break;
            case AwaitRemote wait: Begin(wait.Session)?.AwaitListener(); break;
            case CloseRemote: connection?.Close(); break;
            case ExtendRemotePromise extend: connection?.ExtendPromise(extend.WatchdogMs); break;
            case PokeRemote: connection?.Poke(); break;
            case AnswerRemoteShutdown answer: connection?.AnswerShutdown(answer.IsAccepted); break;
            case RemoteOrder order: connection?.Order(order.Order); break;
            default: throw new InvalidOperationException($"unknown output {output}");
        }
    }

    /// <summary>The manager's process has ended.</summary>
    public void CloseAll()
    {
        foreach (var (_, connection) in _sessions.Values) connection.Close();
        _sessions.Clear();
    }

    /// <summary>Returns null for a host that does not exist, and so never answers.</summary>
    private SimConnection? Begin(RemoteSession session)
    {
        if (_sessions.Remove(session.Node, out var earlier)) earlier.Connection.Close();
        if (cluster.FindHost(session.Node) is not SimRemoteHost host) return null;
        var connection = new SimConnection(cluster, member, host, session);
        _sessions[session.Node] = (session, connection);
        return connection;
    }
}
