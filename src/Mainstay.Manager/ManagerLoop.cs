using System.Collections.Concurrent;
using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using Mainstay.Manager.Core;
using Mainstay.Manager.Recording;

namespace Mainstay.Manager;

/// <summary>Carries out outputs, in order; must not block.</summary>
internal interface IOutputSink
{
    /// <summary>Carries out one output.</summary>
    void CarryOut(CoreOutput output);

    /// <summary>Follows the last output of a turn.</summary>
    void Flush();
}

/// <summary>
/// Owns the core. Any thread may queue inputs, and the loop handles them in sequence. After each batch the core
/// settles, and its outputs are executed in order.
/// </summary>
/// <param name="core">The core.</param>
/// <param name="recorder">Records every step. It is null if recording is off.</param>
/// <param name="incidents">Observes every step for incidents; null if none are stored.</param>
[SuppressMessage("Design", "CA1001", Justification = "The event holds no handle, and threads may post after the end.")]
internal sealed class ManagerLoop(ManagerCore core, FlightRecorder? recorder = null, IncidentRecorder? incidents = null)
{
    private const int BatchMax = 256;

    private static readonly TimeoutInput TimedOut = new();
    private static readonly SettleInput Settled = new();

    private readonly ConcurrentQueue<Posted> _posted = new();
    private readonly ManualResetEventSlim _arrived = new(initialState: false, spinCount: 0);
    private readonly IdleStepFilter? _steps = recorder is null ? null : new IdleStepFilter(core, recorder.Add);
    private readonly ConcurrentDictionary<long, TaskCompletionSource<RequestAnswer>> _waiting = new();
    private readonly CoreOutbox _outbox = new();
    private readonly long _origin = Stopwatch.GetTimestamp();
    private readonly TaskCompletionSource _joined = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _lastRequest;

    /// <summary>The current time on the core's monotonic clock.</summary>
    public long NowMs => Read(_origin).MonotonicMs;

    /// <summary>Ends when this manager has first become a member, and so takes requests.</summary>
    public Task Joined => _joined.Task;

    /// <summary>The core, for the sink while it carries out an output. All other readers use <see cref="QueryAsync"/>.</summary>
    public IManagerViews Views => core;

    /// <summary>Queues an input.</summary>
    public void Post(CoreInput input) => Enqueue(new Posted(input, Query: null));

    /// <summary>Queues an input that ends its batch. The action runs after the outputs, and before the next input.</summary>
    public void PostLastOfTurn(CoreInput input, Action afterTurn) => Enqueue(new Posted(input, Query: null, afterTurn));

    /// <summary>Reads from the core between inputs, after all that were posted before.</summary>
    public Task<T> QueryAsync<T>(Func<IManagerViews, T> query)
    {
        var answer = new TaskCompletionSource<T>(TaskCreationOptions.RunContinuationsAsynchronously);
        Enqueue(new Posted(Input: null, views => answer.SetResult(query(views))));
        return answer.Task;
    }

    /// <summary>Makes a request and waits for its answer.</summary>
    public async Task<RequestAnswer> RequestAsync(Func<long, Request> make, CancellationToken cancellationToken)
    {
        var id = Interlocked.Increment(ref _lastRequest);
        var answer = new TaskCompletionSource<RequestAnswer>(TaskCreationOptions.RunContinuationsAsynchronously);
        _waiting[id] = answer;
        try
        {
            Post(new RequestInput(make(id)));
            return await answer.Task.WaitAsync(cancellationToken).ConfigureAwait(false);
        }
        finally
        {
            _waiting.TryRemove(id, out _);
        }
    }

    /// <summary>Answers a request made through <see cref="RequestAsync"/>.</summary>
    public void Answer(Respond respond)
    {
        if (_waiting.TryGetValue(respond.RequestId, out var waiting)) waiting.TrySetResult(respond.Answer);
    }

    /// <summary>Runs until stopped. The loop has its own thread, because each turn in the pool would wake several.</summary>
    public Task RunAsync(IOutputSink sink, CancellationToken stopping) =>
        Task.Factory.StartNew(() => Run(sink, stopping), stopping, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    private void Enqueue(Posted posted)
    {
        _posted.Enqueue(posted);
        _arrived.Set();
    }

    private void Run(IOutputSink sink, CancellationToken stopping)
    {
        Thread.CurrentThread.Name = "core";
        try
        {
            TakeInputs(sink, stopping);
        }
        finally
        {
            _steps?.Flush();
        }
    }

    private void TakeInputs(IOutputSink sink, CancellationToken stopping)
    {
        while (!stopping.IsCancellationRequested)
        {
            var now = Read(_origin);
            BeginSegment(now);
            var isNew = core.NextDeadlineMs <= now.MonotonicMs;
            if (isNew) Handle(now, TimedOut);
            Action? afterTurn = null;
            for (var count = 0; count < BatchMax && afterTurn is null && _posted.TryDequeue(out var posted); count++)
            {
                if (posted.Input is { } input) Handle(Read(_origin), input);
                else posted.Query?.Invoke(core);
                isNew |= posted.Input is not null;
                afterTurn = posted.AfterTurn;
            }

            // Queries change nothing, so the core need not settle after them.
            if (isNew) Handle(Read(_origin), Settled);
            foreach (var output in _outbox.Items) sink.CarryOut(output);
            sink.Flush();
            _outbox.Clear();
            afterTurn?.Invoke();
            if (core.Mode == ReplicaMode.Member) _joined.TrySetResult();
            Wait(stopping);
        }
    }

    private void BeginSegment(CoreTime now)
    {
        if (recorder is not { WantsStart: true } || core.TryDescribeStart(now) is not { } start) return;
        _steps?.Flush();
        recorder.Begin(start);
    }

    private void Handle(CoreTime now, CoreInput input)
    {
        var before = _outbox.Items.Count;
        string? failure = null;
        try
        {
            core.Handle(now, input, _outbox);
            incidents?.Add(now, input, _outbox.After(before), core);
        }
        catch (Exception exception)
        {
            // Record the exception, because the step that ends the manager matters most in a replay.
            failure = exception.ToString();
            throw;
        }
        finally
        {
            _steps?.Add(now, input, _outbox.After(before), failure);
        }
    }

    private static CoreTime Read(long origin)
    {
        var wall = DateTimeOffset.UtcNow;
        var offset = (int)TimeZoneInfo.Local.GetUtcOffset(wall).TotalSeconds;
        return new CoreTime((long)Stopwatch.GetElapsedTime(origin).TotalMilliseconds, wall.ToUnixTimeMilliseconds(), offset);
    }

    private void Wait(CancellationToken stopping)
    {
        // The reset comes first, so that an input that arrives after the look at the queue ends the wait.
        _arrived.Reset();
        if (!_posted.IsEmpty) return;
        var waitMs = Math.Clamp(core.NextDeadlineMs - NowMs, 0, int.MaxValue);
        _ = _arrived.Wait((int)waitMs, stopping);
    }

    /// <summary>An input, or a read that is answered between inputs.</summary>
    private readonly record struct Posted(CoreInput? Input, Action<IManagerViews>? Query, Action? AfterTurn = null);
}
