using System.Security.Cryptography;

namespace Mainstay.Agents.Fencing;

/// <summary>
/// Registers this node's fence devices, finds their targets and runs their agents (spec/fencing.md sections 1 to 3 and
/// 5.3). The manager chooses the node and the device for a request (topology, peers, de-duplication). This class is
/// thread-safe.
/// </summary>
public sealed class LocalFencer
{
    private static readonly TimeSpan ListLifetime = TimeSpan.FromSeconds(60);

    /// <summary>
    /// How long a list that names the target is believed. That is safe, because the list only says which device to try. A device
    /// that no longer knows the node fails, and the next one is tried. Pacemaker asks again in the middle of the recovery.
    /// </summary>
    private static readonly TimeSpan ListTrust = TimeSpan.FromHours(1);

    /// <summary>The list is read again in the background before it is too old to be believed.</summary>
    private static readonly TimeSpan ListRenewal = TimeSpan.FromMinutes(50);

    /// <summary>
    /// When a new device is asked for its list, so that it is known before a node fails; late enough not to slow down a start.
    /// </summary>
    private static readonly TimeSpan WarmUpDelay = TimeSpan.FromSeconds(3);

    private readonly AgentRuntime _runtime;
    private readonly FenceAgentRunner _agents;
    private readonly SecretFiles _secrets;
    private readonly Lock _gate = new();
    private readonly List<RegisteredDevice> _devices = [];

    /// <summary>The devices as the configuration has them. A start can have other parameters, from rules about this node.</summary>
    private readonly Dictionary<string, FenceDevice> _configured = new(StringComparer.Ordinal);

    /// <summary>The devices whose configuration has changed since their last start was ordered.</summary>
    private readonly HashSet<string> _changedSinceOrder = new(StringComparer.Ordinal);

    /// <summary>Starts with an empty table.</summary>
    /// <param name="runtime">Runs the agents.</param>
    public LocalFencer(AgentRuntime runtime)
    {
        _runtime = runtime;
        _secrets = new SecretFiles(runtime.Options.SecretsDirectory);
        _agents = new FenceAgentRunner(runtime);
    }

    /// <summary>Whether this fencer only checks devices. It then tries each call once, and makes none by itself.</summary>
    public bool OnlyChecks { get; init; }

    /// <summary>Ids of registered devices, in ordinal order.</summary>
    public IReadOnlyList<string> Devices
    {
        get
        {
            lock (_gate) return [.. _devices.Select(d => d.Device.Id).Order(StringComparer.Ordinal)];
        }
    }

    /// <summary>
    /// Registers a device, or replaces it if its agent or parameters differ. For an unchanged device, and for a start
    /// that a change of the configuration has overtaken, only the origin is added.
    /// </summary>
    /// <param name="id">Device (resource) id.</param>
    /// <param name="agent">Fence agent type, for example <c>fence_ipmilan</c>.</param>
    /// <param name="parameters">Instance attributes.</param>
    /// <param name="origin">The source of the registration.</param>
    /// <returns>Warnings about the parameters; the device is registered nevertheless.</returns>
    public IReadOnlyList<string> Register(
        string id, string agent, IReadOnlyDictionary<string, string> parameters, FenceDeviceOrigin origin)
    {
        var warnings = new List<string>();
        var device = FenceDevice.Parse(id, agent, parameters, warnings);
        lock (_gate)
        {
            var isNews = origin.HasFlag(FenceDeviceOrigin.Configuration) ? NoteConfigured(device) : !_changedSinceOrder.Contains(id);
            var index = _devices.FindIndex(d => d.Device.Id == id);
            if (index < 0)
            {
                _devices.Add(new RegisteredDevice(device) { Origin = origin });
            }
            else if (!isNews || IsSame(_devices[index].Device, device, origin))
            {
                _devices[index].Origin |= origin;
                return warnings;
            }
            else
            {
                _devices[index] = new RegisteredDevice(device) { Origin = _devices[index].Origin | origin };
            }
        }

        foreach (var warning in warnings) _runtime.Log(AgentLogLevel.Warning, id, warning);

        _ = WarmUpAsync(device);
        return warnings;
    }

