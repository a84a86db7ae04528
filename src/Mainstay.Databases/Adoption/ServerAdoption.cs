namespace Mainstay.Databases.Adoption;

/// <summary>What is special about one kind of server when the cluster takes it over or gives it back.</summary>
internal abstract class ServerAdoption
{
    /// <summary>What keeps the server from being adopted.</summary>
    public List<Message> Obstacles { get; } = [];

    public List<Message> Warnings { get; } = [];

    public List<string> UnsafeTables { get; } = [];

    /// <summary>The programs that a node needs beside the server.</summary>
    public abstract string[] Tools { get; }

    public static ServerAdoption Of(LocalDatabase database, DatabaseHostRequest request) =>
        database.Server.Engine == DatabaseEngine.PostgreSQL
            ? new PostgreSqlAdoption(database)
            : new MySqlAdoption(database, request.LoginFile);

    public static Message MissingPath(string path) => Message.Of(
        "database-path-missing", $"the source's settings name {path:path}, which this host lacks: provide it as on the source");

    /// <summary>Completes the description of a running server, and fills the lists of findings.</summary>
    public abstract SourceDescription Describe(SourceDescription found, string[] arguments);

    /// <summary>Looks into a data folder that has a database.</summary>
    public abstract StandbyContent ContentFor(SourceDescription source);

    /// <summary>What a host lacks for the source's settings.</summary>
    public virtual IEnumerable<Message> LacksFor(SourceDescription source) => [];

    public abstract void CreateAccounts();

    /// <summary>Lets Mainstay's accounts log in to a replica that gets them from its source.</summary>
    public virtual void AdmitAccounts()
    {
        // Only PostgreSQL has rules of access outside its data.
    }

    public abstract void DropAccounts();

    /// <summary>Undoes what would keep a plain server from accepting writes, and returns its arguments.</summary>
    public abstract List<string> PreparePlainStart();

    protected static KeeperException NoSocket() =>
        new(Message.Of("database-no-socket", "the server has no Unix socket: give it one, and wait until it has started"));

    protected static Message IsStandby() =>
        Message.Of("database-source-is-standby", "the server is a standby or read-only: name its primary");

    /// <summary>An absent standby should seldom need a new copy, but its log must not take much of the disk.</summary>
    protected static int LogMegabytesFor(SourceDescription source)
    {
        var wanted = Math.Clamp(source.Bytes / 4 >> 20, 1024, 32 * 1024);
        return (int)Math.Max(64, Math.Min(wanted, FolderFacts.FreeBytes(source.Server.DataFolder) / 10 >> 20));
    }
}
