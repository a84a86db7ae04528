using System.Diagnostics;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>Asks the standbys for their positions, which a primary does not know. A dead standby does not hold up the keeper.</summary>
internal sealed class ReplicaPoller(MySqlDialect dialect, PeerDirectory peers, PeerSessions sessions)
{
    private static readonly TimeSpan s_patience = TimeSpan.FromMilliseconds(30);
    private static readonly TimeSpan s_validity = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_collectionLimit = TimeSpan.FromSeconds(10);

    private readonly Dictionary<string, Task<Poll>> _running = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Poll> _answers = new(StringComparer.Ordinal);

    public List<StandbyLink> Links(IEnumerable<string> standbys)
    {
        Collect();
        var nodes = standbys.Intersect(peers.Others, StringComparer.Ordinal).ToList();
        var idle = nodes.FindAll(node => !_running.ContainsKey(node));
        foreach (var node in idle) _running[node] = OwnThread.Run(() => Ask(node));
        Task.WaitAll([.. idle.Select(node => _running[node])], s_patience);
        Collect();
        var recent = nodes.Select(_answers.GetValueOrDefault)
            .Where(poll => poll is not null && Stopwatch.GetElapsedTime(poll.Time) < s_validity);
        return [.. recent.Select(poll => poll!.Link).OfType<StandbyLink>()];
    }

    private void Collect()
    {
        foreach (var (node, task) in _running.Where(pair => pair.Value.IsCompleted).ToList())
        {
            // On a busy primary, the keeper itself is late. It must not take that for the silence of its standbys.
            var isUsable = Stopwatch.GetElapsedTime(task.Result.Time) < s_collectionLimit;
            _answers[node] = isUsable ? task.Result with { Time = Stopwatch.GetTimestamp() } : task.Result;
            _running.Remove(node);
        }
    }

    private Poll Ask(string node)
    {
        try
        {
            return new Poll(sessions.Ask(node, session => Read(node, session)), Stopwatch.GetTimestamp());
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            return new Poll(Link: null, Stopwatch.GetTimestamp());
        }
    }

    private StandbyLink? Read(string node, SqlSession session)
    {
        if (dialect.StatusOf(session) is not { IsConnected: true } status || status.SourceId != DatabaseNames.ServerId(peers.Own))
        {
            return null;
        }

        if (!session.Rows($"SHOW GLOBAL STATUS LIKE 'rpl_semi_sync_{dialect.Replica}_status'").Exists(row => row.IsOn("Value")))
        {
            return null;
        }

        var applied = dialect.Applied(session, isPrimary: false);
        return new StandbyLink(node, applied.Union(status.Retrieved), applied, status.Progress);
    }

    private sealed record Poll(StandbyLink? Link, long Time);
}
