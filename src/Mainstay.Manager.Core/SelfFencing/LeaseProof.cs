namespace Mainstay.Manager.Core;

/// <summary>
/// Proves from the voters' answers that a node's lease had lapsed at some moment. The silences are facts, whatever has
/// caused them, so the proof needs neither the ring nor a voter that keeps on refusing.
/// </summary>
/// <param name="target">The node.</param>
/// <param name="terms">The terms that it has promised.</param>
/// <param name="answers">The newest answer of each voter.</param>
internal sealed class LeaseProof(uint target, LeaseTerms terms, IEnumerable<HeardAnswer> answers)
{
    private readonly List<HeardAnswer> _answers =
    [
        .. answers.Where(answer =>
            answer.Voter != target && terms.Voters.Contains(answer.Voter) && answer.SilentMs.ContainsKey(target)),
    ];

    private int Needed => CountNeeded(terms);

    /// <summary>Without so many voters, the target and the rest are no majority.</summary>
    public static int CountNeeded(LeaseTerms terms) => terms.Voters.Count - terms.Majority + 1;

    /// <summary>Whether the lease had lapsed at a moment that is no earlier than the given one.</summary>
    public bool HasLapsedSince(long earliestMs) =>
        _answers.Exists(first => first.AskedMs >= earliestMs && HasLapsedAt(first.AskedMs));

    /// <summary>The voters that have not answered since a time, if no proof is possible without them; else null.</summary>
    public List<uint>? FindMissing(long sinceMs)
    {
        var heard = _answers.Where(answer => answer.AskedMs >= sinceMs).Select(answer => answer.Voter).ToList();
        return heard.Count >= Needed ? null : [.. terms.Voters.Where(voter => voter != target && !heard.Contains(voter))];
    }

    /// <summary>All silences must cover the same span. The node could otherwise have renewed through each voter in turn.</summary>
    private bool HasLapsedAt(long momentMs) => _answers.Count(answer => WasSilentBefore(answer, momentMs)) >= Needed;

    private bool WasSilentBefore(HeardAnswer answer, long momentMs)
    {
        if (answer.AskedMs < momentMs) return false;
        var afterMomentMs = SelfFencingBounds.AtMostMs(answer.AnsweredMs - momentMs);
        return answer.SilentMs[target] - afterMomentMs >= SelfFencingBounds.WaitMs(terms.DownWithinMs);
    }
}