    /// <summary>
    /// Removes an origin from a device. A device without origins is removed. A stopped one gets its configured parameters back.
    /// </summary>
    /// <param name="id">Device id.</param>
    /// <param name="origin">The origin to remove.</param>
    /// <returns>Whether the device was held by that origin.</returns>
    public bool Unregister(string id, FenceDeviceOrigin origin)
    {
        FenceDevice? configured;
        lock (_gate)
        {
            var found = _devices.Find(d => d.Device.Id == id);
            if (found is null || (found.Origin & origin) == FenceDeviceOrigin.None) return false;
            found.Origin &= ~origin;
            if (origin.HasFlag(FenceDeviceOrigin.Api)) found.IsVerified = false;
            if (origin.HasFlag(FenceDeviceOrigin.Configuration)) _configured.Remove(id);
            if (found.Origin == FenceDeviceOrigin.None)
            {
                _devices.Remove(found);
                _changedSinceOrder.Remove(id);
            }

            configured = _configured.GetValueOrDefault(id);
            if (configured is null || IsSame(found.Device, configured, FenceDeviceOrigin.Configuration)) return true;
            _devices[_devices.IndexOf(found)] = new RegisteredDevice(configured) { Origin = found.Origin };
        }

        _ = WarmUpAsync(configured);
        return true;
    }

    /// <summary>
    /// Which devices can do <paramref name="action"/> on <paramref name="target"/> from this node. Runs <c>list</c> and
    /// <c>status</c> if needed.
    /// </summary>
    /// <param name="target">Node to act on.</param>
    /// <param name="action"><c>off</c>, <c>reboot</c> or <c>on</c>.</param>
    /// <param name="timeoutMs">The request's timeout.</param>
    /// <param name="allowSelf">This node may act on itself.</param>
    /// <param name="cancellationToken">Gives up.</param>
    /// <returns>Offers in registration order.</returns>
    public async Task<IReadOnlyList<FenceOffer>> FindAsync(
        string target, string action, int timeoutMs, bool allowSelf, CancellationToken cancellationToken)
    {
        List<RegisteredDevice> devices;
        lock (_gate) devices = [.. _devices];
        var offers = await Task.WhenAll(devices.Select(d => OfferAsync(d, target, action, timeoutMs, allowSelf, cancellationToken)));
        return [.. offers.OfType<FenceOffer>()];
    }

    /// <summary>
    /// Waits for the device's delay, runs its agent and retries within the timeout. A reboot is done as <c>off</c> if
    /// the agent has no reboot.
    /// </summary>
    /// <param name="request">What to do.</param>
    /// <param name="cancellationToken">Kills the agent; the result says so.</param>
    public async Task<FenceResult> RunAsync(DeviceCall request, CancellationToken cancellationToken)
    {
        RegisteredDevice? entry;
        lock (_gate) entry = _devices.Find(d => d.Device.Id == request.DeviceId);
        if (entry is null)
        {
            return new FenceResult
            {
                Status = ExecutionStatus.NoFenceDevice,
                ExitStatus = 1,
                Reason = $"No such device: {request.DeviceId} is not registered on this node",
            };
        }

        var device = entry.Device;
        var metadata = await MetadataAsync(device, cancellationToken);
        var command = CommandFor(device, request.Action, metadata);
        if (request.Action is "off" or "reboot") await DelayAsync(device, request, cancellationToken);
        var timeout = device.TimeoutFor(request.Action, TimeSpan.FromMilliseconds(request.TimeoutMs));
        await entry.EnterAsync(cancellationToken);
        try
        {
            if (request.IsStillWanted is { } isStillWanted && !await isStillWanted())
            {
                var reason = $"The {request.Action} of {request.Target} is no longer needed";
                _runtime.Log(AgentLogLevel.Information, device.Id, reason);
                return new FenceResult { Status = ExecutionStatus.Cancelled, ExitStatus = 1, Reason = reason, IsCalledOff = true };
            }

            var result = await RunAttemptsAsync(device, request, command, metadata, timeout, cancellationToken);
            if (request.Action is "monitor" or "list" or "status" && result.Status == ExecutionStatus.Done) entry.IsVerified = true;
            return result;
        }
        finally
        {
            entry.Leave();
        }
    }

