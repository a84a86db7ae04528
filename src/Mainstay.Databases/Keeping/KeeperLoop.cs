using System.Collections.Concurrent;
using Mainstay.Databases.Checks;
using Mainstay.Databases.Servers;
using Mainstay.Databases.Systemd;

namespace Mainstay.Databases.Keeping;

/// <summary>
/// The process that looks after one server. One thread observes, asks the <see cref="Keeper"/>, and carries out its steps.
/// </summary>
internal sealed class KeeperLoop : IDisposable
{
    private const int UrgentPauseMs = 20;
    private const int PrimaryPauseMs = 500;
    private const int StandbyPauseMs = 1000;

    private static readonly TimeSpan s_stopPatience = TimeSpan.FromSeconds(10);

    private readonly LocalDatabase _database;
    private readonly KeeperFiles _files;
    private readonly DatabaseJournal _journal;
    private readonly KeeperLink _cluster;
    private readonly AgentQuestions<DatabasePolicy, KeeperAnswer> _questions;
    private readonly PeerDirectory _peers = new();
    private readonly DatabaseServer _server;
    private readonly CopyOffer _offer;
    private readonly DataHistory _history;
    private readonly SurveyLoop _surveys;
    private readonly Keeper _keeper;
    private readonly KeeperOrigin _origin;
    private readonly KeeperSuccession _succession = new();
    private readonly ShutdownWatch _shutdowns;
    private readonly RoleCheck _check;
    private readonly UnitListeners _listeners;
    private readonly ManualResetEventSlim _wake = new(initialState: false, spinCount: 0);
    private readonly ConcurrentQueue<Action> _results = new();
    private DatabasePolicy _policy;
    private RebuildJob? _rebuild;
    private CopyNote? _note;
    private string? _logged;
    private bool _wasOwnServerUp;
    private bool _hasAnsweredAsPrimary;
    private bool _hasProgressFailed;
    private long _observed;
    private long _lastCalm = Environment.TickCount64;

    private KeeperLoop(LocalDatabase database, KeeperFiles files, DatabasePolicy policy)
    {
        _database = database;
        _files = files;
        _policy = policy;
        _keeper = new Keeper(wasPromoted: File.Exists(files.Promoted));
        _journal = new DatabaseJournal(database);
        _cluster = new KeeperLink(database.Name);
        _questions = new(files, LocalJson.Default.DatabasePolicy, LocalJson.Default.KeeperAnswer, _wake.Set)
        {
            Reload = () => _journal.FailureOf(Reload),
        };
        _origin = KeeperOrigin.OfThisProcess(database.Password);
        _shutdowns = new ShutdownWatch(database);
        _check = new RoleCheck(files);
        _listeners = new UnitListeners(database);
        _server = DatabaseServer.Of(database, _peers);
        _offer = new CopyOffer(database, _server);
        _history = new DataHistory(database);
        _surveys = new SurveyLoop(ServerSurveyor.Of(database, _peers), _wake.Set);
        database.Process.Ended = _wake.Set;
    }

    private static long Now => Environment.TickCount64;

    public static int Run(DatabaseEngine engine, string name)
    {
        var files = new KeeperFiles(LocalDatabase.RunRoot, name);
        using var single = ManagerLock.TryLock(files.Lock);
        if (single is null || File.Exists(files.Failed)) return 1;
        var parameters = new DatabaseParameters(AgentVariables.Parameter);
        var database = LocalDatabase.OfAgent(parameters, engine, name);
        try
        {
            using var trimmer = new MemoryTrimmer(TimeProvider.System) { GrowthMinBytes = 512 << 10 };
            using var loop = new KeeperLoop(database, files, parameters.ReadPolicy());
            loop.RunUntilFailure();
        }
        catch (Exception error)
        {
            new DatabaseJournal(database).Write($"The keeper ends, and the next monitor starts another: {error}");
        }

        return 1;
    }

    public void Dispose()
    {
        _database.Process.Ended = null;
        _check.Dispose();
        _offer.Dispose();
        _surveys.Dispose();
        _server.Dispose();
        _rebuild?.Dispose();
        _wake.Dispose();
    }

