using System.Diagnostics;
using System.Globalization;
using Mainstay.Agents;
using Mainstay.Agents.Fencing;
using Mainstay.Manager.Core;
using Microsoft.Extensions.Logging;
using CoreCancel = Mainstay.Manager.Core.CancelAction;

namespace Mainstay.Manager.Local;

/// <summary>Runs the core's actions and devices with this node's agents and brings the results back to the loop.</summary>
internal sealed class AgentBridge(LocalFencer fencer, Executor executor, FenceTimes fenceTimes, ManagerLoop loop, ILogger logger)
{
    /// <summary>
    /// Each packet wakes every member, so the results of probes travel in batches. The more probes are still open, the longer
    /// a batch may wait. The result of the last probe leaves at once.
    /// </summary>
    private static readonly TimeSpan s_waitPerOpenProbe = TimeSpan.FromMilliseconds(10);

    private static readonly TimeSpan s_longestWait = TimeSpan.FromSeconds(1);

    private int _openProbes;

    // Only the loop's thread uses this list.
    private IReadOnlyList<DeviceConfiguration> _registered = [];

    private TimeSpan BatchPeriod =>
        TimeSpan.FromTicks(Math.Min(s_waitPerOpenProbe.Ticks * Volatile.Read(ref _openProbes), s_longestWait.Ticks));

    /// <summary>
    /// Reports to the core what the node's last manager has left running. This must be the first input.
    /// </summary>
    public async Task AdoptAsync()
    {
        var adopted = await executor.Adopted.ConfigureAwait(false);
        Interlocked.Add(ref _openProbes, adopted.Count(action => IsProbe(action.Name, action.IntervalMs)));
        loop.Post(new AdoptedInput([.. adopted.Select(Describe)]));
    }

    public void Run(RunAction action)
    {
        if (IsProbe(action.Name, action.IntervalMs)) Interlocked.Increment(ref _openProbes);
        Submit(action);
    }

    private void Submit(RunAction action) => executor.Submit(new ResourceAction
    {
        CallId = action.CallId,
        ResourceId = action.ResourceId,
        Agent = AgentId.FromAttributes(action.Class, action.Provider, action.Type),
        Name = action.Name,
        IntervalMs = action.IntervalMs,
        TimeoutMs = action.TimeoutMs,
        StartDelayMs = action.StartDelayMs,
        Parameters = action.Parameters,
        OnFailBlock = action.OnFailBlock,
        Tag = action.TransitionKey,
    });

    public void Cancel(CoreCancel cancel) => _ = executor.CancelAsync(cancel.ResourceId, cancel.Name, cancel.IntervalMs);

    public void Forget(ForgetResource forget) => _ = executor.ForgetAsync(forget.ResourceId);

    /// <summary>Brings results to the loop until the executor is disposed.</summary>
    public async Task PumpResultsAsync(CancellationToken stopping)
    {
        // A stop's digests need the meta-data too, though nobody asks the agent for them then.
        var known = new Dictionary<AgentId, AgentMetadata>();
        var batch = new List<CoreInput>();
        var batchBegan = Stopwatch.GetTimestamp();
        while (await ArrivesAsync(batch, batchBegan, stopping).ConfigureAwait(false))
        {
            if (batch.Count == 0) batchBegan = Stopwatch.GetTimestamp();
            var mayWait = Stopwatch.GetElapsedTime(batchBegan) < BatchPeriod;
            while (executor.Results.TryRead(out var result))
            {
                batch.Add(new ActionResultInput(OutcomeOf(result, known)));
                mayWait &= MayWait(result);
            }

            if (mayWait) continue;
            batch.ForEach(loop.Post);
            batch.Clear();
        }
    }

    public void Register(RegisterDevices devices)
    {
        var ids = devices.Devices.Select(device => device.Id).ToHashSet(StringComparer.Ordinal);
        foreach (var gone in _registered.Where(device => !ids.Contains(device.Id)))
        {
            fencer.Unregister(gone.Id, FenceDeviceOrigin.Configuration);
        }

        foreach (var device in devices.Devices) fencer.Register(
            device.Id, device.Agent, device.Parameters, FenceDeviceOrigin.Configuration);
        _registered = devices.Devices;
    }

    public async Task FindAsync(FindDevices find, CancellationToken stopping)
    {
        var offers = await fencer.FindAsync(find.Target, find.Action, find.TimeoutMs, find.AllowSelf, stopping).ConfigureAwait(false);
        List<DeviceOffer> answer = [.. offers.Select(offer => new DeviceOffer(
            offer.DeviceId, offer.IsVerified, offer.IsRequiredForOn, offer.TimeoutMs, offer.DelayMaxMs, offer.Actions))];
        loop.Post(new FenceOffersInput(find.FenceId, answer));
    }

