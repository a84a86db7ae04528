namespace Mainstay.Manager.Core;

/// <content>What the presence of its two nodes means for a <see cref="Migration"/>, and how the cluster finds out what it lacks.</content>
internal sealed partial class ReplicatedState
{
    private const int NotRunningCode = 7;

    /// <summary>
    /// Reviews the migrations after a command, and orders the probes and fencings that they need. An exchange must not order a
    /// probe, because the members that receive the state would not run it.
    /// </summary>
    private void PursueMigrations(long seconds, List<Effect> effects)
    {
        ReviewMigrations();
        if (Data.Migrations is not { } migrations) return;
        foreach (var migration in migrations)
        {
            // A stop would not tell whether the service has left. A target that died in the migration would be fenced twice.
            if (migration is { IsSourceProbeDue: true, MayDeliver: true })
            {
                Probe(migration, migration.Source, expected: 0, seconds, effects);
            }

            migration.IsSourceProbeDue = false;
            if (migration is { IsHearsay: true, MayDeliver: false, IsTargetInDoubt: true })
            {
                Probe(migration, migration.Target, NotRunningCode, seconds, effects);
            }

            // The scheduler would wait for the manager of a fenced node that is on the ring again. A node that has left in
            // order keeps its history, and may run unmanaged services.
            var target = FindNode(migration.Target);
            var isFenced = target is { Remote: null, IsMember: false, IsExpectedDown: true, History.Count: 0 };
            if (isFenced && MustClearTarget(migration)) FenceAgain(target!, effects);
        }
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

    /// <summary>The key of a migration's own probe. No plan has this many actions, so it is unique.</summary>
    private static string ProbeKey(Migration migration, int expected)
    {
        const int ActionOffset = 1_000_000_000;
        _ = TransitionKey.TryParse(migration.Order.TransitionKey, out var key);
        return (key with { Action = key.Action + ActionOffset, ExpectedResult = expected }).ToString();
    }

    private void Probe(Migration migration, string name, int expected, long seconds, List<Effect> effects)
    {
        var key = ProbeKey(migration, expected);
        if (FindNode(name) is not { IsMember: true, IsFenced: false } node || Data.InFlight.ContainsKey(key)) return;
        var attributes = new SmallMap<string>();
        foreach (var (attribute, value) in migration.Order.Attributes) attributes[attribute] = value;
        attributes.Remove("CRM_meta_name");
        attributes.Remove("CRM_meta_on_fail");
        attributes.Remove("CRM_meta_migrate_source");
        attributes.Remove("CRM_meta_migrate_target");
        attributes["CRM_meta_on_node"] = node.Name;
        attributes["CRM_meta_on_node_uuid"] = node.CibId;
        var probe = migration.Order with
        {
            TransitionKey = key,
            NodeId = node.Id,
            RouterId = node.Remote?.Owner,
            Key = $"{migration.Resource}_monitor_0",
            Task = "monitor",
            StartDelayMs = 0,
            Since = seconds,
            Attributes = attributes,
        };
        Data.InFlight[key] = probe;
        effects.Add(new ActionDispatched(probe));
        StatusChanged();
        Trigger();
    }

    /// <summary>Notes what the presence of the nodes means for each migration, and drops those that are over.</summary>
    private void ReviewMigrations()
    {
        if (Data.Migrations is not { } migrations) return;
        var running = Data.InFlight.Values.ToLookup(action => action.ResourceId, StringComparer.Ordinal);
        foreach (var migration in migrations) Review(migration, running[migration.Resource]);
        migrations.RemoveAll(migration => migration.IsOver);
        if (migrations.Count == 0) Data.Migrations = null;
    }

    /// <param name="migration">The migration.</param>
    /// <param name="running">The actions of its resource that are under way.</param>
    private void Review(Migration migration, IEnumerable<InFlightAction> running)
    {
        var source = FindNode(migration.Source);
        var target = FindNode(migration.Target);
        var onTarget = running.Where(action => action.NodeId == target?.Id);

        // Without fencing, the cluster takes a lost node for down.
        var isSourceLost = source is null or { IsMember: false, RingSince: 0 };
        if (isSourceLost && !TimelessOptions.Boolean("fencing-enabled")) migration.SettleSource();

        // A node has been removed. One that this state has never seen is still to join or to be fenced.
        if (source is null && !migration.IsHearsay) migration.SettleSource();
        if (target is null && !migration.IsHearsay) migration.SettleTarget();
        if (migration.Phase == MigrationPhase.Arrived && source is { Remote: null, IsMember: false, IsExpectedDown: true })
        {
            // The service has left the source, which has stopped in order. Its last stop is not worth a fencing, and follows its return.
            migration.SettleSource();
            if (Copies.Find(migration.Resource, source.Id) is { } copy) EndCopy(copy);
        }

        if (target is { IsMember: true, IsFenced: false }) migration.ReachTarget();

        // A remote host can boot without breaking its connection. Its new daemon guards nothing that has arrived since.
        var isRemoteAway = target is { Remote: not null, IsMember: false } && Data.Quorum.IsCurrent;
        migration.IsTargetUnguarded |= isRemoteAway && migration.IsDeliveryUnconfirmed;
        if (migration.IsConnection && IsHandOverStuck(migration, source, target, onTarget)) migration.Break();
        if (!migration.MayDeliver) return;

        migration.WasUnanswered |= !IsAwaited(migration);
        if (target is null) return;
        migration.IsTargetUnguarded |= !target.IsMember && Data.Quorum.IsCurrent;
        foreach (var action in onTarget) migration.NoteEarlyAttempt(action.TransitionKey);
        foreach (var fencing in Data.Fencing.Values)
        {
            if (fencing.Target == target.Name && fencing.Attempts.Count > 0) migration.NoteEarlyAttempt(fencing.Id);
        }
    }

    private void NoteEarlyActions(Migration migration, NodeRecord target)
    {
        foreach (var action in ActionsOf(migration.Resource, target)) migration.NoteEarlyAttempt(action.TransitionKey);
    }

    private IEnumerable<InFlightAction> ActionsOf(string resource, NodeRecord? node) =>
        Data.InFlight.Values.Where(action => action.NodeId == node?.Id && action.ResourceId == resource);

    /// <summary>
    /// Whether the migration of a connection cannot go on. Its source still holds the connection, so nothing needs recovery. A
    /// source that has lost its history is probed, because a guest's services are unknown until then.
    /// </summary>
    private bool IsHandOverStuck(Migration migration, NodeRecord? source, NodeRecord? target, IEnumerable<InFlightAction> onTarget)
    {
        if (migration.Phase == MigrationPhase.Sending) return !IsAwaited(migration);
        if (migration.Phase != MigrationPhase.Sent || onTarget.Any(action => action.Task == "migrate_from")) return false;
        return source is not { IsMember: true } || target is not { IsMember: true } || !source.History.ContainsKey(migration.Resource);
    }

    private bool IsTakingOver(NodeRecord? target, string resource) =>
        ActionsOf(resource, target).Any(action => action.Task == "migrate_from");
}
