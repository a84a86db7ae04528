using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;
using Mainstay.Testing;

namespace Mainstay.Manager.Core.Tests;

/// <summary>
/// Seeds with power cuts, killed managers, partitions, failing agents and full disks; then calm, in which the cluster has to recover. Checked: no
/// resource ever runs twice (RES-1, RES-2 by ground truth), fenced nodes are off (FEN-1 by construction of the devices), replicas agree (REP-1),
/// one coordinator per settled configuration (REP-2), acknowledged writes are never lost (CIB-1).
/// </summary>
public sealed class SimulationTests
{
    [Fact]
    [Suite(Suite.Long)]
    public void Clusters_of_three_survive_a_few_hundred_bad_days() => RunSeeds(1, 200, 3, new MiniPlanner());

    [Fact]
    [Suite(Suite.Long)]
    public void Clusters_with_the_real_scheduler_survive_bad_days() => RunSeeds(2001, 40, 3, new RealPlanner());

    [Fact]
    [Suite(Suite.Long)]
    public void Clusters_of_five_survive_bad_days() => RunSeeds(1001, 20, 5, new RealPlanner());

    [Fact]
    public void The_same_seed_gives_the_same_run()
    {
        var first = Run(42, 3, new MiniPlanner());
        var second = Run(42, 3, new MiniPlanner());
        Assert.Equal(first.Log, second.Log);
    }

    /// <summary>More seeds than a commit's worth: <c>MAINSTAY_SEEDS=FIRST,COUNT,NODES</c>.</summary>
    [Fact]
    [Suite(Suite.Long)]
    public void As_many_seeds_as_asked_for()
    {
        var asked = Environment.GetEnvironmentVariable("MAINSTAY_SEEDS")?.Split(',').Select(int.Parse).ToArray();
        Assert.SkipUnless(asked is { Length: 3 }, "MAINSTAY_SEEDS is not set");
        RunSeeds(asked![0], asked[1], asked[2], new RealPlanner()); // skipped unless set
    }

    private static void RunSeeds(int first, int count, int nodes, ITransitionPlanner planner)
    {
        var only = Environment.GetEnvironmentVariable("MAINSTAY_SEED");
        for (var seed = first; seed < first + count; seed++)
        {
            if (only is not null && only != seed.ToString(System.Globalization.CultureInfo.InvariantCulture)) continue;
            var cluster = Run(seed, nodes, planner);
            Assert.True(cluster.Violations.Count == 0, $"seed {seed}, {nodes} nodes (repeat with MAINSTAY_SEED={seed}):\n{cluster.Tail()}");
        }
    }

    private static SimCluster Run(int seed, int nodes, ITransitionPlanner planner)
    {
        var cluster = new SimCluster(nodes, Configurations.Standard(nodes), seed, planner);
        var writer = new TokenWriter(cluster);
        var faults = new FaultPlan(cluster);
        cluster.StartAll();
        cluster.RunFor(500);
        for (var round = 0; round < 12; round++)
        {
            faults.Inject();
            writer.Write();
            cluster.RunFor(cluster.Random.Between(5, 899));
            cluster.CheckReplicas();
        }

        faults.Heal();
        cluster.RunFor(8000);
        foreach (var node in cluster.Nodes.Where(node => node.IsPowered && !node.IsRunning)) node.StartManager();
        foreach (var node in cluster.Nodes) node.PowerOn();
        try
        {
            cluster.RunUntilIdle(120_000);
        }
        catch (InvalidOperationException exception)
        {
            cluster.Violations.Add($"LIVE: seed {seed}: {exception.Message[..Math.Min(200, exception.Message.Length)]}");
        }

        cluster.CheckReplicas();
        CheckCalm(cluster);
        writer.Check();
        return cluster;
    }

    private static void CheckCalm(SimCluster cluster)
    {
        var coordinators = cluster.Nodes.Where(node => node.IsRunning).Select(node => node.Core.GetStatus().Coordinator).Distinct().ToList();
        if (coordinators.Count != 1) cluster.Violations.Add($"REP-2: coordinators {string.Join(' ', coordinators)}");
        foreach (var resource in (string[])["ip", "web", "db"])
        {
            var where = cluster.Where(resource);
            if (where.Count > 1) cluster.Violations.Add($"RES-1: {resource} runs on {string.Join(' ', where)}");
            if (where.Count == 0) cluster.Violations.Add($"LIVE: {resource} does not run in the end");
        }
    }

