using System.Globalization;
using Mainstay.Agents;
using Mainstay.Agents.Addresses;
using Mainstay.Agents.Fencing;
using Mainstay.Manager.Core;
using Microsoft.Extensions.Logging;
using CoreCancel = Mainstay.Manager.Core.CancelAction;

namespace Mainstay.Manager.Local;

/// <summary>Runs the core's actions and devices with this node's agents and brings the results back to the loop.</summary>
internal sealed class AgentBridge(LocalFencer fencer, Executor executor, FenceTimes fenceTimes, ManagerLoop loop, ILogger logger)
{
    private readonly ResultBatch _batch = new(TimeProvider.System);

    // Only the loop's thread uses this list.
    private IReadOnlyList<DeviceConfiguration> _registered = [];

    /// <summary>
    /// Reports to the core what the node's last manager has left running. This must be the first input.
    /// </summary>
    public async Task AdoptAsync()
    {
        var adopted = await executor.Adopted.ConfigureAwait(false);
        foreach (var action in adopted) _batch.Expect(action);
        var started = await executor.GetStartedAsync().ConfigureAwait(false);
        loop.Post(new AdoptedInput([.. adopted.Select(Describe)]) { Running = [.. started.Select(Describe)] });
    }

    public void Run(RunAction run)
    {
        var action = ExecutorActions.Of(run);
        _batch.Expect(action);
        executor.Submit(action);
    }

    public void Cancel(CoreCancel cancel) => _ = executor.CancelAsync(cancel.ResourceId, cancel.Name, cancel.IntervalMs);

    public void Forget(ForgetResource forget) => _ = executor.ForgetAsync(forget.ResourceId, forget.MayStillRun);

    /// <summary>Brings results to the loop until the executor is disposed.</summary>
    public async Task PumpResultsAsync(CancellationToken stopping)
    {
        // The digests of a stop need the meta-data too, but the executor does not fetch it for a stop.
        var known = new Dictionary<AgentId, AgentMetadata>();
        while (await WaitForResultsAsync(stopping).ConfigureAwait(false))
        {
            while (executor.Results.TryRead(out var result)) _batch.Add(result);
            var inputs = _batch.TakeDue().ConvertAll(result => new ActionResultInput(OutcomeOf(result, known)));
            inputs.ForEach(loop.Post);
        }
    }

    /// <summary>Cleans up the failures of addresses on this node when their network is back, until the manager ends.</summary>
    public Task LiftAddressBansAsync(CancellationToken stopping)
    {
        var node = executor.Runtime.Options.NodeName;
        return AddressBans.RunAsync(executor.Runtime, TryCleanUpAsync, stopping);

        async Task<bool> TryCleanUpAsync(string resource)
        {
            var answer = await loop.RequestAsync(
                id => new CleanUp(id, resource, node, Operation: null, IntervalMs: null, IsRefresh: false), stopping).ConfigureAwait(false);
            return answer is CleanedUp or Refused { Code: AnswerCodes.NoSuch };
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
                IsStillWanted = () => loop.QueryAsync(views => views.IsFencingStillWanted(fence.FenceId)).WaitAsync(stopping),
            },
            stopping).ConfigureAwait(false);
        var reason = result.Reason.Length > 0 ? result.Reason : $"exit status {result.ExitStatus.ToString(CultureInfo.InvariantCulture)}";
        var outcome = new DeviceOutcome(result.IsSuccess, result.IsSuccess ? "" : reason) { IsCancelled = result.IsCalledOff };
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

    /// <summary>Waits for a result, or for the end of a batch's time. It returns false when no more results can come.</summary>
    private async Task<bool> WaitForResultsAsync(CancellationToken stopping)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        if (_batch.TimeLeft is { } left)
        {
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

    private static ActionOutcome OutcomeOf(ActionResult result, Dictionary<AgentId, AgentMetadata> known)
    {
        var metadata = result.Metadata ?? known.GetValueOrDefault(result.Action.Agent);
        if (metadata is not null) known[result.Action.Agent] = metadata;
        return ExecutorActions.OutcomeOf(result, metadata);
    }

    private static RunningResource Describe(StartedResource resource) => new(
        resource.Id,
        AgentId.StandardName(resource.Agent.Standard),
        resource.Agent.Provider is { Length: > 0 } provider ? provider : null,
        resource.Agent.Type,
        resource.Parameters);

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
}
