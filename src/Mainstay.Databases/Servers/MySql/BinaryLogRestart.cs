using MySqlConnector;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>Gives a server a new binary log that begins at a chosen position. The server deletes the old files for that.</summary>
internal static class BinaryLogRestart
{
    private const int SlowSeconds = 30;

    /// <summary>A link takes no time and no room. It stays beside the log if the spare folder lies on another file system.</summary>
    private const string SaveScript = """
        folder=$(dirname "$1")
        rm -rf -- "$2/$3" "$folder/$3-$(basename "$1")".[0-9]*
        if mkdir -m 700 -- "$2/$3" && ln -t "$2/$3" -- "$1".[0-9]*; then echo "$2/$3"; exit; fi
        rm -rf -- "$2/$3"
        for file in "$1".[0-9]*; do ln -- "$file" "$folder/$3-$(basename "$file")"; done
        echo "$folder/$3-*"
        """;

    public static Message Interrupted { get; } =
        Message.Of("mysql-log-restart-interrupted", "its position is unknown, because the start of a new binary log was interrupted");

    /// <summary>Keeps the files of the log under a name, because a restore to a point in time may need them.</summary>
    public static void Save(LocalDatabase database, SqlSession session, string name)
    {
        var log = Path.Combine(database.Server.DataFolder, session.Row("SELECT @@log_bin_basename AS path")["path"]);
        database.User.CreateFolder(database.SpareFolder);
        var place = KeeperTool.Run(database.User.Script(SaveScript, log, database.SpareFolder, name));
        new DatabaseJournal(database).Write($"The old binary log is in {place.Trim()}");
    }

    public static void Run(SqlSession session, MySqlDialect dialect, LogPosition position)
    {
        const int Tries = 3;
        var statements = dialect.IsMariaDb
            ? $"RESET MASTER; SET GLOBAL gtid_binlog_state = '{GtidText.MariaDbState(position)}'"
            : $"RESET {(dialect.HasOldWords(session) ? "MASTER" : "BINARY LOGS AND GTIDS")}; "
                + $"SET GLOBAL gtid_purged = '+{GtidText.MySqlSet(position)}'";
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                session.Run(statements, SlowSeconds);
                return;
            }
            catch (MySqlException) when (!dialect.IsMariaDb && attempt < Tries)
            {
                // Another FLUSH has come between the two statements.
            }
        }
    }
}
