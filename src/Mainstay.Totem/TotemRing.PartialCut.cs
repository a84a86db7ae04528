using Mainstay.Totem.Wire;

namespace Mainstay.Totem;

/// <content>
/// Keeps a ring of Mainstay nodes delivering while some of them cannot reach each other (docs/internals/totem.md,
/// "A partial cut"). Otherwise the silences of several attempts add up, and watchdogs reset healthy nodes.
/// </content>
public sealed partial class TotemRing
{
    /// <summary>Whether this node has installed a ring with others since its start.</summary>
    private bool _hasHadCompany;

    /// <summary>The visits without progress, beyond those before a request, after which all holders answer.</summary>
    private const int VisitsBeforeRelay = 5;

    private readonly SortedDictionary<NodeId, Instant> _lastJoins = [];

    /// <summary>The nodes that the installed ring has left out as failed.</summary>
    private readonly NodeSet _justDropped = new();
    private Instant _respiteEnds;

    /// <summary>Whether all nodes that take part ran Mainstay when they last were members.</summary>
    private bool WasUniform => AreAttendantsIn(_everMainstay, except: NodeId.None);

    /// <summary>
    /// Whether no node that takes part is known to run another program. A node that has just started learns the others'
    /// makes only in a ring that lasts, so the rules that let a ring last cannot wait for that.
    /// </summary>
    private bool MayBeUniform => !_procSet.Nodes.ContainsAny(_judgedOtherMake.Nodes);

    /// <summary>
    /// Lets a new ring deliver messages before a node that it has dropped can break it up. A minority gets no such
    /// respite, because it needs the others.
    /// </summary>
    private void BeginRespite()
    {
        var isLargeEnough = _newMembers.Count > 1 && 2 * _newMembers.Count >= _configured.Count;
        _justDropped.SetToDifference(_failSet, _leavers);
        var usualEnd = _now + (_options.Token / 4);
        if (!isLargeEnough) _respiteEnds = _now;
        else if (_respiteEnds < usualEnd) _respiteEnds = usualEnd;
    }

    private bool WaitsForRespite(NodeId node) =>
        _now < _respiteEnds && _justDropped.Contains(node) && !_judgedOtherMake.Contains(node) && MayBeUniform;

    /// <summary>
    /// Whether a member that the commit token has not reached has given up a future member meanwhile, or has found a
    /// further one. It would refuse that token, so waiting for the token timeout only prolongs the silence. The others
    /// could even give up the waiting node, which sends no joins.
    /// </summary>
    private bool WithdrawsAgreement(in JoinPacket join)
    {
        if (!_members.Contains(join.Sender) || !_newMembers.Contains(join.Sender)) return false;
        if (join.RingSequence < InstalledRing.Sequence || _joinFailed.Contains(Self) || join.IsLeave) return false;
        if (!_failSet.IsSubsetOf(_joinFailed) || !WasUniform) return false;
        var hasFoundNode = _procSet.IsSubsetOf(_joinProcessors) && !_joinProcessors.IsSubsetOf(_procSet);
        return hasFoundNode || NamesFurtherFailedNode;
    }

    private bool NamesFurtherFailedNode => !_joinFailed.IsSubsetOf(_failSet);

    /// <summary>The saved time goes to the respite, so that the dropped node collects its strikes no faster.</summary>
    private void AbandonCommit(in JoinPacket join)
    {
        Rule(TotemRule.AgreementWithdrawn);
        if (NamesFurtherFailedNode) _respiteEnds = _timers.DeadlineOf(TotemTimer.TokenLoss) + (_options.Token / 4);
        JoinWhileForming(join, GatherReason.JoinInCommit);
    }

    /// <summary>
    /// Believes a non-member that another non-member has failed, if this node misses that node's joins too. Otherwise
    /// the two survivors would disagree until the consensus timeout, and then exclude each other.
    /// </summary>
    private void AdoptSilentStrangers()
    {
        var patience = _options.Token / 2;
        if (Statistics.LastTokenReceived.IsNever || _now - Statistics.LastTokenReceived < patience) return;
        if (!WasUniform) return;
        foreach (var node in _joinFailed.Nodes)
        {
            if (_members.Contains(node) || _failSet.Contains(node)) continue;
            if (HasJoinedWithin(node, patience)) continue;
            Rule(TotemRule.SilentStrangerGivenUp);
            _failSet.Add(node);
        }
    }

    /// <summary>
    /// A node that is refused just after its start gives up all who stay with its accuser. One of them may have missed the
    /// restart. It would believe this node as a member, and drop the healthy accuser.
    /// </summary>
    private void GiveUpRingOfAccuser()
    {
        if (_hasHadCompany) return;
        foreach (var node in _joinProcessors.Nodes)
        {
            if (!_joinFailed.Contains(node)) _failSet.Add(node);
        }
    }

    private bool HasJoinedWithin(NodeId node, TimeSpan span) => _lastJoins.TryGetValue(node, out var heard) && _now - heard < span;

    /// <summary>
    /// The one node that a join gives up although this node hears it, if the others would be a new majority. The two
    /// ends of a cut accuse each other. If each were believed by its own old ring, two minorities would form for ever.
    /// So all believe the end with the lower id.
    /// </summary>
    private NodeId? FindQuarrel(NodeId accuser)
    {
        // Of three nodes, only one hears both ends, so nobody can disagree with it.
        if (_configured.Count <= 3 || 2 * _members.Count > _configured.Count || !MayBeUniform) return null;
        _candidates.SetToDifference(_joinFailed, _failSet);

        // A node sends no joins while it waits for a commit token to come round.
        if (_candidates.Nodes is not [var accused] || !HasJoinedWithin(accused, _options.Token + _options.Consensus)) return null;

        // An earlier attempt must have failed. A node that has just started could otherwise turn a majority against its member.
        if (!_justDropped.Contains(accused) && !_justDropped.Contains(accuser)) return null;
        var remaining = _procSet.Count - _failSet.Count - 1;
        return 2 * remaining > _configured.Count ? accused : null;
    }

    /// <summary>
    /// Whether an answered request stays in the token, so that the next holder of the message answers too. The
    /// requester may be unable to hear this node, and a new ring serves no client until all members have caught up.
    /// </summary>
    private bool NeedsRelay(MessageSequence requested, RegularToken token) =>
        (IsSynchronising || State == TotemState.Recovery)
        && requested > token.Aru
        && token.AruNode != Self
        && _aruUnchangedCount >= _options.MissCountLimit + VisitsBeforeRelay
        && WasUniform;
}