    private void RunUntilFailure()
    {
        HostProcesses.KillAll(_database.User.Jobs);
        _ = _cluster.WatchAsync(_wake.Set);
        _ = _questions.ListenAsync();
        while (true)
        {
            _wake.Reset();
            var view = _history.Complete(Look());
            var decision = _keeper.Decide(view);
            _history.Note(decision);
            var server = view.Server.State == ServerState.Stopped ? null : _database.Process.Main;
            var checkProblem = _check.Update(_policy.CheckPort, RoleFacts.Of(view, decision.Report, _observed), server);
            var report = _succession.Continue(decision.Report, _cluster.PublishedReport, Now) with
            {
                Problem = (decision.Report.Phase == KeeperPhase.Held ? _note?.Cause : null) ?? decision.Report.Problem ?? checkProblem,
                Origins = _peers.Origins.Own,
                Events = decision.Report.Phase == KeeperPhase.Primary ? _server.Events : null,
                Percent = _rebuild?.Percent,
                Bytes = _offer.Update(view, decision.Report, _wake.Set),
                Layout = _offer.Layout,
                Survey = _surveys.Update(view, decision.Report),
            };
            if (decision.Step is KeeperStep.Fail failure)
            {
                Fail(failure.Reason);
                return;
            }

            Log(report);
            var isPublished = _cluster.Publish(report, _keeper.ReadersScore);
            var hasActed = decision.Step is { } step && Try(step);
            Answer(new KeeperAnswer(report, isPublished, _keeper.MayAcceptWrites) { Origin = _origin });
            if (!decision.IsUrgent && decision.Step is null) _listeners.Keep(Now);
            _wake.Wait(PauseAfter(decision, hasActed));
        }
    }

    private void Answer(KeeperAnswer answer)
    {
        // The address waits for the end of the promotion, so the agent need not ask again for that.
        var isPrimary = answer is { Report.Phase: KeeperPhase.Primary, IsPublished: true };
        if (isPrimary && !_hasAnsweredAsPrimary) _questions.TakeLate(_policy);
        _hasAnsweredAsPrimary = isPrimary;
        _questions.Answer(answer);
    }

    /// <summary>The pauses grow while a hurry lasts, so that a long recovery or a step that does not help costs little.</summary>
    private int PauseAfter(KeeperDecision decision, bool hasActed)
    {
        const int GrowthDivisor = 100;
        if (decision is { IsUrgent: false, Step: null })
        {
            _lastCalm = Now;
            return decision.Report.Phase == KeeperPhase.Primary ? PrimaryPauseMs : StandbyPauseMs;
        }

        var growth = Math.Max(0, Now - _lastCalm - StandbyPauseMs) / GrowthDivisor;
        return (int)Math.Min((hasActed ? 0 : UrgentPauseMs) + growth, PrimaryPauseMs);
    }

    private KeeperView Look()
    {
        while (_results.TryDequeue(out var take)) take();
        if (_questions.Take() is { } policy)
        {
            _policy = policy;
            _cluster.Invalidate();
        }

        var isPromoted = File.Exists(_files.Promoted);
        _cluster.Refresh(Now);
        _peers.Update(_cluster.Node, _cluster.Peers, Now);
        var copy = ReadCopyState(isPromoted);
        _observed = Now;

        // A rebuild has the server to itself.
        var server = _rebuild is null && copy != CopyState.Unprepared ? _server.Observe() : new ServerFacts(ServerState.Stopped);
        server = _shutdowns.Judge(_succession.Judge(server));
        NoticeInterference(server);
        return new KeeperView(Now, _cluster.Node, _policy, _cluster.Record, _cluster.Peers, server)
        {
            IsPromoted = isPromoted,
            IsUnmanaged = _cluster.IsUnmanaged,
            Copy = copy,
            Survey = _surveys.Current,
        };
    }

    /// <summary>A server that ends or is replaced may show an administrator at work, in a maintenance that has only just begun.</summary>
    private void NoticeInterference(ServerFacts server)
    {
        var isOwnServerUp = server is { State: not ServerState.Stopped, IsForeign: false };
        if (_wasOwnServerUp && !isOwnServerUp) _cluster.RefreshManagement();
        _wasOwnServerUp = isOwnServerUp;
    }

    private CopyState ReadCopyState(bool isPromoted)
    {
        // A primary does not depend on the disk of the note.
        if (!isPromoted || _note is null) _note = _database.Note.Read();
        if (_note is { AwaitsAdoption: true }) _note = Adoption.DatabaseHost.TakeOver(_database, _note, s_stopPatience);
        return _note?.Stage switch
        {
            null => CopyState.Unprepared,
            CopyStage.Complete when _database.HasData => CopyState.Complete,
            CopyStage.Diverged when _database.HasData => CopyState.Diverged,
            _ => CopyState.Missing,
        };
    }

