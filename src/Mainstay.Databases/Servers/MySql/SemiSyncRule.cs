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
    private readonly MySqlAccounts _accounts = new(session, dialect, peers);

    /// <summary>The nodes whose accounts were logged in at the last look.</summary>
    public IReadOnlyList<string> Connected { get; private set; } = [];

    private (string Name, string Value)[] Settings =>
    [
        ($"{_prefix}_timeout", $"{TimeoutMs}"),
        ($"{_prefix}_wait_no_{dialect.Replica}", "1"),
        ($"{_prefix}_wait_point", "AFTER_SYNC"),
        .. dialect.IsMariaDb ? [] : new[] { ($"{_prefix}_wait_for_replica_count", "1") },
        .. KeptSettings.Required(dialect),
    ];

    /// <summary>Returns the rule, and whether a replica outside the cluster acknowledges too.</summary>
    public (CommitRule Rule, bool HasForeigner) Read()
    {
        var row = session.Row($"SELECT @@global.{_prefix}_enabled AS enabled, {KeptSettings.Condition(Settings)} AS sound");
        var processes = session.Rows("SHOW PROCESSLIST");
        var status = session.Rows($"SHOW GLOBAL STATUS LIKE '{_prefix}%'")
            .ToDictionary(line => line["Variable_name"], StringComparer.OrdinalIgnoreCase);
        var connected = processes.Select(process => process["User"]).Where(IsStandby).ToList();
        var accounts = _accounts.Read().Where(IsOpen).Select(account => account.User).Union(connected, StringComparer.Ordinal);
        Connected = connected.ConvertAll(peers.NodeOfStandby);
        var standbys = accounts.Select(peers.NodeOfStandby).ToList();
        var waits = row.IsOn("enabled") && row.IsOn("sound") && status[$"{_prefix}_status"].IsOn("Value");

        // A server that somebody has changed must match no rule, so that the keeper sets one.
        if (row.IsOn("enabled") && !waits) standbys.Add("?");

        // No keeper lets a server follow a primary under any other account, also not under that for copies.
        var hasOtherReplica = processes.Exists(process =>
            process["Command"].StartsWith("Binlog Dump", StringComparison.Ordinal) && !IsStandby(process["User"]));
        return (new CommitRule(waits, standbys), hasOtherReplica && status[$"{_prefix}_clients"].Number("Value") > (ulong)connected.Count);
    }

    public void Set(CommitRule rule)
    {
        if (!rule.Waits) SwitchOff();
        var wanted = (rule.Standbys ?? []).Select(DatabaseNames.Standby).ToList();
        var accounts = _accounts.Read();
        foreach (var account in accounts.Where(account => IsOpen(account) && !wanted.Contains(account.User)))
        {
            session.Run($"ALTER USER {account.Name} ACCOUNT LOCK");
        }

        var unwanted = session.Rows("SHOW PROCESSLIST").Where(process => IsStandby(process["User"]) && !wanted.Contains(process["User"]));
        foreach (var process in unwanted) MySqlDialect.Kill(session, process);
        foreach (var name in wanted) _accounts.Admit(accounts, name);
        if (!rule.Waits) return;
        KeptSettings.Enforce(session, Settings);
        session.Run($"SET GLOBAL {_prefix}_enabled = 1");
    }

    /// <summary>Lets all waiting commits succeed.</summary>
    public void SwitchOff() => session.Run($"SET GLOBAL {_prefix}_enabled = 0");

    private static bool IsStandby(string user) => MySqlAccounts.IsStandby(user);

    private static bool IsOpen(AccountRow account) => account is { IsStandby: true, IsLocked: false };
}
