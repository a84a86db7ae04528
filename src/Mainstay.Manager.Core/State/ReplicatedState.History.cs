using System.Globalization;
using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <content>Actions in flight and the operation history (spec/manager.md sections 8 to 11).</content>
internal sealed partial class ReplicatedState
{
    private const string FailCountPrefix = "fail-count-";
    private const string LastFailurePrefix = "last-failure-";

    private readonly NamePool _names = new();

    /// <summary>
    /// The elements of the section <c>resources</c> by id, or null until a cleanup needs them. A plan cleans each deleted
    /// resource on each node by a command of its own, so a search for each would take quadratic time.
    /// </summary>
    private ILookup<string?, XElement>? _resourceElements;

    private void ApplyDispatch(DispatchCommand command, List<Effect> effects)
    {
        var changing = command.Actions.Exists(ChangesRole) ? FindChanging() : [];
        foreach (var action in command.Actions)
        {
            // A node that left between sending and delivery does not run the action. The plan after its departure
            // handles that, and the plan that ordered the action must not wait for its result.
            if (!IsMember(action.RouterId ?? action.NodeId))
            {
                effects.Add(new ActionDropped(action.TransitionKey));
                continue;
            }

            var started = action with { Since = command.Seconds };
            if (action.RouterId is not null) started = started with { NodeId = RemoteFor(action.RemoteName).Id };
            AssertOrder(started, changing, effects);
            Data.InFlight[action.TransitionKey] = started;
            NoteCopyOrder(started);
            FollowDispatchInMigrations(started, effects);
            if (action.OpensConnection) ExpectNewPromise(action, command.FollowsReferences == true);
            if (action.Task == "promote") PrimaryScores.ForgetResource(this, action.ResourceId);
            effects.Add(new ActionDispatched(started));
            StatusChanged();
        }
    }

    private void ApplyResult(ResultCommand command, List<Effect> effects)
    {
        if (!Data.Nodes.TryGetValue(command.NodeId, out var node)) return;
        var record = command.Record;
        Data.InFlight.Remove(record.TransitionKey, out var action);

        // Ignore a timeout for an action that has already ended, and results of non-members. A node reports its own
        // history when it joins again.
        if (command.IsLost && action is null) return;
        var isCredible = node.Remote is null ? node.IsMember : action is not null || IsRemoteNews(node, command);
        if (!isCredible) return;
        var isForgotten = IsForgottenMonitor(node, command, isAwaited: action is not null);
        if (isForgotten) Trigger();
        if (command.IsCancelled || isForgotten)
        {
            if (Data.AllSpeakRelease5) SettleOvercomeFailure(node, command.ResourceId, record, effects);
            RemoveRecurring(node, command.ResourceId, record.Operation, record.IntervalMs);
            StatusChanged();
            if (action is not null) effects.Add(new ActionEnded(action, IsSuccess: true));
            return;
        }

        if (action is not null && IsMissedTakeover(node, command))
        {
            GiveUpTakeover(node, command, effects);
            effects.Add(new ActionEnded(action, IsSuccess: false));
            return;
        }

        var isFailed = IsFailed(record);
        if (action is null && IsSameResult(node, command)) return;
        if (Data.AllSpeakRelease5) UnconfirmedCopies.ForgetEndedMonitors(node, command);
        RecordWithMigrations(node, command, action, effects);
        Confirm(node, command);
        NoteCopyResult(node, command, action, effects);
        LookForUntraced(command.ResourceId);
        StatusChanged();

        // With on-fail=ignore, the failure of a planned action is not counted. A later run of a monitor always counts.
        if (isFailed) CountFailure(node, command, isCounted: action is null || !IsIgnored(command), effects);
        if (!isFailed && command.Class == "stonith" && (record.Operation == "start" || record.IntervalMs > 0))
        {
            TryAgainWith(command.ResourceId);
        }

        // A notification leaves no record, so a new plan would send it again at once to a remote node that has no connection.
        var isMissedNotice = node.Remote is not null && record.Operation == "notify";
        var isAsWanted = !isFailed || IsIgnored(command) || isMissedNotice;
        if (!isAsWanted || action is null) Trigger();
        var isUnexpectedProbe = isFailed && record is { Operation: "monitor", IntervalMs: 0 };
        if (action is not null)
        {
            effects.Add(new ActionEnded(action, isAsWanted) { IsUnexpectedProbe = isUnexpectedProbe });
        }

        // The reload of a promoted instance is recorded as a promotion. The event names what the agent has done.
        if (action is not null && ReloadResults.IsReload(action.Task))
        {
            record = record with { Operation = action.Task };
            command = command with { Record = record };
        }

        var isFound = record is { Operation: "monitor", IntervalMs: 0, Status: 0, ExitCode: 0 or 8 or 190 or 191 };
        var level = isFailed && !isFound ? TraceLevel.Warning : TraceLevel.Information;
        var text = OperationResultText.Of(command, node.Name);
        var hasFoundNothing = !isFailed && record is { Operation: "monitor", IntervalMs: 0, ExitCode: 7 };
        if (hasFoundNothing && action is { IsConnection: true }) DropOrphanedShutdown(FindRemote(command.ResourceId), node.Id);
        effects.Add(new Noted(TraceTopic.Resource, text, node.Name, command.ResourceId) { Level = level, IsRoutine = hasFoundNothing });
    }

