using System.Globalization;
using Mainstay.Scheduler;

namespace Mainstay.Manager.Core;

/// <content>Fencing as facts that all members share (spec/fencing.md sections 5, 8, 10 and 11).</content>
internal sealed partial class ReplicatedState
{
    private const string UnfencedAttribute = "#node-unfenced";

    public bool HasFencingUnderWay => Data.Fencing.Count > 0 || Data.OrphanedDeviceRuns is not null;

    private void ApplyFenceStart(FenceStartCommand command, List<Effect> effects)
    {
        if (RefusesLimited(command, command.Request, effects)) return;
        if (command.ToleranceMs > 0 && RecentSuccess(command) is { } recent)
        {
            if (command.Request is not null) Answer(command.Request, new FencingEnded(recent), effects);
            return;
        }

        if (FindRunning(command) is { } running)
        {
            if (command.Request is not null) running.Waiting.Add(command.Request);
            running.IsWanted |= command.Request is null;
            running.DigestsAll ??= command.DigestsAll;
            running.DigestsSecure ??= command.DigestsSecure;
            return;
        }

        var target = command.IsRemote == true ? RemoteFor(command.Target) : FindNode(command.Target);
        var operation = new FencingOperation
        {
            Id = command.Id,
            Target = target?.Name ?? command.Target,
            Incarnation = target?.Incarnation ?? "",
            Action = command.Action,
            Origin = command.Origin,
            Client = command.Client,
            IsWanted = command.Request is null,
            TimeoutMs = command.TimeoutMs,
            DelayMs = command.DelayMs,
            DigestsAll = command.DigestsAll,
            DigestsSecure = command.DigestsSecure,
            Requested = command.Seconds,
            Asked = [.. Data.MemberOrder.Order()],
        };
        if (command.Request is not null) operation.Waiting.Add(command.Request);
        Data.Fencing[operation.Id] = operation;
        effects.Add(new FenceQueried(operation));
        effects.Add(new Noted(TraceTopic.Fencing, FencingEventText.Requested(operation), operation.Target)
        {
            Level = operation.Action == "on" ? TraceLevel.Information : TraceLevel.Warning,
        });
    }

    /// <summary>
    /// Finds a running operation that meets the cluster's need. Reboot and off are equivalent here, so a node that is
    /// being switched off is not rebooted too. Operations against an earlier incarnation of the node do not count.
    /// </summary>
    public FencingOperation? FindFencing(string target, string action)
    {
        var key = FencingBackOff.Key(target, action);
        foreach (var running in Data.Fencing.Values)
        {
            if (FencingBackOff.Key(running.Target, running.Action) == key && IsCurrent(running.Target, running.Incarnation)) return running;
        }

        return null;
    }

    /// <summary>
    /// Whether a device may still take the node down. This includes operations against an earlier incarnation, because
    /// a host can rejoin before the device has finished.
    /// </summary>
    public bool IsBeingFenced(string target) =>
        HasOperationAgainst(target)
        || Data.OrphanedDeviceRuns?.Exists(run => run.Target.Equals(target, StringComparison.OrdinalIgnoreCase)) == true;

    /// <summary>Like <see cref="IsBeingFenced"/>, but without the orphaned device runs, whose results will not count.</summary>
    public bool HasOperationAgainst(string target) => Data.Fencing.Values.Any(operation =>
        operation.Action != "on" && operation.Target.Equals(target, StringComparison.OrdinalIgnoreCase));

    /// <summary>Whether the incarnation is that of the node's latest manager.</summary>
    public bool IsCurrent(string target, string incarnation) => (FindNode(target)?.Incarnation ?? "") == incarnation;

    private FencingOperation? FindRunning(FenceStartCommand command)
    {
        if (command.Request is null) return FindFencing(command.Target, command.Action);
        foreach (var running in Data.Fencing.Values)
        {
            var isSame = running.Action == command.Action && running.Target.Equals(command.Target, StringComparison.OrdinalIgnoreCase);
            if (isSame && IsCurrent(running.Target, running.Incarnation)) return running;
        }

        return null;
    }

    /// <summary>Whether the configuration asks for unfencing, and the node has not been unfenced since its manager joined.</summary>
    public bool AwaitsUnfencing(NodeRecord node) =>
        !node.Attributes.ContainsKey(UnfencedAttribute) && UnfencingSetting.IsPresent(_configuration);

    private FencingEntry? RecentSuccess(FenceStartCommand command)
    {
        for (var i = Data.FencingHistory.Count - 1; i >= 0; i--)
        {
            var entry = Data.FencingHistory[i];
            if (entry.State == "success"
                && entry.Target.Equals(command.Target, StringComparison.OrdinalIgnoreCase)
                && entry.Action == command.Action
                && command.Seconds - entry.Completed <= command.ToleranceMs / 1000)
            {
                return entry;
            }
        }

        return null;
    }

