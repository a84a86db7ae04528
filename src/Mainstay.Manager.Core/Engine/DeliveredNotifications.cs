using Mainstay.Scheduler;

namespace Mainstay.Manager.Core;

/// <summary>
/// The notifications that agents have received before an action that has not begun yet. A new plan contains them again, and Pacemaker
/// sends them each time. Mainstay repeats them only once. Otherwise each plan could be interrupted at the same point, and two clones would
/// keep each other from being promoted for ever.
/// </summary>
internal sealed class DeliveredNotifications
{
    private const int MostDeliveries = 2;

    private readonly List<Step> _steps = [];

    /// <summary>Whether a step announces an action to a copy of a clone.</summary>
    public static bool IsAnnouncement(Step step) =>
        step.Action.Task == "notify" && step.Action.Attribute("CRM_meta_notify_type") == "pre";

    /// <summary>Notes that the agent has received the notification of a step.</summary>
    public void Add(Step step) => _steps.Add(step);

    /// <summary>Whether the agent has received this exact notification the maximum number of times.</summary>
    public bool IsExhausted(Step step) => _steps.Count(delivered => IsSame(delivered.Action, step.Action)) >= MostDeliveries;

    /// <summary>Forgets the notifications that a new plan does not repeat, except those of resources that it has to leave alone.</summary>
    public void KeepFor(GraphRun? run, Func<string, bool> isHeld)
    {
        if (_steps.Count == 0) return;
        var planned = (run?.Steps ?? []).Select(step => (step.Action.Key, step.Action.NodeId)).ToHashSet();
        _steps.RemoveAll(step => !isHeld(step.Resource!) && !planned.Contains((step.Action.Key, step.Action.NodeId)));
    }

    /// <summary>Forgets the notifications of some resources.</summary>
    public void Forget(Func<string, bool> isMeant) => _steps.RemoveAll(step => isMeant(step.Resource!));

    /// <summary>Forgets all notifications.</summary>
    public void Clear() => _steps.Clear();

    private static bool IsSame(GraphAction first, GraphAction second) =>
        first.Key == second.Key && first.NodeId == second.NodeId && first.Attributes.SequenceEqual(second.Attributes);
}
