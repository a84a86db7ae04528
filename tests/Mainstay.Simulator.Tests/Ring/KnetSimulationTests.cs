using Mainstay.Knet;
using Mainstay.Simulator.Ring;
using Mainstay.Testing;
using Mainstay.Totem;

namespace Mainstay.Simulator.Tests.Ring;

/// <summary>Whole rings on the real knet layer: several links, crypto, fragments, path MTU.</summary>
public sealed class KnetSimulationTests(ITestOutputHelper output)
{
    private const ulong SeedCount = 100;

    [Fact]
    [Suite(Suite.Long)]
    public void Every_guarantee_holds_on_knet_and_the_runs_reach_what_links_can_do()
    {
        var campaign = RingCampaign.Run(
            RingProfile.Storm,
            firstSeed: 1,
            SeedCount,
            Environment.ProcessorCount,
            SimTransport.Knet,
            finished: null,
            TestContext.Current.CancellationToken);
        output.WriteLine(campaign.Excused.ToString());
        Assert.True(
            campaign.Failures.Count == 0,
            string.Join(Environment.NewLine, campaign.Failures.Select(failure => $"seed {failure.Seed}: {failure.Violations[0]}")));
        foreach (var (probe, hits) in campaign.Coverage.Hits.Where(hit => hit.Key.StartsWith("knet", StringComparison.Ordinal)))
        {
            output.WriteLine($"{hits,10} {probe}");
        }

        Assert.All(
            Enum.GetValues<FaultKind>().Where(RingFaults.NeedsKnet),
            kind => Assert.True(campaign.Faults[kind] > 0, $"no fault {kind}"));
        KnetEventKind[] events =
        [
            KnetEventKind.LinkUp, KnetEventKind.LinkDown, KnetEventKind.HostReachable, KnetEventKind.HostUnreachable,
            KnetEventKind.LinkMtu, KnetEventKind.DataMtu, KnetEventKind.NotAuthentic,
        ];
        KnetDropReason[] drops =
        [
            KnetDropReason.Duplicate, KnetDropReason.NotAuthentic, KnetDropReason.HostUnreachable, KnetDropReason.LateFragment,
        ];
        Assert.All(events, kind => Assert.Contains($"knet {kind}", campaign.Coverage.Hits.Keys));
        Assert.All(drops, reason => Assert.Contains($"knet drop {reason}", campaign.Coverage.Hits.Keys));
        Assert.Contains("watch gone", campaign.Coverage.Hits.Keys);
        foreach (var state in Enum.GetValues<TotemState>().Where(state => state != TotemState.Stopped))
        {
            Assert.True(campaign.Coverage.Inputs(state, TotemInput.RegularToken) > 0, $"no token in {state}");
        }
    }

    [Theory]
    [InlineData(1)]
    [InlineData(8)]
    public void The_same_seed_is_the_same_history_on_knet_too(ulong seed)
    {
        var scenario = RingScenario.Draw(seed, RingProfile.Storm, SimTransport.Knet);
        Assert.Equal(RingSimulation.Run(seed, scenario).HistoryHash, RingSimulation.Run(seed, scenario).HistoryHash);
    }

    /// <summary>
    /// Full packets, which only knet has, were refused by all when they were recovered with a second header: the new ring was given up
    /// after 2500 rotations, and the next one too (651, 751, 879, 1377, 1443).
    /// </summary>
    [Theory]
    [InlineData(651)]
    [InlineData(751)]
    [InlineData(1443)]
    [Suite(Suite.Long)]
    public void Full_packets_are_recovered(ulong seed) =>
        Assert.Empty(RingSimulation.Run(seed, RingScenario.Draw(seed, RingProfile.Storm, SimTransport.Knet)).Violations);

    /// <summary>
    /// Pings that were lost while there were faults were counted against a sound member of the ring that formed afterwards: it was held out.
    /// </summary>
    [Fact]
    public void What_was_lost_before_a_ring_stood_is_not_held_against_its_members() =>
        Assert.Empty(RingSimulation.Run(2721, RingScenario.Draw(2721, RingProfile.Storm, SimTransport.Knet)).Violations);

    /// <summary>
    /// One of two links goes down and up again and again. A link that had come back was given ten times the patience before it counted as
    /// down again, and swallowed the token for longer than the token timeout (round robin and passive alike).
    /// </summary>
    [Theory]
    [InlineData(LinkMode.Passive, 0)]
    [InlineData(LinkMode.RoundRobin, 1)]
    [InlineData(LinkMode.Active, 0)]
    [Suite(Suite.Long)]
    public void Flapping_of_one_of_two_links_changes_no_membership(LinkMode mode, int link)
    {
        for (var seed = 1UL; seed <= 2; seed++)
        {
            var calm = Flapping(mode, link);
            var quiet = RingSimulation.Run(seed, calm with { FlapEvery = 0 });
            var flapping = RingSimulation.Run(seed, calm);
            Assert.Empty(quiet.Violations);
            Assert.Empty(flapping.Violations);
            Assert.True(flapping.Faults[FaultKind.LinkFlap] > 20, $"{flapping.Faults[FaultKind.LinkFlap]} flaps");
            Assert.Equal(quiet.ConfigurationCount, flapping.ConfigurationCount);
        }
    }

