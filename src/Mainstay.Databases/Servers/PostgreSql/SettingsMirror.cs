using System.Text;
using System.Text.RegularExpressions;
using Mainstay.Databases.Adoption;

namespace Mainstay.Databases.Servers.PostgreSql;

/// <summary>ALTER SYSTEM writes a file that the log does not carry, so each standby copies the primary's.</summary>
internal static partial class SettingsMirror
{
    private const int OwnerOnly = 0b110_000_000;

    [GeneratedRegex($@"^\s*{PostgreSqlSettings.KeepersNames}\b", RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture)]
    private static partial Regex KeepersLine { get; }

    /// <summary>Reads a file through a server. Latin-1 keeps every byte.</summary>
    public static string ReadFile(SqlSession session, string pathExpression) => Encoding.Latin1.GetString(Convert.FromBase64String(
        session.Row($"SELECT encode(pg_read_binary_file({pathExpression}, 0, 262144, true), 'base64') AS content")["content"]));

    /// <summary>The file of a server, without the settings that belong to the keeper.</summary>
    public static string Read(SqlSession session) =>
        string.Join('\n', ReadFile(session, $"'{PostgreSqlFiles.Altered}'").Split('\n').Where(line => !KeepersLine.IsMatch(line)));

    /// <summary>The names of the settings in which two such files differ.</summary>
    public static List<string> Differences(string first, string second)
    {
        var one = Values(first);
        var other = Values(second);
        return [.. one.Except(other).Concat(other.Except(one)).Select(pair => pair.Key).Distinct(StringComparer.Ordinal)];
    }

    /// <summary>Returns false for a text that this host's server would refuse.</summary>
    public static bool TryInstall(LocalDatabase database, SqlSession session, string text)
    {
        if (!new PostgreSqlFiles(database).Accepts(text)) return false;
        var file = new SettingsFile(database.InData(PostgreSqlFiles.Altered), Encoding.Latin1.GetBytes(text), OwnerOnly, true);
        new SettingsFiles(database).Replace(file);
        session.Run("SELECT pg_reload_conf()");
        return true;
    }

    private static Dictionary<string, string> Values(string text)
    {
        var values = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var line in text.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries))
        {
            var name = line.Split('=', ' ', '\t')[0];
            if (!line.StartsWith('#')) values[name.ToLowerInvariant()] = line[name.Length..].TrimStart('=', ' ', '\t');
        }

        return values;
    }
}
