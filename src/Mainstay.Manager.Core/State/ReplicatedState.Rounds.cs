using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <content>
/// The rounds before and after the storing of a change. A lone member needs neither, and release 0.4.0 knows neither.
/// <para>
/// When a ring breaks up, a node delivers its own last messages even if it lacks earlier ones of the others. Its revision would then have
/// the term, the version and the mark of another one. So a change is first <em>proposed</em>, and stored when enough members have seen it.
/// </para>
/// <para>
/// A node reports a fork only for a change that its disk knows as committed. So a change is acknowledged when enough disks have
/// <em>noted</em> its commit, which they do by storing the next goal.
/// </para>
/// </content>
internal sealed partial class ReplicatedState
{
    /// <summary>Whether a change is evaluated, but not in force yet.</summary>
    public bool HasUncommittedChange => Data.Durability.Uncommitted is not null;

    /// <summary>Whether a change needs further answers of the members.</summary>
    public bool AwaitsRound => UsesRounds && MayWrite && (HasUncommittedChange || HasUnnotedRequests);

    private bool UsesRounds => Data.AllSpeakRelease5 && Data.MemberOrder.Count > 1;

    private bool HasUnnotedRequests => Data.Durability.Unnoted is { Count: > 0 };

    /// <summary>Whether the goal only notes a commit. That needs no quorum, which the change itself may have taken away.</summary>
    private bool IsOnlyNoting => Data.Durability is { IsActive: true, Prepared: null, Unnoted: not null };

    private void Propose(PreparedChange change, List<Effect> effects)
    {
        if (!UsesRounds)
        {
            Prepare(change, effects);
            return;
        }

        Data.Durability.Proposal = new Proposal(change, Data.Durability.Term, Data.Position, Seen: []);
        effects.Add(new ChangeProposed(Data.Position));
    }

    private void ApplySeen(uint sender, SeenCommand command, List<Effect> effects)
    {
        var durability = Data.Durability;
        if (durability.Proposal is not { } proposal || proposal.Position != command.Position) return;
        if (!durability.IsActive || proposal.Term != durability.Term || !IsMember(sender) || !MayWrite) return;
        Mark(proposal.Seen, sender, isIn: true);
        if (VotesOf(proposal.Seen) >= VotesNeeded()) Prepare(proposal.Change, effects);
    }

    private void Prepare(PreparedChange change, List<Effect> effects)
    {
        change.Ancestry = NextAncestry(CibVersion.OfPrinted(change.Configuration), change.Requests);
        Data.Durability.Proposal = null;
        Data.Durability.Prepared = change;
        NewGoal(effects);
    }

    /// <summary>Whether the disks that have stored this ancestry must still learn that its newest change is committed.</summary>
    private bool NeedsNote(Ancestry? stored) => UsesRounds && !IsContested && stored?.Newest != stored?.Committed;

    /// <summary>These changes were committed before any race that is open now, so they need not wait for its end.</summary>
    private void AcknowledgeNoted(List<Effect> effects)
    {
        foreach (var request in Data.Durability.Unnoted ?? []) effects.Add(StoredEffect(request, isContested: false));
        Data.Durability.Unnoted = null;
    }

    private void AbandonUnnoted(List<Effect> effects)
    {
        foreach (var request in Data.Durability.Unnoted ?? []) Answer(request.Request, ChangeRefusals.NotConfirmed, effects);
        Data.Durability.Unnoted = null;
    }

    /// <summary>A member of 0.4.0 joins. It would drop both rounds from the state, and the digests would differ.</summary>
    private void EndRounds(List<Effect> effects)
    {
        AcknowledgeNoted(effects);
        var proposed = Data.Durability.Proposal?.Change.Requests ?? [];
        foreach (var request in proposed) Answer(request.Request, ChangeRefusals.PartitionChanged, effects);
        Data.Durability.Proposal = null;
    }
}