    /// <summary>Notes that a device's start was ordered. It may wait in the queue while the configuration changes.</summary>
    internal void ExpectStart(string id)
    {
        lock (_gate) _changedSinceOrder.Remove(id);
    }

    /// <summary>Remembers a device's configuration, and returns whether it is new. The caller holds the table's lock.</summary>
    private bool NoteConfigured(FenceDevice device)
    {
        if (_configured.TryGetValue(device.Id, out var known) && IsSame(known, device, FenceDeviceOrigin.Configuration)) return false;
        _configured[device.Id] = device;
        if (known is not null) _changedSinceOrder.Add(device.Id);
        return true;
    }

    /// <summary>
    /// Fetches a new device's meta-data and target list in advance, so that neither delays a fencing.
    /// </summary>
    private async Task WarmUpAsync(FenceDevice device)
    {
        var metadata = await MetadataAsync(device, CancellationToken.None);
        if (OnlyChecks || device.CheckWith(metadata) != FenceTargetCheck.DynamicList) return;
        await Task.Delay(WarmUpDelay, _runtime.Time);
        while (EntryOf(device) is { } entry)
        {
            await ListTargetsAsync(entry, (int)ListLifetime.TotalMilliseconds, triesOnce: true);
            await Task.Delay(ListRenewal, _runtime.Time);
        }
    }

    private RegisteredDevice? EntryOf(FenceDevice device)
    {
        lock (_gate) return _devices.Find(entry => ReferenceEquals(entry.Device, device));
    }

    /// <summary>Whether agent and parameters are equal. Only the configuration says what a device provides.</summary>
    private static bool IsSame(FenceDevice known, FenceDevice other, FenceDeviceOrigin origin)
    {
        var isFromConfiguration = origin.HasFlag(FenceDeviceOrigin.Configuration);
        return known.Agent == other.Agent && Compared(known).SequenceEqual(Compared(other));

        IEnumerable<KeyValuePair<string, string>> Compared(FenceDevice device) =>
            device.Parameters.Where(p => isFromConfiguration || p.Key != "provides").OrderBy(p => p.Key, StringComparer.Ordinal);
    }

    private string CommandFor(FenceDevice device, string action, AgentMetadata? metadata)
    {
        if (action != "reboot" || device.HasSubstitute(action) || metadata is null || metadata.Supports("reboot"))
        {
            return device.CommandFor(action);
        }

        _runtime.Log(AgentLogLevel.Information, device.Id, $"{device.Agent} has no reboot; off is used");
        return device.CommandFor("off");
    }

    private async Task<AgentMetadata?> MetadataAsync(FenceDevice device, CancellationToken cancellationToken)
    {
        if (await _runtime.Catalog.IsGluePluginAsync(device.Agent, cancellationToken)) return GluePlugin.Abilities;
        var agent = new AgentId(AgentStandard.Stonith, string.Empty, device.Agent);
        return await _runtime.Catalog.GetMetadataAsync(agent, refresh: false, cancellationToken);
    }

    private async Task DelayAsync(FenceDevice device, DeviceCall request, CancellationToken cancellationToken)
    {
        if (request.DelayMs < 0) return;
        var (floor, ceiling) = device.DelayFor(request.Target);
        var random = (int)(ceiling - floor).TotalSeconds;
        var delay = TimeSpan.FromMilliseconds(request.DelayMs) + floor
                    + TimeSpan.FromSeconds(random > 0 ? RandomNumberGenerator.GetInt32(random + 1) : 0);
        if (delay > TimeSpan.Zero) await Task.Delay(delay, _runtime.Time, cancellationToken);
    }

