namespace Mainstay.Manager.Core;

/// <summary>
/// Postpones the moves and restarts of a sound family while the gate would refuse one of its starts until an administrator acts.
/// It holds all of the family's stops or none, so that no member is stopped for a restart that waits behind a held one.
/// </summary>
/// <param name="state">The state, for one round of firing.</param>
/// <param name="gate">The gate of that round.</param>
internal sealed class RefusedRestarts(ReplicatedState state, CopyGate gate)
{
    private readonly Dictionary<(GraphRun Run, string Family), PossibleCopy?> _rivals = [];
    private readonly Dictionary<GraphRun, ILookup<string, Step>> _stepsByFamily = [];
    private bool? _mayApply;

    /// <summary>The copy that would keep a working resource down after this step; null if there is none.</summary>
    public PossibleCopy? FindRival(GraphRun run, Step step, ResourceFamilies families)
    {
        if (!TakesDown(step)) return null;
        _mayApply ??= MayApply();
        if (_mayApply == false || !run.Beginnings(step.Resource!).Any()) return null;
        var family = families.Find(step.Resource!);
        if (_rivals.TryGetValue((run, family), out var known)) return known;
        var steps = StepsByFamily(run, families)[family].ToList();
        var rival = steps.Exists(Recovers) ? null : steps.Select(FindLastingRival).FirstOrDefault(copy => copy is not null);
        _rivals[(run, family)] = rival;
        return rival;
    }

    private ILookup<string, Step> StepsByFamily(GraphRun run, ResourceFamilies families)
    {
        if (_stepsByFamily.TryGetValue(run, out var known)) return known;
        var steps = run.Steps
            .Where(step => step.Resource is not null)
            .ToLookup(step => families.Find(step.Resource!), StringComparer.Ordinal);
        _stepsByFamily[run] = steps;
        return steps;
    }

    private static bool TakesDown(Step step) => step is { Action.Task: "stop" or "demote", Resource: not null };

    private static bool IsOfClone(Step step) => step.Action.Attribute("CRM_meta_clone") is not null;

    private static bool HasLeft(NodeRecord node) => node is { Remote: null, IsMember: false, IsExpectedDown: true };

    /// <summary>A failure stays in the history until a cleanup, but a later start has repaired it.</summary>
    private static bool IsSound(NodeRecord node, string resource)
    {
        if (!node.History.TryGetValue(resource, out var history)) return false;
        var last = ReplicatedState.EntryOf(node, resource, "last");
        var repairedAt = last is { Operation: "start" or "promote" } && !ReplicatedState.IsFailed(last) ? last.CallId : int.MinValue;
        return !history.Entries.Values.Any(entry => AwaitedProbes.IsFailure(entry) && entry.CallId > repairedAt);
    }

    /// <summary>Others count on the stops of a node that has no quorum or shuts down.</summary>
    private bool MayApply() =>
        (state.Copies.Deleted.Count > 0 || state.RingNodes.Any(HasLeft))
        && state.Data.Quorum.IsQuorate
        && !state.Data.Nodes.Values.Any(node => node is { IsMember: true, IsShuttingDown: true })
        && state.Copies.All.Any(IsLasting);

    /// <summary>Whether a step ends a copy that has failed, or one of several that members have found.</summary>
    private bool Recovers(Step step)
    {
        if (!TakesDown(step) || state.FindNode(step.Action.NodeName) is not { } node) return false;
        if (!IsSound(node, step.Resource!)) return true;
        var found = state.Copies.OfPrimitive(step.Resource!).Count(copy => state.IsMember(copy.NodeId) && !state.IsUnrecorded(copy));
        return found > 1 && !IsOfClone(step);
    }

    /// <summary>The instances of a clone make room for each other, so their starts are left out.</summary>
    private PossibleCopy? FindLastingRival(Step start)
    {
        if (start.Action.Task != "start" || IsOfClone(start)) return null;
        var rival = gate.FindRival(start.Action, state.FindNode(start.Action.NodeName)?.Id ?? 0);
        return rival is not null && IsLasting(rival) ? rival : null;
    }

    /// <summary>Whether only an administrator can end an entry, because no plan probes, stops or fences it.</summary>
    private bool IsLasting(PossibleCopy copy)
    {
        if (copy is { Fate: CopyFate.LeftAlone, RenamedTo: not null }) return state.IsUnrecorded(copy);
        return HasLeft(state.Data.Nodes[copy.NodeId]) && (state.IsUnrecorded(copy) || !state.TimelessOptions.Boolean("fencing-enabled"));
    }
}
