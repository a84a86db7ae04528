using System.Text.RegularExpressions;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>The settings that belong to the keeper, and not to the administrator.</summary>
internal static partial class KeptSettings
{
    /// <summary>The settings on which the promise rests.</summary>
    [GeneratedRegex("""
        ^( (super_)?read_only | server_id | event_scheduler | gtid_(strict_)?mode | enforce_gtid_consistency | init_rpl_role
         | sync_(binlog|relay_log) | relay_log_recovery | binlog_(format|error_action) | innodb_flush_log_at_trx_commit
         | (slave|replica)_(exec_mode|skip_errors) | skip_(slave|replica)_start
         | rpl_semi_sync_\w+_(enabled|timeout|wait_point|wait_no_\w+|wait_for_\w+) )$
        """, RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture)]
    private static partial Regex Guarded { get; }

    [GeneratedRegex("""
        ^( datadir | port | socket | bind_address | skip_networking | (skip_|disable_)?log_bin | log_(slave|replica)_updates
         | max_relay_log_size | (slave|replica)_net_timeout | slave_connections_needed_for_purge | replicate_same_server_id )$
        """, RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture)]
    private static partial Regex Overridden { get; }

    [GeneratedRegex("^(replicate_(wild_)?(do|ignore|rewrite)_(db|table)|binlog_(do|ignore)_db)$", RegexOptions.ExplicitCapture)]
    private static partial Regex Filter { get; }

    /// <summary>The values that each server needs in both roles, and that it can take while it runs.</summary>
    public static (string Name, string Value)[] Required(MySqlDialect dialect) =>
    [
        ("sync_binlog", "1"),
        ("innodb_flush_log_at_trx_commit", "1"),
        ("binlog_format", "ROW"),
        ($"{dialect.Replica}_exec_mode", "STRICT"),
        dialect.IsMariaDb ? ("gtid_strict_mode", "1") : ("binlog_error_action", "ABORT_SERVER"),
    ];

    public static bool IsFilter(string name) => Filter.IsMatch(name);

    /// <summary>Whether the administrator's value has no effect.</summary>
    public static bool Contains(string name) => Guarded.IsMatch(name) || Overridden.IsMatch(name) || IsFilter(name);

    /// <summary>Whether a value of <c>SET PERSIST</c> would defeat the keeper, because it overrides the command line.</summary>
    public static bool Conflicts(MySqlDialect dialect, string name, string value) => Guarded.IsMatch(name)
        && !Array.Exists(Required(dialect), setting => setting.Name == name && SettingValue.AreEqual(setting.Value, value));

    /// <summary>The SQL condition that the server has some values.</summary>
    public static string Condition(IEnumerable<(string Name, string Value)> settings) =>
        string.Join(" AND ", settings.Select(Comparison));

    /// <summary>Gives the server those values that it lacks. MySQL refuses some even if they do not change.</summary>
    public static void Enforce(SqlSession session, IReadOnlyList<(string Name, string Value)> settings)
    {
        var row = session.Row($"SELECT {string.Join(", ", settings.Select(setting => $"{Condition([setting])} AS {setting.Name}"))}");
        foreach (var (name, value) in settings.Where(setting => !row.IsOn(setting.Name)))
        {
            session.Run($"SET GLOBAL {name} = {SettingValue.Literal(value)}");
        }
    }

    // From MariaDB 12 on, read_only has words for values.
    private static string Comparison((string Name, string Value) setting) => setting is ("read_only", "1")
        ? "CAST(@@global.read_only AS CHAR) NOT IN ('0', 'OFF')"
        : $"@@global.{setting.Name} = {SettingValue.Literal(setting.Value)}";
}
