using System.Globalization;

namespace Mainstay.Manager.Core;

/// <content>
/// A member that is to take a connection over may be unable to reach the remote node, for example behind a firewall. That says
/// nothing about the node, whose owner is still connected. The scheduler would fence it after a failed migration.
/// </content>
internal sealed partial class ReplicatedState
{
    /// <summary>The migration of a connection that this result ends without any effect; null for other results.</summary>
    private Migration? FindMissedTakeover(NodeRecord target, ResultCommand command)
    {
        if (command.IsLost || command.Record.Operation != "migrate_from" || !IsFailed(command.Record)) return null;

        // The connection of a guest cannot stay behind when its machine has moved.
        if (FindRemote(command.ResourceId)?.Remote is not { IsUp: true, Owner: not 0, Facts.Container: null } remote) return null;
        if (IsBeingFenced(command.ResourceId)) return null;
        return Migrations.FirstOrDefault(migration =>
            migration.Phase == MigrationPhase.Sent
            && migration.Resource == command.ResourceId
            && migration.Source == NodeName(remote.Owner)
            && migration.Target == target.Name);
    }

    /// <summary>Leaves the connection with its owner, and bans it from the target as a failed start would.</summary>
    private void GiveUpTakeover(Migration migration, NodeRecord target, ResultCommand command, List<Effect> effects)
    {
        migration.Break();

        // The target's own record of the failure must not come back when that member joins again.
        target.History.Remove(command.ResourceId);
        effects.Add(new HistoryErased(target.Id, command.ResourceId));
        var suffix = $"{command.ResourceId}#migrate_from_0";
        var seconds = command.Seconds.ToString(CultureInfo.InvariantCulture);
        SetAttribute(target, FailCountPrefix + suffix, "INFINITY", isPrivate: false, effects);
        SetAttribute(target, LastFailurePrefix + suffix, seconds, isPrivate: false, effects: null);

        var text = Message.Of(
            "event-takeover-missed",
            $"{target.Name:node} could not take over the connection to {command.ResourceId:resource} "
            + $"from {migration.Source:owner}: {command.Record.ExitReason:reason}");
        effects.Add(new Noted(TraceTopic.Resource, text, target.Name, command.ResourceId) { Level = TraceLevel.Warning });
        StatusChanged();
        Trigger();
    }
}
