namespace Mainstay.Databases.Local;

/// <summary>One database on this host: its settings, and the places of its files.</summary>
internal sealed class LocalDatabase(string name, ServerInstallation server, string password)
{
    public const string RunRoot = "/run/mainstay-databases";

    public const UnixFileMode PrivateFolder = FileWriteOptions.OwnerOnly | UnixFileMode.UserExecute;

    public string Name => name;

    public ServerInstallation Server => server;

    public string Password => password;

    public ServerUser User => field ??= new ServerUser(server.User, name);

    public ServerProcess Process => field ??= new ServerProcess(this);

    public CopyNoteFile Note { get; init; } = new(name);

    /// <summary>The tag of the server's and the keeper's lines in the journal.</summary>
    public string LogTag => $"mainstay-database-{name}";

    /// <summary>Whether the data folder has a database.</summary>
    public bool HasData => Path.Exists(InData(server.Engine == DatabaseEngine.PostgreSQL ? "PG_VERSION" : "mysql"));

    public KeeperFiles Keeper { get; } = new(RunRoot, name);

    /// <summary>Describes the newest file of a primary's binary log, so that the next keeper notices a reset.</summary>
    public string NewestLog => Path.Join(Keeper.Folder, "newest-log");

    public string SpareFolder => server.SparePath(name);

    /// <summary>The database that an agent's environment describes.</summary>
    public static LocalDatabase OfAgent(DatabaseParameters parameters, DatabaseEngine engine, string? name = null) => new(
        name ?? AgentVariables.Resource ?? $"{engine}",
        parameters.ReadServer(engine),
        AgentVariables.Parameter(DatabaseParameters.Password) ?? "");

    public void CheckSpareFolder()
    {
        var spare = FolderFacts.RealPath(SpareFolder);
        var data = FolderFacts.RealPath(server.DataFolder);
        if (!FolderFacts.IsBelow(spare, data) && !FolderFacts.IsBelow(data, spare)) return;
        throw new KeeperException(Message.Of(
            "database-spare-in-data", $"the spare folder {spare:path} overlaps the data folder: choose one outside it"));
    }

    public string InData(string file) => Path.Join(server.DataFolder, file);

    /// <summary>A file that lasts until the next boot. The server's user can enter its folder, but only root can write there.</summary>
    public string InRun(string file) => Path.Join(RunRoot, name, file);

    public void CreateRunFolder()
    {
        foreach (var folder in new[] { RunRoot, InRun("") })
        {
            Directory.CreateDirectory(folder);
            File.SetUnixFileMode(folder, PrivateFolder | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute);
        }
    }

    /// <summary>Writes a file of the run folder that only the server's user can read, and returns its path.</summary>
    public string WriteForServer(string file, string text)
    {
        var options = FileWriteOptions.Secret with { Flushes = false, Verify = User.TakeOver };
        DurableFile.Write(InRun(file), System.Text.Encoding.UTF8.GetBytes(text), options);
        return InRun(file);
    }

    /// <summary>Finds a tool that belongs to the server's program.</summary>
    public string Tool(string tool)
    {
        var own = Path.GetDirectoryName(server.Program)!;
        string[] folders = [own, Path.Join(Path.GetDirectoryName(own), "bin")];
        return folders.Select(folder => Path.Join(folder, tool)).FirstOrDefault(File.Exists)
            ?? throw new KeeperException(Message.Of("database-tool-missing", $"{tool:program} is not installed: install its package"));
    }
}
