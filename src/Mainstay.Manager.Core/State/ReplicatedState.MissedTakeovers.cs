using System.Globalization;

namespace Mainstay.Manager.Core;

/// <content>
/// A member that is to take a connection over may be unable to reach the remote node, for example behind a firewall. That says
/// nothing about the node, whose owner is still connected. The scheduler would fence it after a failed migration.
/// </content>
internal sealed partial class ReplicatedState
{
    /// <summary>Whether a result ends a takeover without any effect, while another member is still connected.</summary>
    private bool IsMissedTakeover(NodeRecord target, ResultCommand command)
    {
        if (!Data.AllSpeakRelease5 || command.IsLost) return false;
        if (command.Record.Operation != "migrate_from" || !IsFailed(command.Record)) return false;

        // The connection of a guest cannot stay behind when its machine has moved.
        return FindRemote(command.ResourceId)?.Remote is { IsUp: true, Owner: not 0, Facts.Container: null } remote
            && remote.Owner != target.Id
            && !IsBeingFenced(command.ResourceId);
    }

    /// <summary>Leaves the connection with its owner, and bans it from the target as a failed start would.</summary>
    private void GiveUpTakeover(NodeRecord target, ResultCommand command, List<Effect> effects)
    {
        // An exchange may have ended the record already.
        Migrations.FirstOrDefault(known => known.Resource == command.ResourceId && known.Target == target.Name)?.Break();

        // The target's own record of the failure must not come back when that member joins again.
        target.History.Remove(command.ResourceId);
        effects.Add(new HistoryErased(target.Id, command.ResourceId));
        var suffix = $"{command.ResourceId}#migrate_from_0";
        var seconds = command.Seconds.ToString(CultureInfo.InvariantCulture);
        SetAttribute(target, FailCountPrefix + suffix, "INFINITY", isPrivate: false, effects);
        SetAttribute(target, LastFailurePrefix + suffix, seconds, isPrivate: false, effects: null);

        var owner = NodeName(FindRemote(command.ResourceId)!.Remote!.Owner);
        var text = Message.Of(
            "event-takeover-missed",
            $"{target.Name:node} could not take over the connection to {command.ResourceId:resource} "
            + $"from {owner:owner}: {command.Record.ExitReason:reason}");
        effects.Add(new Noted(TraceTopic.Resource, text, target.Name, command.ResourceId) { Level = TraceLevel.Warning });
        StatusChanged();
        Trigger();
    }
}
