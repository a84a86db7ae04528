using System.Diagnostics;
using Mainstay.Databases.Servers;

namespace Mainstay.Databases.Keeping;

/// <summary>
/// Rewinds or replaces the data of a standby. A copy goes into a new folder, and the old data is moved aside only when that is
/// whole. The note on disk changes before the data does, so the job can die at any point.
/// </summary>
internal sealed class RebuildJob(LocalDatabase database, DatabaseServer server, KeeperStep.Rebuild order, Func<long?> sourceBytes)
    : IDisposable
{
    /// <summary>Selects what belongs to the data. Debian's packages keep a flag there, and the folder may be a mount point.</summary>
    private const string Content = """find "$1"/ -mindepth 1 -maxdepth 1 ! -name lost+found ! -name 'debian-*.flag'""";

    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_stallLimit = TimeSpan.FromMinutes(15);

    private readonly CancellationTokenSource _cancellation = new();
    private readonly string _data = database.Server.DataFolder;
    private readonly string _spare = database.SpareFolder;
    private KeeperStep.Rebuild _order = order;
    private volatile int _percent = -1;

    public int? Percent => _percent < 0 ? null : _percent;

    private string Work => Path.Join(_spare, "work");

    private string Previous => Path.Join(_spare, "previous");

    public void Cancel() => _cancellation.Cancel();

    public void Dispose() => _cancellation.Dispose();

    public void Run()
    {
        database.CheckSpareFolder();
        StopServer();
        database.User.CreateFolder(_data);
        database.User.CreateFolder(_spare);
        try
        {
            if (_order.Rewinds && server is IRewindingServer rewinding && TryPrepare(rewinding)) Rewind(rewinding);
            else Copy();
            database.Note.Write(database.Server, CopyStage.Complete);
        }
        catch
        {
            database.Process.Kill();
            ServerProcess.KillAll(database.User.Jobs);
            throw;
        }
        finally
        {
            ServerTool.Run(database.User.Prepare("rm", "-rf", "--", Work), limit: ProcessRunner.NoLimit);
        }
    }

    private void StopServer()
    {
        var revised = server.StopFor(_order, s_patience);

        // The note holds the node if this job fails. The next job could take late changes for those of a lost primary.
        if (revised != _order) database.Note.Write(database.Server, CopyStage.Diverged);
        _order = revised;
    }

    private void Shell(string script, params string[] arguments) =>
        ServerTool.Run(database.User.Script(script, arguments), cancellation: _cancellation.Token);

    private bool TryPrepare(IRewindingServer rewinding)
    {
        try
        {
            rewinding.PrepareRewind(_order.Source, Path.Join(_spare, "rewound-log"), _cancellation.Token);
            return true;
        }
        catch (DatabaseException error) when (!_cancellation.IsCancellationRequested)
        {
            new DatabaseJournal(database).Write($"The node needs a copy, because a rewind would fail: {error.Reason}");
            return false;
        }
    }

    private void Rewind(IRewindingServer rewinding)
    {
        database.Note.Write(database.Server, CopyStage.HalfBuilt);
        rewinding.Rewind(_order.Source, _cancellation.Token);
        server.FinishRebuild(_order.Source, _cancellation.Token);
    }

    private void Copy()
    {
        _percent = 0;
        long? offered = null;
        new Waiter(TimeProvider.System, _cancellation.Token).Until(s_patience, () => (offered = sourceBytes()) is not null);
        var bytes = offered ?? throw new DatabaseException(Message.Of(
            "database-copy-not-offered", $"{_order.Source:node} does not offer a copy: see 'journalctl -t {database.LogTag:name}' there"));
        Shell("""rm -rf -- "$1"; mkdir -m 700 -- "$1" """, Work);
        if (database.Note.Read() is { Stage: CopyStage.HalfBuilt } note && note.Server.DataFolder == _data) DeleteData();
        MakeRoom(bytes + FolderFacts.ReserveBytes);
        var fresh = Path.Join(Work, "data");
        Watch(OwnThread.Run(() => server.Fetch(_order.Source, fresh, _cancellation.Token)), fresh, bytes);
        SetAside();
        Shell($$"""{{Content}} -exec mv -t "$2" {} +; chmod go-w,o-rx "$2"; sync -f "$2" """, fresh, _data);
        server.FinishRebuild(_order.Source, _cancellation.Token);
    }

    private void DeleteData()
    {
        database.Note.Write(database.Server, CopyStage.HalfBuilt);
        Shell($$"""{{Content}} -exec rm -rf {} +""", _data);
    }

    private void MakeRoom(long needed)
    {
        var isOneMount = FolderFacts.AreOnOneMount(_data, _spare);
        var old = FolderFacts.Bytes(_data);
        if (!isOneMount && FolderFacts.FreeBytes(_data) < needed - old)
        {
            throw new DatabaseException(FolderFacts.NoRoom(_data, needed - old));
        }

        var withOld = isOneMount ? needed : needed + old;
        if (FolderFacts.FreeBytes(_spare) < withOld && database.Note.Read()?.Aside != Previous) Shell("""rm -rf -- "$1" """, Previous);
        var free = FolderFacts.FreeBytes(_spare);
        if (free >= withOld) return;
        if (_order.OldData != OldDataFate.DeleteIfNeeded || free < withOld - old)
        {
            throw new DatabaseException(FolderFacts.NoRoom(_spare, withOld));
        }

        DeleteData();
    }

    /// <summary>Follows the progress, and ends a copy that stands still or would fill the disk.</summary>
    private void Watch(Task fetching, string fresh, long bytes)
    {
        const int Step = 5;
        var size = 0L;
        var moved = Stopwatch.GetTimestamp();
        Message? reason = null;
        while (Task.WaitAny([fetching], TimeSpan.FromSeconds(1)) < 0)
        {
            var arrived = SizeOrLast(fresh, size);
            if (arrived != size) moved = Stopwatch.GetTimestamp();
            size = arrived;
            _percent = (int)Math.Min(100 - Step, size * 100 / Math.Max(1, bytes) / Step * Step);
            if (Stopwatch.GetElapsedTime(moved) > s_stallLimit) reason = Message.Of("database-copy-stalled", "the copy makes no progress");
            if (FolderFacts.FreeBytes(_spare) < FolderFacts.ReserveBytes / 2) reason = FolderFacts.NoRoom(_spare, bytes);
            if (reason is not null) Cancel();
        }

        if (reason is not null) throw new DatabaseException(reason);
        fetching.GetAwaiter().GetResult();
    }

    private static long SizeOrLast(string folder, long last)
    {
        try
        {
            return FolderFacts.Bytes(folder);
        }
        catch (IOException)
        {
            // The tool has just removed a folder.
            return last;
        }
    }

    private void SetAside()
    {
        var aside = database.Note.Read()?.Aside;
        if (aside is null)
        {
            aside = _order.OldData == OldDataFate.Keep ? Path.Join(_spare, $"kept-{DateTime.UtcNow:yyyyMMdd-HHmmss}") : Previous;
            if (aside == Previous) Shell("""rm -rf -- "$1" """, Previous);
            database.Note.Write(new CopyNote(CopyNote.CurrentFormat, database.Server, CopyStage.Outgoing) { Aside = aside });
        }

        // A move between file systems may have been interrupted. Numbered backups keep both parts of such a folder.
        Shell($$"""mkdir -p -m 700 "$2"; {{Content}} -exec mv --backup=numbered -t "$2" {} +""", _data, aside);
        if (database.Server.BinaryLog is { } log)
        {
            Shell("""for file in "$1".[0-9]* "$1".index "$1".state; do [ ! -e "$file" ] || mv "$file" "$2"; done""", log, aside);
        }

        Shell("""sync -f "$1"; rmdir --ignore-fail-on-non-empty "$1" """, aside);
        if (Directory.Exists(aside)) new DatabaseJournal(database).Write($"The old data is in {aside}");
        database.Note.Write(database.Server, CopyStage.HalfBuilt);
    }
}