    public static bool IsFailed(OperationRecord record)
    {
        if (record.Status is not 0) return true;
        return TransitionKey.ExpectedResultOf(record.TransitionKey) is { } expected
            && EffectiveCode(record.ExitCode) != EffectiveCode(expected);
    }

    /// <summary>
    /// Whether a monitor reports a running resource that has no history. A cleanup has then overtaken the result and
    /// cancelled the monitor. If recorded, the result would count as a probe and as an active monitor, and the service
    /// would run unmonitored.
    /// </summary>
    private bool IsForgottenMonitor(NodeRecord node, ResultCommand command, bool isAwaited)
    {
        if (command is not { IsCancelled: false, Record: { IntervalMs: > 0, ExitCode: not 7 } record }) return false;
        if (IsFailed(record)) return false;

        // No probe follows while a migration stands in for the history, so every plan would start the monitor again.
        if (isAwaited && IsEndOfMigration(node, command.ResourceId)) return false;
        if (!node.History.TryGetValue(command.ResourceId, out var history)) return true;

        // The cleanup may have overtaken a failure of the same monitor too, which has then begun a new history.
        return !isAwaited && AllKnowNewRules && history.Entries.Values.All(entry => entry.IntervalMs > 0 && IsFailed(entry));
    }

    private static bool IsIgnored(ResultCommand command) => string.Equals(command.OnFail, "ignore", StringComparison.OrdinalIgnoreCase);

    private static int EffectiveCode(int code) => code switch { 190 => 0, 191 => 8, _ => code };

    private static bool IsSameResult(NodeRecord node, ResultCommand command) =>
        node.History.TryGetValue(command.ResourceId, out var history)
        && history.Entries.Values.Any(entry =>
            entry.TransitionKey == command.Record.TransitionKey
            && entry.ExitCode == command.Record.ExitCode
            && entry.Status == command.Record.Status
            && (entry.IntervalMs == 0 || entry.LastChange == command.Record.LastChange));

    internal static void Record(NodeRecord node, ResultCommand command, bool isFailed)
    {
        var record = command.Record;
        if (record.Operation is "notify" or "meta-data" or "validate-all") return;
        if (!node.History.TryGetValue(command.ResourceId, out var history))
        {
            history = new ResourceHistory();
            node.History[command.ResourceId] = history;
        }

        history.Class = command.Class ?? history.Class;
        history.Provider = command.Provider ?? history.Provider;
        history.Type = command.Type ?? history.Type;
        if (record.IntervalMs == 0) history.ShutdownLock = command.ShutdownLock;
        if (record.Operation is "reload" or "reload-agent")
        {
            var name = RecordedAs(record);
            record = record with { Operation = name, Key = $"{command.ResourceId}_{name}_0" };
        }

        // The scheduler compares the digests of a start, but not those of a demote. Both leave the resource unpromoted.
        if (command.HasOldParameters == true) record = record with { Operation = "start", Key = $"{command.ResourceId}_start_0" };

        var resource = command.ResourceId;
        if (isFailed) Put(history, $"{resource}_last_failure_0", record);
        if (record.Operation is "migrate_to" or "migrate_from")
        {
            Put(history, $"{resource}_{record.Operation}_0", record);
        }
        else if (record.IntervalMs == 0)
        {
            // The scheduler would take an old migration to this node for the end of the next one.
            var isFresh = !isFailed && record.Operation is "start" or "stop";
            if (isFresh) history.Entries.Remove($"{resource}_migrate_from_0");

            // It would also resume an old migration of a connection, whose owner then does not expect the new client.
            if (isFresh && history.IsConnection) history.Entries.Remove($"{resource}_migrate_to_0");
            Put(history, $"{resource}_last_0", record);
        }
        else if (!isFailed)
        {
            Put(history, $"{resource}_{record.Operation}_{record.IntervalMs}", record);
        }
    }

