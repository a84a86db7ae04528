using System.Threading.Channels;
using Mainstay.Agents.Addresses;
using Mainstay.Agents.Adoption;
using Mainstay.Agents.Fencing;
using Mainstay.Agents.Processes;
using Mainstay.Agents.Queueing;
using Mainstay.Agents.Services;

namespace Mainstay.Agents;

/// <summary>
/// Runs resource actions on this node: at most one at a time per resource, in arrival order; recurring actions; cancellation
/// (spec/agents.md section 6). Methods may be called from any thread and never block on an agent.
/// </summary>
/// <remarks>
/// <see cref="ActionQueue"/> holds the rules. This class supplies the time, starts and signals agents, and forwards
/// results. One task owns the queue and reads requests from a channel, in the order of the calls. If
/// <see cref="AgentOptions.AdoptionDirectory"/> is set, the executor first adopts the agents of an earlier executor
/// (<see cref="RunJournal"/>).
/// </remarks>
public sealed class Executor : IAsyncDisposable
{
    /// <summary>How long a result waits for the meta-data that is fetched in parallel with the action.</summary>
    private static readonly TimeSpan MetadataPatience = TimeSpan.FromSeconds(1);

    private readonly Channel<Action<Moment, List<QueueEffect>>> _inputs =
        Channel.CreateUnbounded<Action<Moment, List<QueueEffect>>>(new UnboundedChannelOptions { SingleReader = true });

    private readonly Channel<ActionResult> _results = Channel.CreateUnbounded<ActionResult>();
    private readonly Dictionary<int, IAgentRun> _runs = [];
    private readonly Dictionary<int, BeginRun> _postponed = [];
    private readonly List<int> _ended = [];
    private readonly TaskCompletionSource<IReadOnlyList<ResourceAction>> _adopted = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly ParameterStore _store;
    private readonly RunJournal _journal;
    private readonly ActionQueue _queue;
    private readonly AgentRunner _runner;
    private readonly ITimer _timer;
    private readonly Task _loop;
    private TimeSpan? _timerDue;
    private int _isDisposed;

    /// <summary>Starts an executor.</summary>
    /// <param name="runtime">Runs the agents; not disposed by the executor.</param>
    /// <param name="fencer">Runs actions of <c>stonith</c> resources.</param>
    public Executor(AgentRuntime runtime, LocalFencer fencer)
    {
        Runtime = runtime;
        Fencer = fencer;
        _store = new ParameterStore(runtime.Options.ParameterFile, message => runtime.Log(AgentLogLevel.Warning, "executor", message));
        var load = HostLoad.Local with { IsRunBusy = runId => _runs.GetValueOrDefault(runId) is { IsBusy: true } };
        _queue = new ActionQueue(_store.Memory, runtime.Options.KillGrace, load);
        _journal = new RunJournal(
            runtime.Options.AdoptionDirectory, message => runtime.Log(AgentLogLevel.Warning, "executor", message));
        _runner = new AgentRunner(runtime, fencer, _journal);
        _timer = runtime.Time.CreateTimer(
            _ => _inputs.Writer.TryWrite(HandleTimer),
            null,
            Timeout.InfiniteTimeSpan,
            Timeout.InfiniteTimeSpan);
        runtime.Systemd.UnitChanged = LookAt;
        runtime.Addresses = new AddressWatch(
            runtime.Elapsed, runtime.IsManaged, LookAt, message => runtime.Log(AgentLogLevel.Warning, "addresses", message));
        if (runtime.Options.ServiceFile is { } file)
        {
            runtime.Services = new ServiceWatch(file, HandleEnd, message => runtime.Log(AgentLogLevel.Warning, "services", message));
        }

        _inputs.Writer.TryWrite(AdoptRuns);
        _loop = Task.Run(RunAsync);
    }

