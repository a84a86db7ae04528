using MySqlConnector;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>One user and host of Mainstay in a server.</summary>
internal sealed record AccountRow(string User, string Host, PasswordHash Password, bool IsLocked)
{
    public string Name => MySqlAccounts.NameOf(User, Host);

    public bool IsStandby => MySqlAccounts.IsStandby(User);
}

/// <summary>
/// Lets Mainstay's accounts accept only the cluster's nodes, and gives them the password of the keeper's own account. Each keeper does
/// that on its own server and outside the binary log, so it never waits for a standby.
/// </summary>
internal sealed class MySqlAccounts(SqlSession session, MySqlDialect dialect, PeerDirectory peers)
{
    public const string AnyHost = "%";

    private const int OptionPreventsStatement = 1290;

    /// <summary>ALTER USER gives this error for any cause.</summary>
    private const int CannotChangeUser = 1396;

    public static bool IsStandby(string user) => user.StartsWith(DatabaseNames.StandbyPrefix, StringComparison.Ordinal);

    public static string NameOf(string user, string host) => $"{MySqlDialect.Quote(user)}@{MySqlDialect.Quote(host)}";

    public static List<AccountRow> Read(SqlSession session, MySqlDialect dialect)
    {
        var columns = dialect.IsMariaDb
            ? """
              HEX(JSON_VALUE(Priv, '$.authentication_string')) AS hash, Priv LIKE '%"account_locked":true%' AS locked FROM mysql.global_priv
              """
            : "plugin, HEX(authentication_string) AS hash, account_locked = 'Y' AS locked FROM mysql.user";
        return
        [
            .. session.Rows($"SELECT User, Host, {columns} WHERE User LIKE 'mainstay%'")
                .Select(row => new AccountRow(row["User"], row["Host"], new PasswordHash(row["plugin"], row["hash"]), row.IsOn("locked")))
                .Where(row => row.IsStandby || row.User is DatabaseNames.KeeperAccount or DatabaseNames.ReplicaAccount),
        ];
    }

    public static string Grant(MySqlDialect dialect, string user, string host)
    {
        var name = NameOf(user, host);
        if (user == DatabaseNames.KeeperAccount) return $"GRANT ALL ON *.* TO {name} WITH GRANT OPTION";
        if (IsStandby(user)) return $"GRANT REPLICATION SLAVE ON *.* TO {name}";
        return dialect.IsMariaDb
            ? $"GRANT REPLICATION SLAVE, SLAVE MONITOR ON *.* TO {name}"
            : $"GRANT REPLICATION SLAVE, REPLICATION CLIENT, BACKUP_ADMIN ON *.* TO {name}; GRANT SELECT ON mysql.component TO {name}";
    }

    /// <summary>Runs statements that have a hash, which MariaDB refuses by default once it has a plug-in that checks passwords.</summary>
    public static void RunWithHash(SqlSession session, MySqlDialect dialect, string statements, int seconds = SqlSession.UsualSeconds)
    {
        try
        {
            session.Run(statements, seconds);
        }
        catch (MySqlException error) when (dialect.IsMariaDb && error.Number is OptionPreventsStatement or CannotChangeUser)
        {
            if (!session.Row("SELECT @@strict_password_validation AS strict").IsOn("strict")) throw;
            try
            {
                session.Run($"SET GLOBAL strict_password_validation = 0; {statements}", seconds);
            }
            finally
            {
                session.Run("SET GLOBAL strict_password_validation = 1");
            }
        }
    }

    public List<AccountRow> Read() => Read(session, dialect);

    /// <summary>Brings all accounts up to date. A standby's account stays as locked or unlocked as it is.</summary>
    public void Tend(bool isPrimary)
    {
        if (peers.Others.Count == 0) return;
        var rows = Read();

        // Each server has all accounts, so that it can apply an administrator's statement about one of them.
        var standbys = peers.Others.Append(peers.Own).Select(DatabaseNames.Standby);
        List<string> statements =
        [
            .. Changes(rows, DatabaseNames.ReplicaAccount, isLocked: false),
            .. standbys.SelectMany(user => Changes(rows, user, isLocked: rows.TrueForAll(row => row.User != user || row.IsLocked))),
            .. Changes(rows, DatabaseNames.KeeperAccount, isLocked: false),
        ];
        if (statements.Count == 0) return;

        // The variable read_only stays on. The keeper would notice a write of root in this moment, and a failure to set this again.
        var lifts = !isPrimary && !dialect.IsMariaDb;
        try
        {
            if (lifts) session.Run("SET GLOBAL super_read_only = 0");
            foreach (var statement in statements) RunWithHash(session, dialect, statement);
        }
        finally
        {
            if (lifts) session.Run("SET GLOBAL super_read_only = 1");
        }
    }

    /// <summary>Lets a standby log in.</summary>
    public void Admit(List<AccountRow> rows, string user)
    {
        foreach (var statement in Changes(rows, user, isLocked: false)) RunWithHash(session, dialect, statement);
    }

    private IEnumerable<string> Changes(List<AccountRow> rows, string user, bool isLocked)
    {
        // After a change of the password, a keeper that has not restarted yet knows only the old one.
        var password = rows.Find(row => row is { User: DatabaseNames.KeeperAccount, Host: "localhost" })?.Password ?? dialect.NewHash();
        var hosts = HostsOf(user);
        foreach (var host in hosts)
        {
            var name = NameOf(user, host);
            var row = rows.Find(row => row.User == user && row.Host == host);
            if (row is null) yield return $"CREATE USER {name} {password.Definition(dialect)} ACCOUNT LOCK";
            else if (row.Password != password) yield return $"ALTER USER {name} {password.Definition(dialect)}";
            if (!isLocked && row?.IsLocked != false) yield return $"{Grant(dialect, user, host)}; ALTER USER {name} ACCOUNT UNLOCK";
        }

        foreach (var row in rows.Where(row => row.User == user && !hosts.Contains(row.Host))) yield return $"DROP USER {row.Name}";
    }

    /// <summary>A keeper of 0.4.0 does not say from where its node connects, and knows only accounts for any host.</summary>
    private List<string> HostsOf(string user)
    {
        if (user == DatabaseNames.KeeperAccount) return ["localhost", ReservePort.Address];
        if (peers.Origins.All() is not { } all) return [AnyHost];
        var node = user == DatabaseNames.Standby(peers.Own) ? peers.Own : peers.NodeOfStandby(user);
        return (IsStandby(user) ? peers.Origins.Of(node) : all)?.Distinct().Select(address => $"{address}").ToList() ?? [AnyHost];
    }
}
