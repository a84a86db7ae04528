using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <content>
/// Live migrations while a member of 0.4.0 takes part, whose state must stay the same as ours. That release keeps no
/// <see cref="Migration"/>. It repairs the two histories instead, of which either may be erased at any time. When clusters no
/// longer mix with 0.4.0, this file can be deleted together with its callers and <see cref="NodeRecord.OpenMigrations"/>.
/// </content>
internal sealed partial class ReplicatedState
{
    // A cache derived from the histories; null until it is needed. A stale name only costs time.
    private HashSet<string>? _migrated;

    /// <summary>
    /// The resources whose histories may hold a migration. Results of other resources need no check of other nodes.
    /// </summary>
    private HashSet<string> Migrated => _migrated ??= Data.Nodes.Values
        .SelectMany(node => node.History)
        .Where(pair => pair.Value.Entries.Values.Any(NamesMigration))
        .Select(pair => pair.Key)
        .Concat(Data.Nodes.Values.SelectMany(node => node.OpenMigrations?.Keys ?? Enumerable.Empty<string>()))
        .ToHashSet(StringComparer.Ordinal);

    private static bool NamesMigration(OperationRecord record) => record.MigrateSource is not null || record.MigrateTarget is not null;

    private void RecordAsRelease4(NodeRecord node, ResultCommand command, InFlightAction? action, List<Effect> effects)
    {
        var isFailed = IsFailed(command.Record);
        if (NamesMigration(command.Record)) Migrated.Add(command.ResourceId);
        Record(node, _names.Share(command, InOrderWithMigrations(node, command)), isFailed);
        FollowMigrations(node, command);
        if (!isFailed && action is { Task: "migrate_to", IsConnection: false }) DoubtFencingOfTarget(action, effects);
    }

    /// <summary>Clears the cache after histories were replaced as a whole.</summary>
    private void ForgetMigrated() => _migrated = null;

    private void OpenMigration(InFlightAction migration)
    {
        (Data.Nodes[migration.NodeId].OpenMigrations ??= [])[migration.ResourceId] = migration;
        Migrated.Add(migration.ResourceId);
        if (AllKnowNewRules) RecordAbsenceFromTarget(migration);
    }

    /// <summary>
    /// With <c>resource-discovery=never</c>, a target is not probed and counts as empty. The scheduler ignores a target without a
    /// history, so a new plan would start the service beside the migrated copy. This record says what the plan has assumed.
    /// </summary>
    private void RecordAbsenceFromTarget(InFlightAction migration)
    {
        const int NotRunning = 7;
        var resource = migration.ResourceId;
        if (TargetOf(migration) is not { IsMember: true } target || target.History.ContainsKey(resource)) return;
        if (!TransitionKey.TryParse(migration.TransitionKey, out var key)) return;
        var history = new ResourceHistory { Class = migration.Class, Provider = migration.Provider, Type = migration.Type };
        target.History[resource] = history;
        Put(history, $"{resource}_last_0", new OperationRecord
        {
            Key = $"{resource}_monitor_0",
            Operation = "monitor",
            TransitionKey = (key with { ExpectedResult = NotRunning }).ToString(),
            CallId = 0,
            ExitCode = NotRunning,
            Node = target.Name,
            LastChange = migration.Since,
            Digest = OperationDigest.All(migration.Attributes, 0),
        });
    }

    private static void CloseMigration(NodeRecord source, string resource)
    {
        source.OpenMigrations?.Remove(resource);
        if (source.OpenMigrations is { Count: 0 }) source.OpenMigrations = null;
    }

    /// <summary>
    /// Gives a result a later time than the earlier results at the other end of its migration. The scheduler orders
    /// results across nodes by times that have whole seconds and come from different clocks.
    /// </summary>
    private OperationRecord InOrderWithMigrations(NodeRecord node, ResultCommand command)
    {
        static bool Involves(OperationRecord entry, NodeRecord end) => entry.MigrateSource == end.Name || entry.MigrateTarget == end.Name;

        var record = command.Record;
        if (!IsOneOffOnResource(record) || !Migrated.Contains(command.ResourceId)) return record;
        foreach (var other in Data.Nodes.Values)
        {
            if (other == node || !other.History.TryGetValue(command.ResourceId, out var history)) continue;
            foreach (var entry in history.Entries.Values)
            {
                if (entry.LastChange < record.LastChange || !(Involves(entry, node) || Involves(record, other))) continue;
                record = record with { LastChange = entry.LastChange + 1 };
            }
        }

        return record;
    }

