namespace Mainstay.Manager.Core;

/// <summary>
/// An administrator who lowers the expected votes vouches that the surplus voters help nobody, as the wait for pulses
/// assumes too. Their silence can then stand in for answers that a <see cref="LeaseProof"/> would never get.
/// </summary>
/// <param name="target">The node whose lease must lapse.</param>
/// <param name="terms">The terms that it has promised.</param>
/// <param name="quorum">The ring, with its lowered votes.</param>
/// <param name="sinceMs">From when the administrator's word holds.</param>
internal sealed class VoterWaiver(uint target, LeaseTerms terms, RingQuorum quorum, long sinceMs)
{
    /// <summary>The answers that count, with those of the waived voters.</summary>
    public List<HeardAnswer> Apply(List<HeardAnswer> answers, long nowMs)
    {
        var others = terms.Voters.Where(voter => voter != target).ToList();
        var absent = others.FindAll(voter => !VoterPoll.IsPresent(quorum, voter));

        // Nobody knows which of the absent voters are off. So a waiver never replaces the silence of a present one.
        var lacking = LeaseProof.CountNeeded(terms) - (others.Count - absent.Count);
        var surplus = terms.Voters.Count - (int)quorum.ExpectedVotes;
        if (lacking <= 0 || lacking > surplus) return answers;
        var waived = absent.Select(Waive).OrderByDescending(answer => answer.SilentMs[target]).Take(lacking);
        return [.. answers.Where(answer => !absent.Contains(answer.Voter)), .. waived];

        HeardAnswer Waive(uint voter)
        {
            var silentMs = nowMs - SilentSinceMs(answers.Find(answer => answer.Voter == voter));
            return new HeardAnswer(voter, nowMs, nowMs, new SortedDictionary<uint, long> { [target] = silentMs });
        }
    }

    /// <summary>A voter's own report of a later grant overrules the administrator.</summary>
    private long SilentSinceMs(HeardAnswer? own) => own is not null && own.SilentMs.TryGetValue(target, out var silentMs)
        ? Math.Max(sinceMs, own.AnsweredMs - silentMs)
        : sinceMs;
}
