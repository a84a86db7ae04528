using Mainstay.Agents.Processes;
using Mainstay.Agents.Queueing;
using Mainstay.Cib;

namespace Mainstay.Agents.Systemd;

/// <summary>What the actions of a <c>systemd</c> resource do (spec/agents.md section 8).</summary>
/// <remarks>An instance carries out one action.</remarks>
internal sealed class SystemdActions(AgentRuntime runtime, ResourceAction action, CancellationToken cancellationToken)
{
    /// <summary>Stands for the state of a unit that needs a process, and that systemd calls active without one.</summary>
    private const string WithoutProcess = "no process is left";

    private static readonly TimeSpan DefaultWait = TimeSpan.FromSeconds(100);

    /// <summary>The end of a unit triggers its monitor, so its last lines are at most this old.</summary>
    private static readonly TimeSpan LastWordsTime = TimeSpan.FromSeconds(5);

    private readonly SystemdManager _systemd = runtime.Systemd;
    private readonly string _unit = SystemdManager.UnitName(action.Agent.Type);
    private readonly UnitLife _life = runtime.Systemd.LifeOf(action.ResourceId);
    private readonly ActionTime _time = new(
        runtime.Time, ActionQueue.EffectiveTimeout(action, action.Parameters) ?? DefaultWait, cancellationToken);

    private ProcessIdentity? _mainProcess;
    private bool _hasCrashed;

    private HeldUnits Held => field ??= new HeldUnits(runtime, action, _time, cancellationToken);

    /// <summary>
    /// Runs the action, and retries it if systemd or the bus disconnects, as during an update. The actions are
    /// idempotent, and a lost connection does not mean that the service has failed.
    /// </summary>
    public async Task<RunOutcome> RunAsync()
    {
        var began = runtime.Time.GetUtcNow();
        while (true)
        {
            var outcome = await TryAsync();
            if (outcome.Status != ExecutionStatus.NotConnected) return await WithJournalLineAsync(outcome, began);
            if (_time.IsNearlyOver) return outcome with { Status = ExecutionStatus.Error };
            await _time.PauseAsync();
        }
    }

    /// <summary>Adds the reason of a failure. A crash is recovered at once, so its result does not wait for the journal.</summary>
    private async Task<RunOutcome> WithJournalLineAsync(RunOutcome outcome, DateTimeOffset began)
    {
        var hasEnded = action.IsRecurring && !_hasCrashed && outcome is { ExitCode: OcfExitCode.NotRunning, ExitReason: "failed" };
        var hasNotStarted = action.Name == "start" && outcome is { ExitCode: OcfExitCode.Generic, Status: ExecutionStatus.Done };
        if (!(hasEnded || hasNotStarted) || _time.IsNearlyOver) return outcome;
        var line = await UnitJournal.ReadReasonAsync(runtime, _unit, hasEnded ? began - LastWordsTime : began);
        return line.Length == 0 ? outcome : outcome with { ExitReason = $"{line} ({outcome.ExitReason})" };
    }

    private async Task<RunOutcome> TryAsync()
    {
        if (action.Agent.Standard == AgentStandard.Service && await CheckServiceAsync() is { } refusal) return refusal;
        if (!_systemd.IsPresent)
        {
            return action.Name == "stop"
                ? RunOutcome.Done(OcfExitCode.Success)
                : RunOutcome.Failed(
                    OcfExitCode.NotInstalled,
                    ExecutionStatus.NotInstalled,
                    $"systemd does not run on this node, so {_unit} cannot be managed here");
        }

        if (SystemdManager.IsTemplate(_unit))
        {
            return action.Name == "stop"
                ? RunOutcome.Done(OcfExitCode.Success)
                : RunOutcome.Failed(
                    OcfExitCode.NotInstalled,
                    ExecutionStatus.NotInstalled,
                    $"systemd unit {_unit} is a template: name an instance of it, systemd:{_unit[.._unit.LastIndexOf('.')]}INSTANCE");
        }

        var path = await _systemd.LoadUnitAsync(_unit, cancellationToken);
        if (path.IsError) return LoadFailed(action, _unit, path);
        switch (action.Name)
        {
            case "monitor" or "status":
                return await MonitorAsync(path.Values[0]);
            case "start":
                return await StartAsync(path.Values[0]);
            case "stop":
                return await StopAsync(path.Values[0]);
            case "restart":
                return Judge(action, _unit, await _systemd.RunJobAsync("RestartUnit", _unit, cancellationToken));
            default:
                return RunOutcome.Failed(
                    OcfExitCode.Unimplemented, ExecutionStatus.NotSupported, $"systemd units have no action {action.Name}");
        }
    }

