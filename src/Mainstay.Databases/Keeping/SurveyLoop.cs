using Mainstay.Databases.Servers;

namespace Mainstay.Databases.Keeping;

/// <summary>Has the server surveyed in the background, and gives the keeper a result that is recent enough to vouch for it.</summary>
internal sealed class SurveyLoop(ServerSurveyor surveyor, Action ended) : IDisposable
{
    private const long PauseMs = 10_000;
    private const long RetryPauseMs = 1000;

    /// <summary>The promise must be withdrawn within 30 s, so an older survey counts for nothing.</summary>
    private const long AgeMaxMs = 28_000;

    /// <summary>Clients wait during an election and just after it, so a survey must not take the processor or the server then.</summary>
    private const long RestAfterElectionMs = 1000;

    private (long Generation, long RestsUntil)? _election;
    private Task<ServerSurvey>? _running;
    private (SurveyOrder Order, ServerState State, long Time)? _begun;
    private (ServerSurvey Survey, long Time)? _last;
    private long? _seenRound;
    private (long? Round, Message? ReloadFailure) _answer;

    /// <summary>The result of the last <see cref="Update"/>.</summary>
    public ServerSurvey? Current { get; private set; }

    /// <summary>Begins a survey if one is due. Returns null while the server does not answer, and before its first survey.</summary>
    public ServerSurvey? Update(KeeperView view, KeeperReport report)
    {
        var state = view.Server.State;
        if (_running is { IsCompleted: true })
        {
            var result = _running.GetAwaiter().GetResult();
            if (_begun is { } begun) _last = (result, begun.Time);
            _running = null;
        }

        if (state is ServerState.Stopped or ServerState.Starting)
        {
            // A start reads the files anyway.
            _seenRound = null;
            _last = null;
            _begun = null;
        }

        var order = new SurveyOrder(view.Policy)
        {
            Source = report.Phase == KeeperPhase.Following && view.ServingPrimary is not null ? view.Record!.Primary : null,
            MayRepair = !view.IsUnmanaged && report.Phase is KeeperPhase.Primary or KeeperPhase.Following,
        };
        var inquiry = NewInquiry(view.Record);
        var answers = state is ServerState.ReadOnly or ServerState.Writable && report.Phase != KeeperPhase.Promoting;
        var isDue = !IsResting(view) && IsDue(view.Now, order, state);
        if (answers && _running is null && (inquiry is not null || isDue))
        {
            _begun = (order, state, view.Now);
            _seenRound = inquiry?.Round ?? _seenRound;
            _running = OwnThread.Run(() => Survey(order, inquiry, view.Node));
            _ = _running.ContinueWith(_ => ended(), TaskScheduler.Default);
        }

        Current = _last is var (survey, time) && view.Now - time < AgeMaxMs ? survey : null;
        return Current;
    }

    public void Dispose()
    {
        if (_running is null or { IsCompleted: true }) surveyor.Dispose();
    }

    /// <summary>An inquiry from before this keeper's time is over. Its reload would put later edits into force unasked.</summary>
    private Inquiry? NewInquiry(DatabaseRecord? record)
    {
        if (record is null) return null;
        _seenRound ??= record.Inquiry?.Round ?? 0;
        return record.Inquiry?.Round == _seenRound ? null : record.Inquiry;
    }

    private ServerSurvey Survey(SurveyOrder order, Inquiry? inquiry, string node)
    {
        if (inquiry is not null)
        {
            var reloads = inquiry.Reloading.Contains(node, StringComparer.Ordinal);
            _answer = (inquiry.Round, reloads ? surveyor.TryReload() : null);
        }

        return surveyor.Take(order) with { Round = _answer.Round, ReloadFailure = _answer.ReloadFailure };
    }

    private bool IsResting(KeeperView view)
    {
        if (view.Record is { } record && record.Generation != _election?.Generation)
        {
            _election = (record.Generation, _election is null ? view.Now : view.Now + RestAfterElectionMs);
        }

        return view.Now < _election?.RestsUntil;
    }

    private bool IsDue(long now, SurveyOrder order, ServerState state)
    {
        var hasFailed = _last?.Survey.Concerns is [{ Kind: ConcernKind.Unwatched }];
        return _begun is not { } begun || begun.Order != order || begun.State != state
            || now - begun.Time >= (hasFailed ? RetryPauseMs : PauseMs);
    }
}
