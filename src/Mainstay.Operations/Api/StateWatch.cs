using System.Threading.Channels;
using Mainstay.Api;
using Mainstay.Client;
using Mainstay.Operations.Health;
using Mainstay.Operations.Local;
using Mainstay.Operations.Sessions;
using Mainstay.Operations.Views;
using Mainstay.Volumes.Core;

namespace Mainstay.Operations.Api;

/// <summary>Publishes the manager's events and, after them, the state, until the input ends.</summary>
internal sealed class StateWatch(ApiSession session, OperationContext process, IAnswerSink sink)
{
    private static readonly TimeSpan s_retry = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan s_pauseMin = TimeSpan.FromMilliseconds(50);

    // Rules and expiring failures change the state without an event.
    private static readonly TimeSpan s_refresh = TimeSpan.FromSeconds(15);
    private readonly Channel<bool> _stale = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });
    private readonly ManagerClient _client =
        new(LocalManager.SocketPath(session.Context), session.Context.Environment("CIB_user"));
    private readonly Lock _sinkLock = new();

    /// <summary>Watches the cluster until the input ends.</summary>
    public Task RunAsync()
    {
        _ = Task.Run(ListenAsync);
        var end = Task.Factory.StartNew(
            process.In.ReadToEnd, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        PublishUntil(end);
        return end;
    }

    // The loop stays on the caller's thread, which has the stack that the scheduler needs.
    private void PublishUntil(Task end)
    {
        using var trimmer = new MemoryTrimmer(TimeProvider.System);
        var published = "";
        var survey = new BackgroundSurvey(session.Context, MarkStale);

        // A replay of the recording can take longer than a restart of the manager, and would report it too late.
        ClusterView? lastSeen = null;
        while (!end.IsCompleted)
        {
            var begun = session.Context.Clock.GetTimestamp();
            _stale.Reader.TryRead(out _);
            var view = ClusterViews.At(session, moment: null, lastSeen);
            if (view.Condition != "down") lastSeen = view.Condition == "running" ? view : null;
            var text = ContractJson.Write(view with { Time = 0 });
            if (text != published)
            {
                lock (_sinkLock) sink.SendState(view);
            }

            published = text;
            if (view is { IsBusy: false, Health: { } health } && session.Source.IsLive && !session.IsUnderAcls)
            {
                survey.StartIfNeeded(health);
            }

            // During many events the manager needs its time for the recovery, so publishing takes at most half of it.
            var spent = session.Context.Clock.GetElapsedTime(begun);
            var pause = Task.Delay(view.Condition == "running" && spent > s_pauseMin ? spent : s_pauseMin);
            using var limit = new CancellationTokenSource(s_refresh);
            var change = _stale.Reader.WaitToReadAsync(limit.Token).AsTask();

            // The manager sends no event when the cluster has come to rest.
            Task next = view.IsBusy ? Task.WhenAny(change, _client.WaitIdleAsync(s_refresh, limit.Token)) : change;
            Task.WaitAny(Task.WhenAll(pause, next), end);
            limit.Cancel();
        }
    }

    private async Task ListenAsync()
    {
        (bool HasConfiguration, bool HasRing, OrderlyStop? Stop)? knownOutage = null;
        while (true)
        {
            try
            {
                await _client.GetStatusAsync();
                knownOutage = null;
                await ForwardEventsAsync();
            }
            catch (Exception error) when (error is ManagerException or IOException)
            {
                // The last known state may need a replay, so it is read again only for another kind of outage.
                var ringSocket = LocalRing.SocketPath(session.Context, option: null);
                var outage = (File.Exists(session.Paths.CorosyncConf), File.Exists(ringSocket), new StopNote(session.Paths).Read());
                if (outage != knownOutage) MarkStale();
                knownOutage = outage;
            }

            await Task.Delay(s_retry);
        }
    }

    private async Task ForwardEventsAsync()
    {
        // A subscription is not confirmed before its first event. A second read finds what has happened in between.
        MarkStale();
        _ = Task.Delay(s_retry).ContinueWith(_ => MarkStale(), TaskScheduler.Default);
        await foreach (var item in _client.EventsAsync())
        {
            // The reports of a volume's keepers change every few seconds, and would push all other events out of a list.
            var isVolumeReport = item.Kind == "attribute" && VolumeNames.IsReportAttribute(item.Subject);
            if (!isVolumeReport)
            {
                lock (_sinkLock) sink.SendEvent(EventViews.Of(item));
            }

            MarkStale();
        }
    }

    private void MarkStale() => _stale.Writer.TryWrite(item: true);
}
