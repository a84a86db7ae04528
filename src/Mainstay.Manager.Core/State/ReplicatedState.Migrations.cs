using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <content>
/// Keeps the record of each unfinished <see cref="Migration"/>. Only results, fencings and exchanges change it. While a member of
/// 0.4.0 takes part there are no records, and <c>ReplicatedState.Release4Migrations.cs</c> applies instead.
/// </content>
internal sealed partial class ReplicatedState
{
    private const int TimedOut = 2;
    private const int Killed = 4;

    /// <summary>The unfinished migrations, oldest first.</summary>
    public IReadOnlyList<Migration> Migrations => Data.Migrations ?? (IReadOnlyList<Migration>)[];

    /// <summary>Whether a migration may have put a service on a node, or still may.</summary>
    public bool MayHaveMigratedTo(string node) =>
        Data.Migrations?.Exists(migration => migration.IsTargetInDoubt && migration.Target == node) == true;

    /// <summary>Whether the result of <c>migrate_to</c> is awaited.</summary>
    public bool IsAwaited(Migration migration) => Data.InFlight.ContainsKey(migration.Order.TransitionKey);

    /// <summary>Whether a plan can go on with the second half of a migration.</summary>
    public bool CanResume(Migration migration) =>
        migration.Phase == MigrationPhase.Sent && FindNode(migration.Target) is { IsMember: true, IsFenced: false };

    /// <summary>Whether the next plan must stop the service on the target, or fence that node.</summary>
    public bool MustClearTarget(Migration migration) =>
        migration is { IsTargetInDoubt: true, TargetState: MigrationTarget.MayHold }
        && !IsAwaited(migration)
        && !CanResume(migration)
        && !(migration.IsHearsay && FindNode(migration.Target) is { IsMember: true });

    /// <summary>Whether plans must see a node that is on the ring without its manager, because a service may have reached it.</summary>
    public bool MayReceiveUnnoticed(NodeRecord target) =>
        Migrations.Any(migration => migration.Target == target.Name && MustClearTarget(migration)) || HasOrphanedMigrationTo(target);

    /// <summary>The newest result that has changed or probed a resource.</summary>
    public static OperationRecord? LastActionOf(ResourceHistory? history) =>
        history?.Entries.Values.Where(IsOneOffOnResource).MaxBy(record => record.CallId);

    public static OperationRecord? EntryOf(NodeRecord? node, string resource, string name) =>
        node?.History.GetValueOrDefault(resource)?.Entries.GetValueOrDefault($"{resource}_{name}_0");

    private static bool IsOneOffOnResource(OperationRecord record) => record is { IntervalMs: 0, Operation: not "notify" };

    private bool IsEndOfMigration(NodeRecord node, string resource) => Migrations.Any(migration =>
        migration.Resource == resource
        && (migration.Source == node.Name || (migration.Target == node.Name && migration.Phase != MigrationPhase.Arrived)));

    private void FollowDispatchInMigrations(InFlightAction action, List<Effect> effects)
    {
        if (!Data.AllSpeakRelease5)
        {
            if (action is { Task: "migrate_to", IsConnection: false }) OpenMigration(action);
            return;
        }

        if (action.Task == "migrate_to") BeginMigration(action);
        if (action.Task == "migrate_from") CheckSecondHalf(action, effects);
    }

    private Migration BeginMigration(InFlightAction order)
    {
        var migration = new Migration
        {
            Order = order,
            Source = Data.Nodes.GetValueOrDefault(order.NodeId)?.Name ?? order.Attribute("CRM_meta_migrate_source") ?? "",
            Target = TargetOf(order)?.Name ?? order.Attribute("CRM_meta_migrate_target") ?? "",
        };

        // The history of a node can show its part in only one migration of a resource.
        Data.Migrations ??= [];
        Data.Migrations.RemoveAll(older => older.Resource == migration.Resource
            && (older.Source == migration.Source || older.Source == migration.Target || older.Target == migration.Source));
        Data.Migrations.Add(migration);
        return migration;
    }