    private static bool IsActive(string state) => state is "active" or "reloading" or "refreshing";

    private static bool IsChanging(string state) => state is "activating" or "deactivating";

    private static bool IsDown(string state) => !IsActive(state) && !IsChanging(state);

    /// <summary>Null if a resource of the class <c>service</c> has a unit. A lost connection does not mean that it has none.</summary>
    private async Task<RunOutcome?> CheckServiceAsync()
    {
        if (_systemd.IsPresent)
        {
            var path = await _systemd.LoadUnitAsync(SystemdManager.QueryUnitName(action.Agent.Type), cancellationToken);
            var state = path.IsError ? path : await _systemd.GetPropertyAsync(path.Values[0], "LoadState", cancellationToken);
            if (IsTransientError(state)) return NoConnection(state);
            if (state.Values is ["loaded" or "masked"]) return null;
        }

        return RunOutcome.Failed(
            OcfExitCode.NotInstalled,
            ExecutionStatus.NotInstalled,
            $"{action.Agent} is not installed: neither {runtime.Catalog.LsbPath(action.Agent.Type)} nor a systemd unit of that name");
    }

    private async Task<RunOutcome> StartAsync(string unitPath)
    {
        var loadState = await _systemd.GetPropertyAsync(unitPath, "LoadState", cancellationToken);
        if (loadState.Values is ["not-found"]) return NotFound(_unit);
        UnitGuards.LiftOnHost(_unit);
        Held.ForgetStop();
        await WriteDropInAsync();
        runtime.TimerStamps?.Exchange(_unit);
        var job = await _systemd.RunJobAsync("StartUnit", _unit, cancellationToken, FreeFromStoppingManagerAsync);
        var started = Judge(action, _unit, job);
        if (started.ExitCode != OcfExitCode.Success) return started;

        // systemd also reports a start as done if a condition is not met, or the program has already exited.
        var startedAt = runtime.Elapsed();
        while (true)
        {
            var state = await ReadStateAsync(unitPath);
            if (state.Values is [var name] && IsDown(name)) return await ExplainEndAsync(unitPath, name);
            if (runtime.Elapsed() - startedAt >= _life.ProofTime || _time.IsNearlyOver) break;
            await _time.PauseAsync();
        }

        _life.NoteStart(startedAt);
        return started;
    }

    // The drop-in makes a start wait for the stop of the manager, which in turn waits for this start.
    private async Task FreeFromStoppingManagerAsync()
    {
        foreach (var manager in UnitDropIn.Managers)
        {
            var state = await _systemd.ReadAsync(manager, "ActiveState", ReplyShape.VariantString, cancellationToken);
            if (state.Values is not ["deactivating"]) continue;
            if (UnitDropIn.Remove(_unit)) await _systemd.ReloadAsync(cancellationToken);
        }
    }

    // A service without the drop-in is better than none.
    private async Task WriteDropInAsync()
    {
        try
        {
            UnitDropIn.Write(_unit, await UnitDropIn.FollowsManagerAsync(_unit, unit => ListAsync(unit, "After")));
            _ = _systemd.ReloadAsync(CancellationToken.None);
        }
        catch (IOException error) when (!Shortage.Is(error))
        {
            runtime.Log(
                AgentLogLevel.Warning,
                action.ResourceId,
                $"{_unit} starts without its drop-in, so systemd may restart it, or stop it early at a shutdown: {error.Message}");
        }
    }