    public async Task FenceAsync(RunFence fence, CancellationToken stopping)
    {
        var configured = _registered.FirstOrDefault(device => device.Id == fence.Device);
        if (configured is not null) FencingDelayLog.Write(logger, fence, configured);

        var result = await fencer.RunAsync(
            new DeviceCall
            {
                DeviceId = fence.Device,
                Action = fence.Action,
                Target = fence.Target,
                TimeoutMs = fence.TimeoutMs,
                DelayMs = fence.DelayMs,
                IsStillWanted = () => IsPendingAsync(fence.FenceId, stopping),
            },
            stopping).ConfigureAwait(false);
        var reason = result.Reason.Length > 0 ? result.Reason : $"exit status {result.ExitStatus.ToString(CultureInfo.InvariantCulture)}";
        var outcome = new DeviceOutcome(result.IsSuccess, result.IsSuccess ? "" : reason);
        loop.Post(new FenceResultInput(fence.FenceId, fence.Attempt, outcome));
        if (result.IsSuccess && fence.Action != "on" && configured is not null) RecordTime(configured, result.ExecTimeMs);
    }

    private void RecordTime(DeviceConfiguration device, int durationMs)
    {
        try
        {
            fenceTimes.Record(device.Id, new FenceRun(device.Agent, durationMs, DateTimeOffset.UtcNow.ToUnixTimeMilliseconds()));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            logger.AgentSays(LogLevel.Warning, device.Id, $"the time of this fencing cannot be stored: {error.Message}");
        }
    }

    /// <summary>
    /// Partitions can merge while a fencing waits for its delay, and then only one side's operations are kept. The cluster
    /// would start resources on the target of a forgotten operation, so the device must not act any more.
    /// </summary>
    private Task<bool> IsPendingAsync(string fenceId, CancellationToken stopping)
    {
        var answer = loop.QueryAsync(views => views.GetFencingHistory().Any(IsMeant));
        return answer.WaitAsync(stopping);

        bool IsMeant(FencingEntry entry) => entry.Id == fenceId && entry.State == "pending";
    }

    private static bool IsProbe(string name, int intervalMs) => name == "monitor" && intervalMs == 0;

    /// <summary>Waits for a result, or for the end of a batch's time. It returns false when no more results can come.</summary>
    private async Task<bool> ArrivesAsync(List<CoreInput> batch, long batchBegan, CancellationToken stopping)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        if (batch.Count > 0)
        {
            var left = BatchPeriod - Stopwatch.GetElapsedTime(batchBegan);
            if (left <= TimeSpan.Zero) return true;
            limit.CancelAfter(left + TimeSpan.FromMilliseconds(1));
        }

        try
        {
            return await executor.Results.WaitToReadAsync(limit.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (!stopping.IsCancellationRequested)
        {
            return true;
        }
    }

    /// <summary>Counts the result. Only a probe that has found nothing may wait, and only while others are open.</summary>
    private bool MayWait(ActionResult result)
    {
        if (!IsProbe(result.Action.Name, result.Action.IntervalMs)) return false;
        var open = Interlocked.Decrement(ref _openProbes);
        return open > 0 && result.ExitCode == OcfExitCode.NotRunning;
    }

    private static ActionOutcome OutcomeOf(ActionResult result, Dictionary<AgentId, AgentMetadata> known)
    {
        var metadata = result.Metadata ?? known.GetValueOrDefault(result.Action.Agent);
        if (metadata is not null) known[result.Action.Agent] = metadata;
        return new ActionOutcome
        {
            TransitionKey = result.Action.Tag,
            ExitCode = result.ExitCode,
            Status = (int)result.Status,
            ExitReason = result.ExitReason,
            LastChange = result.ResultChangeTime,
            ExecTimeMs = result.ExecTimeMs,
            QueueTimeMs = result.QueueTimeMs,
            RestartParameters = RestartParameters(metadata),
            ReloadAction = metadata?.ReloadAction,
            PrivateParameters = metadata is null ? null : [.. metadata.PrivateParameters],
        };
    }

    private static RunAction Describe(ResourceAction action) => new()
    {
        CallId = action.CallId,
        TransitionKey = action.Tag,
        ResourceId = action.ResourceId,
        Class = AgentId.StandardName(action.Agent.Standard),
        Provider = action.Agent.Provider is { Length: > 0 } provider ? provider : null,
        Type = action.Agent.Type,
        Name = action.Name,
        TimeoutMs = action.TimeoutMs,
        Parameters = action.Parameters,
        OnFailBlock = action.OnFailBlock,
    };

    private static List<string>? RestartParameters(AgentMetadata? metadata)
    {
        if (metadata?.ReloadAction is null) return null;
        var reloadable = metadata.ReloadableParameters.ToHashSet(StringComparer.Ordinal);
        return [.. metadata.Parameters.Select(parameter => parameter.Name).Where(name => !reloadable.Contains(name)).Reverse()];
    }
}
