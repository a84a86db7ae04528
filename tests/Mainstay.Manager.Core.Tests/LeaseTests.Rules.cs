using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Manager.Core.Tests.KnownFaults;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <content>Scenes in which safety rests on a single rule. <c>eng/mutants.sh</c> breaks that rule and expects a failure.</content>
public sealed partial class LeaseTests
{
    private const string WaitOption = "stonith-watchdog-timeout";

    [Theory]
    [InlineData(3, 2)]
    [InlineData(4, 2)]
    [InlineData(5, 3)]
    [InlineData(7, 4)]
    public void A_proof_needs_so_many_voters_that_the_rest_is_no_majority(int voters, int needed)
    {
        var terms = new LeaseTerms(10_000, [.. Enumerable.Range(1, voters).Select(id => (uint)id)], Arbiter: null);
        var answers = terms.Voters.Skip(1).Select(voter => Answer(voter, Minute, silentMs: Minute)).ToList();

        Assert.False(new LeaseProof(target: 1, terms, answers.Take(needed - 1)).HasLapsedSince(earliestMs: 0));
        Assert.True(new LeaseProof(target: 1, terms, answers.Take(needed)).HasLapsedSince(earliestMs: 0));
    }

    [Fact]
    public void A_lease_that_has_lapsed_long_ago_does_not_shorten_the_wait_for_the_last_pulse()
    {
        StartWithLapsedLease();

        TakeoverMs(Isolate);
    }

    [Fact]
    public void Silences_from_before_the_end_of_the_wait_for_the_last_pulse_prove_nothing()
    {
        var lost = StartWithLapsedLease();
        Isolate(lost);
        _cluster.RunFor(2000);

        // Neither of the others can know whether its partner grants again.
        _cluster.Ring.Leases.Passes = (_, _) => false;

        Assert.False(_cluster.TryRunUntil(() => IsFenced(lost), Minute), _cluster.Tail());
        _cluster.Ring.Leases.Passes = null;
        _cluster.RunUntil(() => IsFenced(lost), "the fencing", 2 * Minute);
    }

