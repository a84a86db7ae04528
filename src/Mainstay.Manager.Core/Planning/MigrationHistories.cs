namespace Mainstay.Manager.Core;

/// <summary>
/// Derives the histories of both ends of each unfinished <see cref="Migration"/> from its record. The scheduler pieces a migration
/// together from two histories by names and times, so it is shown only pairs that fit. All other entries lose the names of their
/// ends, and then concern their own node alone.
/// </summary>
/// <param name="state">The state.</param>
/// <param name="forScheduler">See <see cref="StatusView.Compose"/>.</param>
internal sealed class MigrationHistories(ReplicatedState state, bool forScheduler)
{
    /// <summary>A target that no node can be. The scheduler stops what has migrated there, and counts no failure.</summary>
    private const string Nowhere = "(abandoned)";

    private const int NotRunning = 7;

    /// <summary>The migrations from and to a node.</summary>
    public IEnumerable<Migration> At(NodeRecord node) =>
        state.Migrations.Where(migration => migration.Source == node.Name || migration.Target == node.Name);

    /// <summary>The finished entries to show for a resource on a node. If there are none, the scheduler probes it.</summary>
    public List<OperationRecord> Derive(NodeRecord node, string resource)
    {
        var own = node.History.GetValueOrDefault(resource);
        var entries = Alone(node, resource, own);
        if (IsUnseenGuest(node)) return HasLeft(node, resource) && entries.Exists(IsCutOffStop) ? [] : entries;
        foreach (var migration in At(node).Where(migration => migration.Resource == resource))
        {
            entries = migration.Source == node.Name ? OnSource(migration, node, own, entries) : OnTarget(migration, node, entries);
        }

        return entries;
    }

    /// <summary>
    /// Whether a stop has failed only because its node was lost. After an arrival, the scheduler would take that failure for a second
    /// copy, and restart the service on the target. The stop is still due instead, and the fencing of the source implies it.
    /// </summary>
    public static bool IsCutOffStop(OperationRecord result) => result is { Operation: "stop", Status: RemoteResults.NoConnection };

    private static bool EndsWithDeparture(ResourceHistory? history) =>
        ReplicatedState.LastActionOf(history) is { Operation: "migrate_to" } last && !ReplicatedState.IsFailed(last);

    private static OperationRecord Unnamed(OperationRecord entry) =>
        entry is { MigrateSource: null, MigrateTarget: null } ? entry : entry with { MigrateSource = null, MigrateTarget = null };

    /// <summary>One half of a migration as a success, which a failure with <c>on-fail=ignore</c> is too.</summary>
    private static OperationRecord Half(string operation, Migration migration, OperationRecord result) => result with
    {
        Id = $"{migration.Resource}_{operation}_0",
        Key = $"{migration.Resource}_{operation}_0",
        Operation = operation,
        ExitCode = 0,
        Status = 0,
        ExitReason = "",
        MigrateSource = migration.Source,
        MigrateTarget = migration.Target,
    };

    /// <summary>Adds an entry that is newer than the others, whether call ids or times order them.</summary>
    private static List<OperationRecord> WithNewest(IEnumerable<OperationRecord> entries, OperationRecord newest)
    {
        var older = entries.Where(entry => entry.Id != newest.Id).ToList();
        foreach (var entry in older.Where(entry => entry.IntervalMs == 0))
        {
            newest = After(entry, newest) with { CallId = Math.Max(newest.CallId, entry.CallId + 1) };
        }

        return [.. older, newest];
    }

    private static OperationRecord After(OperationRecord older, OperationRecord entry) =>
        entry with { LastChange = Math.Max(entry.LastChange, older.LastChange + 1) };

    /// <summary>Makes the scheduler stop the service on a node, or fence that node if it is down.</summary>
    private static List<OperationRecord> Abandoned(Migration migration, NodeRecord node, List<OperationRecord> entries)
    {
        var result = new OperationRecord
        {
            TransitionKey = migration.Order.TransitionKey,
            CallId = 0,
            Node = node.Name,
            LastChange = migration.Order.Since,
        };
        return WithNewest(entries, Half("migrate_to", migration, result) with { MigrateSource = node.Name, MigrateTarget = Nowhere });
    }

    /// <summary>A node's own entries, in a form that makes the scheduler read no other node's.</summary>
    private List<OperationRecord> Alone(NodeRecord node, string resource, ResourceHistory? own)
    {
        if (own is null) return [];
        var entries = own.IsConnection ? ConnectionHistory.Shown(state, node, resource, own) : own.Entries.Values;
        if (!EndsWithDeparture(own)) return [.. entries.Select(entry => MayKeepNames(entry, node, resource) ? entry : Unnamed(entry))];

        // A service has left this node. A connection has not, but its monitors have ended.
        if (!own.IsConnection) return [];
        var departure = ReplicatedState.LastActionOf(own)!;
        return [.. ConnectionHistory.BeforeHandOver(entries, departure).Select(Unnamed)];
    }

