using System.Text;
using System.Threading.Channels;
using Mainstay.Api;
using Mainstay.Hosts;
using Mainstay.Reports;
using Microsoft.AspNetCore.Http;

namespace Mainstay.Node.Api;

/// <summary>Server-sent events. All listeners of one user share a worker, so that more of them cost the manager nothing.</summary>
internal sealed class EventFeeds(HostPaths paths, TimeProvider clock)
{
    private const int ListenersMax = 200;
    private const int BacklogMax = 1000;
    private static readonly TimeSpan s_heartbeat = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan s_preparation = TimeSpan.FromSeconds(3);
    private static readonly Dictionary<string, string> s_none = [with(StringComparer.Ordinal)];
    private readonly Dictionary<string, Feed> _feeds = new(StringComparer.Ordinal);
    private readonly Lock _gate = new();

    /// <summary>Sends events until the listener disconnects or loses its permission.</summary>
    public async Task StreamAsync(HttpResponse response, WorkOrder order, Func<bool> isAllowed, CancellationToken cancellation)
    {
        // A slow listener loses events, but always receives the latest state.
        var inbox = Channel.CreateBounded<string>(new BoundedChannelOptions(BacklogMax) { FullMode = BoundedChannelFullMode.DropOldest });
        var feed = Join(order, inbox.Writer);
        try
        {
            response.ContentType = "text/event-stream";
            for (string? sent = null; isAllowed();)
            {
                var text = new StringBuilder();
                while (inbox.Reader.TryRead(out var line)) text.Append(line);
                if (feed.State is { } state && !ReferenceEquals(state, sent))
                {
                    text.Append(state);
                    sent = state;
                }

                if (text.Length > 0 || response.HasStarted)
                {
                    await response.WriteAsync(text.Length > 0 ? text.ToString() : ":\n\n", cancellation);
                }

                using var beat = new CancellationTokenSource(s_heartbeat, clock);
                using var either = CancellationTokenSource.CreateLinkedTokenSource(beat.Token, cancellation);
                try
                {
                    if (!await inbox.Reader.WaitToReadAsync(either.Token)) return;
                }
                catch (OperationCanceledException)
                {
                    if (cancellation.IsCancellationRequested) return;
                }
            }
        }
        finally
        {
            Leave(order.User, feed, inbox.Writer);
        }
    }

    /// <summary>Begins to read the state for a user who is about to listen, unless that is under way.</summary>
    public async Task PrepareAsync(SessionView session)
    {
        var nobody = Channel.CreateBounded<string>(1).Writer;
        var order = new WorkOrder("events", s_none, session.User, session.Scopes);
        lock (_gate)
        {
            if (_feeds.ContainsKey(order.User)) return;
        }

        var feed = Join(order, nobody);
        await Task.Delay(s_preparation, clock);
        Leave(order.User, feed, nobody);
    }

    private void Leave(string user, Feed feed, ChannelWriter<string> inbox)
    {
        lock (_gate)
        {
            feed.Listeners.Remove(inbox);
            if (feed.Listeners.Count == 0) Close(user, feed, cause: null);
        }
    }

    private Feed Join(WorkOrder order, ChannelWriter<string> inbox)
    {
        lock (_gate)
        {
            if (_feeds.Values.Sum(other => other.Listeners.Count) >= ListenersMax)
            {
                throw new ApiException(
                    ApiCodes.TooMany,
                    Message.Of(
                        "event-listeners-too-many",
                        $"{ListenersMax:count} listeners are connected to this node: use another node"));
            }

            if (!_feeds.TryGetValue(order.User, out var feed))
            {
                _feeds[order.User] = feed = new Feed(new Worker(Worker.Prepare(paths), order));
                _ = Task.Run(() => PumpAsync(order.User, feed), CancellationToken.None);
            }

            feed.Listeners.Add(inbox);
            return feed;
        }
    }

    private async Task PumpAsync(string user, Feed feed)
    {
        var cause = Worker.Ended();
        try
        {
            while (await feed.Worker.ReadAsync(CancellationToken.None) is var (word, json))
            {
                var message = $"event: {word}\ndata: {json}\n\n";
                lock (_gate)
                {
                    if (word == "state") feed.State = message;
                    feed.Listeners.ForEach(listener => listener.TryWrite(word == "state" ? "" : message));
                }
            }
        }
        catch (Exception error) when (error is ApiException or IOException or InvalidOperationException)
        {
            cause = Worker.FailureOf(error);
        }

        lock (_gate) Close(user, feed, cause);
    }

    private void Close(string user, Feed feed, ApiException? cause)
    {
        if (_feeds.GetValueOrDefault(user) != feed) return;
        _feeds.Remove(user);
        feed.Listeners.ForEach(listener => listener.TryComplete(cause));
        feed.Worker.Dispose();
    }

    private sealed class Feed(Worker worker)
    {
        public Worker Worker => worker;

        public List<ChannelWriter<string>> Listeners { get; } = [];

        public string? State { get; set; }
    }
}
