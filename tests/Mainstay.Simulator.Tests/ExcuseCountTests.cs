using System.Text.Json;
using Mainstay.Simulator.Arbitration;
using Mainstay.Simulator.CommandLine;
using Mainstay.Simulator.Databases;
using Mainstay.Simulator.Excusing;
using Mainstay.Simulator.Manager;
using Mainstay.Simulator.Manager.Checkers;
using Mainstay.Simulator.Predictions;
using Mainstay.Testing;

namespace Mainstay.Simulator.Tests;

/// <summary>A harm that passes is counted once, under its own excuse, and campaigns print the counts.</summary>
public sealed class ExcuseCountTests
{
    [Fact]
    public void A_quiet_run_counts_no_excuse()
    {
        var scenario = new ManagerScenario { Nodes = 3, Profile = ManagerProfile.Storm, Length = TimeSpan.FromMinutes(2), Faults = [] };

        var result = ManagerSimulation.Run(1, scenario, trace: null, isLogging: false);

        Assert.Empty(result.Violations);
        Assert.Equal("excuses: 0", result.Excused.ToString());
    }

    [Fact]
    public void The_fencing_of_a_frozen_host_needs_no_excuse()
    {
        var (cluster, owner) = StartService();

        Freeze(cluster, owner);
        cluster.RunUntil(() => owner.Boot == 2 && cluster.Where("db").Count == 1, "a failover", limitMs: 60_000);

        Assert.Empty(cluster.Violations);
        Assert.Equal("excuses: 0", cluster.Excused.ToString());
    }

    [Fact]
    public void A_second_copy_beside_a_lying_device_counts_once()
    {
        var (cluster, owner) = StartService();
        cluster.Devices.Mood = DeviceMood.Lies;

        Freeze(cluster, owner);
        cluster.RunUntil(() => cluster.Where("db").Count == 2, "a second copy", limitMs: 60_000);
        cluster.RunFor(5000);

        Assert.Empty(cluster.Violations);
        Assert.Equal("excuses: 1 (lying-fence-device 1)", cluster.Excused.ToString());
    }

    [Fact]
    public void A_lying_device_counts_nothing_while_no_service_runs_twice()
    {
        var (cluster, owner) = StartService();
        cluster.Devices.Mood = DeviceMood.Lies;
        var idle = cluster.Nodes.First(node => node != owner);

        Freeze(cluster, idle);
        cluster.RunUntil(() => owner.Core.GetFencingHistory().Any(entry => entry.State == "success"), "a fencing", limitMs: 60_000);
        cluster.RunFor(5000);

        Assert.Equal("excuses: 0", cluster.Excused.ToString());
    }

    [Fact]
    public void A_split_of_two_nodes_counts_its_loser()
    {
        var drawn = CombinedSetup.Draw(new Prng(1, stream: 1), nodes: 0, TimeSpan.Zero, [CombinedFeature.TwoNode]);

        var result = ManagerSimulation.Run(1, drawn with { Faults = [ManagerFault.Partition] }, trace: null, isLogging: true);

        Assert.Empty(result.Violations);
        Assert.Contains(result.Log, line => line.Contains("EXCUSED split-of-two: node2 is fenced", StringComparison.Ordinal));
        var fencings = result.Log.Count(line => line.Contains("POWER OFF", StringComparison.Ordinal));
        Assert.Equal(fencings, result.Log.Count(line => line.Contains("is fenced", StringComparison.Ordinal)));
    }

    // When the fault behind one of these is fixed, its excuse and its line go.
    [Theory]
    [InlineData(2272736321379855UL, "--profile=combined", "excuses: 1 (unchanged-request-undone 1)")]
    [Suite(Suite.Long)]
    public void A_seed_for_which_a_rule_was_loosened_counts_that_excuse(ulong seed, string options, string expected) =>
        Assert.Contains(expected, Print(ManagerSimulationTool.Run, $"{options} --seed={seed}"));

    [Fact]
    public void A_paused_host_that_keeps_its_quorum_counts_once_and_not_at_each_event()
    {
        var simulation = new DeviceSimulation(18);

        Assert.Null(simulation.Run());
        Assert.Equal("excuses: 1 (paused-host-keeps-quorum 1)", simulation.Excused.ToString());
    }

