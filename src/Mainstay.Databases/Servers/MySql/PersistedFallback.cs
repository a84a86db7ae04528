using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>
/// All nodes share the values of <c>SET PERSIST_ONLY</c>, and only a start tests them. They override the command line, so after a
/// failed start the server gets the last file whose values were all in force. Once it runs, it persists the other values again.
/// </summary>
internal sealed class PersistedFallback(LocalDatabase database)
{
    public const string ServersFile = "mysqld-auto.cnf";

    /// <summary>The last file whose values were all in force. It is empty if the server had no file.</summary>
    private const string Proven = "mainstay-persisted.proven";

    /// <summary>The administrator's file, while the server has the proven one.</summary>
    private const string SetAside = "mainstay-persisted.aside";

    /// <summary>The same file, after the server has persisted its values again.</summary>
    private const string Refused = "mainstay-persisted.refused";

    private const string BringBackScript = $"""
        cd "$1"
        if [ -e {SetAside} ]; then mv {SetAside} {ServersFile}; fi
        rm -f {Refused}
        """;

    private const string FallBackScript = $"""
        cd "$1"
        if [ ! -e {Proven} ] || [ ! -e {ServersFile} ] || cmp -s {Proven} {ServersFile}; then exit; fi
        cp -p {ServersFile} {ServersFile}.new
        sync {ServersFile}.new
        mv {ServersFile}.new {SetAside}
        if [ -s {Proven} ]; then cp -p {Proven} {ServersFile}; else rm {ServersFile}; fi
        echo done
        """;

    private bool _isAttempting;
    private DateTime? _provenTime;

    /// <summary>When the server last wrote its file.</summary>
    public DateTime WriteTime => File.GetLastWriteTimeUtc(database.InData(ServersFile));

    /// <summary>The values in a file of any version of MySQL.</summary>
    public static Dictionary<string, string> ValuesIn(byte[] content) => Entries(Parse(content))
        .DistinctBy(entry => entry.Name, StringComparer.Ordinal)
        .ToDictionary(entry => entry.Name, entry => entry.Value, StringComparer.Ordinal);

    /// <summary>A file without the values that would override the keeper's command line; null if it has none.</summary>
    public static byte[]? WithoutConflicts(byte[] content, MySqlDialect dialect)
    {
        var root = Parse(content);
        var conflicts = Entries(root).Where(entry => KeptSettings.Conflicts(dialect, entry.Name, entry.Value)).ToList();
        foreach (var conflict in conflicts) conflict.Group.Remove(conflict.Name);
        return conflicts.Count == 0 ? null : Encoding.UTF8.GetBytes(root!.ToJsonString());
    }

    /// <summary>Starts take turns between the two files, because a failure can have another cause.</summary>
    public void PrepareStart()
    {
        var fallsBack = _isAttempting && Run(FallBackScript).Length > 0;
        _isAttempting = !fallsBack;
        if (fallsBack) new DatabaseJournal(database).Write("The server has not started, and now gets its earlier persisted values");
        else if (Has(SetAside) || Has(Refused)) Run(BringBackScript);
        if (WithoutConflicts(Read(ServersFile), new MySqlDialect(database)) is { } content) Write(ServersFile, content);
    }

    /// <summary>The server has answered.</summary>
    public void EndAttempt() => _isAttempting = false;

    /// <summary>Keeps the server's file, unless that has changed since the time at which its values were found in force.</summary>
    public void Prove(DateTime writeTime)
    {
        if ((writeTime == _provenTime && Has(Proven)) || Has(SetAside) || FolderFacts.IsFull(database.Server.DataFolder)) return;
        var content = Read(ServersFile);
        if (WriteTime != writeTime) return;
        Write(Proven, content);
        _provenTime = writeTime;
    }

    /// <summary>Lets a server that has fallen back persist the administrator's values again. Returns whether it had.</summary>
    public bool Restore(SqlSession session, ServerVariables variables)
    {
        if (!Has(SetAside)) return false;
        var wanted = ValuesIn(Read(SetAside));
        var earlier = ValuesIn(Read(Proven));
        var names = wanted.Keys.Union(earlier.Keys, StringComparer.Ordinal).Where(SettingValue.IsName)
            .Where(name => wanted.GetValueOrDefault(name) != earlier.GetValueOrDefault(name))
            .Where(name => variables.Persisted.GetValueOrDefault(name) == earlier.GetValueOrDefault(name));
        foreach (var name in names) PersistedVariables.SetForNextStart(session, name, wanted.GetValueOrDefault(name));
        Run($"""cd "$1"; mv {SetAside} {Refused}""");
        return true;
    }

    /// <summary>Those of the pending values with which a start has failed.</summary>
    public List<string> RefusedOf(List<string> pending, ServerVariables variables)
    {
        if (pending.Count == 0 || !Has(Refused)) return [];
        var refused = ValuesIn(Read(Refused));
        return pending.FindAll(name => refused.GetValueOrDefault(name) == variables.Persisted[name]);
    }

    /// <summary>Leaves only the server's own file, when it leaves the cluster.</summary>
    public void Forget()
    {
        if (Has(Proven)) Run($"{BringBackScript}\nrm {Proven}");
    }

    private static JsonObject? Parse(byte[] content)
    {
        try
        {
            return content.Length == 0 ? null : JsonNode.Parse(content) as JsonObject;
        }
        catch (JsonException)
        {
            // A damaged file has no value to keep.
            return null;
        }
    }

    private static IEnumerable<Entry> Entries(JsonObject? section) =>
        from member in section ?? []
        let inner = member.Value as JsonObject
        from entry in inner?["Value"] is JsonValue value ? [new Entry(section!, member.Key, $"{value}")] : Entries(inner)
        select entry;

    private bool Has(string file) => File.Exists(database.InData(file));

    private byte[] Read(string file) => new DataNote(database, file).Read();

    private void Write(string file, byte[] content) => new DataNote(database, file).Write(content);

    private string Run(string script) => KeeperTool.Run(database.User.Script(script, database.Server.DataFolder));

    private sealed record Entry(JsonObject Group, string Name, string Value);
}
