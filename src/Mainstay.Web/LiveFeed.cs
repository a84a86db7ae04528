using System.Collections.Immutable;

namespace Mainstay.Web;

/// <summary>The cluster's state and latest events for one session, kept up to date by the API's events.</summary>
public sealed class LiveFeed : IDisposable
{
    private const int EventsMax = 100;
    private static readonly TimeSpan s_retry = TimeSpan.FromSeconds(1);
    private readonly CancellationTokenSource _end = new();
    private readonly TaskCompletionSource _ready = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public LiveFeed(ApiClient api, TimeProvider clock)
    {
        Api = api;
        var cancellation = _end.Token;
        _ = Task.Run(() => FollowAsync(clock, cancellation), cancellation);
    }

    /// <summary>After a new state, and after a failure. Events come with the state that they lead to.</summary>
    public event EventHandler? Changed;

    public ApiClient Api { get; }

    /// <summary>Ends with the first state or failure.</summary>
    public Task Ready => _ready.Task;

    public SessionView Session { get; private set; } = new("", "", "viewer", [], Expires: null);

    public ClusterView State { get; private set; } = new();

    /// <summary>Newest first.</summary>
    public ImmutableList<EventView> Events { get; private set; } = [];

    /// <summary>How many events there were.</summary>
    public long Count { get; private set; }

    /// <summary>Why the state is not the present one; null while it is.</summary>
    public ApiProblem? Failure { get; private set; }

    public void Dispose()
    {
        _end.Cancel();
        _end.Dispose();
    }

    private async Task FollowAsync(TimeProvider clock, CancellationToken cancellation)
    {
        while (Failure?.Code != ApiCodes.NotSignedIn)
        {
            try
            {
                Session = await Api.GetAsync<SessionView>("/session", cancellation);
                await foreach (var item in Api.EventsAsync(cancellation))
                {
                    if (item is EventView happened) Add(happened);
                    if (item is ClusterView state) Publish(state, failure: null);
                }
            }
            catch (Exception error) when (!cancellation.IsCancellationRequested)
            {
                Publish(State, ProblemOf(error));
                await Task.Delay(s_retry, clock, cancellation);
            }
        }
    }

    private static ApiProblem ProblemOf(Exception error)
    {
        var refusal = error as ApiException ?? new ApiException(ApiCodes.Unreachable, Message.Verbatim(error.Message));
        return refusal.Problem;
    }

    private void Add(EventView happened)
    {
        Events = [happened, .. Events.Take(EventsMax - 1)];
        Count++;
    }

    private void Publish(ClusterView state, ApiProblem? failure)
    {
        State = state;
        Failure = failure;
        _ready.TrySetResult();
        Changed?.Invoke(this, EventArgs.Empty);
    }
}
