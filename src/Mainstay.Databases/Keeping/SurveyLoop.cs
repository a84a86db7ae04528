using Mainstay.Databases.Servers;

namespace Mainstay.Databases.Keeping;

/// <summary>Has the server surveyed in the background, and gives the keeper a result that is recent enough to vouch for it.</summary>
internal sealed class SurveyLoop(ServerSurveyor surveyor, Action ended) : IDisposable
{
    private const long PauseMs = 10_000;
    private const long RetryPauseMs = 1000;

    /// <summary>The promise must be withdrawn within 30 s, so an older survey counts for nothing.</summary>
    private const long AgeMaxMs = 28_000;

    private Task<ServerSurvey>? _running;
    private (SurveyOrder Order, ServerState State, long Time)? _begun;
    private (ServerSurvey Survey, long Time)? _last;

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
            _last = null;
            _begun = null;
        }

        var order = new SurveyOrder(view.Policy)
        {
            Source = report.Phase == KeeperPhase.Following && view.ServingPrimary is not null ? view.Record!.Primary : null,
            MayRepair = !view.IsUnmanaged && report.Phase is KeeperPhase.Primary or KeeperPhase.Following,
        };
        if (state is ServerState.ReadOnly or ServerState.Writable && report.Phase != KeeperPhase.Promoting && IsDue(view.Now, order, state))
        {
            _begun = (order, state, view.Now);
            _running = OwnThread.Run(() => surveyor.Take(order));
            _ = _running.ContinueWith(_ => ended(), TaskScheduler.Default);
        }

        return _last is var (survey, time) && view.Now - time < AgeMaxMs ? survey : null;
    }

    public void Dispose()
    {
        if (_running is null or { IsCompleted: true }) surveyor.Dispose();
    }

    private bool IsDue(long now, SurveyOrder order, ServerState state)
    {
        if (_running is not null) return false;
        var hasFailed = _last?.Survey.Concerns is [{ Kind: ConcernKind.Unwatched }];
        return _begun is not { } begun || begun.Order != order || begun.State != state
            || now - begun.Time >= (hasFailed ? RetryPauseMs : PauseMs);
    }
}
