using System.Diagnostics;

namespace Mainstay.Databases.Servers.PostgreSql;

/// <summary>A row of pg_stat_replication.</summary>
/// <param name="Node">The node whose name the receiver has given, or else that name.</param>
/// <param name="IsStranger">Whether it has a standby's name, but not that standby's account and address.</param>
/// <param name="Row">Its columns.</param>
internal sealed record Sender(string Node, bool IsStranger, SqlRow Row)
{
    public static List<Sender> ReadAll(SqlSession session, PeerDirectory peers) => session.Rows("""
        SELECT pid, application_name, usename::text, host(client_addr) AS address, sync_priority, flush_lsn::text, replay_lsn::text
        FROM pg_stat_replication ORDER BY backend_start
        """).ConvertAll(row => Of(row, peers));

    /// <summary>The server knows a standby only by the name that the receiver chooses, and ignores its case.</summary>
    public static Sender Of(SqlRow row, PeerDirectory peers)
    {
        var name = row["application_name"].ToLowerInvariant();
        var node = peers.NodeOfStandby(name);
        var claims = name.StartsWith(DatabaseNames.StandbyPrefix, StringComparison.Ordinal) || name == PostgreSqlSettings.Nobody;
        var isFromNode = NodeOrigins.Parse(row["address"]) is { } address && peers.Origins.Of(node)?.Contains(address) != false;
        return new Sender(node, claims && !(isFromNode && row["usename"] == DatabaseNames.ReplicaAccount), row);
    }
}

/// <summary>Ends the receivers that pose as a standby, and remembers that they could acknowledge commits.</summary>
internal sealed class SenderCheck(LocalDatabase database)
{
    /// <summary>A receiver connects again after 5 s, and acknowledges until the next look. No promise holds while that goes on.</summary>
    private static readonly TimeSpan s_memory = TimeSpan.FromSeconds(20);

    private List<ulong> _known = [];
    private long? _lastSeen;

    /// <summary>Returns whether a stranger has been there lately.</summary>
    public bool Look(SqlSession session, List<Sender> senders)
    {
        var strangers = senders.Where(sender => sender.IsStranger).Select(sender => sender.Row).ToList();

        // The first look leaves it alone. A keeper that dies before it has changed the record must leave the evidence to the next.
        foreach (var row in strangers.Where(row => _known.Contains(row.Number("pid"))))
        {
            session.Run($"SELECT pg_terminate_backend({row.Number("pid")})");
            new DatabaseJournal(database).Write(
                $"Ended a receiver that poses as {row["application_name"]}: role {row["usename"]}, address {row["address"]}");
        }

        _known = strangers.ConvertAll(row => row.Number("pid"));
        if (strangers.Count > 0) _lastSeen = Stopwatch.GetTimestamp();
        return _lastSeen is { } time && Stopwatch.GetElapsedTime(time) < s_memory;
    }
}