    /// <summary>Updates the migrations from and to a node after one of its results was recorded.</summary>
    private void FollowMigrations(NodeRecord node, ResultCommand command)
    {
        var resource = command.ResourceId;
        if (!IsOneOffOnResource(command.Record) || !Migrated.Contains(resource)) return;
        var mayEndMigration = command.Record.Operation == "monitor";
        foreach (var source in Data.Nodes.Values)
        {
            if (mayEndMigration) ForgetFinishedMigration(source, node, resource);
            if (source.OpenMigrations?.GetValueOrDefault(resource) is not { } migration) continue;
            if (IsSettled(source, migration, node, command.Record))
            {
                CloseMigration(source, resource);
            }
            else if (source == node && IsOrphaned(source, migration))
            {
                // A node runs one action of a resource at a time, so the migration's agent has ended with an unknown
                // result.
                RecordFailedArrival(source, migration);
                CloseMigration(source, resource);
            }
        }
    }

    /// <summary>Whether, with this result, the target's history shows the outcome of a migration.</summary>
    private bool IsSettled(NodeRecord source, InFlightAction migration, NodeRecord node, OperationRecord result)
    {
        var target = TargetOf(migration);
        var arrival = EntryOf(target, migration.ResourceId, "migrate_from");
        if (arrival?.MigrateSource == source.Name && arrival.TransitionKey != migration.TransitionKey) return true;
        if (result.Operation == "start" && IsOrphaned(source, migration)) return true;

        // An agent can outlive its manager. While the source is on the ring, the service may still arrive after a stop.
        return node == target && (HasEnded(source, migration) || (result.Operation == "stop" && source.RingSince == 0));
    }

    private static bool HasEnded(NodeRecord source, InFlightAction migration) =>
        EntryOf(source, migration.ResourceId, "migrate_to")?.TransitionKey == migration.TransitionKey;

    /// <summary>Whether a service may reach a node without a result that would get it fenced again.</summary>
    private bool HasOrphanedMigrationTo(NodeRecord target) => Data.Nodes.Values.Any(source =>
        source.OpenMigrations?.Values.Any(migration =>
            TargetOf(migration) == target && (!AllKnowNewRules || IsOrphaned(source, migration))) == true);

    /// <summary>
    /// Whether the fencing of a node must wait for a migration to it, because no second fencing would follow a late
    /// arrival (<see cref="DoubtFencingOfTarget"/>). The fencing of an owner cannot wait if its healthy remote nodes
    /// would reset themselves meanwhile.
    /// </summary>
    public bool MustAwaitMigrationTo(NodeRecord target) =>
        !Data.AllSpeakRelease5
        && !CanFenceAgain(target)
        && Data.InFlight.Values.Any(action =>
            action is { Task: "migrate_to", IsConnection: false } && TargetOf(action) == target)
        && !RemoteNodes.Any(node =>
            node.Remote is { IsUp: true, Facts.SelfResetMs: > 0 } remote && remote.LastOwner == target.Id);

    private bool CanFenceAgain(NodeRecord target) => AllKnowNewRules && target.Remote is null;

    /// <summary>Whether the migration's result is neither recorded nor awaited.</summary>
    private bool IsOrphaned(NodeRecord source, InFlightAction migration) =>
        !Data.InFlight.ContainsKey(migration.TransitionKey) && !HasEnded(source, migration);

    /// <summary>
    /// Removes the source's record of a finished migration when the target is probed, because the target has lost its
    /// own record. The source's record alone looks like an aborted migration, and a healthy service would be restarted.
    /// </summary>
    private static void ForgetFinishedMigration(NodeRecord source, NodeRecord probed, string resource)
    {
        if (EntryOf(source, resource, "migrate_to") is not { } migration || migration.MigrateTarget != probed.Name) return;
        if (EntryOf(source, resource, "last") is { Operation: "stop" or "start" } last && last.CallId > migration.CallId)
        {
            source.History[resource].Entries.Remove(migration.Id);
        }
    }