    private void ApplyFenceOffers(FenceOffersCommand command)
    {
        if (!Data.Fencing.TryGetValue(command.Id, out var operation) || !operation.Asked.Remove(command.NodeId)) return;
        operation.Offers[command.NodeId] = command.Offers;
    }

    private void ApplyFenceQueryOver(FenceQueryOverCommand command)
    {
        if (Data.Fencing.TryGetValue(command.Id, out var operation)) operation.IsQueryOver = true;
    }

    private void ApplyFenceRun(FenceRunCommand command, List<Effect> effects)
    {
        if (!Data.Fencing.TryGetValue(command.Id, out var operation) || operation.Running is not null) return;
        var attempt = command.Attempt with { Number = operation.Attempts.Count + 1, IsDone = false };
        if (!IsMember(attempt.NodeId))
        {
            attempt = attempt with { IsDone = true, IsUnanswered = true, Reason = $"{NodeName(attempt.NodeId)} is gone" };
        }

        operation.Attempts.Add(attempt);
        if (!attempt.IsDone) effects.Add(new FenceOrdered(operation, attempt));
    }

    private void ApplyFenceDone(uint sender, FenceDoneCommand command, List<Effect> effects)
    {
        if (!command.IsUnanswered && EndOrphanedDeviceRuns(run => run.Matches(sender, command.Id, command.Attempt))) return;
        if (!Data.Fencing.TryGetValue(command.Id, out var operation) || operation.Running is not { } running) return;
        if (running.Number != command.Attempt) return;

        // Both sides of a split may have gone on with one operation, so another device's attempt can have the same number.
        if (HasNoEarlierRelease && !command.IsUnanswered && sender != running.NodeId) return;
        if (command.IsCancelled == true && IsOvertakenByJoin(operation))
        {
            Withdraw(operation, effects);
            Trigger();
            return;
        }

        operation.Attempts[^1] = running with
        {
            IsDone = true,
            IsSuccess = command.IsSuccess,
            IsUnanswered = command.IsUnanswered,
            Reason = command.Reason,
        };
    }

    /// <summary>Drops the offers of a departed member, and marks its running attempts as unanswered.</summary>
    private void ForgetFencer(uint nodeId)
    {
        EndOrphanedDeviceRuns(run => run.NodeId == nodeId);
        foreach (var operation in Data.Fencing.Values)
        {
            operation.Asked.Remove(nodeId);
            operation.Offers.Remove(nodeId);
            if (operation.Running is { } running && running.NodeId == nodeId)
            {
                operation.Attempts[^1] = running with { IsDone = true, IsUnanswered = true, Reason = $"{NodeName(nodeId)} is gone" };
            }
        }
    }

    private void ApplyFenceEnd(FenceEndCommand command, List<Effect> effects)
    {
        if (!Data.Fencing.Remove(command.Id, out var operation)) return;
        var entry = new FencingEntry
        {
            Id = operation.Id,
            Target = operation.Target,
            Action = operation.Action,
            Origin = operation.Origin,
            Client = operation.Client,
            State = command.IsSuccess ? "success" : "failed",
            Delegate = command.Delegate,
            Device = command.Device,
            Reason = command.Reason,
            ReasonDetail = command.ReasonDetail,
            Requested = operation.Requested,
            Completed = command.Seconds,
        };
        var isFabric = operation.IsFabricDevice(command.Device);
        var finished = new FenceFinished(entry, operation.Incarnation) { IsFabric = isFabric };
        Remember(finished, FencingEventText.Ended(entry), effects);
        if (command.IsSuccess) Succeed(operation, command, effects);
        else Fail(operation, command, effects);
        foreach (var request in operation.Waiting) Answer(request, new FencingEnded(entry), effects);
    }

    private void Succeed(FencingOperation operation, FenceEndCommand command, List<Effect> effects)
    {
        Data.FencingTroubles.Remove(FencingBackOff.Key(operation.Target, operation.Action));
        if (command.Device is { } device) TryAgainWith(device);

        // A plan that requested the fencing continues, so only other requests need a new plan.
        if (!operation.Id.StartsWith(FencingOperation.PlannedPrefix, StringComparison.Ordinal)) Trigger();

        // The node may have rebooted and rejoined before the device reported success. Its new history then stays valid.
        if (!IsCurrent(operation.Target, operation.Incarnation)) return;
        if (operation.Action != "on") FollowFencingInMigrations(operation.Target, operation.Id, command.Device);
        if (operation.Action != "on") MarkFenced(operation.Target, command.Seconds, effects);
        else if (FindNode(operation.Target) is { IsMember: true } node) Admit(node, operation, command, effects);
        if (operation.HasLateArrival == true && FindNode(operation.Target) is { } target) FenceAgain(target, effects);
    }

