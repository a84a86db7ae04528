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
        Incidents = new IncidentCache(this, clock);
        var cancellation = _end.Token;
        _ = Task.Run(() => FollowAsync(clock, cancellation), cancellation);
    }

    /// <summary>After a new state, and after a failure. Events come with the state that they lead to.</summary>
    public event EventHandler? Changed;

    /// <summary>After each event, on the feed's own thread.</summary>
    public event EventHandler<ClusterEventArgs>? Happened;

    public ApiClient Api { get; }

    public IncidentCache Incidents { get; }

    /// <summary>When the last event came, or when events may have been missed.</summary>
    public long LastEventAt { get; private set; }

    /// <summary>The same for the events that can begin an incident.</summary>
    public long LastTroubleAt { get; private set; }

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
                    var now = clock.GetUtcNow().ToUnixTimeMilliseconds();
                    if (item is EventView happened) Add(happened, now);
                    if (item is not ClusterView state) continue;
                    var mayHaveMissedEvents = Failure is not null || (State.Condition != "" && state.Condition != State.Condition);
                    if (mayHaveMissedEvents) LastEventAt = LastTroubleAt = now;
                    Publish(state, failure: null);
                }
            }
            catch (Exception error) when (!cancellation.IsCancellationRequested)
            {
                var problem = ProblemOf(error);

                // A user who has lost the right to read must not go on seeing the last state.
                if (problem.Code == ApiCodes.AclDenied) Events = [];
                Publish(problem.Code == ApiCodes.AclDenied ? new ClusterView { Node = State.Node } : State, problem);
                await Task.Delay(s_retry, clock, cancellation);
            }
        }
    }

    private static ApiProblem ProblemOf(Exception error)
    {
        var refusal = error as ApiException ?? new ApiException(ApiCodes.Unreachable, Message.Verbatim(error.Message));
        return refusal.Problem;
    }

    private void Add(EventView happened, long now)
    {
        Events = [happened, .. Events.Take(EventsMax - 1)];
        Count++;
        LastEventAt = now;
        if (happened.Severity != "info" || happened.Kind is "node" or "fencing" or "quorum") LastTroubleAt = now;
        Happened?.Invoke(this, new ClusterEventArgs(happened));
    }

    private void Publish(ClusterView state, ApiProblem? failure)
    {
        State = state;
        Failure = failure;
        _ready.TrySetResult();
        Changed?.Invoke(this, EventArgs.Empty);
    }
}

/// <summary>An event of the cluster, for the handlers of <see cref="LiveFeed.Happened"/>.</summary>
public sealed class ClusterEventArgs(EventView happened) : EventArgs
{
    public EventView Event => happened;
}
