using System.Text.Json;
using Mainstay.Agents.Processes;

namespace Mainstay.Databases.Storage;

/// <summary>Tells a keeper what has happened to its data before its own time, and keeps that knowledge on disk for the next one.</summary>
internal sealed class DataHistory(LocalDatabase database)
{
    private const long RenewalPauseMs = 10_000;

    /// <summary>In a maintenance, the server can stop for a restore without the agent, which would renew the seal.</summary>
    private const long UnmanagedPauseMs = 500;

    private readonly DataSeal _seal = new(database);
    private readonly PromotionLog _promotions = new(database);
    private Task _renewal = Task.CompletedTask;
    private (LogPosition Position, Runs Runs, long Time)? _renewed;
    private ProcessIdentity? _trusted;
    private bool _hasNotedDivergence;
    private (ProcessIdentity Server, List<string> Folders, RunMark? Run)? _files;
    private volatile IReadOnlyList<string> _folders = [];
    private volatile Runs? _runs;

    /// <summary>The number that the last renewal has put on the disk, or 0 if this run of the server has had none.</summary>
    private long _written;

    /// <summary>The data is known to have reached this number. The host's own seal guards it from there on.</summary>
    private long _reached;

    private bool IsPostgreSql => database.Server.Engine == DatabaseEngine.PostgreSQL;

    /// <summary>Adds the history to a view. It renews the seal in the background, so a slow disk delays no decision.</summary>
    public KeeperView Complete(KeeperView view)
    {
        view = view with { FailedPromotions = _promotions.Last };
        if (view.Copy is CopyState.Complete or CopyState.Diverged && NoticeSnapshot(view)) return view with { Copy = CopyState.Replaced };
        if (view.Copy != CopyState.Complete) return view;

        // A promoted keeper does not read the note again.
        if (_hasNotedDivergence) return view with { Copy = CopyState.Diverged };
        var main = database.Process.Main;
        if (main is null || main != _trusted)
        {
            // An administrator may be in the middle of some work on the files.
            _trusted = null;
            Interlocked.Exchange(ref _written, 0);
            if (view.IsUnmanaged)
            {
                _runs = _runs is { } earlier ? earlier with { MayHaveRunOutside = true } : null;
                return view;
            }

            if (Judge(view.Server) is var state and not CopyState.Complete) return view with { Copy = state };
            _trusted = main;
        }

        var server = view.Server;
        var runs = _runs ?? Runs.Unknown;
        if (server.IsForeign) runs = runs with { MayHaveRunOutside = true };
        else if (server.Source is not null) runs = Runs.Unknown;
        else if (server.State == ServerState.Writable && view.IsPromoted) runs = Runs.AsPrimary;
        _runs = runs;
        if (main is { } running && server is { State: ServerState.ReadOnly or ServerState.Writable, IsForeign: false })
        {
            RenewIfDue(view, running, runs);
        }

        var isFull = server.IsDiskFull || (main is not null && _folders.Any(FolderFacts.IsFull));
        var written = Interlocked.Read(ref _written);
        _reached = Math.Max(_reached, written);
        return view with
        {
            Seal = written > 0 ? written : null,
            StartsSinceRole = runs.Starts,
            MayHaveRunOutside = runs.MayHaveRunOutside,
            Server = server with { IsDiskFull = isFull },
        };
    }

    /// <summary>Is called before each step is carried out.</summary>
    public void Note(KeeperDecision decision)
    {
        _promotions.Note(decision);
        switch (decision.Step)
        {
            case KeeperStep.Start: NoteStart(); break;
            case KeeperStep.Promote: _runs = Runs.AsPrimary; break;
            case KeeperStep.NoteCopy: _hasNotedDivergence = false; break;
            case KeeperStep.Rebuild:
                _hasNotedDivergence = false;
                _runs = Runs.Unknown;
                _renewed = null;
                break;
        }
    }

    private static RunMark? MarkOf(string file) =>
        File.Exists(file) ? new RunMark(file, KeeperTool.Run(KeeperTool.Prepare("stat", "-c", "%i %W", file)).Trim()) : null;

    /// <summary>
    /// Finds out whether the recorded primary has a lower number than it has put into the record. The host's seal then demands that
    /// number, because the record forgets it when another node is elected.
    /// </summary>
    private bool NoticeSnapshot(KeeperView view)
    {
        if (view.Record is not { Seal: { } recorded } record || record.Primary != view.Node || recorded <= _reached) return false;

        // An administrator or a renewal may be in the middle of some work on the files.
        if (view.IsUnmanaged || !_renewal.IsCompleted) return false;
        try
        {
            if (_seal.Reaches(recorded))
            {
                _reached = recorded;
                return false;
            }
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            // A disk that fails says nothing about a restore, and the server will report it.
            return false;
        }

        _trusted = null;
        try
        {
            // A primary's own changes count. That must not hold for changes to older data.
            if (view.Copy == CopyState.Diverged) database.Note.Write(database.Server, CopyStage.Complete);
            _hasNotedDivergence = false;
            _seal.Demand(recorded);
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            new DatabaseJournal(database).Write($"The older data was not noted: {error.Message}");
        }

        return true;
    }

