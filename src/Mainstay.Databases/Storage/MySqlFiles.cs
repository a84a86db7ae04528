namespace Mainstay.Databases.Storage;

/// <summary>Where the settings of MariaDB or MySQL put its files.</summary>
internal sealed class MySqlFiles(ServerInstallation server, IEnumerable<string> options)
{
    private readonly List<string[]> _options = [.. options.Select(word => word.Split('=', 2))];

    public MySqlFiles(LocalDatabase database)
        : this(database.Server, ReadOptions(database))
    {
    }

    /// <summary>Each start makes this file anew, and a clean stop removes it.</summary>
    public string TemporaryFile => Path.Join(Folder("innodb-data-home-dir"), "ibtmp1");

    /// <summary>The file of the server's errors; null if they go to its error output.</summary>
    public string? ErrorLog => Value("log-error") switch
    {
        null or "stderr" => null,
        "" => InData($"{Environment.MachineName}.err"),
        var name => InData(Path.HasExtension(name) ? name : $"{name}.err"),
    };

    /// <summary>The files of InnoDB's system tablespace, as the settings name them.</summary>
    public string[] SystemFiles => [.. (Value("innodb-data-file-path") ?? "ibdata1").Split(';').Select(file => file.Split(':')[0])];

    /// <summary>The folders in which MySQL lets a client create a table.</summary>
    public List<string> TablespaceFolders() =>
        [Folder("innodb-data-home-dir"), Folder("innodb-undo-directory"), .. (Value("innodb-directories") ?? "").Split(';').Select(InData)];

    public List<DataPart> Parts()
    {
        // MySQL marks a plain name, so that the folder does not pass for a schema.
        var doublewrite = Value("innodb-doublewrite-dir") switch
        {
            null or "" => Folder("innodb-data-home-dir"),
            ['/' or '.', ..] path => InData(path),
            var name => InData($"#{name}"),
        };
        DataPart[] parts =
        [
            new(Folder("innodb-data-home-dir"), [.. SystemFiles, "ibtmp%", "ib_buffer_pool"], ""),
            new(Folder("innodb-log-group-home-dir"), ["ib_logfile%", "#innodb_redo"], ""),
            new(Folder("innodb-undo-directory"), ["undo%", "undo_*", "*.ibu"], ""),
            new(doublewrite, ["#ib_*"], ""),
            new(Folder("aria-log-dir-path"), ["aria_log.%", "aria_log_control"], ""),
            .. Log(server.BinaryLog ?? Value("log-bin"), "log-bin-index"),
            .. Log(Value("relay-log"), "relay-log-index"),
        ];
        var data = FolderFacts.RealPath(server.DataFolder);
        return [.. parts.Where(part => FolderFacts.RealPath(part.Folder) != data)];
    }

    /// <summary>The server itself knows best which files and groups it reads.</summary>
    private static List<string> ReadOptions(LocalDatabase database)
    {
        var own = database.Server.Options ?? [];
        string[] file = database.Server.Configuration is { } only ? [$"--defaults-file={only}"] : [];
        var choice = own.Where(word => word == "--no-defaults" || word.StartsWith("--defaults-", StringComparison.Ordinal));
        var text = KeeperTool.Run(database.User.Prepare([database.Server.Program, .. file, .. choice, "--print-defaults"]));
        return [.. text.Replace('\n', ' ').Split(" --").Skip(1).Select(word => $"--{word.Trim()}"), .. own];
    }

    private IEnumerable<DataPart> Log(string? name, string indexOption)
    {
        if (name is { Length: > 0 })
        {
            var path = InData(name);
            var stem = Path.GetFileNameWithoutExtension(path);
            yield return new DataPart(Path.GetDirectoryName(path)!, [$"{stem}.%", $"{stem}.index", $"{stem}.state"], "");
        }

        if (Value(indexOption) is { Length: > 0 } index)
        {
            var path = InData(index);
            string[] names = [Path.GetFileName(path), $"{Path.GetFileNameWithoutExtension(path)}.index"];
            yield return new DataPart(Path.GetDirectoryName(path)!, names, "");
        }
    }

    private string Folder(string option) => InData(Value(option) ?? "");

    private string InData(string path) => Path.GetFullPath(path, server.DataFolder).TrimEnd('/');

    private static string NameOf(string word) => word.Replace('_', '-').Replace("--loose-", "--", StringComparison.Ordinal);

    private string? Value(string option) =>
        _options.FindLast(pair => NameOf(pair[0]) == $"--{option}") is { } last
            ? last.ElementAtOrDefault(1) ?? ""
            : null;
}
