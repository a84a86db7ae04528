namespace Mainstay.Databases.Servers.MySql;

/// <summary>The global variables of a server at one moment.</summary>
internal sealed class ServerVariables(IReadOnlyDictionary<string, string> values, IReadOnlyDictionary<string, string> persisted)
{
    public IReadOnlyDictionary<string, string> Values => values;

    /// <summary>The values of MySQL's <c>SET PERSIST</c>.</summary>
    public IReadOnlyDictionary<string, string> Persisted => persisted;

    public bool IsPrimary => this["read_only"] == "OFF";

    /// <summary>It is empty if the server has no such variable.</summary>
    public string this[string name] => values.GetValueOrDefault(name, "");

    public static ServerVariables Read(SqlSession session, MySqlDialect dialect)
    {
        var persisted = dialect.IsMariaDb
            ? [with(StringComparer.Ordinal)]
            : Pairs(session, "SELECT VARIABLE_NAME, VARIABLE_VALUE AS Value FROM performance_schema.persisted_variables");
        return new ServerVariables(Pairs(session, "SHOW GLOBAL VARIABLES"), persisted);
    }

    /// <summary>The variable that an option sets, and its value; null if there is no such variable.</summary>
    public (string Name, string Value)? Resolve(ServerOption option)
    {
        if (values.ContainsKey(option.Name)) return (option.Name, option.Value ?? "ON");
        return option.Name.Split('_', 2) switch
        {
            ["default", "time_zone"] => ("time_zone", option.Value ?? ""),
            ["transaction", "isolation"] => ("tx_isolation", option.Value ?? ""),
            ["skip" or "disable", var name] when values.ContainsKey(name) => (name, "OFF"),
            ["enable", var name] when values.ContainsKey(name) => (name, option.Value ?? "ON"),
            _ => null,
        };
    }

    /// <summary>Whether an option is in force.</summary>
    public bool Has(ServerOption option) => Resolve(option) is var (name, value) && SettingValue.AreEqual(this[name], value);

    private static Dictionary<string, string> Pairs(SqlSession session, string query)
    {
        var pairs = new Dictionary<string, string>(StringComparer.Ordinal);
        session.Read(query, SqlSession.UsualSeconds, row => pairs[row["Variable_name"].ToLowerInvariant()] = row["Value"]);
        return pairs;
    }
}
