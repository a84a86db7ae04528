using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <content>
/// Live migrations. They are the one action that changes what runs on another node, and the scheduler pieces them together from two
/// histories, of which either may be erased at any time.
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

    private void NoteMigration(string resource, OperationRecord record)
    {
        if (NamesMigration(record)) Migrated.Add(resource);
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

    public NodeRecord? TargetOf(InFlightAction migration) => FindNode(migration.Attribute("CRM_meta_migrate_target") ?? "");

    public static OperationRecord? EntryOf(NodeRecord? node, string resource, string name) =>
        node?.History.GetValueOrDefault(resource)?.Entries.GetValueOrDefault($"{resource}_{name}_0");

    private static bool IsOneOffOnResource(OperationRecord record) => record is { IntervalMs: 0, Operation: not "notify" };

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
    public bool MayReceiveUnnoticed(NodeRecord target) => Data.Nodes.Values.Any(source =>
        source.OpenMigrations?.Values.Any(migration =>
            TargetOf(migration) == target && (!AllKnowNewRules || IsOrphaned(source, migration))) == true);

    /// <summary>
    /// Whether the fencing of a node must wait for a migration to it, because no second fencing would follow a late
    /// arrival (<see cref="DoubtFencingOfTarget"/>). The fencing of an owner cannot wait if its healthy remote nodes
    /// would reset themselves meanwhile.
    /// </summary>
    public bool MustAwaitMigrationTo(NodeRecord target) =>
        !CanFenceAgain(target)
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

    private void FenceAgain(NodeRecord target, List<Effect> effects)
    {
        target.IsExpectedDown = false;
        Trigger();
        var text = Message.Of(
            "event-late-migration",
            $"Node {target.Name:node} must be fenced again: a live migration may have reached it after its reset");
        effects.Add(new Noted(TraceTopic.Fencing, text, target.Name) { Level = TraceLevel.Warning });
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
}
