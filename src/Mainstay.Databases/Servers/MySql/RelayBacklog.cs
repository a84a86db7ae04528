using System.Text.RegularExpressions;
using MySqlConnector;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>Finds the whole transactions in MariaDB's relay log that the server has not applied.</summary>
internal sealed partial class RelayBacklog(LogPosition applied)
{
    private const int UnreadableLog = 1220;
    private const int EventBytesMax = 1 << 30;

    private (LogPosition Id, bool IsSingleStatement, string File, ulong Offset)? _open;

    public LogPosition Retrieved { get; private set; } = applied;

    /// <summary>Where the first of them begins; null if there is none.</summary>
    public (string File, ulong Offset)? Start { get; private set; }

    [GeneratedRegex(@"GTID (?<id>\d+-\d+-\d+)")]
    private static partial Regex Gtid { get; }

    /// <summary>Reads the log of a server whose receiver and applier are stopped.</summary>
    public static RelayBacklog Read(SqlSession session, LogPosition applied, IEnumerable<string> files)
    {
        // A session takes this limit when it begins. A larger event would look like the torn end of its file.
        var usualLimit = session.Row("SELECT @@global.max_allowed_packet AS bytes").Number("bytes");
        session.Run($"SET GLOBAL max_allowed_packet = {EventBytesMax}");
        session.Close();
        try
        {
            return ReadFiles(session, applied, files);
        }
        finally
        {
            session.Run($"SET GLOBAL max_allowed_packet = {usualLimit}");
        }
    }

    private static RelayBacklog ReadFiles(SqlSession session, LogPosition applied, IEnumerable<string> files)
    {
        var backlog = new RelayBacklog(applied);
        foreach (var file in files)
        {
            try
            {
                var statement = $"SHOW RELAYLOG EVENTS IN {MySqlDialect.Quote(file)}";
                session.Read(statement, SqlSession.NoLimit, row => backlog.Take(file, row.Number("Pos"), row["Event_type"], row["Info"]));
            }
            catch (MySqlException error) when (error.Number == UnreadableLog)
            {
                // A power cut tears the last event, which was not acknowledged. If whole transactions follow, the applier stops here.
            }
        }

        return backlog;
    }

    public void Take(string file, ulong offset, string kind, string text)
    {
        if (kind == "Gtid")
        {
            var match = Gtid.Match(text);
            _open = (GtidText.ParseMariaDb(match.Groups["id"].Value), match.Index == 0, file, offset);
        }

        if (_open is not { } open) return;
        var isStatement = kind.StartsWith("Query", StringComparison.Ordinal);
        var isEnd = kind is "Xid" or "XA_prepare" || (isStatement && (open.IsSingleStatement || text is "COMMIT" or "ROLLBACK"));
        if (!isEnd) return;
        _open = null;
        if (Retrieved.Contains(open.Id)) return;
        Start ??= (open.File, open.Offset);
        Retrieved = Retrieved.Union(open.Id);
    }
}
