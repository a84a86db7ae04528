using Mainstay.Cib;

namespace Mainstay.Scheduler;

/// <summary>
/// The time from which a failure ages. A history is dated by the clock of its node. The manager therefore adds a node attribute
/// for each failed entry, with the time on the clock that the plan is made by.
/// </summary>
public static class FailureTime
{
    /// <summary>The name of that attribute for the <c>lrm_rsc_op</c> with this id. Its value is in seconds since 1970.</summary>
    public static string AttributeFor(string entryId) => "#failed-" + entryId;

    internal static long? Of(HistoryEntry entry, ClusterNode node) =>
        IntegerText.TryReadLeading(node.Attributes.GetValueOrDefault(AttributeFor(entry.Id)), out long time) ? time : entry.LastChange;
}
