using System.Globalization;

namespace Mainstay.Manager.Core;

/// <content>
/// Checks each order against the rules of docs/internals/invariants.md, apart from the code that keeps them. A broken rule is
/// reported, and the order is carried out all the same. A coordinator of 0.4.0 does not keep all of these rules.
/// </content>
internal sealed partial class ReplicatedState
{
    private static bool ChangesRole(InFlightAction action) =>
        action is { IntervalMs: 0, Task: "start" or "stop" or "promote" or "demote" or "migrate_to" or "migrate_from" };

    /// <summary>The resources whose role an action in flight changes, each with its node.</summary>
    private HashSet<(string Resource, uint NodeId)> FindChanging() =>
        [.. Data.InFlight.Values.Where(ChangesRole).Select(action => (action.ResourceId, action.NodeId))];

    /// <param name="action">An action that is about to begin.</param>
    /// <param name="changing">The result of <see cref="FindChanging"/>, which gets this action too.</param>
    /// <param name="effects">Receives the reports.</param>
    private void AssertOrder(InFlightAction action, HashSet<(string Resource, uint NodeId)> changing, List<Effect> effects)
    {
        if (!Data.AllSpeakRelease5 || !ChangesRole(action)) return;
        var (resource, node) = (action.ResourceId, Data.Nodes[action.NodeId]);
        if (!changing.Add((resource, node.Id)))
        {
            Report("ACT-2", Message.Of("rule-overlap", $"{resource:resource} gets a second action at a time on {node.Name:node}"));
        }

        if (action.Task is not ("start" or "promote")) return;
        if (FindSecondCopy(action) is { } rival)
        {
            Report("RES-1", Message.Of(
                "rule-second-copy",
                $"{resource:resource} is started or promoted on {node.Name:node} beside a copy on {NodeName(rival.NodeId):rival}"));
        }

        if (node.IsFenced)
        {
            Report("RES-3", Message.Of("rule-fenced-node", $"{resource:resource} starts on {node.Name:node}, which counts as fenced"));
        }

        if (HasFencingUnderWay && IsEarlierRunBeingFenced(node))
        {
            Report("ACT-3", Message.Of("rule-during-fencing", $"{resource:resource} starts on {node.Name:node} during its fencing"));
        }

        void Report(string rule, Message detail) => effects.Add(SafetyRules.Broken(rule, detail));
    }

    /// <summary>Only members count here, because <c>requires</c> may allow a start beside the copy of a lost node.</summary>
    private PossibleCopy? FindSecondCopy(InFlightAction action)
    {
        // The end of a maintenance enters copies that nothing has shown, perhaps while this order is on its way.
        var others = Copies.OfPrimitive(action.ResourceId)
            .Where(copy => copy.NodeId != action.NodeId && IsMember(copy.NodeId))
            .Where(copy => copy.Parameters is not null || !IsUnrecorded(copy));
        if (action.Task == "start")
        {
            return action.Attribute("CRM_meta_clone") is null ? others.FirstOrDefault(copy => copy.Resource == action.ResourceId) : null;
        }

        _ = int.TryParse(action.Attribute("CRM_meta_promoted_max"), CultureInfo.InvariantCulture, out var allowed);
        return others.Where(copy => copy.IsPromoted).Skip(Math.Max(1, allowed) - 1).FirstOrDefault();
    }

    /// <summary>A fencing of the present run may begin while an order is on its way, which breaks no rule.</summary>
    private bool IsEarlierRunBeingFenced(NodeRecord node) => Data.Fencing.Values.Any(operation =>
        operation is { Action: not "on", Running: not null }
        && operation.Target == node.Name
        && !IsCurrent(operation.Target, operation.Incarnation));
}
