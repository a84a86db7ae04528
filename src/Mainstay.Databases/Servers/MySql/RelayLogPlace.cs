using System.Text;
using Mainstay.Databases.Adoption;

namespace Mainstay.Databases.Servers.MySql;

/// <summary>
/// Keeps a standby with the relay log that it has. Under a new name, the server would not find the acknowledged commits in there, and
/// would vote without them. A new name therefore takes effect after the node's next copy, or its time as the primary.
/// </summary>
internal sealed class RelayLogPlace(LocalDatabase database)
{
    private const string FileName = "mainstay-relay-place";
    private const string LastingName = "mainstay-relay-bin";

    private string NotePath => database.InData(FileName);

    /// <summary>Notes the values of the two settings, and the names that the server has made of them.</summary>
    public void Note(SqlSession session)
    {
        var settings = session.Row("SELECT @@relay_log AS name, @@relay_log_index AS listing");
        var current = session.Row("SHOW REPLICA STATUS")["Relay_Log_File"];
        var name = settings["name"] is { Length: > 0 } given ? given : Path.GetFileNameWithoutExtension(current);
        var index = settings["listing"] is { Length: > 0 } listing ? listing : $"{name}.index";
        const string Script = """cat >"$1.new"; sync "$1.new"; mv "$1.new" "$1" """;
        ServerTool.Run(database.User.Script(Script, NotePath), string.Join('\n', settings["name"], name, index));
    }

    /// <summary>Removes the note. A promotion waits for this, so it starts no program. An unlink follows no link.</summary>
    public void Forget()
    {
        if (File.Exists(NotePath)) File.Delete(NotePath);
    }

    /// <summary>Whether the relay log of the last run is gone, with any commits that the server had not applied.</summary>
    public bool IsLost() => ReadNote() is [_, _, var index] && !File.Exists(InData(index));

    /// <summary>The words that undo a change of the settings since the note, or that keep the log out of the memory.</summary>
    public string[] Arguments(List<ServerOption> options)
    {
        var usual = database.Server.Engine == DatabaseEngine.MySQL ? $"{Environment.MachineName}-relay-bin" : "";
        var wantedName = options.FindLast(option => option.Name == "relay_log")?.Value ?? usual;
        var wantedIndex = options.FindLast(option => option.Name == "relay_log_index")?.Value;
        if (ReadNote() is [var setting, var name, var index] && File.Exists(InData(index)))
        {
            var isRenamed = wantedName != setting || (wantedIndex is not null && InData(wantedIndex) != InData(index));
            if (isRenamed) return Words(name, index);
        }

        return IsInMemory(wantedName) || IsInMemory(wantedIndex) ? Words(LastingName, $"{LastingName}.index") : [];
    }

    private static string[] Words(string name, string index) => [$"--relay-log={name}", $"--relay-log-index={index}"];

    private static bool IsInMemory(string? path) => path is ['/', ..]
        && Path.GetDirectoryName(path) is { } folder
        && Directory.Exists(folder)
        && new DriveInfo(folder).DriveFormat is "tmpfs" or "ramfs" or "udev" or "devtmpfs";

    private string[] ReadNote() =>
        new SettingsFiles(database).Read(NotePath) is { } file ? Encoding.UTF8.GetString(file.Content).Split('\n') : [];

    private string InData(string path) => Path.GetFullPath(path, database.Server.DataFolder);
}