    /// <summary>
    /// Does the same after nodes have joined with their own histories. The source may bring its record back, or the target may
    /// have been probed in another partition.
    /// </summary>
    private void ForgetUnmatchedMigrations()
    {
        if (Data.AllSpeakRelease5) return;
        foreach (var source in Data.Nodes.Values)
        {
            foreach (var resource in source.History.Keys.Where(Migrated.Contains))
            {
                if (EntryOf(source, resource, "migrate_to")?.MigrateTarget is not { } name || FindNode(name) is not { } target) continue;
                var runsThere = target.History.TryGetValue(resource, out var history) && !LocalRest.IsStopped(history);
                var hasArrival = EntryOf(target, resource, "migrate_from")?.MigrateSource == source.Name;
                if (runsThere && !hasArrival) ForgetFinishedMigration(source, target, resource);
            }
        }
    }

    /// <summary>
    /// Fencing does not wait for a migration, so a slow agent can deliver its service to a target that has booted
    /// again. Only a fencing that begins after the migration's success proves that the service is down.
    /// </summary>
    private void DoubtFencingOfTarget(InFlightAction migration, List<Effect> effects)
    {
        if (TargetOf(migration) is not { IsMember: false } target || !CanFenceAgain(target)) return;
        foreach (var operation in Data.Fencing.Values)
        {
            if (operation.Target != target.Name || operation.Action == "on") continue;
            if (operation.Attempts.Count > 0) operation.HasLateArrival = true;
        }

        // A fencing erases the history. A node that has left in order keeps it, and may run unmanaged services.
        if (target is { IsExpectedDown: true, History.Count: 0 }) FenceAgain(target, effects);
    }

    /// <summary>
    /// Closes a successful migration before a refresh erases both histories. It would look orphaned afterwards, and the
    /// service would be restarted although the target's probe finds it running.
    /// </summary>
    private void LeaveMigrationToProbes(NodeRecord source, string resource)
    {
        if (!AllKnowNewRules || source.OpenMigrations?.GetValueOrDefault(resource) is not { } migration) return;
        if (!HasEnded(source, migration) || IsFailed(EntryOf(source, resource, "migrate_to")!)) return;
        if (TargetOf(migration) is { IsMember: true, IsShuttingDown: false, Remote: null }) CloseMigration(source, resource);
    }

    private void DoubtMigrationsFrom(NodeRecord source)
    {
        if (source.OpenMigrations is null) return;
        foreach (var migration in source.OpenMigrations.Values) RecordFailedArrival(source, migration);
    }

    /// <summary>
    /// Marks orphaned migrations to a node as failed. This is needed if the node joins with its own history, which
    /// shows no arrival, or is about to leave.
    /// </summary>
    private void DoubtMigrationsTo(NodeRecord target)
    {
        foreach (var source in Data.Nodes.Values)
        {
            if (source.OpenMigrations is null) continue;
            foreach (var migration in source.OpenMigrations.Values)
            {
                if (TargetOf(migration) == target && IsOrphaned(source, migration)) RecordFailedArrival(source, migration);
            }
        }
    }

    /// <summary>
    /// Records a failed migrate_from on the target, because the service may have arrived in part or in full. The
    /// scheduler then stops it there before the next start.
    /// </summary>
    private void RecordFailedArrival(NodeRecord source, InFlightAction migration)
    {
        var resource = migration.ResourceId;
        if (TargetOf(migration) is not { IsMember: true } target || !target.History.TryGetValue(resource, out var history)) return;
        var willTell = Data.InFlight.Values.Any(action =>
            action.NodeId == target.Id && action.ResourceId == resource && action.Task == "migrate_from");
        if (willTell || EntryOf(target, resource, "migrate_from")?.MigrateSource == source.Name) return;

        var key = $"{resource}_migrate_from_0";
        Migrated.Add(resource);
        Put(history, key, new OperationRecord
        {
            Key = key,
            Operation = "migrate_from",
            TransitionKey = migration.TransitionKey,
            CallId = history.Entries.Values.Select(entry => entry.CallId).DefaultIfEmpty(0).Max() + 1,
            ExitCode = 1,
            ExitReason = $"{source.Name} was lost during the migration",
            Node = target.Name,
            LastChange = migration.Since,
            MigrateSource = source.Name,
            MigrateTarget = target.Name,
            Digest = OperationDigest.All(migration.Attributes, 0),
        });
        Trigger();
    }

