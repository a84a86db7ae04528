using Mainstay.Simulator.Ring;
using Mainstay.Testing;
using Mainstay.Totem;

namespace Mainstay.Simulator.Tests.Ring;

public sealed class RingSimulationTests(ITestOutputHelper output)
{
    private const ulong SeedCount = 1200;

    [Fact]
    [Suite(Suite.Long)]
    public void Every_guarantee_holds_in_every_run_and_the_runs_reach_every_transition()
    {
        var campaign = RingCampaign.Run(
            RingProfile.Storm, firstSeed: 1, SeedCount, Environment.ProcessorCount, finished: null, TestContext.Current.CancellationToken);
        var coverage = campaign.Coverage;
        foreach (var (probe, hits) in coverage.Hits)
        {
            output.WriteLine($"{hits,10} {probe}");
        }

        AssertNoViolations(campaign);
        Assert.All(
            Enum.GetValues<FaultKind>().Where(kind => !RingFaults.NeedsKnet(kind)),
            kind => Assert.True(campaign.Faults[kind] > 0, $"no fault {kind}"));
        coverage.Add(AcceleratedRuns().Coverage);
        foreach (var scenario in DirectedScenarios())
        {
            var result = RingSimulation.Run(1, scenario);
            Assert.Empty(result.Violations);
            coverage.Add(result.Coverage);
        }

        var (documented, unreached) = (DocumentedAsUnreached(), Unreached(coverage));
        Assert.True(
            documented.SequenceEqual(unreached),
            $"reached, against the table: {string.Join(", ", documented.Except(unreached))}; "
            + $"not reached, and not in the table: {string.Join(", ", unreached.Except(documented))}");
        Assert.Contains("fragment dropped", coverage.Hits.Keys);
        Assert.Equal(
            DocumentedTransitions().Order(StringComparer.Ordinal),
            coverage.Hits.Keys.Where(probe => probe.StartsWith("state ", StringComparison.Ordinal)));
    }

    [Fact]
    [Suite(Suite.Long)]
    public void Every_guarantee_holds_with_the_timers_of_real_clusters()
    {
        var campaign = RingCampaign.Run(
            RingProfile.Endurance, firstSeed: 1, count: 6, Environment.ProcessorCount, finished: null,
                TestContext.Current.CancellationToken);
        AssertNoViolations(campaign);
        Assert.True(campaign.NodeTime > TimeSpan.FromHours(10), $"{campaign.NodeTime} of nodes");
    }

    private static RingCampaign AcceleratedRuns()
    {
        var campaign = RingCampaign.Run(
            RingProfile.Accelerated, firstSeed: 1, count: 100, Environment.ProcessorCount, finished: null,
                TestContext.Current.CancellationToken);
        AssertNoViolations(campaign);
        return campaign;
    }

    [Fact]
    [Suite(Suite.Long)]
    public void How_many_run_side_by_side_changes_nothing()
    {
        var one = RingCampaign.Run(RingProfile.Storm, 100, 12, jobs: 1, finished: null, TestContext.Current.CancellationToken);
        var four = RingCampaign.Run(RingProfile.Storm, 100, 12, jobs: 4, finished: null, TestContext.Current.CancellationToken);
        Assert.Equal(12UL, four.RunCount);
        Assert.Equal((one.HistoryHash, one.EventCount, one.NodeTime), (four.HistoryHash, four.EventCount, four.NodeTime));
        Assert.Equal(one.Coverage.Hits, four.Coverage.Hits);
    }