    public NodeRecord? TargetOf(InFlightAction order) => FindNode(order.Attribute("CRM_meta_migrate_target") ?? "");

    /// <summary>MIG-2: the second half of a service's migration follows a first half that is on record.</summary>
    private void CheckSecondHalf(InFlightAction arrival, List<Effect> effects)
    {
        var target = NodeName(arrival.NodeId);
        if (arrival.IsConnection || Migrations.Any(known => known.Resource == arrival.ResourceId && known.Target == target)) return;
        var detail = Message.Of(
            "rule-unrecorded-migration", $"the migration of {arrival.ResourceId:resource} to {target:node} goes on without a record");
        effects.Add(SafetyRules.Broken("MIG-2", detail));
    }

    /// <summary>Records a result in its node's history, and in the migrations that it concerns.</summary>
    /// <param name="node">The node.</param>
    /// <param name="command">The result.</param>
    /// <param name="action">The action that was awaited; null for any other result.</param>
    /// <param name="effects">Receives the effects.</param>
    private void RecordWithMigrations(NodeRecord node, ResultCommand command, InFlightAction? action, List<Effect> effects)
    {
        if (!Data.AllSpeakRelease5)
        {
            RecordAsRelease4(node, command, action, effects);
            return;
        }

        DropWrittenDeparture(node, command);
        Record(node, _names.Share(command, command.Record), IsFailed(command.Record));
        if (Data.Migrations is not { } migrations) return;
        foreach (var migration in migrations.FindAll(migration => migration.Resource == command.ResourceId))
        {
            if (node.Name == migration.Source) FollowSource(migration, command, isAwaited: action is not null);
            if (node.Name == migration.Target) FollowTarget(migration, command, isAwaited: action is not null);

            // The service has been recovered, as far as the cluster's means of fencing allow.
            if (command.Record.Operation == "start" && !migration.IsShared && !IsAwaited(migration)) migrations.Remove(migration);
        }
    }

    /// <summary>A tool can write the status back with a derived entry. Its call id must not make it newer than a real result.</summary>
    private static void DropWrittenDeparture(NodeRecord node, ResultCommand command)
    {
        if (!IsOneOffOnResource(command.Record) || !node.History.TryGetValue(command.ResourceId, out var history)) return;
        for (var index = history.Entries.Count - 1; index >= 0; index--)
        {
            var entry = history.Entries.GetValueAtIndex(index);
            if (entry.Operation == "migrate_to" && entry.CallId >= command.Record.CallId) history.Entries.RemoveAt(index);
        }
    }

    private void FollowSource(Migration migration, ResultCommand command, bool isAwaited)
    {
        var result = command.Record;
        if (result.TransitionKey == migration.Order.TransitionKey)
        {
            TakeDeparture(migration, result, isSuccess: !IsFailed(result) || IsIgnored(command));
            migration.IsSourceProbeDue = migration.MayDeliver && !command.IsLost && result.Status is TimedOut or Killed;
            return;
        }

        if (IsAwaited(migration)) return;
        if (!IsOneOffOnResource(result))
        {
            // A monitor that was started again makes the owner of a connection give up the hand-over.
            if (isAwaited && result.IntervalMs > 0 && migration is { IsConnection: true, Phase: MigrationPhase.Sent }) migration.Break();
            return;
        }

        if (migration.MayDeliver)
        {
            // A node runs one action of a resource at a time, so any answer shows that the migration's agent has ended.
            if (result.Status != 0) return;
            if (result is { Operation: "monitor", ExitCode: 0 }) migration.BreakUndelivered();
            else migration.Break();
            Trigger();
        }

        if (migration.Phase == MigrationPhase.Arrived && MigrationHistories.IsCutOffStop(result)) return;
        if (result.Operation is "stop" or "start") migration.SettleSource();
    }