    /// <summary>
    /// The executor keeps its history when the state's is erased. The new probe replaces the stop that ended a migration from this
    /// node, which would make that migration look unfinished at the next join.
    /// </summary>
    public static void ForgetDeparture(NodeRecord own, ResultCommand result)
    {
        if (result.Record is not { Operation: "monitor", IntervalMs: 0 }) return;
        if (EntryOf(own, result.ResourceId, "migrate_to") is not { } departure) return;
        if (EntryOf(own, result.ResourceId, "last") is { Operation: "stop" } stop && stop.CallId > departure.CallId)
        {
            own.History[result.ResourceId].Entries.Remove(departure.Id);
        }
    }

    /// <summary>The scheduler needs both histories to recover a migration that is on record.</summary>
    public IEnumerable<NodeRecord> UnfinishedEnds(NodeRecord source, string resource)
    {
        if (Data.AllSpeakRelease5) return [];
        var open = source.OpenMigrations?.GetValueOrDefault(resource);
        var departure = EntryOf(source, resource, "migrate_to");
        var name = open?.Attribute("CRM_meta_migrate_target") ?? departure?.MigrateTarget;
        if (name is null || FindNode(name) is not { IsMember: true } target) return [];
        if (!target.History.TryGetValue(resource, out var history)) return [];
        var isUnfinished = open is not null || history.Entries.Values.All(entry => entry.LastChange < departure?.LastChange);
        return isUnfinished ? [source, target] : [];
    }

    /// <summary>
    /// A start or a stop erases the member's record of a takeover. The other half of that migration would then look like a failure
    /// of the connection, and the node would be fenced.
    /// </summary>
    private void ForgetHandOversTo(uint member, string connection)
    {
        if (Data.AllSpeakRelease5) return;
        var id = $"{connection}_migrate_to_0";
        foreach (var source in RingNodes)
        {
            var entries = source.History.GetValueOrDefault(connection)?.Entries;
            if (entries?.GetValueOrDefault(id)?.MigrateTarget == NodeName(member)) entries.Remove(id);
        }
    }

    /// <summary>The first half of a connection's migration, if the scheduler must not see it.</summary>
    public OperationRecord? FindAbandonedHandOver(NodeRecord source, string connection)
    {
        if (Data.AllSpeakRelease5 || EntryOf(source, connection, "migrate_to") is not { } handOver) return null;
        return !IsFailed(handOver) && IsAbandoned(source, connection, handOver) ? handOver : null;
    }

    /// <summary>Whether the second half of a migration will not follow. The first half has moved nothing.</summary>
    private bool IsAbandoned(NodeRecord source, string connection, OperationRecord handOver)
    {
        var target = FindNode(handOver.MigrateTarget ?? "");
        if (IsTakenUp(target, connection)) return false;
        if (!source.IsMember || target is not { IsMember: true }) return true;

        // The scheduler resumes a migration only if the target is known to have had no connection just before it.
        if (EntryOf(target, connection, "last") is not { } last || last.LastChange >= handOver.LastChange) return true;

        // A monitor that was started again on the source shows that a plan has given the migration up.
        return source.History[connection].Entries.Values.Any(record => record.IntervalMs > 0 && record.CallId > handOver.CallId);
    }

    /// <summary>
    /// Whether the target has connected, tries to, or has failed to. A lost target counts only while its record of the takeover
    /// lasts, because the first half alone would look like a failure.
    /// </summary>
    private bool IsTakenUp(NodeRecord? target, string connection) =>
        (FindRemote(connection)?.Remote is { OwnerLostAt: null } remote && remote.LastOwner == target?.Id)
        || EntryOf(target, connection, "migrate_from") is not null
        || Data.InFlight.Values.Any(action => action.Task == "migrate_from" && action.ResourceId == connection);