    /// <summary>Tools show where a finished migration went, as long as both its halves are on record.</summary>
    private bool MayKeepNames(OperationRecord entry, NodeRecord node, string resource)
    {
        if (forScheduler || ReplicatedState.IsFailed(entry)) return false;
        if (state.Migrations.Any(migration => migration.Resource == resource)) return false;
        if (entry.Operation != "migrate_to") return true;
        var target = state.FindNode(entry.MigrateTarget);
        return ReplicatedState.LastActionOf(node.History[resource]) is { Operation: "stop" or "start" }
            && ReplicatedState.EntryOf(target, resource, "migrate_from") is { } arrival
            && arrival.MigrateSource == node.Name
            && !ReplicatedState.IsFailed(arrival)
            && !EndsWithDeparture(target!.History[resource]);
    }

    private List<OperationRecord> OnSource(Migration migration, NodeRecord source, ResourceHistory? own, List<OperationRecord> alone)
    {
        if (migration.IsSourceSettled || migration.Phase == MigrationPhase.Sending) return alone;
        var target = state.FindNode(migration.Target);
        var hasArrived = migration.Phase == MigrationPhase.Arrived;

        // The first half alone would count as a running service. Its stop can wait until the target has been probed.
        if (hasArrived && !IsKnownOn(target, migration.Resource)) return EndsWithDeparture(own) ? [] : alone;
        if (!hasArrived && !state.CanResume(migration)) return Abandoned(migration, source, alone);

        var departure = Half("migrate_to", migration, migration.Departure!);
        if (!hasArrived && target!.History.TryGetValue(migration.Resource, out var earlier))
        {
            // The scheduler would take a newer result on the target for the end of the migration.
            foreach (var entry in earlier.Entries.Values) departure = After(entry, departure);
        }

        var entries = own is { IsConnection: true } ? ConnectionHistory.Shown(state, source, migration.Resource, own) : own?.Entries.Values;
        return WithNewest((entries ?? []).Where(entry => !hasArrived || !IsCutOffStop(entry)).Select(Unnamed), departure);
    }

    private List<OperationRecord> OnTarget(Migration migration, NodeRecord target, List<OperationRecord> alone)
    {
        if (state.MustClearTarget(migration)) return Abandoned(migration, target, alone);
        if (migration.Phase == MigrationPhase.Arrived && IsKnownOn(target, migration.Resource))
        {
            var arrival = Half("migrate_from", migration, migration.Arrival!);
            var isOwn = alone.Exists(entry => entry.TransitionKey == arrival.TransitionKey);
            return [.. alone.Where(entry => entry.Id != arrival.Id), isOwn ? arrival : arrival with { CallId = 0, LastChange = 0 }];
        }

        // The scheduler ignores a target without a history, as after a refresh or with resource-discovery=never.
        var isUnknown = !alone.Exists(entry => entry.IntervalMs == 0);
        return isUnknown && state.CanResume(migration) ? [.. alone, Absence(migration, target)] : alone;
    }

    /// <summary>The empty probe that the plan of the migration has seen or assumed.</summary>
    private static OperationRecord Absence(Migration migration, NodeRecord target)
    {
        _ = TransitionKey.TryParse(migration.Order.TransitionKey, out var key);
        return new OperationRecord
        {
            Id = $"{migration.Resource}_last_0",
            Key = $"{migration.Resource}_monitor_0",
            Operation = "monitor",
            TransitionKey = (key with { ExpectedResult = NotRunning }).ToString(),
            CallId = 0,
            ExitCode = NotRunning,
            Node = target.Name,
            Digest = migration.Departure!.Digest,
        };
    }

    private bool HasLeft(NodeRecord node, string resource) => At(node).Any(migration =>
        migration.Phase == MigrationPhase.Arrived && migration.Resource == resource && migration.Source == node.Name);

    private bool IsKnownOn(NodeRecord? node, string resource) =>
        node?.History.GetValueOrDefault(resource) is { } history
        && ReplicatedState.LastActionOf(history) is not null
        && !EndsWithDeparture(history)
        && !IsUnseenGuest(node);

    /// <summary>The scheduler takes a guest with active resources for failed while its machine or its connection is unknown.</summary>
    private bool IsUnseenGuest(NodeRecord node)
    {
        if (node.Remote is not { Facts.Container: { } machine } remote) return false;
        return remote.Owner == 0
            || UnconfirmedCopies.AwaitsConnectionProbe(state, node)
            || !state.Data.Nodes.Values.Any(host => host.History.TryGetValue(machine, out var history) && !LocalRest.IsStopped(history));
    }
}
