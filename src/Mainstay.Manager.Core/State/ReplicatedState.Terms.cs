using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Mainstay.Cib;

namespace Mainstay.Manager.Core;

/// <content>
/// Which membership may store changes, and when it begins its term. A membership that may lack the newest revision begins a term only
/// for a requested change. Otherwise the manager that happens to start first would outrank the later configuration of another.
/// </content>
internal sealed partial class ReplicatedState
{
    /// <summary>The loser of a race may have begun a term for each repeated report of its quorum. The winner skips far more.</summary>
    public const int WinnersLead = 1000;

    private const int RunDigestBytes = 3;

    /// <summary>
    /// Whether this partition may change the configuration (spec/manager.md section 1; no-quorum-policy=ignore relaxes it).
    /// </summary>
    public bool MayWrite => Data.Quorum.IsCurrent && (Data.Quorum.IsQuorate || IgnoresQuorum || IsProvisional);

    /// <summary>Whether the quorum report shows that all members of this state apply the rules of release 0.4.0.</summary>
    public bool HasNoEarlierRelease => Data.Quorum.AwaitsManagers is not null;

    /// <summary>
    /// Like <see cref="HasNoEarlierRelease"/>, but also between an exchange and its quorum report. An exchange with an
    /// earlier release erases the ancestry.
    /// </summary>
    private bool AllKnowNewRules => HasNoEarlierRelease || Data.Durability.Ancestry is not null;

    /// <summary>Whether these are the first nodes of a <see cref="NewCluster"/>, which store their changes in term 0.</summary>
    public bool IsProvisional => AllowsFewManagers && IsNew && (IsMinority || !Data.Quorum.IsQuorate);

    /// <summary>
    /// Whether a <see cref="FencingRace"/> is open. Revisions then keep the term from before the split until an urgent change is
    /// acknowledged, so that unanswered changes outrank nothing.
    /// </summary>
    public bool IsContested => Data.Quorum.IsContested == true;

    /// <summary>Whether no race is open, and yet this partition is not about to commit its configuration.</summary>
    public bool CannotConfirm => Data.Quorum.IsCurrent && !IsContested && (!MayWrite || Data.Durability.IsTermDeferred || LacksDisks);

    /// <summary>The term with which the newest configuration competes in an exchange.</summary>
    public long Rank => NewCluster.Rank(Data.Durability.ConfigurationTerm, GoalAncestry, GoalConfiguration);

    /// <summary>Whether the newest requested change has not reached a majority of the nodes.</summary>
    public bool HasChangeOnMinority => GoalAncestry?.IsOnMinority == true;

    private Ancestry? GoalAncestry => Data.Durability.Prepared?.Ancestry ?? Data.Durability.Ancestry;

    private bool IsNew => NewCluster.IsNew(Data.Durability.ConfigurationTerm, Data.Durability.Ancestry, Data.Configuration);

    private bool LacksDisks => VotesOf(Data.MemberOrder) - VotesOf(Data.Durability.Failed) < VotesNeeded();

    private bool IsMinority => VotesOf(Data.MemberOrder) * 2 <= (Data.Quorum.ListedVotes ?? VotesOf(Directory.Keys));

    private bool AllowsFewManagers => HasNoEarlierRelease;

    private bool IgnoresQuorum => TimelessOptions.Choice("no-quorum-policy") == "ignore";

    /// <summary>The members whose disks count. Once all nodes are present, no better revision can turn up, so all count.</summary>
    private IEnumerable<uint> SoundMembers =>
        Data.Durability.Damaged is { } damaged && !Directory.Keys.All(IsMember) ? Data.MemberOrder.Except(damaged) : Data.MemberOrder;

    /// <summary>The ancestry that a member stores with <see cref="GoalConfiguration"/>.</summary>
    public Ancestry? AncestryToStore(uint nodeId)
    {
        if (GoalAncestry is not { } ancestry) return null;

        // A lone member commits a change by storing it, and no other node could report its loss.
        if (!IsContested && Data.MemberOrder.TrueForAll(id => id == nodeId)) ancestry = ancestry.Commit();
        return ancestry with { IsOnMinority = ancestry.IsOnMinority && IsMinority };
    }

    /// <summary>
    /// The votes that should store a revision, normally a majority. If the partition may write by other means
    /// (two_node, last_man_standing, a quorum device or the policy ignore), the votes of all nodes of its ring suffice.
    /// </summary>
    private uint VotesWanted()
    {
        var majority = Math.Max(Data.Quorum.Needed, (Data.Quorum.ExpectedVotes / 2) + 1);
        return Math.Min(majority, VotesOf(Data.Quorum.RingMembers));
    }

    /// <summary>
    /// Members with these votes must have a revision on disk before it counts. Managers that run the services must be able to store
    /// changes however few they are, because agents write permanent attributes during a promotion.
    /// </summary>
    private uint VotesNeeded() =>
        AllowsFewManagers ? Math.Min(VotesWanted(), Math.Max(1, VotesOf(Data.MemberOrder))) : VotesWanted();

    private uint VotesOf(IEnumerable<uint> nodes)
    {
        uint votes = 0;
        foreach (var id in nodes) votes += Directory.TryGetValue(id, out var node) ? node.Votes : 1;
        return votes;
    }

