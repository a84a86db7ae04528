using Mainstay.Leases;

namespace Mainstay.Manager.Core;

/// <summary>Waits until a lost node must have reset itself, and then reports its fencing as done.</summary>
internal sealed class ResetWaits(
    IReplicaContext replica, PulseBook pulses, WatchdogLease lease, PromiseBook promises, VoterPoll poll)
{
    /// <summary>A voter whose last answer is so old is missed.</summary>
    private const int MissedMs = 3000;

    /// <summary>By node name, when a joining member has brought a newer promise of that node.</summary>
    private readonly OrdinalMap<long> _newsAtMs = [];

    private readonly OrdinalMap<Wait> _waits = [];

    /// <summary>The last manager that each node has introduced, by the node's name.</summary>
    private readonly OrdinalMap<ManagerBoot> _boots = [];

    /// <summary>The nodes that have left the ring since its last report of quorum. The next report may have them again.</summary>
    private readonly SortedSet<uint> _leftRing = [];

    /// <summary>Until this moment a lost node may have had quorum without any node of this partition.</summary>
    private long _quorumSinceMs = long.MinValue / 2;

    /// <summary>Whether the members have had quorum by themselves since it was last lost, so that they have missed no withdrawal.</summary>
    private bool _knowsPromises;

    /// <summary>When the ring's expected votes have last changed, or a voter has last joined.</summary>
    private long _expectedSinceMs = long.MinValue / 2;

    /// <summary>When this node has last lost quorum; null if it never has.</summary>
    private long? _quorumLostAtMs;
    private bool _mayHaveHadRival;

    /// <summary>Whether absent nodes may have had the quorum device's vote for long enough to take over, before it came back.</summary>
    public bool MayHaveHadRival => _mayHaveHadRival;

    /// <summary>When the next wait ends; the maximum for never.</summary>
    public long DeadlineMs
    {
        get
        {
            var next = long.MaxValue;
            foreach (var wait in _waits.Values)
            {
                // The voters' answers end a wait for a lease, and the members' answers end its last check.
                if (LeasedPromise(wait) is null && wait.OverAfterPulse is null) next = Math.Min(next, DownAt(wait));
            }

            return next;
        }
    }

    /// <summary>From when a wait needs nothing but the voters' answers; the maximum for never.</summary>
    public long ProofDueMs =>
        _waits.Values.Where(wait => LeasedPromise(wait) is not null).Select(DownAt).DefaultIfEmpty(long.MaxValue).Min();

    /// <summary>The promises whose leases must lapse. Only a partition with quorum may ask for that.</summary>
    public IReadOnlyList<WatchdogPromise> AwaitedLeases => _waits.Count > 0 && replica.RingQuorum is { IsQuorate: true }
        ? [.. _waits.Values.Select(LeasedPromise).OfType<WatchdogPromise>()]
        : [];

    private long NowMs => replica.Now.MonotonicMs;

    /// <summary>
    /// Records when this partition gained quorum. Two majorities share a node, which has received the lost node's last
    /// confirmed pulse. Two sides that each had a quorum device's vote may share none. It is then only known that the
    /// other side lost the vote before this side got it.
    /// </summary>
    public void NoticeQuorum(RingQuorum? before, RingQuorum quorum)
    {
        var hasGap = before is not null && MayHaveMissedQuorum(before, quorum);
        _leftRing.Clear();
        _knowsPromises &= quorum.IsQuorate && !hasGap;
        if (before?.ExpectedVotes != quorum.ExpectedVotes || HasNewVoter(before, quorum)) _expectedSinceMs = NowMs;
        if (before is { IsQuorate: true } && !quorum.IsQuorate) _quorumLostAtMs = NowMs;
        if (!quorum.IsQuorate) return;
        var nodeVotes = quorum.Members.Sum(id => replica.Directory.TryGetValue(id, out var node) ? node.Votes : 1L);
        var needsDevice = nodeVotes < quorum.Quorum && nodeVotes < quorum.Votes;
        var isContinued = before is { IsQuorate: true } && (!needsDevice || before.Members.SequenceEqual(quorum.Members));
        if (!isContinued || hasGap || MayHideGap(quorum)) _quorumSinceMs = NowMs;

        // A rival waits longer than this node's promise. Half of it leaves room for a late report of the loss.
        if (before is not { IsQuorate: true }) _mayHaveHadRival = needsDevice && NowMs - _quorumLostAtMs >= promises.OwedMs / 2;
    }

    /// <summary>Managers have left the group.</summary>
    public void NoteDepartures(IReadOnlyList<Departure> left)
    {
        var gone = left.Where(departure => departure.Reason == DepartureReason.NodeDown).Select(departure => departure.NodeId);
        _leftRing.UnionWith(gone.Intersect(replica.RingQuorum?.Members ?? []));
    }

    /// <summary>The members of this state have told each other all the promises that they know.</summary>
    public void NoticeMembers(ReplicatedState state)
    {
        if (!_knowsPromises) _knowsPromises = QuorumOverlap.HaveMembersQuorum(replica, state);
    }

    /// <summary>This node was chosen to wait for the target's reset.</summary>
    public void Begin(FencingOperation operation, FenceAttempt attempt)
    {
        var boot = BootOf(operation.Target, operation.Incarnation);
        _waits[operation.Id] = new Wait(attempt.Number, operation.Target, NowMs, attempt.TimeoutMs, boot);
    }

    /// <summary>
    /// A promise has arrived without a pulse of its node. The node may have fed by a lease until it made that promise,
    /// so its last pulse says nothing about its reset.
    /// </summary>
    public void NoteNews(string node) => _newsAtMs[node] = NowMs;

    public void NoteBoot(HelloCommand hello) => _boots[hello.NodeName] = new ManagerBoot(hello.Incarnation, hello.Boot);

    /// <summary>Reports the waits that are over, and drops those whose operations have ended.</summary>
    /// <param name="arbiter">The host of this node's arbiter; null for none.</param>
    /// <param name="outbox">Receives the outputs.</param>
    public void EndDue(string? arbiter, CoreOutbox outbox)
    {
        if (_waits.Count == 0) return;
        foreach (var (id, wait) in _waits.ToList())
        {
            var isWanted = replica.State?.Data.Fencing.GetValueOrDefault(id)?.Running?.Number == wait.Attempt;
            Message? doubt = null;
            if (isWanted && !HasBooted(wait) && !TryEnd(id, wait, arbiter, out doubt)) continue;
            _waits.Remove(id);
            if (!isWanted) continue;
            var done = new FenceDoneCommand(id, wait.Attempt, IsSuccess: doubt is null, IsUnanswered: false, doubt?.Text ?? "");
            replica.Send(done with { Time = replica.Now.WallMs }, outbox);
        }
    }

    /// <summary>The connection to the ring is lost, so another member has to wait.</summary>
    public void Reset()
    {
        _waits.Clear();
        _knowsPromises = false;
    }

    /// <summary>Saves or restores the fields, under the names that recordings have for them.</summary>
    public void Keep(Checkpoint checkpoint)
    {
        checkpoint.Keep(_waits, "_selfFencing");
        checkpoint.Keep(ref _quorumSinceMs);
        checkpoint.Keep(ref _knowsPromises);
        checkpoint.Keep(ref _quorumLostAtMs);
        checkpoint.Keep(ref _mayHaveHadRival);
        checkpoint.Keep(_boots);
        checkpoint.Keep(_newsAtMs);
        checkpoint.Keep(ref _expectedSinceMs);
        checkpoint.Keep(_leftRing);
    }

    /// <summary>
    /// Whether other nodes may have had quorum between two reports. A node that was paused goes from one quorate ring
    /// straight to the next, and never hears that it was left out meanwhile.
    /// </summary>
    private bool MayHaveMissedQuorum(RingQuorum before, RingQuorum quorum)
    {
        var stayed = before.Members.Except(_leftRing).Intersect(quorum.Members).ToList();
        if (!replica.WithdrawsPromises || stayed.Count == before.Members.Count) return false;
        return !QuorumOverlap.HasQuorumWithout(replica, quorum, quorum.Members.Except(stayed));
    }

    /// <summary>Only managers are reported to have left. A node without one may have been in another ring unnoticed.</summary>
    private bool MayHideGap(RingQuorum quorum) =>
        replica.WithdrawsPromises
        && !QuorumOverlap.HasQuorumWithout(replica, quorum, quorum.Members.Where(id => !replica.Group.Contains(id)));

    private bool HasNewVoter(RingQuorum before, RingQuorum quorum) =>
        replica.WithdrawsPromises && (quorum.Votes > before.Votes || quorum.Members.Except(before.Members).Any());

    private string? BootOf(string node, string? incarnation) =>
        _boots.TryGetValue(node, out var known) && known.Incarnation == incarnation ? known.Boot : null;

    /// <summary>
    /// Whether the target has joined again after a boot. Its new pulses would otherwise prolong the wait until it fails. A new
    /// manager alone proves no reset.
    /// </summary>
    private bool HasBooted(Wait wait) =>
        wait.Boot is not null
        && replica.State?.FindNode(wait.Target) is { IsMember: true } node
        && BootOf(wait.Target, node.Incarnation) is { } boot
        && boot != wait.Boot;

    /// <summary>
    /// Whether a wait may be reported. If this node has stood still, its ring may be history, and the target may have had
    /// quorum since. A success therefore counts only when a pulse that was sent after it has been confirmed.
    /// </summary>
    private bool TryEnd(string id, Wait wait, string? arbiter, out Message? doubt)
    {
        if (!IsOver(wait, arbiter, out doubt))
        {
            _waits[id] = wait with { OverAfterPulse = null };
            return false;
        }

        if (doubt is not null || !replica.WithdrawsPromises) return true;
        var lastPulse = wait.OverAfterPulse ?? pulses.LastNumber;
        if (pulses.IsConfirmedAfter(lastPulse) && _leftRing.Count == 0) return true;
        _waits[id] = wait with { OverAfterPulse = lastPulse };
        lease.KeepAsking();
        return false;
    }

    /// <summary>Whether a wait has ended. It has succeeded unless there is a doubt.</summary>
    private bool IsOver(Wait wait, string? arbiter, out Message? doubt)
    {
        doubt = null;
        var downAtMs = DownAt(wait);
        if (downAtMs > NowMs) return false;
        doubt = FindDoubt(wait);
        if (doubt is not null || LeasedPromise(wait) is not { Lease.Terms: var terms } promise) return true;

        // From that time on, no pulse lets the target feed or start anything. A lapse of its lease is then final.
        var answers = poll.Answers.Where(answer => answer.Voter != LeaseOrder.Arbiter || arbiter == terms.Arbiter).ToList();
        var proof = new LeaseProof(promise.NodeId, terms, WithWaivedVoters(answers, promise.NodeId, terms));
        if (proof.HasLapsedSince(downAtMs)) return true;
        var isOverdue = NowMs - wait.SinceMs >= SelfFencingBounds.WaitMs(terms.DownWithinMs);
        if (!isOverdue || proof.FindMissing(NowMs - MissedMs) is not { } missing) return false;
        doubt = LeaseText.NoProof(replica, promise, missing);
        return true;
    }

    private List<HeardAnswer> WithWaivedVoters(List<HeardAnswer> answers, uint target, LeaseTerms terms)
    {
        // The arbiter's vote is left out here, because a ring that has just started does not expect it yet.
        if (replica.RingQuorum is not { } quorum || quorum.ExpectedVotes >= replica.Directory.Count) return answers;
        var waiver = new VoterWaiver(target, terms, quorum, Math.Max(_quorumSinceMs, _expectedSinceMs));
        return waiver.Apply(answers, NowMs);
    }

    private WatchdogPromise? LeasedPromise(Wait wait) => promises.Find(wait.Target) is { Lease: not null } promise ? promise : null;

    /// <summary>Why the wait proves no reset; null if it does. A joining member can bring a promise that is newer than the wait.</summary>
    private Message? FindDoubt(Wait wait)
    {
        if (!replica.WithdrawsPromises) return null;
        if (!_knowsPromises) return PromiseText.NoReset(PromiseText.TooFewManagers);
        if (promises.Find(wait.Target) is not { Status: not WatchdogStatus.Armed } promise) return null;
        return PromiseText.NoReset(PromiseText.Obstacle(promise));
    }

    private long WaitMs(Wait wait)
    {
        if (LeasedPromise(wait) is { } leased) return SelfFencingBounds.WaitMs(leased.AfterPulseMs);
        var latestMs = replica.WithdrawsPromises ? promises.Find(wait.Target)?.DownWithinMs ?? 0 : 0;
        return Math.Max(wait.WaitMs, SelfFencingBounds.WaitMs(latestMs));
    }

    private long DownAt(Wait wait)
    {
        // If this partition has no quorum, the target may be in the quorate partition and never reset.
        if (replica.RingQuorum is not { IsQuorate: true }) return long.MaxValue;

        // If this node has never heard the target, the target was lost before the wait began. Its last pulse cannot be
        // newer than that.
        var heardMs = replica.State?.FindNode(wait.Target) is { } node ? pulses.HeardAt(node.Id) : null;
        var lastSignMs = Math.Max(heardMs ?? wait.SinceMs, _newsAtMs.GetValueOrDefault(wait.Target, long.MinValue));
        return Math.Max(lastSignMs, _quorumSinceMs) + WaitMs(wait);
    }

    internal readonly record struct Wait(
        int Attempt, string Target, long SinceMs, long WaitMs, string? Boot = null, long? OverAfterPulse = null);

    internal readonly record struct ManagerBoot(string Incarnation, string? Boot);
}
