namespace Mainstay.Databases.Servers.MySql;

/// <summary>
/// Keeps a standby with the relay log that it has. Under a new name, the server would not find the acknowledged commits in there, and
/// would vote without them. A new name therefore takes effect after the node's next copy, or its time as the primary.
/// </summary>
internal sealed class RelayLogPlace(LocalDatabase database)
{
    private const string LastingName = "mainstay-relay-bin";

    private readonly DataNote _note = new(database, "mainstay-relay-place");

    /// <summary>Notes the values of the two settings, and the names that the server has made of them.</summary>
    public void Note(SqlSession session)
    {
        var settings = session.Row("SELECT @@relay_log AS name, @@relay_log_index AS listing");
        var current = session.Row("SHOW REPLICA STATUS")["Relay_Log_File"];
        var name = settings["name"] is { Length: > 0 } given ? given : Path.GetFileNameWithoutExtension(current);
        var index = settings["listing"] is { Length: > 0 } listing ? listing : $"{name}.index";
        _note.WriteLines(settings["name"], name, index);
    }

    public void Forget() => _note.Delete();

    /// <summary>Whether the relay log of the last run is gone, with any commits that the server had not applied.</summary>
    public bool IsLost() => _note.ReadLines() is [_, _, var index] && !File.Exists(InData(index));

    /// <summary>The words that undo a change of the settings since the note, or that keep the log out of the memory.</summary>
    public string[] Arguments(List<ServerOption> options)
    {
        var usual = database.Server.Engine == DatabaseEngine.MySQL ? $"{Environment.MachineName}-relay-bin" : "";
        var wantedName = options.FindLast(option => option.Name == "relay_log")?.Value ?? usual;
        var wantedIndex = options.FindLast(option => option.Name == "relay_log_index")?.Value;
        if (_note.ReadLines() is [var setting, var name, var index] && File.Exists(InData(index)))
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

    private string InData(string path) => Path.GetFullPath(path, database.Server.DataFolder);
}
