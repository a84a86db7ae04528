using Mainstay.Scheduler;

namespace Mainstay.Manager.Core;

/// <summary>What a fencing operation does next.</summary>
internal abstract record FencingStep;

/// <summary>The operation waits for replies or for a running device.</summary>
internal sealed record FencingWait : FencingStep
{
    public static FencingWait Instance { get; } = new();
}

/// <summary>A device is run.</summary>
internal sealed record FencingRun(FenceAttempt Attempt) : FencingStep;

/// <summary>The operation is over.</summary>
internal sealed record FencingFinish(
    bool IsSuccess, string? Delegate, string? Device, Message? Reason, bool IsNoDevice) : FencingStep;

/// <summary>
/// Decides which node runs which device next (spec/fencing.md sections 3.3, 4 and 5). It uses only replicated state, so
/// that a new coordinator can continue its predecessor's work.
/// </summary>
internal static class FencingDirector
{
    /// <summary>The most waits for a self-reset. A wait ends early only if the waiting node is lost.</summary>
    private const int ResetAttemptsMax = 5;

    /// <param name="state">The state.</param>
    /// <param name="operation">The operation.</param>
    /// <param name="resetWaitMs">The time that the target needs to self-fence; null if it has not promised to.</param>
    public static FencingStep Next(ReplicatedState state, FencingOperation operation, long? resetWaitMs)
    {
        if (operation.Running is not null) return FencingWait.Instance;
        if (NextForRival(state, operation, resetWaitMs) is { } ofRival) return ofRival;

        // The set of required unfencing devices is known only after all members have replied.
        if (operation.Action == "on" && !IsQueryComplete(operation)) return FencingWait.Instance;
        var levels = FencingTopology.LevelsFor(state.Configuration, operation.Target);
        var step = levels.Count == 0
            ? NextWithoutTopology(state, operation, resetWaitMs)
            : NextInTopology(state, operation, levels, resetWaitMs);
        if (levels.Count > 0 && step is FencingFinish { IsSuccess: false })
        {
            step = RetryLevels(state, operation, levels) ?? step;
        }

        if (step is FencingRun && HasTargetRejoined(state, operation))
        {
            var failed = operation.Attempts[^1];
            var reason = Message.Of(
                "fence-reason-overtaken",
                $"{Reason(operation, failed):reason}; not tried again, because the node has restarted and joined");
            return new FencingFinish(
                IsSuccess: false, state.NodeName(failed.NodeId), failed.Device, reason, IsNoDevice: false);
        }

        if (step is FencingRun && IsLeftToOtherSide(state, operation))
        {
            var reason = Message.Of("fence-reason-quorum-lost", "The node that ran the device is lost, and so is the quorum");
            return new FencingFinish(IsSuccess: false, Delegate: null, Device: null, reason, IsNoDevice: false);
        }

        return step is FencingFinish ordinary && operation.Action == "on" ? NextUnfencing(state, operation, ordinary) : step;
    }

    /// <summary>Whether the target has offered a device, and the other members have none that they have not tried.</summary>
    public static bool IsLeftToTarget(ReplicatedState state, FencingOperation operation)
    {
        var levels = FencingTopology.LevelsFor(state.Configuration, operation.Target);
        var untried = InPreference(state, operation, operation.Action)
            .Where(user => levels.Count == 0 || levels.Any(level => level.Devices.Contains(user.Offer.Device, StringComparer.Ordinal)))
            .Where(user => !operation.Attempts.Exists(attempt => attempt.NodeId == user.Node && attempt.Device == user.Offer.Device))
            .ToList();
        return untried.Count > 0 && untried.TrueForAll(user => user.Node == TargetId(state, operation));
    }

    /// <summary>Whether the cluster wanted this unfencing before a fencing of the same node, which it would now undo.</summary>
    public static bool WouldUndoFencing(ReplicatedState state, FencingOperation operation)
    {
        if (operation is not { Action: "on", Waiting.Count: 0 }) return false;
        var node = state.FindNode(operation.Target);
        if (state.IsBeingFenced(operation.Target) || node is { IsFenced: true }) return true;

        // The cluster unfences only members. If this one still is, every fencing in the history came before the request.
        if (node is { IsMember: true } && node.Incarnation == operation.Incarnation) return false;
        return state.Data.FencingHistory.Exists(entry =>
            entry is { State: "success", Action: not "on" } && entry.Target == operation.Target);
    }