    /// <summary>The scheduler starts nothing that needs unfencing on a node without these attributes (spec/fencing.md section 9).</summary>
    private void Admit(NodeRecord node, FencingOperation operation, FenceEndCommand command, List<Effect> effects)
    {
        var since = command.Seconds.ToString(CultureInfo.InvariantCulture);
        SetAttribute(node, UnfencedAttribute, since, isPrivate: false, effects);
        if (operation.DigestsAll is { } all) SetAttribute(node, "#digests-all", all, isPrivate: false, effects: null);
        if (operation.DigestsSecure is { } secure) SetAttribute(node, "#digests-secure", secure, isPrivate: false, effects: null);
    }

    private void Fail(FencingOperation operation, FenceEndCommand command, List<Effect> effects)
    {
        if (!operation.IsWanted)
        {
            Trigger();
            return;
        }

        var key = FencingBackOff.Key(operation.Target, operation.Action);
        var atOnce = TimelessOptions.Integer("fencing-max-attempts");
        Data.FencingTroubles.TryGetValue(key, out var last);
        var failure = FencingBackOff.Next(last, operation, command.Reason ?? "", command.IsNoDevice, Math.Max(1, atOnce), command.Time);
        if (Data.AllSpeakRelease5) failure = FencingBackOff.AllowForBoot(failure, FindNode(operation.Target));
        failure = failure with { ReasonDetail = command.ReasonDetail };
        Data.FencingTroubles[key] = failure;
        if (failure.PauseMs == 0)
        {
            Trigger();
            return;
        }

        // The coordinator plans again when the pause is over.
        var text = FencingEventText.Paused(failure);
        effects.Add(new Noted(TraceTopic.Fencing, text, operation.Target) { Level = TraceLevel.Error });
    }

    /// <summary>
    /// Ends the retry pauses of all failures that involved a device, because that device has now worked.
    /// </summary>
    private void TryAgainWith(string device)
    {
        List<string> waiting = [.. Data.FencingTroubles.Where(pair => pair.Value.Devices.Contains(device)).Select(pair => pair.Key)];
        foreach (var key in waiting) Data.FencingTroubles.Remove(key);
        if (waiting.Count > 0) Trigger();
    }

    /// <summary>Ends all retry pauses after a change that may let fencing succeed.</summary>
    private void TryFencingAgain()
    {
        if (Data.FencingTroubles.Count == 0) return;
        Data.FencingTroubles.Clear();
        Trigger();
    }

    /// <summary>
    /// Withdraws the cluster's own fencing requests for a node that has rejoined. A wait for its self-reset is
    /// withdrawn too. A device that is ordered to run can only be called off by its node, at the end of its delay.
    /// </summary>
    private void WithdrawFencing(NodeRecord node, List<Effect> effects)
    {
        foreach (var operation in Data.Fencing.Values.ToList())
        {
            if (operation.Target != node.Name || operation.Action == "on") continue;
            if (operation.Waiting.Count > 0) continue;
            if (operation.Running is not { Device: not SelfFencing.Device }) Withdraw(operation, effects);
            else if (Data.AllSpeakRelease5) operation.HasTargetJoined = true;
        }
    }

    private void Withdraw(FencingOperation operation, List<Effect> effects)
    {
        Data.Fencing.Remove(operation.Id);
        effects.Add(new Noted(TraceTopic.Fencing, FencingEventText.Withdrawn(operation), operation.Target));
    }

    /// <summary>
    /// Whether the target has joined while the first device was waiting. A later device must run on, because an earlier
    /// one may have switched off one of two supplies.
    /// </summary>
    public bool IsOvertakenByJoin(FencingOperation operation) =>
        Data.AllSpeakRelease5
        && operation is { HasTargetJoined: true, Waiting.Count: 0, Attempts.Count: 1 }
        && FindNode(operation.Target) is { IsMember: true };

    /// <summary>
    /// Lets a device that is still at work also fence a later run of its target, if that run has joined and left the ring again.
    /// The run has got no action meanwhile, so whatever the host ran ends with that device's success.
    /// </summary>
    /// <param name="report">A report that the state does not show yet.</param>
    private void ExtendFencingToLostRuns(QuorumCommand report)
    {
        if (!Data.AllSpeakRelease5 || Data.Fencing.Count == 0) return;

        // One of two nodes has quorum by itself once it has seen the other, and must be fenced before it fences back.
        var isOnlyPartition = Data.Quorum.IsQuorate && report.IsQuorate && report.Votes * 2 > report.ExpectedVotes;
        if (!isOnlyPartition || TimelessOptions.Choice("no-quorum-policy") == "ignore") return;
        foreach (var operation in Data.Fencing.Values)
        {
            if (operation.Action == "on" || operation.Attempts is not [.., { Device: not SelfFencing.Device } attempt]) continue;
            if (attempt is { IsDone: true, IsSuccess: false }) continue;
            if (FindNode(operation.Target) is not { Remote: null, IsMember: false, History.Count: 0 } node) continue;
            var hasJustLeft = Data.Quorum.RingMembers.Contains(node.Id) && !report.RingMembers.Contains(node.Id);
            if (hasJustLeft) operation.Incarnation = node.Incarnation;
        }
    }

