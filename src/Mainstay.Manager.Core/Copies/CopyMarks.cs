using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Scheduler;

namespace Mainstay.Manager.Core;

/// <summary>
/// Shows in a CIB the possible copies that the scheduler cannot learn from the histories. The scheduler has such a copy probed,
/// or leaves its resource alone while no probe can run. Tools get the same marks, so their previews and findings agree with the plan.
/// </summary>
internal static class CopyMarks
{
    /// <summary>Adds the marks to a composed document. A cluster whose histories say everything gets none.</summary>
    /// <param name="document">The document.</param>
    /// <param name="state">The state that it was composed from.</param>
    /// <param name="doubted">The copies that have kept the last plan from a start, although their histories show them.</param>
    public static void Decorate(CibDocument document, ReplicatedState state, IEnumerable<PossibleCopy> doubted)
    {
        var marks = Find(state, doubted)
            .ToLookup(mark => state.Data.Nodes[mark.NodeId].CibId, mark => mark.Element, StringComparer.Ordinal);
        if (marks.Count == 0) return;
        foreach (var node in document.PackedRoot.Elements("status").Elements("node_state"))
        {
            var own = marks[node.Id() ?? ""].ToList();
            if (own.Count > 0) node.Add(new XElement(CopyMark.ListElement, own));
        }
    }

    /// <summary>Whether a probe could tell the scheduler more about a copy than it knows.</summary>
    public static bool MayProbe(ReplicatedState state, PossibleCopy copy) =>
        copy.Fate == CopyFate.Configured
        && state.Data.Nodes.GetValueOrDefault(copy.NodeId) is { IsMember: true } node
        && !CopyEvidence.EndsWithFinding(node.History.GetValueOrDefault(copy.Resource));

    private static IEnumerable<(uint NodeId, XElement Element)> Find(ReplicatedState state, IEnumerable<PossibleCopy> doubted)
    {
        var isFencing = state.TimelessOptions.Boolean("fencing-enabled");
        var doubtedPlaces = doubted.Select(copy => (copy.Resource, copy.NodeId)).ToHashSet();
        var busy = new BusyCopies(state);
        foreach (var copy in state.Copies.All)
        {
            if (copy.Fate != CopyFate.Configured)
            {
                if (copy.RenamedTo is null || !CopyGate.Counts(state, copy, isFencing)) continue;
                foreach (var name in copy.RenamedTo) yield return (copy.NodeId, new CopyMark(name, OldName: copy.Resource).ToXml());
                continue;
            }

            var isDoubted = doubtedPlaces.Contains((copy.Resource, copy.NodeId)) && MayProbe(state, copy);
            if (!isDoubted && !IsHiddenFromPlans(state, copy, isFencing)) continue;
            if (!busy.Contains(copy)) yield return (copy.NodeId, new CopyMark(copy.Resource, copy.IsPromoted).ToXml());
        }
    }

    /// <summary>A lost node needs no marks, because it is fenced. Without fencing, the scheduler reads no absent node's history.</summary>
    private static bool IsHiddenFromPlans(ReplicatedState state, PossibleCopy copy, bool isFencing)
    {
        var node = state.Data.Nodes[copy.NodeId];
        if (node.IsMember) return state.IsUnrecorded(copy);
        if (!CopyGate.Counts(state, copy, isFencing)) return false;
        if (node.Remote is null) return node.IsExpectedDown || !isFencing;
        return state.IsUnrecorded(copy) || (!isFencing && node.Remote.HasLeftServices == true);
    }

    /// <summary>
    /// The copies that a running start, stop or migration is about to record. A running probe keeps its mark, so that a new plan
    /// still orders the starts after it.
    /// </summary>
    private sealed class BusyCopies(ReplicatedState state)
    {
        private ILookup<string, InFlightAction>? _running;

        public bool Contains(PossibleCopy copy)
        {
            _running ??= state.Data.InFlight.Values
                .Where(action => action.Task == "stop" || LocalRest.Begins(action.Task))
                .ToLookup(action => action.ResourceId, StringComparer.Ordinal);
            return _running[copy.Resource].Any(action => action.NodeId == copy.NodeId || action.Task == "migrate_to");
        }
    }
}