    private async Task<IReadOnlyList<string>> ListAsync(string unit, string property) =>
        (await _systemd.ReadAsync(unit, property, ReplyShape.VariantStrings, cancellationToken)).Values;

    private async Task<RunOutcome> ExplainEndAsync(string unitPath, string state)
    {
        if (state == WithoutProcess) return RunOutcome.Done(OcfExitCode.Generic, $"{_unit} has no process after its start: see its log");
        var wasMet = await _systemd.GetPropertyAsync(unitPath, "ConditionResult", cancellationToken, ReplyShape.VariantBoolean);
        var failed = await _systemd.GetPropertyAsync(unitPath, "Conditions", cancellationToken, ReplyShape.FailedConditions);

        // systemd unloads an inactive unit. Its condition result is then false, but no failed condition is listed.
        if (wasMet.Values is ["false"] && failed.Values is [_, ..])
        {
            var conditions = string.Join(", ", failed.Values);
            return RunOutcome.Done(OcfExitCode.Generic, $"systemd has not started {_unit}: a condition is not met ({conditions})");
        }

        return RunOutcome.Done(OcfExitCode.Generic, _life.ProofTime > TimeSpan.Zero
            ? $"{_unit} keeps ending soon after its start: see its journal"
            : $"{_unit} is {state} after its start: see its journal; a oneshot needs RemainAfterExit=yes");
    }

    private async Task<RunOutcome> StopAsync(string unitPath)
    {
        Held.BeginStop();
        var stopped = await StopOwnUnitAsync(unitPath);
        runtime.TimerStamps?.Exchange(_unit);
        if (stopped.ExitCode != OcfExitCode.Success) return stopped;
        var left = await Held.EndAsync(unitPath);
        if (left.IsError) return NoConnection(left);
        if (left.Values is [var unit, ..]) return RunOutcome.Done(OcfExitCode.Generic, $"{unit} still runs after the stop of {_unit}");
        Held.ForgetStop();
        return stopped;
    }

    private async Task<RunOutcome> StopOwnUnitAsync(string unitPath)
    {
        _life.NoteStop();
        var main = await _systemd.GetServicePropertyAsync(unitPath, "MainPID", ReplyShape.VariantProcessId, cancellationToken);
        if (IsTransientError(main)) return NoConnection(main);
        if (main.Values is [var text] && int.TryParse(text, out var pid) && pid > 0) _mainProcess = ProcessTable.Identify(pid);
        if (UnitDropIn.Remove(_unit)) _ = _systemd.ReloadAsync(CancellationToken.None);
        while (true)
        {
            // Somebody else's start or restart cancels the job, or brings the unit back. The stop is then repeated.
            var job = await _systemd.RunJobAsync("StopUnit", _unit, cancellationToken);
            var stopped = Judge(action, _unit, job);
            if (stopped.ExitCode != OcfExitCode.Success && job.Values is not ["canceled"]) return stopped;
            var state = await ReadStateAsync(unitPath);
            if (state.IsError) return NoConnection(state);
            if (IsDown(state.Values[0]) || await IsRevivedByResourceAsync()) return await AwaitMainProcessAsync();
            if (_time.IsNearlyOver)
            {
                return RunOutcome.Done(OcfExitCode.Generic, $"{_unit} is {state.Values[0]} after its stop: find out what starts it again");
            }

            await _time.PauseAsync();
        }
    }

    /// <summary>A busy socket starts its service again at once. The stop of that socket's own resource then ends the service.</summary>
    private async Task<bool> IsRevivedByResourceAsync()
    {
        if (_mainProcess is { } process && await IsAliveAsync(process)) return false;
        string[] starters = [.. await ListAsync(_unit, "TriggeredBy"), .. await ListAsync(_unit, "UpheldBy")];
        return await IsAnyActiveAsync(starters.Where(UnitDropIn.IsControlled));
    }

