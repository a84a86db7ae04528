using Mainstay.Leases;
using Mainstay.Manager.Core.Tests.Harness;
using static Mainstay.Manager.Core.Tests.KnownFaults.Scenes;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Node1 waits for the reset of node3. In a whole cluster, other rules would usually hide the lack of these.</summary>
public sealed class ResetWaitsTests
{
    private const int PromiseMs = 9000;
    private const int WaitMs = 11_500;

    private readonly PulseBook _pulses = new(self: 1);
    private readonly PromiseBook _promises = new(self: 1);
    private readonly StubReplica _replica;
    private readonly VoterPoll _poll;
    private readonly ResetWaits _waits;

    public ResetWaitsTests()
    {
        var cluster = StartWithWatchdogs(ServiceOn("node3"), nodes: 3);
        cluster[3].PowerOff();
        cluster.RunUntil(() => cluster[1].Core.State!.Data.Fencing.Values.Any(fencing => fencing.Running is not null), "a wait");
        _replica = new StubReplica(cluster[1].Core.State!);
        _poll = new VoterPoll(_replica);
        var lease = new WatchdogLease(_replica, new RollCall(_replica), _pulses, _promises);
        _waits = new ResetWaits(_replica, _pulses, lease, _promises, _poll);

        _pulses.Send(_replica.Now.WallMs, long.MaxValue);
        _promises.Merge(new WatchdogPromise(3, "node3", Generation: 1, WatchdogStatus.Armed, PromiseMs, Detail: null));
        _waits.NoticeQuorum(before: null, _replica.RingQuorum);
        _waits.NoticeMembers(_replica.State);
        var operation = _replica.State.Data.Fencing.Values.Single();
        _waits.Begin(operation, operation.Running! with { TimeoutMs = WaitMs });
    }

    [Theory]
    [InlineData(false, WaitMs - 5000)]
    [InlineData(true, WaitMs)]
    public void The_wait_begins_again_if_the_partner_may_have_had_quorum_with_the_lost_node(bool wasAway, long leftMs)
    {
        _replica.Advance(5000);

        ReportSameRing(wasAway);

        Assert.Equal(leftMs, _waits.DeadlineMs - _replica.Now.MonotonicMs);
    }

    [Theory]
    [InlineData(false, false, true)]
    [InlineData(true, false, false)]
    [InlineData(true, true, true)]
    public void After_a_gap_a_wait_counts_only_if_the_managers_have_met_again(bool wasAway, bool haveMet, bool isFenced)
    {
        ReportSameRing(wasAway);
        if (haveMet) _waits.NoticeMembers(_replica.State);

        _replica.Advance(WaitMs);

        Assert.Equal(isFenced, EndWait(arbiter: null).IsSuccess);
    }

    [Fact]
    public void A_wait_fails_if_the_promise_is_withdrawn_meanwhile()
    {
        _promises.Withdraw(3, PromiseText.Closed("node3"));

        _replica.Advance(WaitMs);

        Assert.False(EndWait(arbiter: null).IsSuccess);
    }

    [Theory]
    [InlineData(new uint[] { 1, 2, 3 }, true)]
    [InlineData(new uint[] { 1, 2, 3, 4, 5 }, false)] // Nodes 4 and 5 were removed, and can still renew the lease.
    public void A_proof_needs_the_voters_of_the_promise_and_not_those_of_the_node_list(uint[] voters, bool isFenced)
    {
        LetLeaseLapse(new LeaseTerms(PromiseMs, voters, Arbiter: null), silent: [1, 2]);

        Assert.Equal(isFenced, EndWait(arbiter: null).IsSuccess);
    }

    [Theory]
    [InlineData("old", true)]
    [InlineData("new", false)]
    public void A_new_arbiter_does_not_answer_for_the_one_that_the_promise_names(string arbiter, bool isFenced)
    {
        LetLeaseLapse(new LeaseTerms(PromiseMs, [LeaseOrder.Arbiter, 1, 3], "old"), silent: [LeaseOrder.Arbiter, 1]);

        Assert.Equal(isFenced, EndWait(arbiter).IsSuccess);
    }

    /// <summary>A node that was paused hears only that its partner has left and joined.</summary>
    private void ReportSameRing(bool wasPartnerAway)
    {
        if (wasPartnerAway) _waits.NoteDepartures([new Departure(2, DepartureReason.NodeDown)]);
        _waits.NoticeQuorum(_replica.RingQuorum, _replica.RingQuorum);
    }

    private void LetLeaseLapse(LeaseTerms terms, uint[] silent)
    {
        var lease = new PromisedLease(PromiseMs, terms);
        _promises.Revise(_promises.Find("node3")! with { DownWithinMs = WatchdogPromise.NeverMs, Lease = lease });
        _replica.Advance(WaitMs);
        _poll.Run(new LeaseOrder(terms.Voters, [3]), _waits.ProofDueMs, new CoreOutbox());
        var silences = new Dictionary<uint, long> { [3] = WaitMs };
        _poll.Take(new LeaseReport([.. silent.Select(voter => new VoterAnswer(voter, 0, 0, silences))]));
    }

    private FenceDoneCommand EndWait(string? arbiter)
    {
        _waits.EndDue(arbiter, new CoreOutbox());

        // A success also needs a later pulse that node2 has confirmed.
        var number = _pulses.Send(_replica.Now.WallMs, long.MaxValue);
        var pulse = new PulseCommand(number, DownWithinMs: 0, Heard: new() { [1] = number }, IsAsking: false);
        _pulses.Take(sender: 1, pulse, _replica.Now.MonotonicMs);
        _pulses.Take(sender: 2, pulse, _replica.Now.MonotonicMs);
        _pulses.Confirm(_replica.RingQuorum, _replica.Directory, _ => true);
        _waits.EndDue(arbiter, new CoreOutbox());
        return Assert.IsType<FenceDoneCommand>(Assert.Single(_replica.Sent));
    }
}
