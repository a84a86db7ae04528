using System.Globalization;

namespace Mainstay.Manager.Core;

/// <summary>
/// The copies for which the coordinator has skipped a start or a promotion. This keeps a stale entry from becoming an outage:
/// the next plan probes each of them that can be probed, and the end of any of them causes a new plan.
/// </summary>
internal sealed class RivalCopies
{
    private readonly OrdinalMap<PossibleCopy> _rivals = [];
    private bool _hasNewDoubt;

    /// <summary>The copies that plans are to probe, until a probe has answered.</summary>
    public IEnumerable<PossibleCopy> Doubted => _rivals.Values;

    public void Add(PossibleCopy rival, ReplicatedState state)
    {
        var key = string.Create(CultureInfo.InvariantCulture, $"{rival.Resource} {rival.NodeId}");
        if (_rivals.TryAdd(key, rival) && CopyMarks.MayProbe(state, rival)) _hasNewDoubt = true;
    }

    /// <summary>Drops the rivals that need no probe. The new plan meets them again if they still keep it from a start.</summary>
    public void BeginPlan(ReplicatedState state)
    {
        _hasNewDoubt = false;
        var settled = _rivals.Where(pair => HasYielded(state, pair.Value) || !CopyMarks.MayProbe(state, pair.Value));
        foreach (var (key, _) in settled.ToList()) _rivals.Remove(key);
    }

    public bool NeedPlan(ReplicatedState state) =>
        _hasNewDoubt || (_rivals.Count > 0 && _rivals.Values.Any(rival => HasYielded(state, rival)));

    /// <summary>Saves or restores the fields.</summary>
    public void Keep(Checkpoint checkpoint)
    {
        checkpoint.Keep(_rivals);
        checkpoint.Keep(ref _hasNewDoubt);
    }

    private static bool HasYielded(ReplicatedState state, PossibleCopy rival) =>
        state.Copies.Find(rival.Resource, rival.NodeId) is not { } now || (rival.IsPromoted && !now.IsPromoted);
}
