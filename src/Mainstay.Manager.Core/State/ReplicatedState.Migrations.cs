using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <content>
/// Live migrations. They are the one action that changes what runs on another node, and the scheduler pieces them together from two
/// histories, of which either may be erased at any time.
/// </content>
internal sealed partial class ReplicatedState
{
    // It is derived from the histories, and null until it is needed. A name too many only costs time.
    private HashSet<string>? _migrated;

    /// <summary>The resources of which a history may hold a migration. A result for any other needs no look at the other nodes.</summary>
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

    /// <summary>Histories were replaced as a whole.</summary>
    private void ForgetMigrated() => _migrated = null;

    private void OpenMigration(InFlightAction migration)
    {
        (Data.Nodes[migration.NodeId].OpenMigrations ??= [])[migration.ResourceId] = migration;
        Migrated.Add(migration.ResourceId);
    }

    private static void CloseMigration(NodeRecord source, string resource)
    {
        source.OpenMigrations?.Remove(resource);
        if (source.OpenMigrations is { Count: 0 }) source.OpenMigrations = null;
    }

    private NodeRecord? TargetOf(InFlightAction migration) => FindNode(migration.Attribute("CRM_meta_migrate_target") ?? "");

    public static OperationRecord? EntryOf(NodeRecord? node, string resource, string name) =>
        node?.History.GetValueOrDefault(resource)?.Entries.GetValueOrDefault($"{resource}_{name}_0");

    private static bool IsOneOffOnResource(OperationRecord record) => record is { IntervalMs: 0, Operation: not "notify" };

    /// <summary>
    /// Across nodes the scheduler compares times of whole seconds and of two clocks. Where a migration links two nodes, the later result
    /// gets the later time.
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

    /// <summary>What a result that has just been recorded says about migrations from and to its node.</summary>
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
                // A node does one thing at a time to a resource: the agent has ended, and nobody knows how.
                Doubt(source, migration);
                CloseMigration(source, resource);
            }
        }
    }

    /// <summary>Whether, with this result, the target's history tells what has become of a migration.</summary>
    private bool IsSettled(NodeRecord source, InFlightAction migration, NodeRecord node, OperationRecord result)
    {
        var target = TargetOf(migration);
        var arrival = EntryOf(target, migration.ResourceId, "migrate_from");
        if (arrival?.MigrateSource == source.Name && arrival.TransitionKey != migration.TransitionKey) return true;
        if (result.Operation == "start" && IsOrphaned(source, migration)) return true;

        // An agent outlives its manager: while its host is on the ring, the service may still arrive after a stop.
        return node == target && (HasEnded(source, migration) || (result.Operation == "stop" && source.RingSince == 0));
    }

    private static bool HasEnded(NodeRecord source, InFlightAction migration) =>
        EntryOf(source, migration.ResourceId, "migrate_to")?.TransitionKey == migration.TransitionKey;

    /// <summary>Its result is neither on record nor awaited.</summary>
    private bool IsOrphaned(NodeRecord source, InFlightAction migration) =>
        !Data.InFlight.ContainsKey(migration.TransitionKey) && !HasEnded(source, migration);

    /// <summary>
    /// A target that is probed has lost its half of the story. The source's half alone reads as a migration that broke off, for which a
    /// healthy service would be restarted.
    /// </summary>
    private static void ForgetFinishedMigration(NodeRecord source, NodeRecord probed, string resource)
    {
        if (EntryOf(source, resource, "migrate_to") is not { } migration || migration.MigrateTarget != probed.Name) return;
        if (EntryOf(source, resource, "last") is { Operation: "stop" or "start" } last && last.CallId > migration.CallId)
        {
            source.History[resource].Entries.Remove(migration.Id);
        }
    }

    private void DoubtMigrationsFrom(NodeRecord source)
    {
        if (source.OpenMigrations is null) return;
        foreach (var migration in source.OpenMigrations.Values) Doubt(source, migration);
    }

    /// <summary>For a node that comes with its own history, which knows of no arrival, or that is about to leave.</summary>
    private void DoubtMigrationsTo(NodeRecord target)
    {
        foreach (var source in Data.Nodes.Values)
        {
            if (source.OpenMigrations is null) continue;
            foreach (var migration in source.OpenMigrations.Values)
            {
                if (TargetOf(migration) == target && IsOrphaned(source, migration)) Doubt(source, migration);
            }
        }
    }

    /// <summary>A part of the service, or all, may have arrived: the target's own history has it stopped before the next start.</summary>
    private void Doubt(NodeRecord source, InFlightAction migration)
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