    /// <summary>
    /// Whether the target has restarted and joined since an attempt that reported no success. That attempt may have
    /// reset it, and another would reset it again. A user's request to switch the node off is exempt, because it is
    /// still unfulfilled.
    /// </summary>
    private static bool HasTargetRejoined(ReplicatedState state, FencingOperation operation) =>
        operation is { Action: "reboot" } or { Action: not "on", Waiting.Count: 0 }
        && operation.Attempts.Count > 0
        && !operation.Attempts.Exists(attempt => attempt.IsSuccess)
        && !state.IsCurrent(operation.Target, operation.Incarnation)
        && state.IsMember(TargetId(state, operation));

    /// <summary>
    /// Whether a split has left this side without quorum and without the node that ran the device. The other side goes on
    /// with the same operation, and a second device would reset the target again after its return. If this side may fence
    /// without quorum, its next plan asks anew.
    /// </summary>
    private static bool IsLeftToOtherSide(ReplicatedState state, FencingOperation operation) =>
        state.Data is { AllSpeakRelease5: true, Quorum.IsQuorate: false }
        && operation is { Action: not "on", Waiting.Count: 0, Attempts: [.., { IsUnanswered: true } last] }
        && !state.IsMember(last.NodeId)
        && !operation.Attempts.Exists(attempt => attempt.IsSuccess);

    /// <summary>A rival is most likely a host that an administrator has stopped, so its watchdog comes before the devices.</summary>
    private static FencingStep? NextForRival(ReplicatedState state, FencingOperation operation, long? resetWaitMs)
    {
        if (operation is not { Action: not "on", Waiting.Count: 0 } || state.FindNode(operation.Target)?.IsRival != true) return null;
        var wait = operation.Attempts.Find(attempt => attempt is { IsSuccess: true, Device: SelfFencing.Device });
        return wait is null ? AwaitReset(state, operation, level: 0, operation.Action, resetWaitMs) : Success(state, operation, wait);
    }

    private static bool IsQueryComplete(FencingOperation operation) => operation.Asked.Count == 0 || operation.IsQueryOver;

    private static FencingStep NextWithoutTopology(ReplicatedState state, FencingOperation operation, long? resetWaitMs)
    {
        if (operation.Attempts.Find(attempt => attempt.IsSuccess && !Unfences(operation, attempt.Device)) is { } success)
        {
            return Success(state, operation, success);
        }

        var isComplete = IsQueryComplete(operation);
        foreach (var (node, offer) in InPreference(state, operation, operation.Action))
        {
            if (Unfences(operation, offer.Device)) continue;
            if (operation.Attempts.Exists(attempt => attempt.NodeId == node && attempt.Device == offer.Device)) continue;
            var isPreferred = offer.IsVerified && node != TargetId(state, operation);
            if (!isPreferred && !isComplete) return FencingWait.Instance;
            return Run(operation, level: 0, node, offer, operation.Action);
        }

        if (!isComplete) return FencingWait.Instance;
        if (AwaitReset(state, operation, level: 0, operation.Action, resetWaitMs) is { } waiting) return waiting;
        if (operation.Attempts is [.., { } failed])
        {
            return new FencingFinish(
                IsSuccess: false, state.NodeName(failed.NodeId), failed.Device, Reason(operation, failed), IsNoDevice: false);
        }

        var reason = Message.Of("fence-reason-no-device", "No device can fence the target");
        return new FencingFinish(IsSuccess: false, Delegate: null, Device: null, reason, IsNoDevice: true);
    }

    /// <summary>
    /// Runs the storage unfencing devices after the power devices. Each must succeed. If there are any, the result of a
    /// power switch is ignored, because the node is running anyway.
    /// </summary>
    private static FencingStep NextUnfencing(ReplicatedState state, FencingOperation operation, FencingFinish ordinary)
    {
        FenceAttempt? last = null;
        var offers = InPreference(state, operation, "on").Where(item => item.Offer.IsRequiredForOn).ToList();
        foreach (var device in offers.Select(item => item.Offer.Device).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal))
        {
            var attempts = operation.Attempts.FindAll(attempt => attempt.Device == device);
            last = attempts.Find(attempt => attempt.IsSuccess);
            if (last is not null) continue;
            var peer = offers.Find(item => item.Offer.Device == device && !attempts.Exists(attempt => attempt.NodeId == item.Node));
            if (peer.Offer is not null) return Run(operation, level: 0, peer.Node, peer.Offer, "on");
            var failed = attempts[^1];
            return new FencingFinish(
                IsSuccess: false, state.NodeName(failed.NodeId), failed.Device, Reason(operation, failed), IsNoDevice: false);
        }

