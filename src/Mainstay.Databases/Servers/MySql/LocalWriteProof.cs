namespace Mainstay.Databases.Servers.MySql;

/// <summary>Proves that no client has written on a standby since its start, not even with <c>sql_log_bin=0</c>.</summary>
internal static class LocalWriteProof
{
    /// <summary>MariaDB cannot keep out an account with READ_ONLY ADMIN, but it counts each statement.</summary>
    private const string MariaDb = """
        SELECT SUM(VARIABLE_VALUE) = 0 AS unwritten FROM information_schema.GLOBAL_STATUS
        WHERE VARIABLE_NAME RLIKE '^COM_(INSERT|UPDATE|DELETE|REPLACE|LOAD|TRUNCATE|CREATE|ALTER|DROP|RENAME|GRANT|REVOKE)'
        """;

    /// <summary>MySQL keeps out everybody, and remembers whether somebody has changed that.</summary>
    private const string MySql = """
        SELECT COUNT(*) = 2 AS unwritten FROM performance_schema.variables_info
        WHERE VARIABLE_NAME IN ('read_only', 'super_read_only') AND VARIABLE_SOURCE <> 'DYNAMIC'
        """;

    public static bool Holds(SqlSession session, MySqlDialect dialect) =>
        session.Row(dialect.IsMariaDb ? MariaDb : MySql).IsOn("unwritten");

    /// <summary>Ends a server whose data is expendable while a lock keeps all writers out, so that the proof holds to the end.</summary>
    public static KeeperStep.Rebuild Stop(LocalDatabase database, MySqlDialect dialect, KeeperStep.Rebuild order, TimeSpan patience)
    {
        if (order.Expendable is not null)
        {
            using var session = dialect.ConnectLocally();
            session.Run("FLUSH TABLES WITH READ LOCK");
            order = order.AfterStop(Holds(session, dialect) ? dialect.Applied(session, isPrimary: false) : null);
            if (order.OldData != OldDataFate.Keep) database.Process.Kill();
        }

        database.Process.Stop(patience);
        return order;
    }
}