    private async Task<FenceResult> RunAttemptsAsync(
        FenceDevice device,
        DeviceCall request,
        string command,
        AgentMetadata? metadata,
        TimeSpan timeout,
        CancellationToken cancellationToken)
    {
        var begin = _runtime.Elapsed();
        if (await _secrets.ResolveAsync(device.Id, device.Parameters, timeout, cancellationToken) is not { } parameters)
        {
            return new FenceResult { Status = ExecutionStatus.NoSecrets, ExitStatus = 1, Reason = "Unable to load CIB secrets" };
        }

        var veil = SecretVeil.Of(device.Parameters, parameters);
        if (!ReferenceEquals(parameters, device.Parameters)) device = FenceDevice.Parse(device.Id, device.Agent, parameters, []);
        var lines = device.LinesFor(command, request.Target, metadata);
        var attemptsMax = OnlyChecks || request.TriesOnce ? 1 : device.AttemptsFor(request.Action);
        for (var attempts = 1; ; attempts++)
        {
            var remaining = timeout - (_runtime.Elapsed() - begin);
            var raw = await _agents.RunAsync(
                device.Agent, request.Action, lines, remaining, timeout, cancellationToken);
            var result = veil.Hide(raw);

            // A mask in the list would keep the device from fencing a node whose name contains the password.
            if (request.Action == "list" && raw.IsSuccess) result = result with { Output = raw.Output };
            var elapsed = _runtime.Elapsed() - begin;
            var isRetryable = result.Status is ExecutionStatus.Error && !cancellationToken.IsCancellationRequested;
            if (!isRetryable || !FenceRetry.IsDue(attempts, attemptsMax, result.Status, elapsed, timeout))
            {
                return result with { Attempts = attempts, ExecTimeMs = (int)elapsed.TotalMilliseconds };
            }

            _runtime.Log(AgentLogLevel.Warning, device.Id, $"{command} of {request.Target} failed ({result.Reason}); trying again");
            await Task.Delay(FenceRetry.Pause, _runtime.Time, cancellationToken);
        }
    }

    private async Task<FenceOffer?> OfferAsync(
        RegisteredDevice entry, string target, string action, int timeoutMs, bool allowSelf, CancellationToken cancellationToken)
    {
        var device = entry.Device;
        if (device.Agent == FenceAgentRunner.Watchdog) return null;
        var metadata = await MetadataAsync(device, cancellationToken);
        var isSelf = string.Equals(target, _runtime.Options.NodeName, StringComparison.OrdinalIgnoreCase);
        var actions = new List<string>();
        foreach (var candidate in (ReadOnlySpan<string>)["off", "reboot", "on"])
        {
            var isOnTarget = metadata?.Actions.Any(a => a.Name == candidate && a.IsOnTarget) == true;

            // The "on" step of a reboot cannot be run by a node that has just switched itself off. It is also omitted
            // if the device maps reboot to off.
            var isSecondHalf = candidate == "on" && action == "reboot";
            var isAllowed = isOnTarget ? isSelf : !isSelf || (allowSelf && !isSecondHalf);
            var isSupported = candidate switch
            {
                "on" => metadata?.Supports("on") == true && !(isSecondHalf && device.CommandFor("reboot") == "off"),
                "reboot" => true,
                _ => metadata is null || metadata.Supports("off"),
            };
            if (isAllowed && isSupported) actions.Add(candidate);
        }

        // A reboot may have to be done as off and on, so a device that can do either is of use.
        var isUseful = actions.Contains(action, StringComparer.Ordinal) || (action == "reboot" && actions.Count > 0);
        if (!isUseful || !await IsTargetAsync(entry, metadata, target, timeoutMs, cancellationToken)) return null;
        var (_, delayMax) = device.DelayFor(target);
        return new FenceOffer
        {
            DeviceId = device.Id,
            IsVerified = entry.IsVerified,
            IsRequiredForOn = device.ProvidesUnfencing || metadata?.Actions.Any(a => a is { Name: "on", IsAutomatic: true }) == true,
            TimeoutMs = (int)device.TimeoutFor(action, TimeSpan.FromMilliseconds(timeoutMs)).TotalMilliseconds,
            DelayMaxMs = (int)delayMax.TotalMilliseconds,
            Actions = actions,
        };
    }

