using Mainstay.Agents.Processes;
using Mainstay.Databases.Servers.MySql;
using Mainstay.Databases.Servers.PostgreSql;

namespace Mainstay.Databases.Servers;

/// <summary>Carries out the steps of a keeper on one kind of server. <see cref="KeeperStep"/> says what each must achieve.</summary>
internal abstract class DatabaseServer(LocalDatabase database, PeerDirectory peers, SqlSession session) : IDisposable
{
    private DateTimeOffset _lastSeen = DateTimeOffset.UtcNow;
    private string? _lastWords = "";
    private bool _isStarting;

    /// <summary>What a primary tells the others about its scheduled events.</summary>
    public virtual EventSchedule? Events => null;

    protected LocalDatabase Database => database;

    protected PeerDirectory Peers => peers;

    /// <summary>The session of the keeper's thread with the local server.</summary>
    protected SqlSession Session => session;

    public static DatabaseServer Of(LocalDatabase database, PeerDirectory peers) => database.Server.Engine switch
    {
        DatabaseEngine.PostgreSQL => new PostgreSqlServer(database, peers),
        DatabaseEngine.MariaDB => new MariaDbServer(database, peers),
        _ => new OracleMySqlServer(database, peers),
    };

    public ServerFacts Observe()
    {
        if (database.Process.Main is not { } main)
        {
            _lastWords ??= LastWords.Since(database, _lastSeen);
            return new ServerFacts(ServerState.Stopped) { Error = _lastWords };
        }

        // An open session of PostgreSQL keeps working while the main process is suspended, but no client can connect.
        if (ProcessTable.Read(main.Pid) is { IsSuspended: true }) return new ServerFacts(ServerState.Silent);
        try
        {
            if (_isStarting && SaysItStarts()) return new ServerFacts(ServerState.Starting);
            var facts = Query();
            _isStarting = false;

            // The restart of a primary does not wait for a look into the log.
            _lastSeen = DateTimeOffset.UtcNow;
            _lastWords = facts.State == ServerState.Writable ? "" : null;
            return facts with { IsDiskFull = FolderFacts.IsFull(database.Server.DataFolder) };
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            return new ServerFacts(Diagnose()) { Error = KeeperException.ReasonOf(error, database.Password).Text };
        }
    }

    public void Start(bool dropsWaitingCommits) => Launch(PrepareStart(dropsWaitingCommits));

    public abstract void Detach(bool hurries);

    public abstract void Follow(ReplicationSource source);

    public abstract void Promote(CommitRule rule);

    /// <summary>A promotion that is no failover may take longer, if that puts a pending setting into force.</summary>
    public virtual void PromoteAsPlanned(CommitRule rule) => Promote(rule);

    public abstract void SetRule(CommitRule rule);

    public virtual void PrepareDemotion()
    {
        // Only PostgreSQL has to stop for a demotion.
    }

    public virtual void NoteRecordedLogReset()
    {
        // Nobody can reset the log of a running PostgreSQL.
    }

    public abstract void Demote(bool awaitsStandbys);

    /// <summary>Runs on another thread, beside all other methods.</summary>
    public abstract CopyRelation Compare(string source, LogPosition own);

    /// <summary>Lets other nodes copy this primary until the result is disposed. It is null if the server does that by itself.</summary>
    public virtual IDisposable? OfferCopy() => null;

    /// <summary>Copies a primary into the fresh folder. The folder above that is free for other files of the job.</summary>
    public abstract void Fetch(string source, DataFolders folders, CancellationToken cancellation);

    /// <summary>Stops the server, and returns the order that suits its final data.</summary>
    public abstract KeeperStep.Rebuild StopFor(KeeperStep.Rebuild order, TimeSpan patience);

    /// <summary>Starts the server on new or rewound data, and brings that into a state from which it can start alone.</summary>
    public abstract void FinishRebuild(string source, CancellationToken cancellation);

    public virtual void Dispose() => session.Dispose();

    /// <summary>Makes the files for a start, and returns the server's arguments.</summary>
    protected abstract List<string> PrepareStart(bool dropsWaitingCommits);

    protected virtual bool SaysItStarts() => false;

    protected abstract ServerFacts Query();

    /// <summary>What the failure of a login says about a server whose process exists.</summary>
    protected abstract ServerState StateAfter(Exception error);

    protected void Launch(List<string> arguments)
    {
        session.Close();
        _lastSeen = DateTimeOffset.UtcNow;
        _lastWords = null;
        _isStarting = true;
        database.Process.Launch(arguments);
    }

    /// <summary>Waits until a server that was just launched accepts queries.</summary>
    protected void AwaitStart(CancellationToken cancellation)
    {
        var facts = Observe();
        new Waiter(TimeProvider.System, cancellation).Until(TimeSpan.FromHours(6), () => (facts = Observe()).State != ServerState.Starting);
        cancellation.ThrowIfCancellationRequested();
        if (facts.State == ServerState.ReadOnly) return;
        throw new KeeperException(Message.Of(
            "database-new-data-unusable", $"the server does not start on its new data: {facts.Error:reason}"));
    }

    /// <summary>A lock can hold up the keeper's queries while clients are served. Only a server that answers nothing is silent.</summary>
    private ServerState Diagnose()
    {
        try
        {
            session.Run("SELECT 1");
            var state = _isStarting ? ServerState.Starting : ServerState.Refusing;
            _isStarting = false;
            return state;
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            var state = StateAfter(error);
            return state == ServerState.Silent && _isStarting ? ServerState.Starting : state;
        }
    }
}

/// <summary>A server that can undo its surplus without a new copy.</summary>
internal interface IRewindingServer
{
    /// <summary>Waits for the source, tries the rewind out, and saves the log that it discards. The data does not change.</summary>
    void PrepareRewind(string source, string logFolder, CancellationToken cancellation);

    void Rewind(string source, CancellationToken cancellation);
}