        return last is null ? ordinary : Success(state, operation, last);
    }

    /// <summary>Whether the device unfences automatically. An <c>on</c> needs all such devices.</summary>
    private static bool Unfences(FencingOperation operation, string device) =>
        operation.Action == "on"
        && operation.Offers.Values.Any(offers => offers.Exists(offer => offer.Device == device && offer.IsRequiredForOn));

    private static FencingStep NextInTopology(
        ReplicatedState state, FencingOperation operation, IReadOnlyList<TopologyLevel> levels, long? resetWaitMs)
    {
        foreach (var level in levels)
        {
            if (NextInLevel(state, operation, level, resetWaitMs) is { } step) return step;
        }

        var reason = operation.Attempts is [.., { } failed]
            ? Message.Of(
                "fence-reason-levels-failed",
                $"All topology levels failed; the last: {Reason(operation, failed):reason}")
            : Message.Of("fence-reason-levels-unusable", "All topology levels failed");
        return new FencingFinish(IsSuccess: false, Delegate: null, Device: null, reason, IsNoDevice: operation.Attempts.Count == 0);
    }

    /// <summary>The level's next step; null if the level has failed.</summary>
    private static FencingStep? NextInLevel(ReplicatedState state, FencingOperation operation, TopologyLevel level, long? resetWaitMs)
    {
        // For redundant power supplies, a reboot switches all devices off and then on. A failed "on" does not fail the
        // reboot.
        var isSplit = IsSplit(operation, level);
        FenceAttempt? last = null;
        foreach (var action in (ReadOnlySpan<string>)(isSplit ? ["off", "on"] : [operation.Action]))
        {
            var isOptional = isSplit && action == "on";
            foreach (var device in level.Devices)
            {
                var attempts = operation.Attempts.FindAll(attempt =>
                    attempt.Level == level.Index && attempt.Device == device && attempt.Action == action);
                if (attempts.Find(attempt => attempt.IsSuccess) is { } success)
                {
                    if (!isOptional) last = success;
                    continue;
                }

                if (attempts.Exists(attempt => !attempt.IsUnanswered))
                {
                    if (isOptional) continue;
                    return null;
                }

                if (device == SelfFencing.Device)
                {
                    if (isOptional) continue;
                    return AwaitReset(state, operation, level.Index, action, resetWaitMs);
                }

                var peer = InPreference(state, operation, action)
                    .FirstOrDefault(candidate => candidate.Offer.Device == device
                        && !(isOptional && candidate.Offer.IsRequiredForOn)
                        && !attempts.Exists(attempt => attempt.NodeId == candidate.Node)
                        && Failures(operation, level, device, candidate.Node).All(failure => failure.IsUnanswered));

                // A target that runs the device cannot report the result, so it must wait for the offers of all others.
                if (peer.Node == TargetId(state, operation) && !IsQueryComplete(operation)) return FencingWait.Instance;
                if (peer.Offer is not null) return Run(operation, level.Index, peer.Node, peer.Offer, action);
                if (!IsQueryComplete(operation)) return FencingWait.Instance;
                if (!isOptional) return null;
            }
        }

        return last is null ? null : Success(state, operation, last);
    }

    private static bool IsSplit(FencingOperation operation, TopologyLevel level) =>
        operation.Action == "reboot" && level.Devices.Count > 1;

    private static IEnumerable<FenceAttempt> Failures(
        FencingOperation operation, TopologyLevel level, string device, uint node) =>
        operation.Attempts.Where(attempt =>
            !attempt.IsSuccess && attempt.Level == level.Index && attempt.Device == device && attempt.NodeId == node);

    /// <summary>
    /// Gives the failed levels to the other nodes, because the fault may lie with the node that ran the device. This
    /// happens only after all levels have failed, so that a dead device does not hold up the next level.
    /// </summary>
    /// <returns>Null if each level has a device that no other node could try.</returns>
    private static FencingStep? RetryLevels(
        ReplicatedState state, FencingOperation operation, IReadOnlyList<TopologyLevel> levels)
    {
        if (!IsQueryComplete(operation)) return FencingWait.Instance;
        return levels.Select(level => RetryLevel(state, operation, level)).FirstOrDefault(run => run is not null);
    }

    private static FencingRun? RetryLevel(ReplicatedState state, FencingOperation operation, TopologyLevel level)
    {
        var action = IsSplit(operation, level) ? "off" : operation.Action;
        var target = TargetId(state, operation);
        var users = InPreference(state, operation, action)
            .Where(user => user.Node != target && !Failures(operation, level, user.Offer.Device, user.Node).Any())
            .ToLookup(user => user.Offer.Device, StringComparer.Ordinal);
        if (!level.Devices.All(users.Contains)) return null;

        // Another level may have switched a supply on again, so a success counts only if it came after that level.
        var lastOfOtherLevels = operation.Attempts.FindLastIndex(attempt => attempt.Level != level.Index);
        var done = operation.Attempts.Skip(lastOfOtherLevels + 1)
            .Where(attempt => attempt.IsSuccess)
            .Select(attempt => attempt.Device);
        if (level.Devices.Except(done, StringComparer.Ordinal).FirstOrDefault() is not { } device) return null;
        var (node, offer) = users[device].First();
        return Run(operation, level.Index, node, offer, action);
    }

    /// <summary>
    /// Returns an attempt that waits until the target must have reset itself. This is the last resort; null if it is
    /// not available.
    /// </summary>
    private static FencingRun? AwaitReset(ReplicatedState state, FencingOperation operation, int level, string action, long? resetWaitMs)
    {
        var attempts = operation.Attempts.FindAll(attempt => attempt.Device == SelfFencing.Device && attempt.Level == level);
        if (action == "on" || attempts.Count >= ResetAttemptsMax) return null;
        if (resetWaitMs is not { } wait) return null;
        return new FencingRun(new FenceAttempt
        {
            Level = level,
            NodeId = state.Data.MemberOrder.Find(id => id != TargetId(state, operation)) is > 0 and var other ? other : state.Coordinator,
            Device = SelfFencing.Device,
            Action = action,
            TimeoutMs = (int)Math.Min(wait, int.MaxValue),
        });
    }

    /// <summary>Verified peers, then other peers, last the target itself (spec/fencing.md section 3.3).</summary>
    private static IEnumerable<(uint Node, DeviceOffer Offer)> InPreference(
        ReplicatedState state, FencingOperation operation, string action)
    {
        var target = TargetId(state, operation);
        return operation.Offers
            .Where(pair => state.IsMember(pair.Key))
            .SelectMany(pair => pair.Value.Select((offer, index) => (Node: pair.Key, Offer: offer, Index: index)))
            .Where(item => CanDo(item.Offer, action))
            .OrderBy(item => item.Node == target ? 2 : item.Offer.IsVerified ? 0 : 1)
            .ThenBy(item => item.Node)
            .ThenBy(item => item.Index)
            .Select(item => (item.Node, item.Offer));
    }

    private static bool CanDo(DeviceOffer offer, string action) =>
        offer.Actions.Contains(action, StringComparer.Ordinal)
        || (action == "reboot" && offer.Actions.Contains("off", StringComparer.Ordinal));

    private static uint TargetId(ReplicatedState state, FencingOperation operation) => state.FindNode(operation.Target)?.Id ?? 0;

    private static FencingRun Run(FencingOperation operation, int level, uint node, DeviceOffer offer, string action) =>
        new(new FenceAttempt
        {
            Level = level,
            NodeId = node,
            Device = offer.Device,
            Action = action,
            TimeoutMs = offer.TimeoutMs > 0 ? offer.TimeoutMs : operation.TimeoutMs,
            DelayMs = operation.Attempts.Count == 0 || operation.DelayMs < 0 ? operation.DelayMs : 0,
        });

    private static FencingFinish Success(ReplicatedState state, FencingOperation operation, FenceAttempt attempt) =>
        new(
            IsSuccess: true,
            attempt.Device == SelfFencing.Device ? operation.Target : state.NodeName(attempt.NodeId),
            attempt.Device, Reason: null, IsNoDevice: false);

    private static Message Reason(FencingOperation operation, FenceAttempt failed)
    {
        // The state holds only the English text of why a member has not answered: it has left, or its time was over.
        if (failed is { IsUnanswered: true, Reason.Length: > 0 })
        {
            return Message.Of("fence-reason-unanswered", $"{failed.Reason:reason}");
        }

        if (failed.Reason.Length > 0) return Message.Verbatim(failed.Reason);
        return Message.Of(
            "fence-reason-device-failed", $"Couldn't fence {operation.Target:node} with {failed.Device:device}");
    }
}