    private void ApplyFenceConfirm(FenceConfirmCommand command, List<Effect> effects)
    {
        if (RefusesLimited(command, command.Request, effects)) return;
        var target = command.IsRemote == true ? RemoteFor(command.Target) : FindNode(command.Target);
        if (target is { IsMember: true })
        {
            Answer(command.Request, NodeRefusals.StillAlive(target.Name), effects);
            return;
        }

        var name = target?.Name ?? command.Target;
        var entry = new FencingEntry
        {
            Id = command.Id,
            Target = name,
            Action = "off",
            Origin = command.Origin,
            Client = command.Client,
            State = "success",
            Delegate = FencingEventText.HumanDelegate,
            Requested = command.Seconds,
            Completed = command.Seconds,
        };
        foreach (var running in Data.Fencing.Values.Where(operation => operation.Target == name && operation.Action != "on").ToList())
        {
            Data.Fencing.Remove(running.Id);
            foreach (var request in running.Waiting) Answer(request, new FencingEnded(entry), effects);
        }

        Data.FencingTroubles.Remove(FencingBackOff.Key(name, "off"));
        Trigger();
        FollowFencingInMigrations(name, id: null, device: null);
        MarkFenced(name, command.Seconds, effects);
        var finished = new FenceFinished(entry, target?.Incarnation ?? "") { IsConfirmation = true };
        Remember(finished, FencingEventText.Confirmed(entry), effects);
        Answer(command.Request, new FencingEnded(entry), effects);
    }

    private void ApplyForgetFencing(ForgetFencingCommand command, List<Effect> effects)
    {
        if (RefusesLimited(command, command.Request, effects)) return;
        Data.FencingHistory.RemoveAll(IsForgotten);
        Data.MergedFencingHistory?.RemoveAll(IsForgotten);

        // This may end a quarantine.
        if (HasNoEarlierRelease && NodeQuarantine.LengthSeconds(this) > 0) Trigger();
        effects.Add(new Noted(TraceTopic.Fencing, FencingEventText.HistoryCleaned(command.Target), command.Target));
        Answer(command.Request, new Accepted(), effects);

        bool IsForgotten(FencingEntry entry) =>
            command.Target is null || entry.Target.Equals(command.Target, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>
    /// Marks a node as fenced. Its resources count as stopped, and its actions in flight are dropped.
    /// </summary>
    private void MarkFenced(string target, long seconds, List<Effect> effects)
    {
        if (FindRemote(target) is { } remote)
        {
            MarkRemoteFenced(remote, seconds, effects);
            return;
        }

        StatusChanged();
        if (FindNode(target) is not { } node)
        {
            // This is start-up fencing of a node that was never seen. Create a record that shows it as down.
            var known = Directory.Values.FirstOrDefault(candidate => candidate.Name.Equals(target, StringComparison.OrdinalIgnoreCase));
            if (known is null) return;
            node = NodeFor(known.NodeId);
        }

        // The ring may take a moment to notice that the node is gone.
        node.IsFenced = node.IsMember;
        node.IsRival = null;
        node.IsExpectedDown = true;
        node.IsManagerLost = false;
        ForgetAttributes(node);
        node.History.Clear();
        EndCopiesOn(node);
        DoubtMigrationsFrom(node);
        node.OpenMigrations = null;
        DropInFlight(node.Id, effects);
        LoseOwner(node.Id, effects);
        AwaitMigratedGuests(node.Id);
    }

    private void Remember(FenceFinished finished, Message text, List<Effect> effects)
    {
        var entry = finished.Entry;
        Data.FencingHistory.Add(entry);
        if (Data.FencingHistory.Count > CoreLimits.FencingHistoryMax)
        {
            Data.FencingHistory.RemoveRange(0, Data.FencingHistory.Count - CoreLimits.FencingHistoryTrimmed);
        }

        effects.Add(finished);
        effects.Add(new Noted(TraceTopic.Fencing, text, entry.Target)
        {
            Level = entry.State == "success" ? TraceLevel.Information : TraceLevel.Error,
        });
    }
}
