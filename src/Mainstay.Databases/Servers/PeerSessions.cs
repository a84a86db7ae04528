using System.Collections.Concurrent;

namespace Mainstay.Databases.Servers;

/// <summary>Keeps a session with each other server open, so that regular questions cause no logins. All threads may use it.</summary>
internal sealed class PeerSessions(PeerDirectory peers, Func<string, SqlSession> connect)
{
    private readonly ConcurrentDictionary<string, SqlSession> _idle = new(StringComparer.Ordinal);

    public T Ask<T>(string node, Func<SqlSession, T> question)
    {
        var address = peers.AddressOf(node);
        if (_idle.TryRemove(address, out var kept))
        {
            try
            {
                return AskAndKeep(address, kept, question);
            }
            catch (Exception error) when (KeeperException.IsExpected(error))
            {
                // The server may have restarted since the last question.
            }
        }

        return AskAndKeep(address, connect(address), question);
    }

    private T AskAndKeep<T>(string address, SqlSession session, Func<SqlSession, T> question)
    {
        var isKept = false;
        try
        {
            var answer = question(session);
            isKept = _idle.TryAdd(address, session);
            return answer;
        }
        finally
        {
            if (!isKept) session.Dispose();
        }
    }
}