    private void TakeDeparture(Migration migration, OperationRecord result, bool isSuccess)
    {
        if (migration.Phase != MigrationPhase.Sending) return;
        migration.Departure = result;
        if (isSuccess) migration.Deliver();
        else if (result.Status == 0) migration.BreakUndelivered();

        // The running plan may know neither that the target must be fenced again, nor that it must not leave yet.
        if (!CanResume(migration) || FindNode(migration.Target) is { IsShuttingDown: true }) Trigger();
    }

    private void FollowTarget(Migration migration, ResultCommand command, bool isAwaited)
    {
        var result = command.Record;
        if (migration.Phase == MigrationPhase.Arrived) return;
        if (IsArrivalOf(migration, result))
        {
            TakeArrival(migration, result, isSuccess: !IsFailed(result) || IsIgnored(command));
            return;
        }

        if (migration.IsHearsay && result.TransitionKey == ProbeKey(migration, NotRunningCode)) migration.SettleTarget();
        if (result.Operation is not ("stop" or "start")) return;
        if (migration.MayDeliver)
        {
            var isStopped = result.Operation == "stop" && !IsFailed(result);
            if (isStopped && migration.TargetState == MigrationTarget.MayHold) migration.TargetState = MigrationTarget.StoppedEarly;
            return;
        }

        migration.Break();
        if (isAwaited && !migration.EarlyAttempts.Contains(result.TransitionKey)) migration.SettleTarget();
        else Trigger();
    }

    private static bool IsArrivalOf(Migration migration, OperationRecord result) =>
        result.Operation == "migrate_from" && string.Equals(result.MigrateSource, migration.Source, StringComparison.OrdinalIgnoreCase);

    private static void TakeArrival(Migration migration, OperationRecord result, bool isSuccess)
    {
        migration.Arrival = result;
        migration.Break();
        migration.TargetState = MigrationTarget.MayHold;
        migration.EarlyAttempts.Clear();
        if (isSuccess && migration.Departure is not null) migration.Phase = MigrationPhase.Arrived;
        else if (isSuccess) migration.SettleTarget();
    }

    /// <summary>Follows the successful fencing of a node.</summary>
    /// <param name="node">The node.</param>
    /// <param name="id">The fencing operation; null if an administrator has confirmed that the node is down.</param>
    /// <param name="device">The device.</param>
    private void FollowFencingInMigrations(string node, string? id, string? device)
    {
        foreach (var migration in Migrations)
        {
            var isSource = string.Equals(migration.Source, node, StringComparison.OrdinalIgnoreCase);
            var isTarget = string.Equals(migration.Target, node, StringComparison.OrdinalIgnoreCase);
            if (isSource) migration.SettleSource();
            if (isTarget && id is null) migration.SettleTarget();
            if (isTarget && id is not null) migration.FenceTarget(id, IsSelfReset(device));
            if (isSource || isTarget) Trigger();
        }
    }

    /// <summary>Follows an administrator's word that resources do not run on an absent node. Null stands for all resources.</summary>
    private void ConfirmInMigrations(NodeRecord node, HashSet<string>? resources)
    {
        foreach (var migration in Migrations.Where(migration => migration.IsTargetInDoubt && migration.Target == node.Name))
        {
            var isNamed = resources?.Overlaps([migration.Resource, InstanceName.Base(migration.Resource)]) ?? true;
            if (isNamed && !node.IsMember) migration.SettleTarget();
        }
    }

    /// <summary>Whether a device relies on a program on the fenced host, which does not run until the cluster is started there.</summary>
    private bool IsSelfReset(string? device) =>
        device == SelfFencing.Device
        || EffectiveResource.Primitives(_configuration.Section("resources"))
            .Any(primitive => primitive.Id == InstanceName.Base(device ?? "") && primitive.Type is "fence_sbd" or "external/sbd");
}