    private void Log(KeeperReport report)
    {
        var line = report.Problem is { } problem ? $"{report.Phase}: {problem}" : $"{report.Phase}";
        if (line != _logged) _journal.Write(line);
        _logged = line;
    }

    private void Fail(Message reason)
    {
        _journal.Write($"The node gives up the promoted role: {reason}");
        try
        {
            File.WriteAllText(_files.Failed, reason.Text);
        }
        finally
        {
            if (_note is not null) _database.Process.Kill();
        }
    }

    private bool Try(KeeperStep step)
    {
        var failure = _journal.FailureOf(() => CarryOut(step));
        if (failure is not null) _journal.Write($"The step {step.GetType().Name} has failed: {failure}");
        if (failure is null) _succession.NoteStep(step);

        // A server that the keeper stops itself is no sign of an administrator, and a question would prolong a switchover.
        if (step is KeeperStep.Demote or KeeperStep.Stop) _wasOwnServerUp = false;
        _keeper.NoteStep(Now, step, failure);
        return failure is null;
    }

    private void CarryOut(KeeperStep step)
    {
        switch (step)
        {
            case KeeperStep.WriteRecord { RecordsOnlyProgress: true } progress: WriteProgress(progress); break;
            case KeeperStep.WriteRecord write: Write(write); break;
            case KeeperStep.NoteCopy note:
                _database.Note.Write(_database.Server, note.State == CopyState.Diverged ? CopyStage.Diverged : CopyStage.Complete);
                _note = _database.Note.Read();
                break;
            case KeeperStep.Start start: _server.Start(start.DropsWaitingCommits); break;
            case KeeperStep.Stop: _database.Process.Stop(s_stopPatience); break;
            case KeeperStep.Detach detach: _server.Detach(detach.Hurries); break;
            case KeeperStep.Follow follow: _server.Follow(follow.Source); break;
            case KeeperStep.Promote { IsPlanned: true } planned: _server.PromoteAsPlanned(planned.Rule); break;
            case KeeperStep.Promote promote: _server.Promote(promote.Rule); break;
            case KeeperStep.SetRule set: _server.SetRule(set.Rule); break;
            case KeeperStep.PrepareDemotion: _server.PrepareDemotion(); break;
            case KeeperStep.Demote: _server.Demote(awaitsStandbys: _policy.Mode == ReplicationMode.Asynchronous); break;
            case KeeperStep.Compare compare: Compare(compare); break;
            case KeeperStep.Rebuild rebuild: Rebuild(rebuild); break;
            case KeeperStep.CancelRebuild: _rebuild?.Cancel(); break;
            default: throw new InvalidOperationException($"no way to carry out {step.GetType().Name}");
        }
    }

    private void Reload()
    {
        using var surveyor = ServerSurveyor.Of(_database, _peers);
        surveyor.Reload();
    }

    private void Write(KeeperStep.WriteRecord step)
    {
        _cluster.Write(step.Record);
        _journal.Write($"Recorded {DatabaseJson.Write(step.Record)}");
        if (step.RecordsLogReset) _server.NoteRecordedLogReset();
    }

    /// <summary>These writes are frequent, so the journal gets only the first of a series of failures.</summary>
    private void WriteProgress(KeeperStep.WriteRecord step)
    {
        var writing = _cluster.WriteAsync(step.Record);
        InBackground(() => writing.GetAwaiter().GetResult(), failure =>
        {
            if (failure is not null && !_hasProgressFailed) _journal.Write($"The progress was not recorded: {failure}");
            _hasProgressFailed = failure is not null;
        });
    }

    private void Compare(KeeperStep.Compare step)
    {
        CopyRelation? relation = null;
        InBackground(
            () => relation = _server.Compare(step.Source, step.Own), failure => _keeper.NoteComparison(Now, step, relation, failure));
    }

    private void Rebuild(KeeperStep.Rebuild step)
    {
        _rebuild = new RebuildJob(
            _database, _server, step, () => _cluster.Peers.FirstOrDefault(peer => peer.Node == step.Source)?.Report);
        InBackground(_rebuild.Run, failure =>
        {
            _rebuild.Dispose();
            _rebuild = null;
            _keeper.NoteRebuild(Now, failure);
        });
    }

    private void InBackground(Action work, Action<Message?> takeResult) => _ = OwnThread.Run(() =>
    {
        var failure = _journal.FailureOf(work);
        _results.Enqueue(() => takeResult(failure));
        _wake.Set();
    });
}