    /// <summary>
    /// A service may end while it has no clients, if the cluster also runs the socket that starts it again. Another socket may only
    /// serve to control a daemon, whose end is then a failure.
    /// </summary>
    private async Task<bool> IsIdleAsync()
    {
        if (!UnitDropIn.Exists(_unit)) return false;
        var sockets = (await ListAsync(_unit, "TriggeredBy")).Where(unit => Path.GetExtension(unit) == ".socket");
        return await IsAnyActiveAsync(sockets.Where(UnitDropIn.IsControlled));
    }

    private async Task<bool> IsAnyActiveAsync(IEnumerable<string> units)
    {
        foreach (var unit in units)
        {
            var state = await _systemd.ReadAsync(unit, "ActiveState", ReplyShape.VariantString, cancellationToken);
            if (state.Values is ["active"]) return true;
        }

        return false;
    }

    /// <summary>systemd also calls a stop done if it may not kill the service, or has given up on it.</summary>
    private async Task<RunOutcome> AwaitMainProcessAsync()
    {
        while (_mainProcess is { } process && await IsAliveAsync(process))
        {
            if (_time.IsNearlyOver)
            {
                return RunOutcome.Done(
                    OcfExitCode.Generic, $"process {process.Pid} of {_unit} still runs after its stop: check KillMode and SendSIGKILL");
            }

            await _time.PauseAsync();
        }

        return RunOutcome.Done(OcfExitCode.Success);
    }

    /// <summary>
    /// Retries here during a shortage, because systemd would no longer report the pid if the whole stop were repeated.
    /// </summary>
    private Task<bool> IsAliveAsync(ProcessIdentity process) =>
        Shortage.RetryAsync(() => Task.FromResult(ProcessTable.IsAlive(process)), cancellationToken);

    /// <summary>
    /// Checks the unit, and waits while its state is changing. A stopped unit may return within the tolerated pause.
    /// </summary>
    private async Task<RunOutcome> MonitorAsync(string unitPath)
    {
        if (action.IsRecurring) _systemd.Watch(unitPath, action.ResourceId);
        if (action.IsRecurring && UnitDropIn.IsOutdated(_unit)) await WriteDropInAsync();
        _life.NeedsProcess = action.IsRecurring && CibBoolean.IsTrue(action.Parameters.GetValueOrDefault(ProtectedUnits.NeedsProcess));
        runtime.TimerStamps?.Exchange(_unit);
        TimeSpan? downSince = null;
        while (true)
        {
            var reply = await ReadStateAsync(unitPath);
            if (reply.IsError) return NoConnection(reply);
            var state = reply.Values[0];
            if (IsActive(state) || (state == "inactive" && await IsIdleAsync()))
            {
                _life.NoteRunning();
                return RunOutcome.Done(OcfExitCode.Success);
            }

            if (IsDown(state))
            {
                if (Held.IsStopUnfinished) return RunOutcome.Done(OcfExitCode.Generic, $"what {_unit} has started may still run");
                downSince ??= runtime.Elapsed();
                if (await HasEndedAsync(unitPath, downSince.Value)) return RunOutcome.Done(OcfExitCode.NotRunning, state);
            }
            else if (action.IsRecurring && _time.IsNearlyOver)
            {
                return Pending();
            }

            await _time.PauseAsync();
        }
    }

    /// <summary>Whether a unit that is down counts as ended. An exit code proves nothing: many programs give one when stopped.</summary>
    private async Task<bool> HasEndedAsync(string unitPath, TimeSpan downSince)
    {
        if (!_life.IsRunning) return true;
        var reply = await _systemd.GetServicePropertyAsync(unitPath, "Result", ReplyShape.VariantString, cancellationToken);
        var result = reply.IsError ? string.Empty : reply.Values[0];
        _hasCrashed = result is "signal" or "core-dump" or "oom-kill" or "watchdog";
        var mayReturn = !_hasCrashed && !_time.IsNearlyOver;
        if (mayReturn && (runtime.Elapsed() - downSince < runtime.ToleratedPause || await IsReturningAsync(unitPath))) return false;
        _life.NoteEnd(downSince, result);
        return true;
    }

