using Mainstay.Ring.Core;

namespace Mainstay.Ring.Libraries;

/// <summary>The steps of a change of membership or quorum, in the order in which they happen.</summary>
internal enum MembershipStep
{
    /// <summary>The process groups are those of the new ring.</summary>
    GroupsSynchronised,

    /// <summary>The nodes are about to exchange their votes. A quorum device has to decide now.</summary>
    VotersKnown,

    /// <summary>The new ring is in service, and its quorum is decided.</summary>
    RingInService,

    /// <summary>Quorum was gained or lost within a ring.</summary>
    QuorumChanged,

    /// <summary>The expected votes are different.</summary>
    ExpectedVotesChanged,
}

/// <summary>One step, for all sessions.</summary>
/// <param name="Step">What has happened.</param>
/// <param name="ExpectedVotes">The new number, for <see cref="MembershipStep.ExpectedVotesChanged"/>.</param>
internal readonly record struct MembershipNews(MembershipStep Step, uint ExpectedVotes = 0);

/// <summary>
/// Turns the node's outputs into the steps that the libraries report. All events of one change name the same ring,
/// because dlm_controld waits for ever if those of cpg and quorum differ.
/// </summary>
internal sealed class ToldMembership
{
    private readonly SortedSet<uint> _lost = [];
    private RingMembers? _synchronised;

    /// <summary>Whether a first ring is in service.</summary>
    public bool IsKnown { get; private set; }

    /// <summary>The ring whose process groups are in force.</summary>
    public RingMembers Groups { get; private set; } = RingMembers.None;

    /// <summary>The ring that a quorum device has to name in its polls.</summary>
    public RingMembers Voters { get; private set; } = RingMembers.None;

    /// <summary>The last ring that went into service.</summary>
    public RingMembers InService { get; private set; } = RingMembers.None;

    /// <summary>
    /// The nodes that joined with that ring. A node that was briefly absent has both left and joined.
    /// </summary>
    public IReadOnlyList<uint> Joined { get; private set; } = [];

    /// <summary>The nodes that left with that ring.</summary>
    public IReadOnlyList<uint> Left { get; private set; } = [];

    public bool IsQuorate { get; private set; }

    /// <summary>Applies an output of the node. Returns null if the clients need no notification.</summary>
    public MembershipNews? Apply(in RingOutput output)
    {
        switch (output.Kind)
        {
            case RingOutputKind.GroupsSynchronised:
                _synchronised = Groups = output.Ring!;
                _lost.UnionWith(Groups.Lost);
                return new MembershipNews(MembershipStep.GroupsSynchronised);
            case RingOutputKind.VotersKnown:
                Voters = output.Ring!;
                return new MembershipNews(MembershipStep.VotersKnown);
            case RingOutputKind.ExpectedVotesChanged:
                return new MembershipNews(MembershipStep.ExpectedVotesChanged, output.Number);
            case RingOutputKind.QuorumChanged:
                return ApplyQuorum(output.Quorum!.IsQuorate);
            default:
                return null;
        }
    }

    private MembershipNews? ApplyQuorum(bool isQuorate)
    {
        var wasQuorate = IsQuorate;
        IsQuorate = isQuorate;
        if (_synchronised is not { } ring)
        {
            return isQuorate == wasQuorate ? null : new MembershipNews(MembershipStep.QuorumChanged);
        }

        var stayed = InService.Members.Intersect(ring.Members).Except(_lost).ToList();
        Left = [.. InService.Members.Except(stayed)];
        Joined = [.. ring.Members.Except(stayed)];
        InService = ring;
        IsKnown = true;
        _synchronised = null;
        _lost.Clear();
        return new MembershipNews(MembershipStep.RingInService);
    }
}
