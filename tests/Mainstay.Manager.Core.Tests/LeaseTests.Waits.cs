using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <content>What may end a wait: lowered votes, and a ring that changes or stands still.</content>
public sealed partial class LeaseTests
{
    [Fact]
    public void The_last_of_three_takes_over_a_whole_wait_after_its_expected_votes_were_lowered()
    {
        Start(3);
        _cluster[2].PowerOff();
        _cluster[3].PowerOff();
        _cluster.RunFor(Minute);

        _cluster.Ring.LoweredVotes = 1;
        _cluster.Ring.Form();

        Assert.False(_cluster.TryRunUntil(() => _cluster[1].Agents.IsActive("db"), WaitMs - 100));
        Assert.True(_cluster.TryRunUntil(() => _cluster[1].Agents.IsActive("db"), 2000), _cluster.Tail());
    }

    [Fact]
    public void Lowered_votes_do_not_vouch_for_a_voter_that_leaves_later()
    {
        Start(4);
        var owner = Owner;
        var others = _cluster.Nodes.Where(node => node != owner).ToList();
        others[2].RestartsAfterFencing = false;
        others[2].PowerOff();
        _cluster.RunFor(Minute);
        owner.KillManager();
        _cluster.Ring.LoweredVotes = 3;
        _cluster.Ring.Form();
        _cluster.RunFor(7000);

        others[1].PowerOff();

        _cluster.RunUntil(() => owner.Watchdog.Device.Resets > 0, "the owner resets", Minute);
        var fenced = others[0].Core.GetFencingHistory().Where(entry => entry.State == "success");
        Assert.DoesNotContain(owner.Name, fenced.Select(entry => entry.Target));
        _cluster.RunUntil(() => _cluster.Where("db").Count == 1, "db runs again", 2 * Minute);
    }

    [Theory]
    [InlineData(4, new uint[] { 1, 2, 4 }, 0, false)] // Node 4 has returned and grants. Nobody has vouched for node 3.
    [InlineData(4, new uint[] { 1, 2, 4 }, 20_000, true)]
    [InlineData(5, new uint[] { 1, 2, 4 }, 0, false)]
    [InlineData(5, new uint[] { 1, 2, 4 }, 20_000, true)]
    [InlineData(5, new uint[] { 1, 2 }, 0, true)]
    public void A_waiver_never_replaces_the_silence_of_a_present_voter(int count, uint[] ring, long silentMs, bool isProven)
    {
        var terms = new LeaseTerms(10_000, [.. Enumerable.Range(1, count).Select(id => (uint)id)], Arbiter: null);
        var quorum = new RingQuorum(IsQuorate: true, ring, (uint)ring.Length, ExpectedVotes: 3, Quorum: 2);
        var waiver = new VoterWaiver(target: 1, terms, quorum, sinceMs: 0);

        var answers = waiver.Apply([Answer(2, Minute, 20_000), Answer(4, Minute, silentMs)], nowMs: Minute);

        Assert.Equal(isProven, new LeaseProof(target: 1, terms, answers).HasLapsedSince(earliestMs: 10_000));
    }

    [Fact]
    public void Lowered_votes_do_not_overrule_an_arbiter_that_still_renews_the_other_node()
    {
        Start(2);
        var owner = Owner;
        var other = _cluster.Nodes.Single(node => node != owner);
        _cluster.Ring.Device!.CutOff.Add(other.Id);
        _cluster.Ring.Reconfigure(node => node == owner ? 1 : 0);
        _cluster.RunFor(1000);
        _cluster.Ring.Device.CutOff.Clear();

        _cluster.Ring.LoweredVotes = 1;
        _cluster.Ring.Form();

        Assert.False(_cluster.TryRunUntil(() => _cluster.Where("db").Count > 1, Minute), _cluster.Tail());
    }

    [Theory]
    [InlineData("0")]
    [InlineData("12s")]
    public void A_wait_that_runs_out_on_a_ring_that_is_gone_proves_nothing(string outage)
    {
        Start(3, outage);
        var waitMs = States()[0].WaitMs!.Value;
        var lost = Owner;
        var others = _cluster.Nodes.FindAll(node => node != lost);
        lost.PowerOff();
        _cluster.RunFor(waitMs - 3000);

        others.ForEach(node => node.IsRingSilent = true);
        _cluster.RunFor(5000);
        _cluster.Ring.Reconfigure(node => (int)node.Id);
        others.ForEach(node => node.IsRingSilent = false);
        _cluster.RunFor(1000);

        Assert.DoesNotContain(others.SelectMany(node => node.Core.GetFencingHistory()), entry => entry.State == "success");
        _cluster.Ring.Reconfigure(_ => 0);
        _cluster.RunUntil(() => _cluster.Where("db").Count == 1, "a takeover", 2 * Minute);
    }

    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 10_000)]
    public void A_new_ring_begins_the_wait_again_only_if_it_needs_a_node_without_a_manager(bool hasManager, int delayMs)
    {
        Start(3, outage: "0");
        var waitMs = States()[0].WaitMs!.Value;
        var third = _cluster.Nodes.Last(node => node != Owner);
        if (!hasManager) third.Request(id => new ShutDown(id));
        _cluster.RunFor(5000);

        var takeoverMs = TakeoverMs(lost =>
        {
            lost.PowerOff();
            _cluster.At(10_000, _cluster.Ring.Form);
        });

        Assert.InRange(takeoverMs - delayMs, waitMs - 1500, waitMs + 1500);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(3)]
    public void Nodes_without_watchdogs_end_the_wait_for_one_that_has_a_watchdog(int olderId)
    {
        Start(3, outage: "0", prepare: node =>
        {
            node.Watchdog.Device.Driver = node.Id == 2 ? SimDriver.Exact : SimDriver.Null;
            if (node.Id == olderId) node.OwnProtocol = HelloCommand.Release4Protocol;
        });

        _cluster[2].PowerOff();

        _cluster.RunUntil(
            () => _cluster[1].Core.GetFencingHistory().Any(entry => entry.State == "success"), "node2 is fenced", Minute);
    }

    [Fact]
    public void A_voter_that_joins_begins_the_waiver_again()
    {
        Start(5);
        var lost = Owner;
        var others = _cluster.Nodes.FindAll(node => node != lost);
        foreach (var node in others.Skip(2).Append(lost)) node.PowerOff();
        _cluster.RunFor(Minute);
        _cluster.Ring.LoweredVotes = 2;
        _cluster.Ring.Form();
        _cluster.RunFor(10_000);

        others[2].PowerOn();
        _cluster.RunFor(100);
        others[2].PowerOff();

        Assert.False(_cluster.TryRunUntil(IsLostFenced, WaitMs - 1000));
        Assert.True(_cluster.TryRunUntil(IsLostFenced, Minute), _cluster.Tail());

        bool IsLostFenced() =>
            others[0].Core.GetFencingHistory().Any(entry => entry.Target == lost.Name && entry.State == "success");
    }
}