    /// <summary>What random trouble of this size reaches too rarely to rely on.</summary>
    private static IEnumerable<RingScenario> DirectedScenarios()
    {
        // Nearly no message is heard, but every token: the window fills up; or, with less patience, nodes take themselves out.
        var calm = RingScenario.DrawBase(1) with
        {
            NodeCount = 3,
            FaultPhase = 1_500_000_000,
            DelayMinimum = 200_000,
            DelayMean = 0,
            Loss = 0,
            Duplication = 0,
            TypedLoss = 0,
            PartitionEvery = 0,
            CrashEvery = 0,
            CrashInChange = 0,
            PauseEvery = 0,
            SubmitEvery = 300_000,
            MessageSizeMax = 60_000,
            UndeliveredMax = 2000,
            StartSpread = 0,
        };
        var deaf = calm with { TypedLoss = 800_000, TypedLossType = (int)WireType.Message, EventCountMax = 5_000_000 };
        var options = calm.Options with { WindowSize = 300, MaxMessages = 100, FailReceiveLimit = 2500 };
        yield return deaf with { Options = options };
        yield return deaf with { TypedLoss = 970_000, Options = options with { FailReceiveLimit = 20 } };

        // A new ring is demanded again and again, in every state.
        yield return calm with { ForceEvery = 8_000_000, UndeliveredMax = 40 };

        // False evidence gets nodes held out, and then shrinks the ring that holds them out.
        yield return calm with
        {
            IsUniform = true,
            FaultPhase = 30_000_000_000,
            EvidenceEvery = 200_000_000,
            SubmitEvery = 50_000_000,
            MessageSizeMax = 200,
            UndeliveredMax = 40,
            Options = calm.Options with { HoldOut = TimeSpan.FromSeconds(2), HoldOutMax = TimeSpan.FromSeconds(8) },
        };

        // All agree, and no commit token ever comes: Gather by timeout, time after time.
        yield return calm with
        {
            FaultPhase = 5_000_000_000,
            TypedLoss = 1_000_000,
            TypedLossType = (int)WireType.CommitToken,
            SubmitEvery = 50_000_000,
            MessageSizeMax = 200,
            UndeliveredMax = 40,
        };
    }

    /// <summary>States x inputs and rules that no run reached.</summary>
    private static string[] Unreached(RingCoverage coverage)
    {
        var inputs =
            from state in Enum.GetValues<TotemState>()
            from input in Enum.GetValues<TotemInput>()
            where coverage.Inputs(state, input) == 0
            select $"{state} {input}";
        var rules = Enum.GetValues<TotemRule>().Where(rule => coverage.Rules(rule) == 0).Select(rule => $"rule {rule}");
        return [.. inputs.Concat(rules).Order(StringComparer.Ordinal)];
    }

    /// <summary>The table "Not reached, and why" in docs/internals/reliability-ring.md: states and inputs, each a list.</summary>
    private static string[] DocumentedAsUnreached()
    {
        var lines = File.ReadLines(Path.Combine(Repository.Root, "docs", "internals", "reliability-ring.md"))
            .SkipWhile(line => !line.StartsWith("| State | Input | Why |", StringComparison.Ordinal))
            .Skip(2)
            .TakeWhile(line => line.StartsWith('|'));
        var cells =
            from line in lines
            let columns = line.Split('|', StringSplitOptions.TrimEntries)
            from state in columns[1].Split(", ")
            from input in columns[2].Split(", ")
            select $"{state} {input}";
        return [.. cells.Order(StringComparer.Ordinal)];
    }

    private static void AssertNoViolations(RingCampaign campaign)
    {
        TestContext.Current.TestOutputHelper?.WriteLine(campaign.Excused.ToString());
        Assert.True(
            campaign.Failures.Count == 0,
            string.Join(Environment.NewLine, campaign.Failures.Select(failure => $"seed {failure.Seed}: {failure.Violations[0]}")));
    }

    /// <summary>The table of transitions in docs/internals/totem.md.</summary>
    private static IEnumerable<string> DocumentedTransitions() =>
        from line in File.ReadLines(Path.Combine(Repository.Root, "docs", "internals", "totem.md"))
            .SkipWhile(line => !line.StartsWith("| From | To |", StringComparison.Ordinal))
            .Skip(2)
            .TakeWhile(line => line.StartsWith('|'))
        let cells = line.Split('|', StringSplitOptions.TrimEntries)
        select $"state {cells[1]} -> {cells[2]}";

