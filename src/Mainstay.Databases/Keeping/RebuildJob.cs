using System.Diagnostics;
using Mainstay.Databases.Servers;

namespace Mainstay.Databases.Keeping;

/// <summary>
/// Rewinds or replaces the data of a standby. A copy goes into a new folder, and the old data is moved aside only when that is
/// whole. The note on disk changes before the data does, so the job can die at any point.
/// </summary>
internal sealed class RebuildJob(LocalDatabase database, DatabaseServer server, KeeperStep.Rebuild order, Func<KeeperReport?> source)
    : IDisposable
{
    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_stallLimit = TimeSpan.FromMinutes(15);

    private readonly CancellationTokenSource _cancellation = new();
    private readonly string _data = database.Server.DataFolder;
    private readonly string _spare = database.SpareFolder;
    private KeeperStep.Rebuild _order = order;
    private DataFolders? _folders;
    private volatile int _percent = -1;

    public int? Percent => _percent < 0 ? null : _percent;

    private string Previous => Path.Join(_spare, DataFolders.Previous);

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
            HostProcesses.KillAll(database.User.Jobs);
            throw;
        }
        finally
        {
            _folders?.RemoveWork();
        }
    }

    private void StopServer()
    {
        var revised = server.StopFor(_order, s_patience);

        // The note holds the node if this job fails. The next job could take late changes for those of a lost primary.
        if (revised != _order) database.Note.Write(database.Server, CopyStage.Diverged);
        _order = revised;
    }

    private bool TryPrepare(IRewindingServer rewinding)
    {
        try
        {
            rewinding.PrepareRewind(_order.Source, Path.Join(_spare, "rewound-log"), _cancellation.Token);
            return true;
        }
        catch (KeeperException error) when (!_cancellation.IsCancellationRequested)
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
        KeeperReport? offer = null;
        new Waiter(TimeProvider.System, _cancellation.Token).Until(s_patience, () => (offer = source())?.Bytes is not null);
        var bytes = offer?.Bytes ?? throw new KeeperException(Message.Of(
            "database-copy-not-offered", $"{_order.Source:node} does not offer a copy: see 'journalctl -t {database.LogTag:name}' there"));
        var folders = new DataFolders(database, offer.Layout, _cancellation.Token);
        _folders = folders;
        folders.PrepareWork();
        if (database.Note.Read() is { Stage: CopyStage.HalfBuilt } note && note.Server.DataFolder == _data) DeleteData(folders);
        var room = new CopyRoom(database, folders, bytes);
        MakeRoom(folders, room);
        string[] fresh = [folders.Fresh, .. folders.FreshTablespaces.Select(tablespace => tablespace.Fresh)];
        Watch(OwnThread.Run(() => server.Fetch(_order.Source, folders, _cancellation.Token)), fresh, room.NewBytes);
        SetAside(folders);
        folders.Install();
        server.FinishRebuild(_order.Source, _cancellation.Token);
    }

    private void DeleteData(DataFolders folders)
    {
        database.Note.Write(database.Server, CopyStage.HalfBuilt);
        folders.Delete();
    }

    private void MakeRoom(DataFolders folders, CopyRoom room)
    {
        // What nobody has asked to keep must not leave the new copy on a disk that is about to fill.
        var leavesGrowth = _order is { OldData: OldDataFate.Keep, IsOrdered: false } && database.HasData;
        if (room.Shortage(deletesOld: false, leavesGrowth) is null) return;
        if (database.Note.Read()?.Aside != Previous) folders.RemovePrevious();
        if (room.Shortage(deletesOld: false, leavesGrowth) is not { } shortage) return;
        if (_order.OldData != OldDataFate.DeleteIfNeeded) throw new KeeperException(shortage);
        if (room.Shortage(deletesOld: true) is { } remaining) throw new KeeperException(remaining);
        DeleteData(folders);
    }

    /// <summary>Follows the progress, and ends a copy that stands still or would fill the disk.</summary>
    private void Watch(Task fetching, string[] fresh, long bytes)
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
            var tight = Array.Find(fresh, folder => FolderFacts.FreeBytes(folder) < FolderFacts.ReserveBytes / 2);
            if (tight is not null) reason = FolderFacts.NoRoom(tight, bytes);
            if (reason is not null) Cancel();
        }

        if (reason is not null) throw new KeeperException(reason);
        fetching.GetAwaiter().GetResult();
    }

    private static long SizeOrLast(string[] folders, long last)
    {
        try
        {
            return folders.Sum(FolderFacts.Bytes);
        }
        catch (IOException)
        {
            // The tool has just removed a folder.
            return last;
        }
    }

    private void SetAside(DataFolders folders)
    {
        var aside = database.Note.Read()?.Aside;
        if (aside is null)
        {
            aside = _order.OldData == OldDataFate.Keep ? Path.Join(_spare, $"kept-{DateTime.UtcNow:yyyyMMdd-HHmmss}") : Previous;
            if (aside == Previous) folders.RemovePrevious();
            database.Note.Write(new CopyNote(CopyNote.CurrentFormat, database.Server, CopyStage.Outgoing) { Aside = aside });
        }

        folders.MoveAside(aside);
        if (Directory.Exists(aside))
        {
            if (aside != Previous && !_order.IsOrdered) KeeperTool.Run(database.User.Prepare("touch", Path.Join(aside, KeptData.Mark)));
            new DatabaseJournal(database).Write($"The old data is in {aside}");
        }

        database.Note.Write(database.Server, CopyStage.HalfBuilt);
    }
}