    private Refused? WhyNotWritable()
    {
        if (!MayWrite) return ChangeRefusals.NoQuorum;
        if (VotesOf(Data.MemberOrder) < VotesNeeded()) return ChangeRefusals.TooFewManagers;
        var damaged = Data.MemberOrder.Except(SoundMembers).ToList();
        var lacksSoundCopy = damaged.Count == Data.MemberOrder.Count || IsNew;
        return damaged.Count > 0 && lacksSoundCopy ? ChangeRefusals.LostRevisions(damaged.Select(NodeName)) : null;
    }

    /// <summary>
    /// Begins a term, defers it, or refuses the queued changes. The membership and its quorum must be known.
    /// </summary>
    private void BeginTerm(List<Effect> effects)
    {
        var durability = Data.Durability;
        var needsFirstTerm = durability.ConfigurationTerm == 0 && !IsProvisional;
        if (durability.IsActive && !needsFirstTerm) return;
        durability.IsActive = false;
        durability.IsTermDeferred = AllowsFewManagers;
        if (WhyNotWritable() is { } refusal)
        {
            RefuseQueue(refusal, effects);
            AbandonUnnoted(effects);
            return;
        }

        var hasEnoughDisks = VotesOf(SoundMembers) >= VotesWanted();
        var isEntitled = Data.Quorum.IsQuorate || IgnoresQuorum;
        var hasChange = durability.Queue.Count > 0 || HasUncommittedChange || HasUnnotedRequests;
        var isDue = hasEnoughDisks ? isEntitled || hasChange : hasChange && Data.Quorum.AwaitsManagers != true;
        if (isDue) NewTerm(effects);
    }

    /// <summary>
    /// Follows a report of the quorum. At the end of a race, the members store the configuration again in their own term. A winner
    /// begins a further term, because the loser may have taken the same one for an urgent change.
    /// </summary>
    private void UpdateTerm(QuorumCommand command, List<Effect> effects)
    {
        var isOver = IsContested && command.IsContested != true;
        Data.Quorum.IsContested = command.IsContested;
        var durability = Data.Durability;
        var hasWon = (isOver && command.HasWonRace == true) || command.HasWonLate == true;
        if (hasWon) durability.Term += WinnersLead;

        // Receipts do not count without quorum. A prepared change therefore needs a new term, in which the members store it again.
        var missesReceipts = isOver || (Data.AllSpeakRelease5 && HasUncommittedChange);
        if (missesReceipts && !MayWrite) durability.IsActive = false;
        if (durability.IsActive && hasWon) NewTerm(effects);
        else if (durability.IsActive && isOver) StoreInOwnTerm(effects);
        else BeginTerm(effects);
    }

    private void StoreInOwnTerm(List<Effect> effects)
    {
        Data.Durability.ConfigurationTerm = Data.Durability.Term;
        NewGoal(effects);
    }

    private void NewTerm(List<Effect> effects)
    {
        Data.Durability.IsActive = false;
        Data.Durability.IsPromised = false;
        Data.Durability.IsTermDeferred = false;
        Data.Durability.Term++;
        NewGoal(effects);
    }

    /// <summary>An exchange is complete. The state must hold nothing that a member of an earlier release would drop from it.</summary>
    private void ResetTerm(List<HelloCommand> hellos, ExchangeRound round)
    {
        var durability = Data.Durability;
        durability.Term = hellos.Max(hello => Math.Max(hello.Term, hello.Promised));
        Data.Quorum.AwaitsManagers = null;
        Data.Quorum.ListedVotes = null;
        Data.Quorum.IsContested = null;
        durability.IsTermDeferred = false;
        durability.Damaged = null;
        if (hellos.Any(hello => hello.Protocol < HelloCommand.Release4Protocol))
        {
            durability.Ancestry = null;
            durability.Prepared?.Ancestry = null;
            foreach (var operation in Data.Fencing.Values) operation.HasLateArrival = null;
            return;
        }

        // A revision on some disk may have a term that began after the hellos. It would outrank the changes of any lower term.
        durability.Term += round.LateTerms;
        if (Data.AllSpeakRelease5) durability.Term += round.LateLeads * WinnersLead;
        var damaged = hellos.Where(hello => hello.HasLostRevisions).Select(hello => hello.NodeId).ToList();
        if (damaged.Count > 0) durability.Damaged = damaged;
    }

    private Ancestry? NextAncestry(CibVersion version, List<PreparedRequest> requests)
    {
        if (!AllowsFewManagers) return null;
        var ancestry = Data.Durability.Ancestry ?? Ancestry.Unknown(Version);
        if (!requests.Exists(request => request is { IsChanged: true, Request.Length: > 0 })) return ancestry;

        // In a later term, the same coordinator can use the version of an abandoned change again.
        var run = Data.Nodes[Coordinator].Incarnation;
        if (Data.AllSpeakRelease5) run = string.Create(CultureInfo.InvariantCulture, $"{run}:{Data.Durability.Term}");
        var digest = SHA256.HashData(Encoding.UTF8.GetBytes(run));
        var change = new ChangeMark(Convert.ToHexStringLower(digest, 0, RunDigestBytes), version with { NumUpdates = 0 });
        return ancestry.Add(change) with { IsOnMinority = true };
    }

    private void CommitAncestry(List<Effect> effects)
    {
        if (GoalAncestry is not { } ancestry) return;
        if (IsContested)
        {
            // These changes are not acknowledged yet, so their loss would be no fork.
            Data.Durability.Ancestry = ancestry;
            return;
        }

        Data.Durability.Ancestry = ancestry.Commit() with { IsOnMinority = ancestry.IsOnMinority && IsMinority };
        if (!UsesRounds && ancestry.Newest is { } change && change != ancestry.Committed) effects.Add(new ChangeCommitted(change));
    }
}