    [Theory]
    [InlineData(11UL, "excuses: 3 (held-after-meddling 2, restored-backup 1)")]
    [InlineData(3UL, "excuses: 0")]
    [InlineData(12UL, "excuses: 2 (asynchronous-loss 2)")]
    public void Lost_commits_count_under_their_cause(ulong seed, string expected)
    {
        var run = new DatabaseSimulation(seed).Run();

        Assert.Null(run.Violation);
        Assert.Equal(expected, run.Excused.ToString());
    }

    [Theory]
    [InlineData("", false, "", null)]
    [InlineData("db lost", false, "db lost", null)]
    [InlineData("", false, "db lost", null)] // This one fails the campaign.
    [InlineData("", true, "db lost", "doubted-prediction")]
    [InlineData("web lost", false, "db lost", "incomplete-alarm")]
    [InlineData("web lost", false, "", "false-alarm")]
    public void A_wrong_prediction_that_passes_has_an_excuse(string predicted, bool hasDoubts, string happened, string? expected)
    {
        static List<string> Listed(string harm) => harm.Length > 0 ? [harm] : [];

        var comparison = new Comparison("a loss", Listed(predicted), hasDoubts, Listed(happened));

        Assert.Equal(expected, comparison.Excuse?.Name);
    }

    [Fact]
    public void A_campaign_adds_up_its_runs_and_keeps_its_last_line()
    {
        var lines = Print(DatabaseSimulationTool.Run, "--seed=10 --count=2 --jobs=2");

        Assert.Equal("excuses: 5 (held-after-meddling 4, restored-backup 1)", lines[0]);
        Assert.EndsWith(" 0 violations", lines[^1], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ring", "times real time")]
    [InlineData("cluster", "times real time")]
    [InlineData("quorum", "0 violations")]
    [InlineData("predictions", "0 FalseSafe")]
    public void Every_simulator_prints_its_excuses_before_its_summary(string simulator, string end)
    {
        Func<Terminal, IReadOnlyList<string>, int> run = simulator switch
        {
            "ring" => RingSimulationTool.Run,
            "cluster" => ManagerSimulationTool.Run,
            "quorum" => DeviceSimulationTool.Run,
            _ => PredictionTool.Run,
        };

        var lines = Print(run, "--count=0");

        Assert.Equal("excuses: 0", lines[0]);
        Assert.EndsWith(end, lines[^1], StringComparison.Ordinal);
    }

    [Fact]
    [Suite(Suite.Long)]
    public void The_report_for_programs_has_the_counts()
    {
        var lines = Print(ManagerSimulationTool.Run, "--profile=self-fencing --time=4m --seed=546714987560228 --json");

        using var report = JsonDocument.Parse(string.Concat(lines));
        Assert.True(report.RootElement.GetProperty("excuses").GetProperty(Excuses.PausedWithWatchdog.Name).GetInt32() > 0);
    }

    [Fact]
    [Suite(Suite.Long)]
    public void A_campaign_of_rings_prints_the_rings_whose_packets_it_has_not_checked()
    {
        var lines = Print(RingSimulationTool.Run, "--seed=4279689092000 --count=30");

        Assert.Contains(Excuses.UncheckedRing.Name, lines[0], StringComparison.Ordinal);
    }

    private static (SimCluster Cluster, SimNode Owner) StartService()
    {
        var plans = new ServicePlans();
        plans.AddDevice(3, isUnfencing: false);
        plans.AddSingle("db");
        var cluster = new SimCluster(3, plans.ToXml(3));
        cluster.StartAll();
        cluster.RunUntil(() => cluster.Where("db").Count == 1 && cluster.IsIdle(), "the service", limitMs: 60_000);
        cluster.Add(new HealthyNodeChecker());
        return (cluster, cluster.Nodes.Single(node => node.Agents.IsActive("db")));
    }

    private static void Freeze(SimCluster cluster, SimNode node)
    {
        node.Pause();
        cluster.Ring.Reconfigure(other => other == node ? 1 : 0);
    }

    private static string[] Print(Func<Terminal, IReadOnlyList<string>, int> run, string line)
    {
        using var output = new StringWriter();
        Assert.Equal(0, run(new Terminal(output, TextWriter.Null, CancellationToken.None), line.Split(' ')));
        return output.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }
}
