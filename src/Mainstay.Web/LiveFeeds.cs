namespace Mainstay.Web;

/// <summary>One feed for each session. It outlasts its pages for a while, so that the next one has the state at once.</summary>
public sealed class LiveFeeds(HttpClient http, TimeProvider clock)
{
    private static readonly TimeSpan s_linger = TimeSpan.FromSeconds(30);
    private readonly Dictionary<string, (LiveFeed Feed, int Users)> _feeds = new(StringComparer.Ordinal);
    private readonly Lock _gate = new();

    public LiveFeed Take(string secret)
    {
        lock (_gate)
        {
            var (feed, users) = _feeds.TryGetValue(secret, out var found) ? found : (new LiveFeed(new ApiClient(http, secret), clock), 0);
            _feeds[secret] = (feed, users + 1);
            return feed;
        }
    }

    public async Task ReturnAsync(string secret)
    {
        await Task.Delay(s_linger, clock);
        lock (_gate)
        {
            var (feed, users) = _feeds[secret];
            _feeds[secret] = (feed, users - 1);
            if (users == 1 && _feeds.Remove(secret)) feed.Dispose();
        }
    }
}
