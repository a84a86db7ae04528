using MySqlConnector;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>Looks after the values of MySQL's <c>SET PERSIST</c>, which neither the binary log nor a clone carries.</summary>
internal static class PersistedVariables
{
    private const int ReadOnlyVariable = 1238;

    /// <summary>The values that would defeat the keeper at the next start.</summary>
    public static List<string> Conflicts(ServerVariables variables, MySqlDialect dialect) =>
    [
        .. variables.Persisted.Where(pair => KeptSettings.Conflicts(dialect, pair.Key, pair.Value))
            .Select(pair => pair.Key).Order(StringComparer.Ordinal),
    ];

    /// <summary>The values that one server has persisted and the other has not.</summary>
    public static List<string> Differences(ServerVariables own, ServerVariables primary) =>
    [
        .. own.Persisted.Keys.Union(primary.Persisted.Keys, StringComparer.Ordinal)
            .Where(name => MySqlProfile.IsShared(name) && SettingValue.IsName(name))
            .Where(name => own.Persisted.GetValueOrDefault(name) != primary.Persisted.GetValueOrDefault(name)),
    ];

    /// <summary>The values of <c>SET PERSIST_ONLY</c> that wait for a restart.</summary>
    public static IEnumerable<string> Pending(LocalDatabase database, SqlSession session, ServerVariables variables)
    {
        var names = variables.Persisted
            .Where(pair => variables.Values.TryGetValue(pair.Key, out var value) && !SettingValue.AreEqual(value, pair.Value))
            .Select(pair => pair.Key).Where(name => !KeptSettings.Contains(name)).ToList();
        if (names.Count == 0) return [];

        // A server that has started since has only rounded the value.
        var start = DateTime.UtcNow.AddSeconds(-(double)session.Row("SHOW GLOBAL STATUS LIKE 'Uptime'").Number("Value"));
        return File.GetLastWriteTimeUtc(database.InData(PersistedFallback.ServersFile)) > start ? names : [];
    }

    public static void Reset(SqlSession session, string name) => session.Run($"RESET PERSIST IF EXISTS `{name}`");

    /// <summary>Gives a standby one value of the primary. A value that it refuses remains a difference.</summary>
    public static void Mirror(SqlSession session, string name, ServerVariables primary)
    {
        // The primary may have a value in force that it has not persisted.
        var value = primary.Persisted.GetValueOrDefault(name);
        if (value is not null && SettingValue.AreEqual(value, primary[name])) Try(() => Persist(session, name, value));
        else SetForNextStart(session, name, value);
    }

    /// <summary>Persists a value without putting it into force. Null removes the persisted value.</summary>
    public static void SetForNextStart(SqlSession session, string name, string? value) => Try(() =>
    {
        if (value is null) Reset(session, name);
        else session.Run($"SET PERSIST_ONLY {name} = {SettingValue.Literal(value)}");
    });

    private static void Try(Action change)
    {
        try
        {
            change();
        }
        catch (MySqlException error) when (error.Number > 0)
        {
            // The survey names the variable in which the servers differ.
        }
    }

    private static void Persist(SqlSession session, string name, string value)
    {
        try
        {
            session.Run($"SET PERSIST {name} = {SettingValue.Literal(value)}");
        }
        catch (MySqlException error) when (error.Number == ReadOnlyVariable)
        {
            session.Run($"SET PERSIST_ONLY {name} = {SettingValue.Literal(value)}");
        }
    }
}