    /// <summary>Writes unique tokens and remembers which were acknowledged.</summary>
    private sealed class TokenWriter(SimCluster cluster)
    {
        private readonly List<(SimNode Node, long Id, string Token)> _written = [];

        public void Write()
        {
            foreach (var node in cluster.Nodes.Where(node => node.IsRunning && cluster.Random.Below(2) == 0))
            {
                var token = $"t{_written.Count}";
                var change = new CibChange
                {
                    Operation = "modify",
                    Scope = "crm_config",
                    AllowCreate = true,
                    Xml = $"<cluster_property_set id=\"tokens\"><nvpair id=\"tok-{token}\" name=\"{token}\" value=\"1\"/></cluster_property_set>",
                };
                cluster.Note($"{node.Name} writes {token}");
                _written.Add((node, node.Request(id => new ChangeCib(id, change, IsDryRun: false)), token));
            }
        }

        public void Check()
        {
            foreach (var node in cluster.Nodes.Where(node => node.IsRunning))
            {
                var xml = node.Core.GetCib().ToXml();
                foreach (var (writer, id, token) in _written)
                {
                    if (!writer.Answers.TryGetValue(id, out var answer) || answer is not CibChanged) continue;
                    if (!xml.Contains($"\"tok-{token}\"", StringComparison.Ordinal))
                    {
                        cluster.Violations.Add($"CIB-1: {token} was acknowledged by {writer.Name} and is missing on {node.Name}");
                    }
                }
            }
        }
    }

    private sealed class FaultPlan
    {
        private readonly SimCluster _cluster;
        private readonly bool _cutsPower;
        private readonly bool _killsManagers;
        private readonly bool _partitions;
        private readonly bool _failsAgents;
        private readonly bool _fillsDisks;
        private readonly bool _breaksFencing;

        public FaultPlan(SimCluster cluster)
        {
            _cluster = cluster;
            var random = cluster.Random;
            _cutsPower = random.Below(3) > 0;
            _killsManagers = random.Below(3) > 0;
            _partitions = random.Below(3) > 0;
            _failsAgents = random.Below(2) == 0;
            _fillsDisks = random.Below(4) == 0;
            _breaksFencing = random.Below(3) == 0;
            if (random.Below(3) == 0) cluster.Nodes.ForEach(node => node.FencingReplyMs = random.Below(3000));
        }

        public void Inject()
        {
            var random = _cluster.Random;
            var node = _cluster.Nodes[random.Below(_cluster.Nodes.Count)];
            switch (random.Below(7))
            {
                case 0 when _cutsPower:
                    node.PowerOff();
                    _cluster.At(random.Between(300, 2999), node.PowerOn);
                    break;
                case 1 when _killsManagers:
                    node.KillManager();
                    _cluster.At(random.Between(10, 1999), node.StartManager);
                    break;
                case 2 when _partitions:
                    var component = _cluster.Nodes.ToDictionary(other => other.Id, _ => random.Below(2));
                    _cluster.Note("PARTITION " + string.Join(' ', component.Select(pair => $"{pair.Key}:{pair.Value}")));
                    _cluster.Ring.Reconfigure(other => component[other.Id]);
                    break;
                case 3 when _partitions:
                    _cluster.Note("MERGE");
                    _cluster.Ring.Reconfigure(_ => 0);
                    break;
                case 4 when _failsAgents:
                    var resource = ((string[])["ip", "web", "db"])[random.Below(3)];
                    if (random.Below(2) == 0) node.Agents.Crash(resource);
                    else node.Agents.FailOnce[$"{resource}_{((string[])["stop", "monitor", "promote"])[random.Below(3)]}"] = 1;
                    break;
                case 5 when _fillsDisks:
                    node.IsDiskFull = !node.IsDiskFull;
                    break;
                case 6 when _breaksFencing:
                    node.IsFencingBroken = !node.IsFencingBroken;
                    break;
                default:
                    break;
            }
        }

        public void Heal()
        {
            _cluster.Note("HEAL");
            _cluster.Ring.Reconfigure(_ => 0);
            foreach (var node in _cluster.Nodes)
            {
                node.IsDiskFull = false;
                node.IsFencingBroken = false;
                node.Agents.FailOnce.Clear();
            }
        }
    }
}
