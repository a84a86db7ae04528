namespace Mainstay.Databases.Keeping;

/// <summary>Bridges what a keeper does not know about a server that an earlier keeper has set up.</summary>
internal sealed class KeeperSuccession
{
    private const long MeasuringMs = 2000;

    private (IReadOnlyList<StandbyLag>? Standbys, long Since)? _inherited;
    private bool _hasSetSource;

    public void NoteStep(KeeperStep step) => _hasSetSource |= step is KeeperStep.Follow;

    /// <summary>
    /// A standby logs in with the password of the keeper that has attached it. That may be outdated, so it is attached anew once its
    /// connection has ended. The rules do that with a standby that does not acknowledge.
    /// </summary>
    public ServerFacts Judge(ServerFacts server) => !_hasSetSource && server is { Source: { } source, IsReceiving: false }
        ? server with { Source = source with { Acknowledges = false } }
        : server;

    /// <summary>
    /// On a busy primary, a new keeper needs a moment to see that the standbys keep up. It repeats the last lags meanwhile, or the
    /// address for readers would move.
    /// </summary>
    public KeeperReport Continue(KeeperReport report, string? published, long now)
    {
        if (_inherited is null && published is null) return report;
        _inherited ??= (KeeperJson.TryRead(published, DatabaseJson.Default.KeeperReport)?.Standbys, now);
        var isMeasuring = report.Phase == KeeperPhase.Primary && now - _inherited.Value.Since < MeasuringMs;
        return isMeasuring && _inherited.Value.Standbys is { } standbys ? report with { Standbys = standbys } : report;
    }
}