    [Theory]
    [InlineData(7)]
    [InlineData(33)]
    [InlineData(220)]
    public void The_same_seed_is_the_same_history(ulong seed)
    {
        var first = RingSimulation.Run(seed);
        var second = RingSimulation.Run(seed);
        Assert.Equal(first.HistoryHash, second.HistoryHash);
        Assert.Equal(first.EventCount, second.EventCount);
        Assert.NotEqual(first.HistoryHash, RingSimulation.Run(seed + 1).HistoryHash);
    }

    [Fact]
    public void A_trace_does_not_change_the_history()
    {
        using var trace = new StringWriter();
        Assert.Equal(RingSimulation.Run(11).HistoryHash, RingSimulation.Run(11, trace).HistoryHash);
        Assert.Contains("Regular", trace.ToString(), StringComparison.Ordinal);
    }

    /// <summary>
    /// Seeds that found something once: a join storm between nodes that disagree for good on who failed (12, 39, 227); remains of a
    /// cut-short synchronisation delivered by some (220); a checker that trusted ring ids of a node that lost its storage (3360, 2726);
    /// halves
    /// that gave each other up again and again, because a node that never installed a ring kept its failed set (12166, 19024, 22488, 23077,
    /// 23906); two rings of one name after a lost storage, whose tokens and messages mixed (130422, 137791).
    /// </summary>
    [Theory]
    [InlineData(12)]
    [InlineData(39)]
    [InlineData(227, 5)]
    [InlineData(220)]
    [InlineData(2353)]
    [InlineData(2726)]
    [InlineData(3360, 5)]
    [InlineData(4311)]
    [InlineData(12166)]
    [InlineData(19024)]
    [InlineData(22488)]
    [InlineData(23077)]
    [InlineData(23906)]
    [InlineData(130422)]
    [InlineData(137791)]
    public void Seeds_that_failed_once_pass(ulong seed, int? nodeCount = null)
    {
        var scenario = RingScenario.DrawBase(seed);

        // Two seeds draw another number of nodes by now.
        var result = RingSimulation.Run(seed, scenario with { NodeCount = nodeCount ?? scenario.NodeCount });
        Assert.True(result.Violations.Count == 0, $"{string.Join(Environment.NewLine, result.Violations)}");
    }

    /// <summary>
    /// Whole storms that failed once: a join of a dead node that arrived long after healing (551); a node without storage that passed for a
    /// member of the others' old ring (51281).
    /// </summary>
    [Theory]
    [InlineData(551)]
    [InlineData(51281)]
    public void Storms_that_failed_once_pass(ulong seed) => Assert.Empty(RingSimulation.Run(seed).Violations);

    /// <summary>
    /// Partitions left every node of this run alone and each with others to hold out: they found together only when the longest hold-outs
    /// were over, 644 s after the last fault.
    /// </summary>
    [Fact]
    public void Nodes_that_hold_each_other_out_find_together_when_the_faults_stop()
    {
        var result = RingSimulation.Run(80, RingScenario.Draw(80, RingProfile.Endurance));
        Assert.Empty(result.Violations);
        Assert.InRange(result.Convergence, TimeSpan.Zero, TimeSpan.FromSeconds(60));
    }

    /// <summary>A member stood still while another restarted; later it took that one's packets for copies, until the token was lost.</summary>
    [Fact]
    public void Who_restarted_while_a_member_stood_still_is_heard_on_knet() =>
        Assert.Empty(RingSimulation.Run(404, RingScenario.Draw(404, RingProfile.Accelerated, SimTransport.Knet)).Violations);

    /// <summary>The scenario that failed under seed 23077, whose delays are drawn otherwise by now.</summary>
    [Fact]
    public void Halves_that_gave_each_other_up_find_together_on_a_slow_network()
    {
        var scenario = RingScenario.DrawBase(23077) with { DelayMinimum = 812_500, DelayMean = 812_500 };
        var result = RingSimulation.Run(23077, scenario);
        Assert.Empty(result.Violations);
        Assert.InRange(result.Convergence, TimeSpan.Zero, TimeSpan.FromSeconds(1));
    }
}