    private CopyState Judge(ServerFacts server)
    {
        try
        {
            var seal = _seal.Read();
            _runs ??= seal is null ? Runs.Unknown : new Runs(seal.StartsSinceRole, seal.MayHaveRunOutside);
            if (seal is null) return CopyState.Complete;
            if (!_seal.Fits(seal)) return CopyState.Replaced;
            if (server.State != ServerState.Stopped || !HasPostgreSqlServedOutside()) return CopyState.Complete;

            // The next start would remove the evidence.
            database.Note.Write(database.Server, CopyStage.Diverged);
            _hasNotedDivergence = true;
            return CopyState.Diverged;
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            // A disk that fails says nothing about a restore, and the server will report it.
            return CopyState.Complete;
        }
    }

    /// <summary>A start by hand goes on with the same timeline, so no position tells its changes from those of the cluster.</summary>
    private bool HasPostgreSqlServedOutside() => IsPostgreSql
        && !File.Exists(database.InData("standby.signal"))
        && FileStatus.FindLink(database.InData("postmaster.opts")) is { IsRegular: true, Size: > 0 }
        && !File.ReadAllText(database.InData("postmaster.opts")).Contains(LocalDatabase.RunRoot, StringComparison.Ordinal);

    private void NoteStart()
    {
        if (IsPostgreSql || _runs is not { Starts: { } starts } runs) return;
        _runs = new Runs(starts + 1, MayHaveRunOutside: true);
        try
        {
            var isSameRun = starts == 0 && _seal.Read()?.Run is { } mark && MarkOf(mark.File) == mark;
            _runs = new Runs(starts + 1, runs.MayHaveRunOutside || !isSameRun);
            _seal.Update(WithRuns);
        }
        catch (Exception error) when (KeeperException.IsExpected(error))
        {
            // The server has to start anyway. This keeper has the right count, and the next renewal stores it.
            new DatabaseJournal(database).Write($"The start of the server was not noted: {error.Message}");
        }
    }

    private SealNote WithRuns(SealNote seal) =>
        seal with { StartsSinceRole = _runs?.Starts, MayHaveRunOutside = _runs?.MayHaveRunOutside ?? true };

    private void RenewIfDue(KeeperView view, ProcessIdentity server, Runs runs)
    {
        var pause = view.IsUnmanaged ? UnmanagedPauseMs : RenewalPauseMs;
        var isDue = _renewed is not var (position, earlier, time)
            || earlier != runs
            || (view.Now - time >= pause && (_renewal.IsFaulted || !position.Contains(view.Server.Applied)));

        // An election needs the processor and the disk more.
        if (!isDue || !_renewal.IsCompleted || view.Record?.Candidate is not null) return;
        _renewed = (view.Server.Applied, runs, view.Now);
        var isServing = view is { IsPromoted: true, Server.State: ServerState.Writable };
        _renewal = OwnThread.Run(() => Renew(server, isServing));
    }

    private void Renew(ProcessIdentity server, bool isServing)
    {
        // The settings of MariaDB and MySQL count for a whole run, but PostgreSQL can get a tablespace at any time.
        if (IsPostgreSql || _files?.Server != server)
        {
            var files = IsPostgreSql ? null : new MySqlFiles(database);
            var data = database.Server.DataFolder;
            var parts = files is null ? DataParts.Of(database) : [.. files.Parts(), .. DataParts.LinkedTablesOf(data)];
            _files = (server, parts.ConvertAll(part => part.Folder), files is null ? null : MarkOf(files.TemporaryFile));
        }

        var (_, folders, run) = _files.Value;
        _folders = folders;
        var serial = _seal.Renew(seal => WithRuns(seal) with { Folders = folders, Run = run }, isServing);
        Interlocked.Exchange(ref _written, serial);
    }

    private sealed record Runs(int? Starts, bool MayHaveRunOutside)
    {
        public static Runs Unknown { get; } = new(Starts: null, MayHaveRunOutside: false);

        public static Runs AsPrimary { get; } = new(Starts: 0, MayHaveRunOutside: false);
    }

    /// <summary>Keeps the failed promotions until the next boot. A stop removes the run folder, so they lie beside it.</summary>
    private sealed class PromotionLog
    {
        private readonly string _path;

        public PromotionLog(LocalDatabase database)
        {
            _path = Path.Join(LocalDatabase.RunRoot, $".{database.Name}.promotions");
            Last = KeeperJson.TryRead(File.Exists(_path) ? File.ReadAllText(_path) : null, LocalJson.Default.FailedPromotions);
        }

        public FailedPromotions? Last { get; private set; }

        public void Note(KeeperDecision decision)
        {
            try
            {
                if (decision.Step is KeeperStep.Fail { Promotions: { } failed })
                {
                    File.WriteAllText(_path, JsonSerializer.Serialize(failed, LocalJson.Default.FailedPromotions));
                }
                else if (Last is not null && decision.Report.Phase is KeeperPhase.Primary or KeeperPhase.Following)
                {
                    Last = null;
                    File.Delete(_path);
                }
            }
            catch (IOException)
            {
                // Without room in /run, the next promotion merely has no pause.
            }
        }
    }
}