    [Fact]
    public void A_node_that_has_heard_its_partner_long_ago_waits_from_when_it_gets_the_vote()
    {
        _cluster = Scenes.StartWithWatchdogs(Scenes.ServiceOn("node1"), nodes: 2);
        Isolate(_cluster[2]);
        _cluster.RunFor(2 * Minute);

        // A new manager would never have heard its partner, and would wait for that reason.
        Scenes.AssertNeverReset(_cluster[2]);
        _cluster[1].HangManager();
        _cluster.Ring.Device!.CutOff.Clear();

        TakeoverMs(Isolate);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_promise_that_a_joining_member_brings_begins_the_wait_again(bool isNewer)
    {
        Start(5, outage: "0");
        var waitMs = States()[0].WaitMs!.Value;
        var lost = Owner;
        var others = _cluster.Nodes.FindAll(node => node != lost);
        var late = others[3];
        _cluster.Nodes.ForEach(node => node.PowerOff());
        var disk = late.Watchdog.Disk!;
        if (isNewer) late.Watchdog.Disk = disk with { Nodes = [.. disk.Nodes.Select(Renewed)] };

        // The new managers have never heard the lost node, so the join alone changes nothing.
        others[..3].ForEach(node => node.PowerOn());
        _cluster.RunUntil(() => others[0].Core.State?.HasOperationAgainst(lost.Name) == true, "the wait has begun", Minute);
        _cluster.RunFor(10_000);

        late.PowerOn();

        Assert.Equal(!isNewer, _cluster.TryRunUntil(() => IsFenced(lost), waitMs - 1000));
        _cluster.RunUntil(() => IsFenced(lost), "the fencing", 2 * Minute);

        WatchdogPromise Renewed(WatchdogPromise promise) =>
            promise.NodeId == lost.Id ? promise with { Generation = promise.Generation + 1 } : promise;
    }

    [Fact]
    public void A_report_of_quorum_does_not_confirm_the_pulses_that_a_node_has_sent_alone()
    {
        Start(3, outage: "0");

        TakeoverMs(lost =>
        {
            Isolate(lost);
            _cluster.RunFor(8000);

            // The ring merges, and breaks again before it has delivered anything.
            lost.IsRingSilent = true;
            lost.Input(lost.Run, new QuorumInput(new RingQuorum(IsQuorate: true, [1, 2, 3], Votes: 3, ExpectedVotes: 3, Quorum: 2)));
        });
    }

    [Fact]
    public void A_manager_that_restarts_on_a_lost_node_keeps_to_the_deadline_of_the_last_one()
    {
        Start(3, outage: "0");

        TakeoverMs(lost =>
        {
            Isolate(lost);
            _cluster.RunFor(7000);
            lost.KillManager();
            lost.StartManager();
        });
    }

    [Fact]
    public void A_lease_without_a_fresh_pulse_keeps_a_node_up_but_starts_nothing()
    {
        Start(3);
        var owner = Owner;
        _cluster.Ring.Leases.Passes = (_, _) => true;
        _cluster.Ring.Reconfigure(node => (int)node.Id);
        _cluster.RunFor(2 * WaitMs);
        Assert.Equal([owner.Name], _cluster.Where("db"));

        owner.Agents.Crash("db");
        _cluster.RunFor(Minute);

        Assert.Empty(_cluster.Where("db"));
        Assert.Contains(owner.Core.GetStatus().Pending, action => action.Key == "db_start_0");
    }

    [Fact]
    public void A_node_feeds_by_a_lease_only_when_every_quorum_has_stored_it()
    {
        Start(3, outage: "0");
        var owner = Owner;
        var others = _cluster.Nodes.FindAll(node => node != owner);
        others.ForEach(node => node.DiskDelayMs = 5000);

        SetOutage("12s");
        _cluster.RunUntil(() => owner.Watchdog.HasLease, "the lease has begun", Minute);

        Assert.Contains(others.SelectMany(node => node.Watchdog.Disk!.Nodes), known => known.NodeId == owner.Id && known.Lease is not null);
    }

    [Theory]
    [InlineData("0")]
    [InlineData("12s")]
    public void A_node_does_not_feed_by_a_longer_promise_that_the_absent_node_has_not_stored(string outage)
    {
        Start(2, outage);
        var absent = _cluster[1];
        absent.PowerOff();
        _cluster.RunFor(2 * Minute);
        SetOption(WaitOption, "300s");
        _cluster.RunFor(5000);

        TakeoverMs(lost =>
        {
            Isolate(lost);
            absent.PowerOn();
        });
    }

    [Fact]
    public void A_shorter_promise_binds_a_node_that_never_learns_whether_the_others_have_heard_it()
    {
        Start(3, outage: "0");
        SetOption(WaitOption, "100s");
        _cluster.RunFor(5000);

        SetOption(WaitOption, "-1");
        DeafenAtNextPromise(Owner);

        Assert.InRange(TakeoverMs(Isolate), 0, WaitMs + 1000);
    }

    [Fact]
    public void A_node_announces_other_terms_only_after_it_has_given_up_its_lease()
    {
        // With shorter timeouts, the pulses alone would suffice, and the lease would end at once.
        Start(3, outage: "60s", prepare: node => node.Watchdog.ReportedTimings = new RingTimings(3000, 10_000));

        SetOutage("12s");
        DeafenAtNextPromise(Owner);

        TakeoverMs(Isolate);
    }

    [Fact]
    public void The_holder_gets_a_shorter_permit_before_the_others_hear_of_the_shorter_promise()
    {
        Start(3, outage: "0");
        var state = _cluster[1].Core.State!;
        var shorter = state.TimelessOptions;
        SetOption(WaitOption, "100s");
        _cluster.RunFor(5000);
        var replica = new StubReplica(state);
        var fencer = NewFencer(replica);
        fencer.ReadOption(state);
        fencer.Renew(state, new CoreOutbox());

        var outbox = new CoreOutbox();
        replica.Properties = shorter;
        fencer.ReadOption(state);
        fencer.Renew(state, outbox);

        Assert.Collection(
            outbox.Items.Where(output => output is FeedWatchdog or Multicast),
            first => Assert.InRange(Assert.IsType<FeedWatchdog>(first).UntilMs - replica.Now.MonotonicMs, 0, WaitMs),
            second => Assert.IsType<Multicast>(second));
    }

    [Fact]
    public void Only_the_voters_of_the_promise_renew_a_lease_whatever_the_node_list_says()
    {
        Start(3);
        var replica = new StubReplica(_cluster[1].Core.State!);
        replica.Directory.Remove(3);
        replica.Directory[4] = new ListedNode(4, "node4", 1);
        var fencer = NewFencer(replica);
        fencer.Promises.Load(_cluster[1].Watchdog.Disk!);

        var outbox = new CoreOutbox();
        fencer.Renew(state: null, outbox);

        var lease = Assert.Single(outbox.Items.OfType<FeedWatchdog>()).Lease!;
        Assert.Equal([2u, 3u], lease.Voters);
        Assert.Equal(1, lease.Needed);
    }

    [Fact]
    public void Each_change_of_the_expected_votes_begins_the_waiver_again()
    {
        Start(5);
        var lost = Owner;
        foreach (var node in _cluster.Nodes.Where(node => node != lost).Skip(2).Append(lost)) node.PowerOff();
        _cluster.RunFor(Minute);
        _cluster.Ring.LoweredVotes = 3;
        _cluster.Ring.Form();
        _cluster.RunFor(10_000);

        _cluster.Ring.LoweredVotes = 2;
        _cluster.Ring.Form();

        Assert.False(_cluster.TryRunUntil(() => IsFenced(lost), WaitMs - 1000));
        Assert.True(_cluster.TryRunUntil(() => IsFenced(lost), Minute), _cluster.Tail());
    }

    /// <summary>Its watchdog has a holder, and may be fed for another minute.</summary>
    private static SelfFencer NewFencer(StubReplica replica)
    {
        var fencer = new SelfFencer(replica, new RollCall(replica), new LocalExecutor("node1", 1));
        fencer.TakeWatchdog(new WatchdogFacts(WatchdogState.Armed, 5000, Minute) { LatestResetMs = 5000, Holding = WatchdogHolding.Held });
        return fencer;
    }

    /// <summary>Only its pulses keep the owner up, and it has not noticed that yet.</summary>
    private SimNode StartWithLapsedLease()
    {
        Start(3);
        var owner = Owner;
        _cluster.Ring.Leases.Passes = (from, to) => from != owner.Id && to != owner.Id;
        _cluster.RunFor(WaitMs + 7000);
        Assert.All(States(), state => Assert.Equal("true", state.Lease));
        return owner;
    }

    /// <summary>Runs until the others have the node's next promise. The node gets nothing more from the ring.</summary>
    private void DeafenAtNextPromise(SimNode node)
    {
        ((ModelRing)_cluster.Ring).Ordered = message =>
            node.IsRingSilent |= message.Sender == node.Id && message.ToInput().Decoded is PulseCommand { Promise: not null };
        _cluster.RunUntil(() => node.IsRingSilent, "a new promise");
        _cluster.RunFor(100);
    }

    private bool IsFenced(SimNode lost) => _cluster.Nodes.Exists(node =>
        node.IsRunning && node.Core.GetFencingHistory().Any(entry => entry.Target == lost.Name && entry.State == "success"));
}
