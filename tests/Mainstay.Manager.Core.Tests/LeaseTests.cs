using Mainstay.Cib;
using Mainstay.Leases;
using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;
using Mainstay.Testing;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Self-fencing by leases, with watchdogs of 5 s and a tolerated outage of 12 s.</summary>
public sealed partial class LeaseTests
{
    /// <summary>9.02 s of feeding, 5 s until the reset, and the clocks' margin.</summary>
    private const int WaitMs = 17_635;

    private const int Minute = 60_000;

    private SimCluster _cluster = null!;

    private SimNode Owner => _cluster.Nodes.Single(node => node.Agents.IsActive("db"));

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(5)]
    public void The_wait_is_the_same_for_each_size(int nodes)
    {
        Start(nodes);

        Assert.All(States(), state => Assert.Equal(("true", WaitMs), (state.Lease, state.WaitMs)));
        Assert.InRange(TakeoverMs(lost => lost.PowerOff()), WaitMs - 600, WaitMs + 600);
    }

    [Theory]
    [InlineData(90, 110)]
    [InlineData(110, 90)]
    public void A_node_that_is_cut_off_is_reset_before_the_takeover_whatever_the_clocks_do(int own, int others)
    {
        Start(3, prepare: node => node.ClockPercent = node.Id == 2 ? own : others);
        var owner = Owner;

        TakeoverMs(Isolate);

        Assert.Equal((2u, 1), (owner.Id, owner.Watchdog.Device.Resets));
    }

    [Theory]
    [InlineData(11_900, 0)]
    [InlineData(15_000, 1)]
    public void A_busy_node_outlasts_the_tolerated_outage_of_the_whole_network(int outageMs, int resets)
    {
        Start(3, prepare: node => node.ClockPercent = 110);
        var owner = Owner;

        _cluster.Ring.Reconfigure(node => (int)node.Id);
        _cluster.RunFor(outageMs);
        _cluster.Ring.Reconfigure(_ => 0);
        _cluster.RunFor(Minute);

        Assert.Equal(resets, owner.Watchdog.Device.Resets);
    }

    [Fact]
    public void A_lease_outlasts_every_outage_that_the_ring_tolerates()
    {
        Start(3, prepare: node => node.Watchdog.ReportedTimings = new RingTimings(30_000, 36_000));
        var owner = Owner;

        _cluster.Ring.Reconfigure(node => (int)node.Id);
        _cluster.RunFor(29_900);
        _cluster.Ring.Reconfigure(_ => 0);
        _cluster.RunFor(Minute);

        Assert.Equal(("true", 0), (States()[0].Lease, owner.Watchdog.Device.Resets));
    }

    [Fact]
    public void A_manager_that_stalls_is_not_reset_by_that_alone()
    {
        Start(3);
        var owner = Owner;

        owner.HangManager(25_000);
        _cluster.RunFor(2 * Minute);

        Assert.Equal((owner, 0), (Owner, owner.Watchdog.Device.Resets));
        Assert.DoesNotContain("stop db", owner.Agents.History);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    public void A_manager_that_hangs_for_good_is_refused_and_reset(int nodes)
    {
        Start(nodes, prepare: node => node.RestartsAfterFencing = false);
        var owner = Owner;

        TakeoverMs(lost => lost.HangManager());

        Assert.Equal([owner], _cluster.Nodes.Where(node => node.Watchdog.Device.Resets > 0));
    }

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(5)]
    public void A_machine_that_resumes_without_its_manager_after_a_takeover_is_reset(int nodes)
    {
        Start(nodes, prepare: node => node.IsVirtualMachine = true);
        var paused = Owner;
        paused.KillManager();
        paused.Pause();
        Isolate(paused);
        _cluster.RunUntil(() => _cluster.Where("db").Count == 2, "a takeover", 2 * Minute);

        paused.Resume();
        _cluster.Ring.Device?.CutOff.Clear();
        _cluster.Ring.Reconfigure(_ => 0);
        _cluster.RunFor(WaitMs);

        Assert.Equal([paused], _cluster.Nodes.Where(node => node.Watchdog.Device.Resets > 0));
        Assert.Single(_cluster.Where("db"));
    }

    [Fact]
    public void A_ring_that_delivers_nothing_resets_nobody_while_datagrams_pass()
    {
        Start(3);

        _cluster.Nodes.ForEach(node => node.IsRingSilent = true);
        _cluster.RunFor(2 * Minute);

        Assert.All(_cluster.Nodes, node => Assert.Equal(0, node.Watchdog.Device.Resets));
    }

    [Fact]
    public void Nobody_takes_over_while_a_voter_that_may_renew_the_lease_is_not_heard()
    {
        Start(3);
        var owner = Owner;
        _cluster.Ring.Leases.Passes = (from, to) => from == owner.Id || to == owner.Id;

        owner.HangManager();
        _cluster.RunFor(3 * Minute);

        Assert.Equal([owner.Name], _cluster.Where("db"));
        var reasons = _cluster[1].Core.GetFencingHistory().Select(entry => entry.Reason);
        Assert.Contains(reasons, reason => reason?.Contains("may still renew its lease", StringComparison.Ordinal) == true);
    }

    [Theory]
    [InlineData(ManagerMutation.None, false)]
    [InlineData(ManagerMutation.GrantsForgotten, true)]
    internal void A_voter_that_restarts_assumes_that_it_has_just_granted(ManagerMutation mutation, bool runsTwice)
    {
        Start(3, outage: "40s", mutation: mutation);
        var owner = Owner;
        Isolate(owner);
        _cluster.RunFor(1000);

        foreach (var voter in _cluster.Nodes.Where(node => node != owner))
        {
            _cluster.Ring.Leases.Stop(voter);
            _cluster.Ring.Leases.Start(voter);
        }

        _cluster.RunFor(2 * Minute);
        Assert.Equal(runsTwice, _cluster.Violations.Count > 0);
    }

    [Theory]
    [InlineData(3u, "node3")]
    [InlineData(LeaseOrder.Arbiter, "the arbiter")]
    public void A_voter_that_takes_no_part_keeps_the_cluster_on_pulses(uint voter, string name)
    {
        Start(voter == LeaseOrder.Arbiter ? 2 : 3, prepare: _ => _cluster.Ring.Leases.Mute.Add(voter));
        _cluster.RunFor(Minute);

        Assert.All(States(), state => Assert.Null(state.Lease));
        Assert.Contains(name, States()[0].Obstacle, StringComparison.Ordinal);
        TakeoverMs(lost => lost.PowerOff());
    }

    [Fact]
    public void A_voter_that_returns_as_another_program_ends_the_leases_without_a_reset()
    {
        Start(3);

        _cluster[3].StopRing();
        _cluster.Ring.Leases.Mute.Add(3);
        _cluster[3].StartRing();
        _cluster.RunFor(Minute);

        Assert.All(States(), state => Assert.Null(state.Lease));
        Assert.Equal(0, Owner.Watchdog.Device.Resets);
    }

    [Fact]
    public void Leases_end_when_a_voter_falls_silent_without_a_change_of_the_ring_and_return_with_it()
    {
        Start(3);

        _cluster.Ring.Leases.Mute.Add(3);
        _cluster.RunFor(45_000);
        Assert.All(States(), state => Assert.Null(state.Lease));

        _cluster.Ring.Leases.Mute.Clear();
        _cluster.RunFor(Minute);
        Assert.All(States(), state => Assert.Equal("true", state.Lease));
    }

    [Theory]
    [InlineData("0", "12s", "true")]
    [InlineData("12s", "0", null)]
    [InlineData("12s", "40s", "true")]
    [InlineData("40s", "12s", "true")]
    public void A_node_can_be_lost_at_each_step_of_a_change(string before, string after, string? lease)
    {
        for (var delayMs = 0; delayMs <= 60; delayMs += 4)
        {
            Start(3, before);
            SetOutage(after);
            _cluster.RunFor(before == "0" ? 590 + delayMs : delayMs);
            var owner = Owner;
            TakeoverMs(Isolate);
            Assert.Equal([owner], _cluster.Nodes.Where(node => node.Watchdog.Device.Resets > 0));
        }

        _cluster.Ring.Reconfigure(_ => 0);
        _cluster.RunFor(2 * Minute);
        Assert.All(States(), state => Assert.Equal(lease, state.Lease));
    }

    [Theory]
    [InlineData("0", "12s")]
    [InlineData("12s", "0")]
    [InlineData("12s", "40s")]
    public void The_ring_can_pause_at_each_step_of_a_change(string before, string after)
    {
        for (var delayMs = 0; delayMs <= 40; delayMs++)
        {
            Start(3, before);
            SetOutage(after);
            _cluster.RunFor(before == "0" ? 590 + delayMs : delayMs);

            _cluster.Nodes.ForEach(node => node.IsRingSilent = true);
            _cluster.RunFor(10_200);

            Assert.True(_cluster.Nodes.TrueForAll(node => node.Watchdog.Device.Resets == 0), $"A pause after {delayMs} ms resets a node.");
        }
    }

    [Fact]
    public void The_ring_can_pause_at_each_step_while_self_fencing_is_switched_off()
    {
        for (var delayMs = 0; delayMs <= 40; delayMs++)
        {
            Start(3);
            SetOption("stonith-watchdog-timeout", "0");
            _cluster.RunFor(delayMs);

            _cluster.Nodes.ForEach(node => node.IsRingSilent = true);
            _cluster.RunFor(10_200);

            Assert.True(_cluster.Nodes.TrueForAll(node => node.Watchdog.Device.Resets == 0), $"A pause after {delayMs} ms resets a node.");
        }
    }

    [Fact]
    public void The_lease_ends_when_self_fencing_is_switched_off()
    {
        Start(3);

        SetOption("stonith-watchdog-timeout", "0");
        _cluster.RunFor(5000);

        Assert.All(_cluster.Nodes, node => Assert.Null(node.Watchdog.Disk!.Lease));
    }

    [Fact]
    public void A_node_whose_disk_refuses_the_lease_outlasts_a_restart_of_its_manager_on_a_silent_ring()
    {
        Start(3, outage: "0");
        var owner = Owner;
        owner.IsDiskFull = true;
        SetOutage("12s");
        _cluster.RunFor(5000);

        _cluster.Nodes.ForEach(node => node.IsRingSilent = true);
        owner.KillManager();
        owner.StartManager();
        _cluster.RunFor(10_200);
        Assert.Equal(0, owner.Watchdog.Device.Resets);
    }

    [Fact]
    public void A_node_whose_disk_has_lost_the_lease_on_a_silent_ring_outlasts_a_restart_of_its_manager()
    {
        Start(3);
        var owner = Owner;
        _cluster.Nodes.ForEach(node => node.IsRingSilent = true);

        // Any news about a promise causes such a write.
        owner.IsDiskFull = true;
        owner.Watchdog.Store(new StorePromises(Ticket: 0, owner.Watchdog.Disk!));
        _cluster.RunUntil(() => owner.Watchdog.Disk is null, "the file is removed", Minute);
        owner.KillManager();
        owner.StartManager();
        _cluster.RunFor(11_500);

        Assert.Equal(0, owner.Watchdog.Device.Resets);
    }

    [Fact]
    public void A_node_that_could_keep_its_lease_nowhere_outlasts_a_restart_of_its_manager_on_a_silent_ring()
    {
        Start(3);
        var owner = Owner;
        _cluster.Nodes.ForEach(node => node.IsRingSilent = true);

        // This is what a write leaves if the disk and /run are both full.
        owner.Watchdog.Disk = null;
        owner.KillManager();
        owner.StartManager();
        _cluster.RunFor(11_500);

        KnownFault.Expect("lease-without-room", () => Assert.Equal(0, owner.Watchdog.Device.Resets));
    }

    [Fact]
    public void A_lease_is_stored_when_the_disk_has_room_again()
    {
        Start(3, outage: "0");
        Owner.IsDiskFull = true;
        SetOutage("12s");
        _cluster.RunFor(5000);
        Owner.IsDiskFull = false;
        _cluster.RunFor(10_000);
        Assert.NotNull(Owner.Watchdog.Disk?.Lease);
    }

    [Fact]
    public void The_promise_names_a_lease_until_the_disk_has_lost_it()
    {
        Start(3);
        _cluster[1].DiskDelayMs = 5000;

        SetOutage("0");
        _cluster.RunUntil(() => States()[0].Lease is null, "the lease has ended", Minute);

        Assert.Null(_cluster[1].Watchdog.Disk!.Lease);
    }

    [Fact]
    public void The_survivor_of_two_keeps_its_lease_through_a_boot()
    {
        Start(2);
        _cluster[2].RestartsAfterFencing = false;
        _cluster[2].PowerOff();
        _cluster.RunFor(Minute);

        _cluster[1].PowerOff();
        _cluster[1].PowerOn();
        _cluster.RunUntil(() => _cluster.Where("db").Count == 1, "db runs", 2 * Minute);
        _cluster[1].HangManager(30_000);
        _cluster.RunFor(Minute);

        Assert.Equal(("true", 0), (States()[0].Lease, _cluster[1].Watchdog.Device.Resets));
    }

    [Fact]
    public void The_status_says_that_a_longer_tolerance_waits_for_the_absent_node()
    {
        Start(2);
        _cluster[1].RestartsAfterFencing = false;
        _cluster[1].PowerOff();
        _cluster.RunFor(Minute);
        Assert.Null(Detail());

        SetOutage("30s");
        _cluster.RunFor(Minute);
        Assert.Equal(PromiseText.EarlierTimesApply.Text, Detail());

        _cluster[1].PowerOn();
        _cluster.RunFor(Minute);
        Assert.Null(Detail());

        string? Detail() => (string?)_cluster[2].Core.GetCib().Status!.Elements("node_state").Last().Attribute("watchdog-detail");
    }

    [Fact]
    public void An_earlier_release_reads_a_leased_promise_as_an_endless_one()
    {
        Start(3);

        Assert.All(_cluster[1].Watchdog.Disk!.Nodes, promise => Assert.Equal(WatchdogPromise.NeverMs, promise.DownWithinMs));
    }

    [Fact]
    public void A_member_of_an_earlier_release_ends_the_leases()
    {
        Start(3);

        _cluster[3].KillManager();
        _cluster[3].OwnProtocol = HelloCommand.Release4Protocol;
        _cluster[3].StartManager();
        _cluster.RunFor(Minute);

        Assert.All(States(), state => Assert.Null(state.Lease));
        TakeoverMs(Isolate);
    }

    [Theory]
    [InlineData(20_000, 20_000, 20_000, true)]
    [InlineData(20_000, 20_000, 12_000, false)] // One voter has granted too recently.
    [InlineData(20_000, 9_000, 20_000, false)] // One answer is from before the end of the pulses.
    [InlineData(20_000, 30_000, 20_000, false)] // The silences are long enough, but at different times.
    [InlineData(20_000, 30_000, 25_000, true)]
    public void A_proof_needs_one_span_in_which_enough_voters_were_silent(long firstMs, long secondMs, long silentMs, bool isProven)
    {
        HeardAnswer[] answers = [Answer(2, firstMs, 20_000), Answer(3, secondMs, silentMs), Answer(4, firstMs, 20_000)];

        var proof = new LeaseProof(target: 1, new LeaseTerms(10_000, [1, 2, 3], Arbiter: null), answers);

        Assert.Equal(isProven, proof.HasLapsedSince(earliestMs: 10_000));
    }

    private static HeardAnswer Answer(uint voter, long atMs, long silentMs) =>
        new(voter, atMs, atMs, new Dictionary<uint, long> { [1] = silentMs });

    private void Start(
        int nodes, string outage = "12s", Action<SimNode>? prepare = null, ManagerMutation mutation = ManagerMutation.None)
    {
        var options = Option("stonith-watchdog-timeout", "-1") + Option("no-quorum-policy", "freeze");
        var configuration = Configurations.Standard(nodes, options + Option(ClusterOptions.OutageTolerance, outage), hasFencing: false)
            .Replace("name=\"stonith-enabled\" value=\"false\"", "name=\"stonith-enabled\" value=\"true\"", StringComparison.Ordinal);
        _cluster = new SimCluster(nodes, configuration, seed: 1, new RealPlanner()) { Mutation = mutation };
        if (nodes == 2) _cluster.Ring.Device = new SimQuorumDevice(2);

        // The model ring then forms at once, so that the tests measure the wait alone.
        var timings = new RingTimings(3000, 3600, DeviceTimeoutMs: nodes == 2 ? 10_000 : 0);
        foreach (var node in _cluster.Nodes)
        {
            node.Watchdog.Device.TimeoutMs = 5000;
            node.Watchdog.ReportedTimings = timings;
            prepare?.Invoke(node);
        }

        _cluster.StartAll();
        _cluster.RunUntil(() => _cluster.Where("db").Count == 1, "db runs");
        _cluster.RunFor(5000);
    }

    private static string Option(string name, string value) => $"<nvpair id=\"o-{name}\" name=\"{name}\" value=\"{value}\"/>";

    private void SetOutage(string value) => SetOption(ClusterOptions.OutageTolerance, value);

    private void SetOption(string name, string value)
    {
        var change = new CibChange { Operation = "modify", Scope = "crm_config", Xml = Option(name, value) };
        _cluster[2].Request(id => new ChangeCib(id, change, IsDryRun: false));
    }

    private void Isolate(SimNode lost)
    {
        _cluster.Ring.Device?.CutOff.Add(lost.Id);
        _cluster.Ring.Reconfigure(node => node == lost ? 1 : 0);
    }

    private long TakeoverMs(Action<SimNode> fault)
    {
        var lost = Owner;
        var beganMs = _cluster.Now;
        fault(lost);
        _cluster.RunUntil(() => _cluster.Nodes.Exists(node => node != lost && node.Agents.IsActive("db")), "a takeover", 2 * Minute);
        Assert.True(_cluster.Violations.Count == 0, _cluster.Tail());
        return _cluster.Now - beganMs;
    }

    private List<(string? Lease, int? WaitMs, string? Obstacle)> States() =>
    [
        .. _cluster[1].Core.GetCib().Status!.Elements("node_state").Select(node => (
            (string?)node.Attribute("watchdog-lease"),
            (int?)node.Attribute("watchdog-wait"),
            (string?)node.Attribute("watchdog-lease-obstacle"))),
    ];
}