    /// <summary>
    /// Whether a monitor on the source must wait for the probe on the target. After a refresh, the scheduler takes the service to
    /// run on the source until that probe has answered. The monitor would fail there, and the failure would restart the service.
    /// </summary>
    public bool AwaitsTargetsProbe(GraphRun run, Step step, uint nodeId)
    {
        if (!run.HasOpenProbes || step.Action.Task != "monitor" || step.IsProbe || step.Resource is not { } resource) return false;
        if (!Data.Nodes.TryGetValue(nodeId, out var source)) return false;
        if (source.OpenMigrations?.GetValueOrDefault(resource) is not { } migration) return false;
        if (!IsSourcesLastSuccess(source, migration)) return false;
        var target = migration.Attribute("CRM_meta_migrate_target");
        var probes = run.Steps.Where(probe => probe is { IsProbe: true, State: StepState.Waiting or StepState.Fired }).ToList();
        if (probes.Exists(probe => probe.IsOpen && probe.Resource == resource && probe.Action.NodeName == target)) return true;

        // That probe may wait for a connection or an unfencing. In a guest, it is not even planned until the machine has been probed.
        return run.WithUnfinishedInputs(probes).Any(awaited => awaited != step && awaited is { IsOpen: true, IsSkipped: false });
    }

    /// <summary>The open migrations whose first half has succeeded.</summary>
    public IEnumerable<InFlightAction> HalfDoneOpenMigrations() => Data.Nodes.Values.SelectMany(source =>
        source.OpenMigrations?.Values.Where(migration => IsSourcesLastSuccess(source, migration)) ?? []);

    /// <summary>The targets of all open migrations.</summary>
    public IEnumerable<NodeRecord?> TargetsOfOpenMigrations() =>
        Data.Nodes.Values.SelectMany(source => source.OpenMigrations ?? []).Select(pair => TargetOf(pair.Value));

    /// <summary>A migration whose target was lost stays open long after the service has been recovered.</summary>
    private static bool IsSourcesLastSuccess(NodeRecord source, InFlightAction migration)
    {
        var departure = EntryOf(source, migration.ResourceId, "migrate_to");
        if (departure?.TransitionKey != migration.TransitionKey || IsFailed(departure)) return false;
        var last = EntryOf(source, migration.ResourceId, "last");
        return last is null || last.CallId < departure.CallId;
    }

    /// <summary>Removes the open migrations, when the last member of 0.4.0 has gone.</summary>
    private List<InFlightAction> TakeRelease4Migrations()
    {
        List<InFlightAction> open = [.. Data.Nodes.Values.SelectMany(source => source.OpenMigrations ?? []).Select(pair => pair.Value)];
        foreach (var source in Data.Nodes.Values) source.OpenMigrations = null;
        return open;
    }

    /// <summary>Writes what the records say into the histories, when a member of 0.4.0 has joined.</summary>
    private void ConvertMigrationsToRelease4(List<Effect> effects)
    {
        var migrations = Migrations;
        Data.Migrations = null;
        ForgetMigrated();
        foreach (var migration in migrations)
        {
            if (FindNode(migration.Source) is not { } source || FindNode(migration.Target) is not { } target) continue;
            var order = migration.Order;
            if (!migration.IsTargetInDoubt) continue;
            OpenMigration(order);
            var hasDeparture = HasEnded(source, order);
            if (hasDeparture) DateDepartureAfterTarget(source, target, order.ResourceId);
            if (migration.Phase == MigrationPhase.Broken || (!hasDeparture && !IsAwaited(migration))) RecordFailedArrival(source, order);
            if (!migration.MayDeliver && !target.IsMember) DoubtFencingOfTarget(order, effects);
            if (migration.IsSourceSettled) CloseMigration(source, order.ResourceId);
        }

        ForgetUnmatchedMigrations();
    }

    private static void DateDepartureAfterTarget(NodeRecord source, NodeRecord target, string resource)
    {
        var departure = EntryOf(source, resource, "migrate_to")!;
        if (EntryOf(target, resource, "last") is not { } last || last.LastChange < departure.LastChange) return;
        Put(source.History[resource], departure.Id, departure with { LastChange = last.LastChange + 1 });
    }
}
