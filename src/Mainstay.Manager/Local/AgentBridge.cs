using System.Globalization;
using Mainstay.Agents;
using Mainstay.Agents.Fencing;
using Mainstay.Manager.Core;
using Microsoft.Extensions.Logging;
using CoreCancel = Mainstay.Manager.Core.CancelAction;

namespace Mainstay.Manager.Local;

/// <summary>Runs the core's actions and devices with this node's agents and brings the results back to the loop.</summary>
internal sealed class AgentBridge(LocalFencer fencer, Executor executor, ManagerLoop loop, ILogger logger)
{
    // Only the loop's thread uses this list.
    private IReadOnlyList<DeviceConfiguration> _registered = [];

    /// <summary>
    /// Reports to the core what the node's last manager has left running. This must be the first input.
    /// </summary>
    public async Task AdoptAsync()
    {
        var adopted = await executor.Adopted.ConfigureAwait(false);
        loop.Post(new AdoptedInput([.. adopted.Select(Describe)]));
    }

    public void Run(RunAction action) => executor.Submit(new ResourceAction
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
        await foreach (var result in executor.Results.ReadAllAsync(stopping).ConfigureAwait(false))
        {
            var metadata = result.Metadata ?? known.GetValueOrDefault(result.Action.Agent);
            if (metadata is not null) known[result.Action.Agent] = metadata;
            var outcome = new ActionOutcome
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
            loop.Post(new ActionResultInput(outcome));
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
        if (_registered.FirstOrDefault(device => device.Id == fence.Device) is { } configured)
        {
            FencingDelayLog.Write(logger, fence, configured);
        }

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