    /// <summary>
    /// A reload that the agent completed is recorded as a start, even if it failed. Any other reload is recorded as a
    /// failed probe.
    /// </summary>
    private static string RecordedAs(OperationRecord record) =>
        record.Operation is not ("reload" or "reload-agent") ? record.Operation : record.Status == 0 ? "start" : "monitor";

    private static void Put(ResourceHistory history, string id, OperationRecord record) => history.Entries[id] = record with { Id = id };

    /// <summary>
    /// A monitor that has succeeded again after a failure is about to lose its entry, as at the beginning of a maintenance. The
    /// failure would then be the newest result, and a healthy service would be recovered. So it moves before the last start.
    /// </summary>
    /// <returns>Whether there was such a failure.</returns>
    internal static bool KeepFailureOvercome(NodeRecord node, string resource, string operation, long intervalMs)
    {
        if (!node.History.TryGetValue(resource, out var history)) return false;
        var success = history.Entries.GetValueOrDefault($"{resource}_{operation}_{intervalMs}");
        var failure = EntryOf(node, resource, "last_failure");
        if (success is null || failure?.CallId != success.CallId || failure.LastChange >= success.LastChange) return false;
        if (EntryOf(node, resource, "last") is not { CallId: > 1 } last || last.CallId > failure.CallId) return false;
        history.Entries[failure.Id] = failure with { CallId = last.CallId - 1 };
        return true;
    }

    /// <summary>
    /// The scheduler lets neither a probe nor a demotion end a failure, so only the fail count stays after those. A failure with
    /// a lasting reaction, such as a standby, stays until a cleanup.
    /// </summary>
    private void SettleOvercomeFailure(NodeRecord node, string resource, OperationRecord monitor, List<Effect> effects)
    {
        if (!KeepFailureOvercome(node, resource, monitor.Operation, monitor.IntervalMs)) return;
        if (EntryOf(node, resource, "last") is not { Operation: "monitor" or "demote" }) return;
        if (Managed.HasLastingFailure(resource, monitor.Operation)) return;
        node.History[resource].Entries.Remove($"{resource}_last_failure_0");
        effects.Add(new FailureCleared(node.Id, resource));
    }

    internal static void RemoveRecurring(NodeRecord node, string resource, string operation, long intervalMs)
    {
        if (!node.History.TryGetValue(resource, out var history)) return;
        history.Entries.Remove($"{resource}_{operation}_{intervalMs}");

        // A failed recurring action that is cancelled leaves no trace but the failure itself.
        if (history.Entries.Count == 0) node.History.Remove(resource);
    }

    /// <summary>Fail count and time of the last failure, together with the result (spec/manager.md section 10).</summary>
    private void CountFailure(NodeRecord node, ResultCommand command, bool isCounted, List<Effect> effects)
    {
        var record = command.Record with { Operation = RecordedAs(command.Record) };
        var isRecurring = record.IntervalMs > 0;
        if (record.Status is 1 or 9) return;
        var isOutside = TransitionKey.TryParse(record.TransitionKey, out var key) && key.Transition < 0;
        var increment = record.Operation switch
        {
            "start" => StartFailureIsFatal() ? "INFINITY" : "value++",
            "stop" => "INFINITY",
            "promote" or "demote" => "value++",
            _ when isRecurring || isOutside => "value++",
            _ => null,
        };
        if (increment is null) return;
        var suffix = $"{command.ResourceId}#{record.Operation}_{record.IntervalMs}";
        if (isCounted) SetAttribute(node, FailCountPrefix + suffix, increment, isPrivate: false, effects);
        SetAttribute(
            node, LastFailurePrefix + suffix, command.Seconds.ToString(CultureInfo.InvariantCulture), isPrivate: false, effects: null);
    }

    private bool StartFailureIsFatal() =>
        TimelessOptions.Boolean("start-failure-is-fatal");

    private void ApplyClearFailure(ClearFailureCommand command, List<Effect> effects)
    {
        if (!Data.Nodes.TryGetValue(command.NodeId, out var node)) return;
        ClearFailures(node, command.Resource, command.Operation, command.IntervalMs);
        if (node.History.TryGetValue(command.Resource, out var history)) ForgetLastFailure(history, command.Resource);
        if (FindRemote(command.Resource) is not null) effects.Add(new FailureCleared(node.Id, command.Resource));
        StatusChanged();
        Trigger();
    }