    /// <summary>
    /// Results in the order they became known: every one-shot action once; a recurring action its first result and each change; cancelled
    /// actions once with <see cref="ExecutionStatus.Cancelled"/>. Those of <see cref="Adopted"/> are among them. Completes after
    /// <see cref="DisposeAsync"/>, or with the exception that has ended the executor.
    /// </summary>
    public ChannelReader<ActionResult> Results => _results.Reader;

    /// <summary>
    /// The actions of an earlier executor for which this executor will report results. Monitors are not included, and
    /// must be submitted again.
    /// </summary>
    public Task<IReadOnlyList<ResourceAction>> Adopted => _adopted.Task;

    /// <summary>The runtime given.</summary>
    public AgentRuntime Runtime { get; }

    /// <summary>The guards that must give way to the actions; null if no unit is guarded.</summary>
    public Systemd.UnitGuards? Guards { get; init; }

    /// <summary>The fencer given.</summary>
    public LocalFencer Fencer { get; }

    /// <summary>
    /// Takes an action. A <c>stop</c> cancels the resource's recurring actions first; a duplicate recurring action is merged. After
    /// <see cref="DisposeAsync"/> nothing is taken and nothing reported.
    /// </summary>
    public void Submit(ResourceAction action)
    {
        if (action is { Name: "start", Agent.Standard: AgentStandard.Stonith }) Fencer.ExpectStart(action.ResourceId);
        _inputs.Writer.TryWrite((now, effects) => _queue.Submit(now, action, effects));
    }

    /// <summary>Cancels the action of this resource, name and interval.</summary>
    /// <param name="resourceId">The resource.</param>
    /// <param name="action">Action name.</param>
    /// <param name="intervalMs">Its interval in milliseconds; 0 for a one-shot action that still waits.</param>
    /// <returns>What became of it.</returns>
    public Task<CancelOutcome> CancelAsync(string resourceId, string action, int intervalMs) =>
        AskAsync((now, effects) => _queue.Cancel(now, resourceId, action, intervalMs, effects), CancelOutcome.Unknown);

    /// <summary>Forgets a resource: cancels its recurring and waiting actions, and drops the parameters remembered for its stop.</summary>
    /// <param name="resourceId">The resource.</param>
    /// <param name="mayStillRun">Whether <see cref="GetStartedAsync"/> lists it until a probe or a stop has answered.</param>
    public Task ForgetAsync(string resourceId, bool mayStillRun = false) => AskAsync(
        (now, effects) =>
        {
            _queue.Forget(now, resourceId, effects, mayStillRun);
            return true;
        },
        false);

    /// <summary>The resources that this executor or an earlier one has left running, by id.</summary>
    public Task<IReadOnlyList<StartedResource>> GetStartedAsync() =>
        AskAsync<IReadOnlyList<StartedResource>>((_, _) => [.. _store.Memory.ListStarted()], []);

    /// <summary>The recurring actions now known, by resource id, then in order of arrival.</summary>
    public Task<IReadOnlyList<ResourceAction>> GetRecurringAsync() =>
        AskAsync<IReadOnlyList<ResourceAction>>((_, _) => [.. _queue.Recurring], []);