    private async Task<bool> IsTargetAsync(
        RegisteredDevice entry, AgentMetadata? metadata, string target, int timeoutMs, CancellationToken cancellationToken)
    {
        var device = entry.Device;
        var check = device.ConfiguredCheck is null && entry.HasListFailed ? FenceTargetCheck.Status : device.CheckWith(metadata);
        switch (check)
        {
            case FenceTargetCheck.None:
                return true;
            case FenceTargetCheck.StaticList:
                return device.IsStaticTarget(target);
            case FenceTargetCheck.Status:
                return await HasStatusAsync(device, target, timeoutMs, cancellationToken);
        }

        // A device does one thing at a time, so even a list in the background would delay the fencing.
        if (entry.Targets is { } known && IsIn(known, device, target) && _runtime.Elapsed() - entry.TargetsAt < ListTrust) return true;

        var targets = await ListTargetsAsync(entry, timeoutMs).WaitAsync(cancellationToken);
        if (targets is not null) return IsIn(targets, device, target);

        // A plug-in's status succeeds for any node, and external/ipmi would then reset the wrong host.
        if (device.ConfiguredCheck is not null || metadata?.Supports("status") == false) return false;
        entry.HasListFailed = true;
        return await HasStatusAsync(device, target, timeoutMs, cancellationToken);
    }

    private async Task<bool> HasStatusAsync(FenceDevice device, string target, int timeoutMs, CancellationToken cancellationToken)
    {
        var result = await RunAsync(
            new DeviceCall { DeviceId = device.Id, Action = "status", Target = target, TimeoutMs = timeoutMs }, cancellationToken);
        if (result.Status == ExecutionStatus.Done) return true;
        if (result.ExitStatus != 1)
        {
            _runtime.Log(
                AgentLogLevel.Warning, device.Id, $"status of {target} answered {result.ExitStatus} ({result.Reason}); not a target");
        }

        return false;
    }

    private static bool IsIn(IReadOnlyList<string> targets, FenceDevice device, string target) =>
        targets.Contains(device.AliasOf(target), StringComparer.OrdinalIgnoreCase)
        || targets.Contains(target, StringComparer.OrdinalIgnoreCase);

    /// <summary>
    /// Returns the agent's target list, which is cached for a minute. If the agent fails, the result is the previous
    /// list, or null if there is none. Concurrent callers share one run of the agent.
    /// </summary>
    private Task<IReadOnlyList<string>?> ListTargetsAsync(RegisteredDevice entry, int timeoutMs, bool triesOnce = false)
    {
        lock (_gate)
        {
            if (entry.Targets is not null && _runtime.Elapsed() - entry.TargetsAt < ListLifetime)
            {
                return Task.FromResult<IReadOnlyList<string>?>(entry.Targets);
            }

            if (entry.Listing is { IsCompleted: false } running)
            {
                return entry.ListingTriesOnce && !triesOnce ? RepeatIfFailedAsync(running) : running;
            }

            entry.ListingTriesOnce = triesOnce;
            entry.Listing = FetchTargetsAsync(entry, timeoutMs, triesOnce);
            return entry.Listing;
        }

        async Task<IReadOnlyList<string>?> RepeatIfFailedAsync(Task<IReadOnlyList<string>?> first)
        {
            return await first ?? await ListTargetsAsync(entry, timeoutMs);
        }
    }

    private async Task<IReadOnlyList<string>?> FetchTargetsAsync(RegisteredDevice entry, int timeoutMs, bool triesOnce)
    {
        // The caller holds the table's lock. Yield, so that the rest runs outside it.
        await Task.Yield();
        var call = new DeviceCall { DeviceId = entry.Device.Id, Action = "list", TimeoutMs = timeoutMs };
        var result = await RunAsync(call with { TriesOnce = triesOnce }, CancellationToken.None);
        if (!result.IsSuccess) return entry.Targets;
        entry.SetTargets(FenceDevice.ParseTargets(result.Output), _runtime.Elapsed());
        return entry.Targets;
    }
}
