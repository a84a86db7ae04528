namespace Mainstay.Databases.Servers.MySql;

/// <summary>
/// Reads and sets the commit rule of a primary. The server takes the acknowledgement of any replica. So each standby has an account
/// of its own, and the primary locks the accounts of those that must not acknowledge.
/// </summary>
internal sealed class SemiSyncRule(SqlSession session, MySqlDialect dialect, PeerDirectory peers)
{
    /// <summary>This is the largest value of MySQL, about 49 days. After that time, the server would acknowledge alone.</summary>
    public const ulong TimeoutMs = uint.MaxValue;

    private readonly string _prefix = $"rpl_semi_sync_{dialect.Source}";

    private (string Name, string Value)[] Settings =>
    [
        ($"{_prefix}_timeout", $"{TimeoutMs}"),
        ($"{_prefix}_wait_no_{dialect.Replica}", "1"),
        ($"{_prefix}_wait_point", "'AFTER_SYNC'"),
        ("sync_binlog", "1"),
        ("innodb_flush_log_at_trx_commit", "1"),
    ];

    /// <summary>Returns the rule, and whether a replica outside the cluster acknowledges too.</summary>
    public (CommitRule Rule, bool HasForeigner) Read()
    {
        var conditions = string.Join(" AND ", Settings.Select(setting => $"@@global.{setting.Name} = {setting.Value}"));
        var row = session.Row($"SELECT @@global.{_prefix}_enabled AS enabled, {conditions} AS sound");
        var processes = session.Rows("SHOW PROCESSLIST");
        var status = session.Rows($"SHOW GLOBAL STATUS LIKE '{_prefix}%'")
            .ToDictionary(line => line["Variable_name"], StringComparer.OrdinalIgnoreCase);
        var connected = processes.Select(process => process["User"]).Where(IsStandby).ToList();
        var accounts = Accounts().Where(account => !account.Value).Select(account => account.Key).Union(connected, StringComparer.Ordinal);
        var standbys = accounts.Select(peers.NodeOfStandby).ToList();
        var waits = row.IsOn("enabled") && row.IsOn("sound") && status[$"{_prefix}_status"].IsOn("Value");

        // A server that somebody has changed must match no rule, so that the keeper sets one.
        if (row.IsOn("enabled") && !waits) standbys.Add("?");
        var hasOtherReplica = processes.Exists(process =>
            process["Command"].StartsWith("Binlog Dump", StringComparison.Ordinal)
            && !IsStandby(process["User"]) && process["User"] != DatabaseNames.ReplicaAccount);
        return (new CommitRule(waits, standbys), hasOtherReplica && status[$"{_prefix}_clients"].Number("Value") > (ulong)connected.Count);
    }

    public void Set(CommitRule rule)
    {
        if (!rule.Waits) SwitchOff();
        var wanted = (rule.Standbys ?? []).Select(DatabaseNames.Standby).ToList();
        var accounts = Accounts();
        foreach (var name in accounts.Keys.Except(wanted, StringComparer.Ordinal).Where(name => !accounts[name]))
        {
            session.Run($"ALTER USER {MySqlDialect.Quote(name)} ACCOUNT LOCK");
        }

        var unwanted = session.Rows("SHOW PROCESSLIST").Where(process => IsStandby(process["User"]) && !wanted.Contains(process["User"]));
        foreach (var process in unwanted) MySqlDialect.Kill(session, process);
        foreach (var name in wanted.Where(name => accounts.GetValueOrDefault(name, true)))
        {
            if (!accounts.ContainsKey(name)) session.Run($"CREATE USER '{name}' {dialect.Identified} ACCOUNT LOCK");
            session.Run($"GRANT REPLICATION SLAVE ON *.* TO '{name}'; ALTER USER '{name}' ACCOUNT UNLOCK");
        }

        if (!rule.Waits) return;
        session.Run($"SET {string.Join(", ", Settings.Select(setting => $"GLOBAL {setting.Name} = {setting.Value}"))}");
        session.Run($"SET GLOBAL {_prefix}_enabled = 1");
    }

    /// <summary>Lets all waiting commits succeed.</summary>
    public void SwitchOff() => session.Run($"SET GLOBAL {_prefix}_enabled = 0");

    private static bool IsStandby(string user) => user.StartsWith(DatabaseNames.StandbyPrefix, StringComparison.Ordinal);

    /// <summary>Whether each account of a standby is locked.</summary>
    private Dictionary<string, bool> Accounts()
    {
        var locked = dialect.IsMariaDb
            ? """Priv LIKE '%"account_locked":true%' AS locked FROM mysql.global_priv"""
            : "account_locked = 'Y' AS locked FROM mysql.user";
        return session.Rows($"SELECT User, {locked} WHERE Host = '%' AND User LIKE 'mainstay%'")
            .Where(row => IsStandby(row["User"]))
            .ToDictionary(row => row["User"], row => row.IsOn("locked"), StringComparer.Ordinal);
    }
}