    /// <summary>
    /// A monitor reports only changes. If it still fails when its failure is forgotten, its last success would stand for ever, and a
    /// dead service would count as running. Without that entry the scheduler starts the monitor again, and gets a fresh result.
    /// </summary>
    private static void ForgetLastFailure(ResourceHistory history, string resource)
    {
        if (!history.Entries.Remove($"{resource}_last_failure_0", out var failure) || failure.IntervalMs == 0) return;
        var id = $"{resource}_{failure.Operation}_{failure.IntervalMs}";
        if (!history.Entries.TryGetValue(id, out var success)) return;
        if (success.TransitionKey == failure.TransitionKey && success.LastChange <= failure.LastChange) history.Entries.Remove(id);
    }

    private bool ClearFailures(NodeRecord node, string resource, string? operation, long? intervalMs)
    {
        var failures = FailuresOf(node, resource, operation, intervalMs);
        foreach (var key in failures) SetAttribute(node, key, value: null, isPrivate: false, effects: null);
        return failures.Count > 0;
    }

    private static List<string> FailuresOf(NodeRecord node, string resource, string? operation, long? intervalMs)
    {
        return [.. node.Attributes.Keys.Where(key =>
            MatchesFailure(key, FailCountPrefix, resource, operation, intervalMs)
            || MatchesFailure(key, LastFailurePrefix, resource, operation, intervalMs))];
    }

    private static bool MatchesFailure(string attribute, string prefix, string resource, string? operation, long? intervalMs)
    {
        if (!attribute.StartsWith(prefix, StringComparison.Ordinal)) return false;
        var rest = attribute.AsSpan(prefix.Length);
        var hash = rest.IndexOf('#');
        var owner = (hash < 0 ? rest : rest[..hash]).ToString();
        if (owner != resource && InstanceName.Base(owner) != resource && owner != InstanceName.Base(resource)) return false;
        if (operation is null || hash < 0) return true;
        var failed = rest[(hash + 1)..];
        var underscore = failed.LastIndexOf('_');
        if (underscore < 0 || !failed[..underscore].SequenceEqual(operation)) return false;
        return intervalMs is not { } interval || failed[(underscore + 1)..].SequenceEqual(interval.ToString(CultureInfo.InvariantCulture));
    }

    private void ApplyCleanup(CleanupCommand command, List<Effect> effects)
    {
        if (FindRefusal(command) is { } refusal)
        {
            Answer(command.Request, refusal, effects);
            return;
        }

        var cleaned = new List<(string, string)>();
        var names = command.Resource is null ? null : ResourcesWithin(command.Resource);
        foreach (var node in Data.Nodes.Values)
        {
            if (!IsMeant(node, command.Node)) continue;

            if (command is { IsRefresh: true, Node: not null }) ForgetUnconfirmed(node, names);
            if (command.ConfirmsStopped) ConfirmStopped(node, names, effects);
            if (command.ConfirmsStopped) ConfirmInMigrations(node, names);

            // A node that is shutting down is not probed again. Without its history, it would leave with its resources
            // running.
            if (node.IsShuttingDown && !command.IsHistoryOnly) continue;
            var resources = names is null
                ? [.. node.History.Keys]
                : node.History.Keys.Where(id => names.Contains(id) || names.Contains(InstanceName.Base(id))).ToList();
            foreach (var resource in resources.Where(node.History.ContainsKey))
            {
                var hadFailure = !command.IsHistoryOnly && ClearFailures(node, resource, command.Operation, command.IntervalMs);
                hadFailure |= HasFailure(node.History[resource], command.Operation, command.IntervalMs);
                if (!command.IsRefresh && !hadFailure) continue;
                if (command.KeepsLeftRunning && IsLeftRunning(node, node.History[resource])) continue;
                if (command is { IsRefresh: true, IsHistoryOnly: false, Node: null }) LeaveMigrationToProbes(node, resource);
                if (node.IsMember && !command.IsHistoryOnly) SetAside(node, resource);
                else if (!TryKeepStop(node, resource, command)) node.History.Remove(resource);
                cleaned.Add((resource, node.Name));
                effects.Add(new HistoryErased(node.Id, resource));
            }

            if (command.IsHistoryOnly || (node.Remote is null && !Data.AllSpeakRelease5)) continue;
            foreach (var resource in FailedWithoutHistory(node, names))
            {
                if (ClearFailures(node, resource, command.Operation, command.IntervalMs)) cleaned.Add((resource, node.Name));
            }
        }

        if (!command.IsHistoryOnly) ReleaseLeftAlone(effects);
        if (!command.IsHistoryOnly && LimitedUser(command, _configuration) is null) TryFencingAgain();
        StatusChanged();

        // An erasure that a plan has ordered needs no new plan.
        if (!command.IsHistoryOnly) Trigger();
        effects.Add(new RequestAnswered(command.Request, new CleanedUp(cleaned)));
    }

