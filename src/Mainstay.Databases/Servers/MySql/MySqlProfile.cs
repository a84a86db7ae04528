using System.Text.RegularExpressions;
using MySqlConnector;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>What decides how a server serves its clients, apart from its data.</summary>
/// <param name="Variables">Its variables.</param>
/// <param name="Chosen">The variables that somebody has set. Many others follow from the host's name or size.</param>
/// <param name="Plugins">Its active plug-ins from libraries.</param>
/// <param name="Components">MySQL's components; null if the account cannot read them.</param>
internal sealed partial record MySqlProfile(
    ServerVariables Variables, IReadOnlyList<string> Chosen, IReadOnlyList<string> Plugins, IReadOnlyList<string>? Components)
{
    /// <summary>The variables that belong to a node, to its role, or to a session.</summary>
    [GeneratedRegex("""
        ^( report_\w+ | gtid_\w+ | replicate_\w+ | rpl_semi_sync_\w+ | relay_log\w* | sql_(slave|replica)_skip_counter | (extra|admin)_\w+
         | wsrep_node_\w+ | mysqlx_bind_address | pid_file | log_error | log_bin_(basename|index) | \w+_log_file | log_slow_query_file
         | open_files_limit | \w+_(now|abort) | (ssl|admin_ssl)_(cert|key) | strict_password_validation | sql_log_\w+ | timestamp )$
        """, RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture)]
    private static partial Regex Local { get; }

    /// <summary>Whether all nodes should have the same value of a variable.</summary>
    public static bool IsShared(string name) => !KeptSettings.Contains(name) && !Local.IsMatch(name);

    public static MySqlProfile Read(SqlSession session, MySqlDialect dialect, ServerVariables variables)
    {
        var chosen = dialect.IsMariaDb
            ? "information_schema.SYSTEM_VARIABLES WHERE GLOBAL_VALUE_ORIGIN IN ('CONFIG', 'COMMAND-LINE', 'SQL')"
            : "performance_schema.variables_info WHERE VARIABLE_SOURCE <> 'COMPILED'";
        var plugins = "information_schema.PLUGINS WHERE PLUGIN_STATUS = 'ACTIVE' AND PLUGIN_LIBRARY IS NOT NULL";
        return new MySqlProfile(
            variables,
            Names(session, $"SELECT LOWER(VARIABLE_NAME) AS name FROM {chosen}"),
            Names(session, $"SELECT PLUGIN_NAME AS name FROM {plugins}"),
            dialect.IsMariaDb ? [] : ReadComponents(session));
    }

    /// <summary>The variables whose values differ. Those of a plug-in that one server lacks are left out.</summary>
    public List<string> DifferentSettings(MySqlProfile other)
    {
        var names = Chosen.Union(other.Chosen, StringComparer.Ordinal).ToList();
        if (Variables["time_zone"] == "SYSTEM") names.Add("system_time_zone");
        return
        [
            .. names.Where(name => IsShared(name) && Variables.Values.ContainsKey(name) && other.Variables.Values.ContainsKey(name))
                .Where(name => Variables[name] != other.Variables[name])
                .Order(StringComparer.Ordinal),
        ];
    }

    /// <summary>The plug-ins and components that only one server has.</summary>
    public List<string> DifferentPlugins(MySqlProfile other) =>
        [.. OnlyInOne(Plugins, other.Plugins), .. OnlyInOne(Components ?? other.Components ?? [], other.Components ?? Components ?? [])];

    private static IEnumerable<string> OnlyInOne(IReadOnlyList<string> first, IReadOnlyList<string> second) =>
        first.Except(second, StringComparer.Ordinal).Concat(second.Except(first, StringComparer.Ordinal)).Order(StringComparer.Ordinal);

    private static List<string> Names(SqlSession session, string query) => session.Rows(query).ConvertAll(row => row["name"]);

    private static List<string>? ReadComponents(SqlSession session)
    {
        try
        {
            return Names(session, "SELECT REPLACE(component_urn, 'file://', '') AS name FROM mysql.component");
        }
        catch (MySqlException error) when (error.ErrorCode == MySqlErrorCode.TableAccessDenied)
        {
            // The account comes from 0.4.0.
            return null;
        }
    }
}