    [Theory]
    [InlineData(HalfDeath.Pauses)]
    [InlineData(HalfDeath.Deaf)]
    [InlineData(HalfDeath.Mute)]
    [InlineData(HalfDeath.Loss)]
    [InlineData(HalfDeath.Joins)]
    [InlineData(HalfDeath.CrashLoop)]
    [InlineData(HalfDeath.Slow)]
    [Suite(Suite.Long)]
    public void A_half_dead_member_is_held_out_and_the_others_get_on(HalfDeath kind)
    {
        var kinds = (ulong)Enum.GetValues<HalfDeath>().Length;
        var seed = kinds + (ulong)kind;
        var scenario = RingScenario.Draw(seed, RingProfile.HalfDead);
        Assert.Equal(kind, scenario.HalfDead!.Kind);
        var result = RingSimulation.Run(seed, scenario);
        output.WriteLine(
            $"{scenario.NodeCount} nodes, nothing delivered for {result.StandstillPermille / 10.0} % of the time, "
            + $"{result.LongestStandstill.TotalMilliseconds:0} ms at once; token {scenario.Options.Token.TotalMilliseconds:0} ms");
        Assert.Empty(result.Violations);
    }

    /// <summary>
    /// A node that loses half of all packets is good enough to agree with and too bad to recover with: no ring was installed for minutes,
    /// and what was seen of the node meanwhile counted for nothing (38, 45, 66), or not enough (136, 199, 227, 269, 276, 339).
    /// </summary>
    [Theory]
    [InlineData(45)]
    [InlineData(269)]
    [Suite(Suite.Long)]
    public void A_half_dead_node_does_not_keep_a_ring_from_being_formed(ulong seed) =>
        Assert.Empty(RingSimulation.Run(seed, RingScenario.Draw(seed, RingProfile.HalfDead)).Violations);

    /// <summary>
    /// A process that starts again within a token timeout is a member of each ring that its restart brings about. It was so in spite of its
    /// hold-out, and cost the others 39 % of the time (103 and 131: 45 and 40 %).
    /// </summary>
    [Theory]
    [InlineData(96)]
    [Suite(Suite.Long)]
    public void A_crash_loop_faster_than_the_token_timeout_does_not_stop_the_others(ulong seed)
    {
        var result = RingSimulation.Run(seed, RingScenario.Draw(seed, RingProfile.HalfDead));
        Assert.Empty(result.Violations);
        Assert.InRange(result.StandstillPermille, 1, 60);
    }

    /// <summary>The check is one that can fail: without holding out, a node that loses every third datagram stops the others.</summary>
    [Fact]
    [Suite(Suite.Long)]
    public void Without_holding_out_a_half_dead_member_stops_the_others()
    {
        const ulong Seed = 3;
        var scenario = RingScenario.Draw(Seed, RingProfile.HalfDead);
        Assert.Equal(HalfDeath.Loss, scenario.HalfDead!.Kind);
        var options = scenario.Options with { HoldOut = TimeSpan.Zero, HoldOutMax = TimeSpan.Zero };
        var result = RingSimulation.Run(Seed, scenario with { Options = options });
        Assert.Contains(result.Violations, violation => violation.Rule == "stall");
    }

    /// <summary>The fixed MTU stands for the time in which no search has noticed the narrow path.</summary>
    [Fact]
    public void A_path_that_drops_large_packets_does_not_stop_delivery()
    {
        var calm = Flapping(LinkMode.Passive, link: 0) with { FlapEvery = 0, FaultPhase = 10_000_000_000, MessageSizeMax = 8000 };
        var wide = calm.Knet! with { FixedMtu = 1500 };

        var undisturbed = RingSimulation.Run(1, calm with { Knet = wide });
        var result = RingSimulation.Run(1, calm with { Knet = wide with { PathMtu = (600, 600) } });

        Assert.NotEqual(0, result.Faults.Datagrams);
        Assert.Empty(result.Violations);
        Assert.Equal(undisturbed.ConfigurationCount, result.ConfigurationCount);
    }

    private static RingScenario Flapping(LinkMode mode, int link)
    {
        const long Millisecond = 1_000_000;
        var calm = RingScenario.Draw(10, RingProfile.HalfDead);
        return calm with
        {
            NodeCount = 3,
            FaultPhase = 60_000 * Millisecond,
            SubmitEvery = 100 * Millisecond,
            HalfDead = null,
            FlapEvery = 3_000 * Millisecond,
            FlapHolds = 30_000 * Millisecond,
            FlapPeriod = 700 * Millisecond,
            Knet = calm.Knet! with { LinkCount = 2, Mode = mode, SingleLink = 1_000_000, FailingLink = link },
        };
    }
}