    /// <summary>In a restart, a unit stays inactive while its job waits for the units that it is ordered after.</summary>
    private async Task<bool> IsReturningAsync(string unitPath)
    {
        var job = await _systemd.GetPropertyAsync(unitPath, "Job", cancellationToken, ReplyShape.VariantJob);
        if (job.Values is [not "0"]) return true;

        // The job may have ended since the state was read.
        return (await ReadStateAsync(unitPath)).Values is [var state] && !IsDown(state);
    }

    private async Task<BusReply> ReadStateAsync(string unitPath)
    {
        var state = await _systemd.GetPropertyAsync(unitPath, "ActiveState", cancellationToken);
        if (!_life.NeedsProcess || state.Values is not ["active"]) return state;
        var group = await _systemd.GetServicePropertyAsync(unitPath, "ControlGroup", ReplyShape.VariantString, cancellationToken);
        return group.Values is [var name] && ControlGroup.HasProcess(name) == false ? state with { Values = [WithoutProcess] } : state;
    }

    private static RunOutcome Pending() => RunOutcome.Failed(OcfExitCode.Pending, ExecutionStatus.Pending, string.Empty);

    private static RunOutcome NotFound(string unit) =>
        RunOutcome.Failed(OcfExitCode.NotInstalled, ExecutionStatus.NotInstalled, $"systemd unit {unit} not found");

    private static RunOutcome NoConnection(BusReply reply) => RunOutcome.Failed(
        OcfExitCode.Generic,
        IsTransientError(reply) ? ExecutionStatus.NotConnected : ExecutionStatus.Error,
        $"No DBus connection: {reply.ErrorMessage}");

    /// <summary>Whether the error means that the bus or systemd is temporarily unavailable.</summary>
    internal static bool IsTransientError(BusReply reply) => reply.ErrorName is SdBusConnection.Disconnected
        or "org.freedesktop.DBus.Error.NoReply" or "org.freedesktop.DBus.Error.Disconnected" or "org.freedesktop.DBus.Error.ServiceUnknown"
        or "org.freedesktop.DBus.Error.NameHasNoOwner" or "org.freedesktop.DBus.Error.NoServer" or "org.freedesktop.DBus.Error.Timeout";

    private static RunOutcome LoadFailed(ResourceAction action, string unit, BusReply reply)
    {
        var isUnknown = reply.ErrorName is "org.freedesktop.systemd1.InvalidName" or "org.freedesktop.systemd1.LoadFailed"
            or "org.freedesktop.systemd1.NoSuchUnit" or "org.freedesktop.DBus.Error.InvalidArgs";
        if (!isUnknown) return NoConnection(reply);
        return action.Name == "stop" ? RunOutcome.Done(OcfExitCode.Success) : NotFound(unit);
    }

    private static RunOutcome Judge(ResourceAction action, string unit, BusReply reply)
    {
        if (reply.IsError)
        {
            return IsTransientError(reply)
                ? NoConnection(reply)
                : action.Name == "stop" && reply.ErrorName == "org.freedesktop.systemd1.NoSuchUnit"
                    ? RunOutcome.Done(OcfExitCode.Success)
                    : RunOutcome.Failed(
                        OcfExitCode.Generic, ExecutionStatus.Error, $"systemd refused to {action.Name} {unit}: {reply.ErrorMessage}");
        }

        return reply.Values[0] switch
        {
            "done" => RunOutcome.Done(OcfExitCode.Success),
            "timeout" => RunOutcome.Failed(
                OcfExitCode.Generic, ExecutionStatus.Timeout, $"systemd {action.Name} job for {unit} timed out"),
            var result => RunOutcome.Done(OcfExitCode.Generic, $"systemd {action.Name} job for {unit} failed with result '{result}'"),
        };
    }
}