    /// <summary>
    /// Whether a node has left a resource running, as in a shutdown during maintenance. The node cannot be probed
    /// afterwards, so only this record keeps a second instance from starting.
    /// </summary>
    private static bool IsLeftRunning(NodeRecord node, ResourceHistory history) =>
        node is { IsMember: false } and ({ IsExpectedDown: true } or { Remote: not null })
        && history.Class != "stonith"
        && !LocalRest.IsStopped(history);

    /// <summary>
    /// Reduces a history to the record that shows the resource as stopped, if its node is on the ring without a manager. Without
    /// that record, a start on any node would wait for a probe that cannot run. A refresh that names the node erases it too.
    /// </summary>
    private bool TryKeepStop(NodeRecord node, string resource, CleanupCommand command)
    {
        if (!HasNoEarlierRelease || command is { IsHistoryOnly: true } or { IsRefresh: true, Node: not null }) return false;
        if (node is not { Remote: null, RingSince: > 0, IsExpectedDown: true }) return false;
        var history = node.History[resource];
        if (history.ShutdownLock is not null || !LocalRest.IsStopped(history)) return false;
        var last = EntryOf(node, resource, "last");
        if (last is not ({ Operation: "stop" } or { ExitCode: 7 }) || IsFailed(last)) return false;
        foreach (var id in history.Entries.Keys.Where(id => id != last.Id).ToList()) history.Entries.Remove(id);
        return true;
    }

    /// <summary>
    /// A remote node keeps its fail counts when its history is set aside, which this very cleanup may have done. A member that has
    /// missed a takeover has a fail count without a history too.
    /// </summary>
    private static List<string> FailedWithoutHistory(NodeRecord node, HashSet<string>? names) =>
    [
        .. node.Attributes.Keys
            .Where(key => key.StartsWith(FailCountPrefix, StringComparison.Ordinal))
            .Select(key => key[FailCountPrefix.Length..].Split('#')[0])
            .Where(id => !node.History.ContainsKey(id))
            .Where(id => names is null || names.Contains(id) || names.Contains(InstanceName.Base(id))),
    ];

    /// <summary>
    /// Forgets the unanswered actions of an unreachable remote node. An administrator who names that node is trusted to
    /// know its state.
    /// </summary>
    private static void ForgetUnconfirmed(NodeRecord node, HashSet<string>? resources)
    {
        if (node is not { IsMember: false, Remote: { } remote }) return;
        foreach (var resource in remote.Unanswered.Keys.ToList())
        {
            if (resources?.Contains(InstanceName.Base(resource)) != false) remote.Unanswered.Remove(resource);
        }
    }

    /// <summary>Whether a command applies to this node. A command without a node name applies to all nodes.</summary>
    private static bool IsMeant(NodeRecord node, string? name) =>
        name is null || string.Equals(node.Name, name, StringComparison.OrdinalIgnoreCase);

    private static bool HasFailure(ResourceHistory history, string? operation, long? intervalMs) =>
        history.Entries.Values.Any(entry =>
            (entry.Id.EndsWith("_last_failure_0", StringComparison.Ordinal) || IsFailed(entry))
            && (operation is null || entry.Operation == operation)
            && (intervalMs is null || entry.IntervalMs == intervalMs));

    /// <summary>The ids of a resource and of the primitives in it.</summary>
    private HashSet<string> ResourcesWithin(string id)
    {
        var names = new HashSet<string>(StringComparer.Ordinal) { id };
        var section = _configuration.Section("resources");
        _resourceElements ??= (section?.Descendants() ?? []).ToLookup(candidate => candidate.Id(), StringComparer.Ordinal);
        var element = _resourceElements[id].FirstOrDefault();
        foreach (var primitive in element?.DescendantsAndSelf("primitive") ?? [])
        {
            if (primitive.Id() is { } name) names.Add(name);
        }

        return names;
    }
}
