using Mainstay.Databases.Adoption;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>The questions that the adoption asks once, and the survey again and again.</summary>
internal static class ServerChecks
{
    private const int NamesMax = 5;

    /// <summary>A list that keeps a report small.</summary>
    public static Message Some(IReadOnlyList<string> names) => names.Count <= NamesMax
        ? Message.Join(ListStyle.And, names)
        : Message.Of("mysql-names-and-more", $"{string.Join(", ", names.Take(NamesMax)):names} and {names.Count - NamesMax:count} more");

    public static Message Persisted(IReadOnlyList<string> names) =>
        Message.Of("database-persisted", $"Mainstay has to set {Some(names):name}: remove its persisted value with RESET PERSIST");

    public static IEnumerable<Message> OtherManagers(ServerVariables variables)
    {
        if (variables["wsrep_on"] == "ON") yield return ServerInspection.OtherManager("Galera");
        if (variables["group_replication_group_name"].Length > 0) yield return ServerInspection.OtherManager("Group Replication");
    }

    public static List<SqlRow> Sources(SqlSession session, MySqlDialect dialect) =>
        session.Rows(dialect.IsMariaDb ? "SHOW ALL REPLICAS STATUS" : "SHOW REPLICA STATUS");

    public static bool FiltersLog(SqlSession session, MySqlDialect dialect) =>
        dialect.LogStatus(session).Exists(row => row["Binlog_Do_DB"].Length + row["Binlog_Ignore_DB"].Length > 0);

    /// <summary>Names the accounts that can write over the network although the server is read-only; null if there are none.</summary>
    public static Message? UnboundAccounts(SqlSession session, MySqlDialect dialect)
    {
        if (!dialect.IsMariaDb) return null;
        var rows = session.Rows("""
            SELECT DISTINCT GRANTEE AS name FROM information_schema.USER_PRIVILEGES
            WHERE PRIVILEGE_TYPE = 'READ_ONLY ADMIN' AND GRANTEE NOT RLIKE '@''(localhost|127[.]0[.]0[.]1|::1|)''$' ORDER BY 1
            """);
        if (rows.Count == 0) return null;
        var names = Some(rows.ConvertAll(row => row["name"]));
        return Message.Of("database-unbound-accounts", $"{names:names} can write on a standby: revoke READ_ONLY ADMIN");
    }
}
