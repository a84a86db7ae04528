namespace Mainstay.Manager.Core;

/// <content>
/// The migrations that members bring along when they join. The state that is kept may lack a migration, or may have missed some of
/// its results.
/// </content>
internal sealed partial class ReplicatedState
{
    /// <summary>The migrations that no history shows yet, for a hello; null for none.</summary>
    public List<InFlightAction>? MigrationsForHello =>
        Migrations.Any(migration => migration.MayDeliver)
            ? [.. Migrations.Where(migration => migration.MayDeliver).Select(migration => migration.Order)]
            : null;

    /// <summary>Completes the records after new members have brought their own histories.</summary>
    /// <param name="hellos">The hellos of all members.</param>
    /// <param name="newcomers">The members that have not kept their state.</param>
    /// <param name="hadRecords">Whether the state kept records before this exchange.</param>
    /// <param name="effects">Receives the effects.</param>
    private void MergeMigrations(List<HelloCommand> hellos, List<NodeRecord> newcomers, bool hadRecords, List<Effect> effects)
    {
        if (!Data.AllSpeakRelease5)
        {
            if (hadRecords) ConvertMigrationsToRelease4(effects);
            return;
        }

        var known = Migrations.ToList();
        foreach (var order in Data.InFlight.Values.Where(action => action.Task == "migrate_to"))
        {
            if (!Migrations.Any(migration => migration.Order.TransitionKey == order.TransitionKey)) BeginMigration(order);
        }

        foreach (var order in TakeRelease4Migrations().Concat(hellos.SelectMany(hello => hello.Migrations ?? []))) AdoptOrder(order);
        foreach (var source in hadRecords ? newcomers : [.. Data.Nodes.Values])
        {
            foreach (var (resource, history) in source.History.ToList()) AdoptDeparture(source, resource, history);
        }

        foreach (var migration in Migrations)
        {
            var isNew = !known.Contains(migration);
            if (FindNode(migration.Source) is { } source && (isNew || newcomers.Contains(source))) CatchUpWithSource(migration, source);
            if (FindNode(migration.Target) is { } target && (isNew || newcomers.Contains(target))) CatchUpWithTarget(migration, target);
        }

        ReviewMigrations();
    }

    private bool HasMigrationFrom(NodeRecord source, string resource) =>
        Migrations.Any(migration => migration.Resource == resource && migration.Source == source.Name);

    /// <summary>The nodes on which a resource runs or is being started, according to their own histories.</summary>
    private IEnumerable<NodeRecord> HoldersOf(string resource) => Data.Nodes.Values.Where(node =>
        (node.History.TryGetValue(resource, out var history) && !LocalRest.IsStopped(history))
        || ActionsOf(resource, node).Any(action => LocalRest.Begins(action.Task)));

    /// <summary>Takes up a migration that another state was waiting for, unless this state shows what has become of the service.</summary>
    private void AdoptOrder(InFlightAction order)
    {
        var source = Data.Nodes.GetValueOrDefault(order.NodeId);
        if (source is { IsMember: false, IsExpectedDown: true }) return;
        if (Migrations.Any(migration => migration.Resource == order.ResourceId)) return;
        if (HoldersOf(order.ResourceId).Any(holder => holder != source || holder.IsMember)) return;
        BeginMigration(order).IsHearsay = true;
    }

    /// <summary>Takes up a migration with which the history of its source ends.</summary>
    private void AdoptDeparture(NodeRecord source, string resource, ResourceHistory history)
    {
        if (LastActionOf(history) is not { Operation: "migrate_to" } departure || HasMigrationFrom(source, resource)) return;
        if (FindNode(departure.MigrateTarget) is not { } target) return;
        var last = LastActionOf(target.History.GetValueOrDefault(resource));
        var hasBegun = IsTakingOver(target, resource) || (last?.Operation == "migrate_from" && last.MigrateSource == source.Name);
        if (!hasBegun && history.IsConnection) return;
        if (!hasBegun && HoldersOf(resource).Any(holder => holder != source))
        {
            // The service has been recovered since, and must not be restarted for an old migration. A probe finds a stray copy.
            if (target.History.TryGetValue(resource, out var stale)) UnrecordedArrivals.ForgetIfStopped(target, resource, stale);
            return;
        }

        BeginMigration(new InFlightAction
        {
            TransitionKey = departure.TransitionKey,
            NodeId = source.Id,
            Key = departure.Key,
            ResourceId = resource,
            Class = history.Class,
            Provider = history.Provider,
            Type = history.Type,
            Task = departure.Operation,
            Since = departure.LastChange,
            Attributes = new SmallMap<string> { ["CRM_meta_migrate_target"] = target.Name },
        });
    }

    private void CatchUpWithSource(Migration migration, NodeRecord source)
    {
        if (IsAwaited(migration) || LastActionOf(source.History.GetValueOrDefault(migration.Resource)) is not { } last) return;
        var departure = EntryOf(source, migration.Resource, "migrate_to");
        var hasDeparted = departure?.TransitionKey == migration.Order.TransitionKey;
        if (hasDeparted) TakeDeparture(migration, departure!, isSuccess: !IsFailed(departure!));
        if (last.TransitionKey == migration.Order.TransitionKey || last.Status != 0 || !source.IsMember) return;

        // A manager that still waited for the agent would have listed it as pending.
        if (migration.Phase == MigrationPhase.Sending) migration.Break();
        if (last.Operation == "stop" || (hasDeparted && last.Operation == "start")) migration.SettleSource();
    }

    /// <summary>A stop that the target has run elsewhere proves nothing, because the service may have arrived after it.</summary>
    private void CatchUpWithTarget(Migration migration, NodeRecord target)
    {
        if (migration.Phase == MigrationPhase.Arrived || IsAwaited(migration)) return;
        NoteEarlyActions(migration, target);
        var last = LastActionOf(target.History.GetValueOrDefault(migration.Resource));
        if (last is not null && IsArrivalOf(migration, last)) TakeArrival(migration, last, isSuccess: !IsFailed(last));
    }
}