    /// <summary>
    /// Cancels all recurring actions, drops what waits, and completes <see cref="Results"/>. Running one-shot agents are left
    /// alone.
    /// </summary>
    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _isDisposed, 1) != 0) return;
        _inputs.Writer.TryWrite((now, effects) => _queue.Close(now, effects));
        _inputs.Writer.TryComplete();
        await _loop;
        await _timer.DisposeAsync();
        Guards?.Dispose();
        Runtime.Services?.Dispose();
        Runtime.Addresses?.Dispose();
        _results.Writer.TryComplete();
    }

    /// <summary>Runs a resource's monitors early, because its state may have changed.</summary>
    private void LookAt(string resource) => _inputs.Writer.TryWrite((now, effects) => _queue.LookAt(now, resource, effects));

    /// <summary>
    /// Schedules a monitor after a service has exited. The monitor is delayed if the service may be restarting, because
    /// it would report a failure that a regular monitor would rarely see.
    /// </summary>
    private void HandleEnd(ServiceProcess service)
    {
        var delay = service.MayComeBack ? Runtime.ToleratedPause : TimeSpan.Zero;
        foreach (var resource in service.Resources) _ = MonitorLaterAsync(resource, delay);
    }

    private async Task MonitorLaterAsync(string resource, TimeSpan delay)
    {
        await Task.Delay(delay, Runtime.Time);
        LookAt(resource);
    }

    private Task<T> AskAsync<T>(Func<Moment, List<QueueEffect>, T> question, T afterDisposal)
    {
        var answer = new TaskCompletionSource<T>(TaskCreationOptions.RunContinuationsAsynchronously);
        return _inputs.Writer.TryWrite((now, effects) => answer.TrySetResult(question(now, effects)))
            ? answer.Task
            : Task.FromResult(afterDisposal);
    }

    private async Task RunAsync()
    {
        try
        {
            await TakeInputsAsync();
        }
        catch (Exception problem)
        {
            // Pass the exception to the readers of results. A node that never answers is worse than a failed node.
            _inputs.Writer.TryComplete();
            _adopted.TrySetException(problem);
            _results.Writer.TryComplete(problem);
        }
    }

    private async Task TakeInputsAsync()
    {
        var effects = new List<QueueEffect>();
        await foreach (var input in _inputs.Reader.ReadAllAsync())
        {
            input(Now(), effects);
            foreach (var effect in effects) Execute(effect);
            effects.Clear();
            _store.SaveIfChanged();
            foreach (var run in _ended) _journal.End(run);
            _ended.Clear();
            ArmTimer();
        }
    }

    private void AdoptRuns(Moment now, List<QueueEffect> effects)
    {
        // Running agents come first, because they are newer than any finished run of the same resource.
        foreach (var left in _journal.Load().OrderBy(static left => left.Process is null))
        {
            var action = left.Record.Action;
            if (left.Process is { } process && _queue.Adopt(now, action, left.Record.StartedAt, effects) is { } begin)
            {
                Runtime.Log(AgentLogLevel.Information, action.Key, $"is still run by process {process.Pid}, begun by an earlier manager");
                _journal.Keep(begin.RunId, left);
                Follow(begin, _runner.Adopt(left));
                continue;
            }

            if (_queue.Miss(now, action, left.Record.StartedAt, effects))
            {
                Runtime.Log(AgentLogLevel.Information, action.Key,
                    "ended while no manager was running; a monitor will determine the result");
                _store.SaveIfChanged();
            }

            _journal.Forget(left);
        }

        _adopted.SetResult([.. _queue.Adopted]);
    }

    private void Begin(BeginRun begin)
    {
        Guards?.Begin(begin.RunId, begin.Action);
        try
        {
            Follow(begin, _runner.Begin(begin));
        }
        catch (IOException error) when (Shortage.Is(error))
        {
            _postponed.Add(begin.RunId, begin);
            _ = BeginLaterAsync(begin);
        }
    }

    private async Task BeginLaterAsync(BeginRun begin)
    {
        await Task.Delay(TimeSpan.FromMilliseconds(Shortage.PauseMs), Runtime.Time);
        _inputs.Writer.TryWrite((_, effects) =>
        {
            if (_postponed.Remove(begin.RunId)) effects.Add(begin);
        });
    }

    private void Follow(BeginRun begin, IAgentRun run)
    {
        _runs.Add(begin.RunId, run);
        _ = FinishAsync(begin, run);
    }

    private Moment Now() => new(Runtime.Elapsed(), Runtime.Time.GetUtcNow().ToUnixTimeSeconds());

    private void HandleTimer(Moment now, List<QueueEffect> effects)
    {
        _timerDue = null;
        _queue.HandleTimeout(now, effects);
    }

    private void ArmTimer()
    {
        // Setting a timer can wake the runtime's timer thread. One that fires too early only causes an empty turn.
        var deadline = _queue.NextDeadline;
        if (_timerDue <= deadline) return;
        _timerDue = deadline;
        var due = deadline is { } at ? at - Runtime.Elapsed() : Timeout.InfiniteTimeSpan;

        // Rounded up: a timer that fires a little early would only be armed again.
        if (due != Timeout.InfiniteTimeSpan) due = TimeSpan.FromMilliseconds(Math.Ceiling(Math.Max(due.TotalMilliseconds, 0)));
        _timer.Change(due, Timeout.InfiniteTimeSpan);
    }

    private void Execute(QueueEffect effect)
    {
        switch (effect)
        {
            case BeginRun begin:
                Begin(begin);
                break;
            case SignalRun signal when _postponed.Remove(signal.RunId, out var postponed):
                Follow(postponed, AgentRunner.Ended(RunOutcome.Failed(OcfExitCode.Generic, ExecutionStatus.Error, "interrupted")));
                break;
            case SignalRun signal:
                if (_runs.TryGetValue(signal.RunId, out var signalled)) signalled.Signal(signal.IsKill, signal.IsAgentOnly);
                break;
            case ReportResult report:
                LogOutput(report.Result);
                _results.Writer.TryWrite(report.Result);
                break;
            case Warn warning:
                Runtime.Log(AgentLogLevel.Warning, warning.Subject, warning.Message);
                break;
        }
    }

    /// <summary>
    /// Waits for a run's end, and gives it to the queue together with the meta-data the manager will want for its digests.
    /// </summary>
    private async Task FinishAsync(BeginRun begin, IAgentRun run)
    {
        var fetch = FetchMetadata(begin.Action);
        var outcome = await run.Outcome;
        Guards?.End(begin.RunId);
        if (begin.Action.Name is not ("monitor" or "stop" or "notify"))
        {
            var period = RunPeriod.Since(begin.StartedAt.Elapsed, Runtime.Elapsed, ProcessTable.Now);
            Runtime.Services?.Claim(begin.Action.ResourceId, period);
        }

        var metadata = await AwaitMetadataAsync(begin.Action.Agent, fetch);
        _inputs.Writer.TryWrite((now, effects) =>
        {
            _runs.Remove(begin.RunId);
            _ended.Add(begin.RunId);
            var first = effects.Count;
            _queue.Complete(now, begin.RunId, outcome, effects);
            for (var i = first; i < effects.Count; i++)
            {
                if (effects[i] is ReportResult report) effects[i] = new ReportResult(report.Result with { Metadata = metadata });
            }
        });
    }

    private Task<AgentMetadata?> FetchMetadata(ResourceAction action)
    {
        var isWanted = action.Agent.Standard is AgentStandard.Ocf or AgentStandard.Stonith
                       && action.Name is "start" or "monitor" or "promote" or "demote" or "reload" or "reload-agent"
                           or "migrate_to" or "migrate_from" or "notify";
        return isWanted
            ? Runtime.Catalog.GetMetadataAsync(action.Agent, refresh: false, CancellationToken.None)
            : Task.FromResult<AgentMetadata?>(null);
    }

    /// <summary>A failed or slow meta-data call never holds up a result for long (spec/agents.md section 11).</summary>
    private async Task<AgentMetadata?> AwaitMetadataAsync(AgentId agent, Task<AgentMetadata?> fetch)
    {
        try
        {
            return await fetch.WaitAsync(MetadataPatience, Runtime.Time);
        }
        catch (TimeoutException)
        {
            return null;
        }
        catch (Exception error)
        {
            // Without this result, no later action of the resource would ever begin.
            Runtime.Log(AgentLogLevel.Warning, agent.ToString(), $"unreadable meta-data: {error.Message}");
            return null;
        }
    }

    private void LogOutput(ActionResult result)
    {
        Runtime.LogLines(AgentLogLevel.Information, result.Action.Key, result.StandardError);
        Runtime.LogLines(AgentLogLevel.Debug, result.Action.Key, result.StandardOutput);
    }
}
