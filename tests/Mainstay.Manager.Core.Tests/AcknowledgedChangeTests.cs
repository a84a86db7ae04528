using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;
using static Mainstay.Manager.Core.Tests.KnownFaults.Scenes;

namespace Mainstay.Manager.Core.Tests;

/// <summary>An acknowledged change of the configuration stays in force, or a node reports its loss.</summary>
public sealed class AcknowledgedChangeTests
{
    /// <summary>The limit <c>change-lost-in-split</c>.</summary>
    [Theory]
    [InlineData("an agent")]
    [InlineData("an administrator")]
    public void A_change_that_the_loser_of_a_split_has_acknowledged_is_in_its_fork(string author)
    {
        var cluster = StartWithDevice(ServiceOn("node1"), nodes: 2);
        var (winner, loser) = (cluster[1], cluster[2]);
        cluster.Devices.Mood = DeviceMood.Fails;
        loser.IsFencingBroken = true;
        cluster.Isolate(loser);

        // An agent is answered at once, and an administrator when the fencing has failed for too long.
        var request = Request(loser, "colour", isUrgent: author == "an agent");
        cluster.RunFor(author == "an agent" ? 1000 : 70_000);
        Assert.IsType<CibChanged>(loser.Answers.GetValueOrDefault(request));
        cluster.Devices.Mood = DeviceMood.Works;
        cluster.RunUntil(() => !loser.IsPowered, "the loser is fenced", 120_000);
        cluster.RunFor(100);
        cluster.SetProperty(winner, "size", "large");
        cluster.Reunite();
        cluster.RunFor(30_000);

        Assert.True(Has(Assert.Single(loser.Forks), "colour"));
    }

    /// <summary>The limit <c>unchanged-request-undone</c>.</summary>
    [Fact]
    public void Restored_nodes_warn_when_a_newer_configuration_replaces_the_one_that_they_have_served()
    {
        var cluster = StartWithDevice(ServiceOn("node1"), nodes: 3);
        var snapshot = cluster[2].Disk;
        cluster.Modify(cluster[1], "resources", ServicePlans.Primitive("extra", meta: "", monitorSeconds: 10, isPromotable: false));

        // After this restart, the third disk is newer than the snapshot by a term as well.
        cluster.Nodes.ForEach(node => node.KillManager());
        cluster.Nodes.ForEach(node => node.StartManager());
        cluster.RunFor(5000);
        cluster.SetProperty(cluster[1], "colour", "blue");
        cluster.Nodes.ForEach(node => node.PowerOff());
        foreach (var restored in cluster.Nodes.Skip(1))
        {
            restored.Disk = snapshot;
            restored.PowerOn();
        }

        cluster.RunFor(5000);
        cluster.Delete(cluster[2], "extra");
        Assert.DoesNotContain(cluster.Log, IsWarning);
        cluster[1].PowerOn();
        cluster.RunFor(30_000);

        Assert.Contains(cluster.Log, IsWarning);

        static bool IsWarning(string line) => line.Contains("has found nothing to change", StringComparison.Ordinal);
    }

    /// <summary>The mutant <c>answer-before-note</c> of terms.pml.</summary>
    [Fact]
    public void A_change_that_was_acknowledged_just_before_a_power_cut_is_in_a_fork_if_few_managers_replace_it()
    {
        var cluster = StartWithoutFencing(nodes: 3);
        cluster.StopManager(cluster[3]);
        cluster.Nodes.ForEach(node => node.DiskDelayMs = 200);
        var request = Request(cluster[1], "colour");
        cluster.RunUntil(() => cluster[1].Core.State!.Data.Durability.Unnoted is not null, "the change is committed");
        Assert.False(cluster[1].Answers.ContainsKey(request));
        cluster.RunUntil(() => cluster[1].Answers.ContainsKey(request), "the change is acknowledged");
        foreach (var node in cluster.Nodes.Take(2))
        {
            node.PowerOff();
            node.PowerOn(managerStartMs: 60_000);
        }

        cluster[3].StartManager();
        cluster.RunFor(1000);
        cluster.SetProperty(cluster[3], "size", "large");
        cluster.SetProperty(cluster[3], "weight", "heavy");
        cluster.RunFor(70_000);

        Assert.True(Has(cluster[1].Disk, "weight"));
        Assert.All(cluster.Nodes.Take(2), node => Assert.True(Has(Assert.Single(node.Forks), "colour")));
    }

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    public void A_power_cut_at_any_moment_of_a_change_loses_no_acknowledged_change_and_causes_no_fork(int nodes)
    {
        var cluster = StartWithoutFencing(nodes);
        for (var cutMs = 0; cutMs < 20; cutMs++)
        {
            var name = $"cut-{cutMs}-ms";
            var request = Request(cluster[1], name);
            cluster.RunFor(cutMs);
            var isAcknowledged = cluster[1].Answers.GetValueOrDefault(request) is CibChanged;
            cluster.Nodes.ForEach(node => node.PowerOff());
            cluster.Nodes.Skip(1).ToList().ForEach(node => node.PowerOn());
            cluster.RunFor(1000);
            cluster[1].PowerOn();
            cluster.RunFor(2000);

            Assert.True(Has(cluster[1].Disk, name) || !isAcknowledged, name);
            Assert.Empty(cluster.Nodes.SelectMany(node => node.Forks));
        }
    }

    [Fact]
    public void The_answer_does_not_wait_for_a_hanging_disk_of_the_node_that_was_asked()
    {
        var cluster = StartWithoutFencing(nodes: 3);
        cluster[1].DiskDelayMs = 10_000_000;

        var request = Request(cluster[1], "colour");
        cluster.RunFor(100);

        Assert.IsType<CibChanged>(cluster[1].Answers.GetValueOrDefault(request));
    }

    [Fact]
    public void A_commit_that_too_few_disks_can_note_has_an_unknown_outcome()
    {
        var cluster = StartWithoutFencing(nodes: 2);
        var request = RunUntilUnnoted(cluster);

        cluster[2].IsDiskFull = true;
        cluster.RunFor(1000);

        Assert.Equal("change-not-confirmed", Assert.IsType<Refused>(cluster[1].Answers[request]).Detail?.Code);
    }

    [Fact]
    public void A_committed_change_does_not_wait_for_a_race_that_begins_before_its_note()
    {
        var cluster = StartWithDevice(ServiceOn("node1"), nodes: 2);
        cluster.Devices.Mood = DeviceMood.Fails;
        var request = RunUntilUnnoted(cluster);

        cluster[2].PowerOff();
        cluster.RunFor(2000);

        Assert.True(cluster[1].Core.State!.IsContested);
        Assert.IsType<CibChanged>(cluster[1].Answers.GetValueOrDefault(request));
    }

    /// <summary>The mutant <c>no-proposal</c> of terms.pml.</summary>
    [Fact]
    public void A_change_that_a_cut_off_node_has_skipped_stays_in_force()
    {
        var cluster = StartWithoutFencing(nodes: 3);
        var skipping = cluster[3];
        skipping.Component = 1;
        cluster.SetProperty(cluster[1], "colour", "blue");

        // When a ring breaks up, a node delivers its own last messages even if it lacks earlier ones of the others.
        Request(skipping, "size");
        cluster.RunFor(100);
        Assert.True(skipping.Core.State!.HasUncommittedChange);
        cluster[1].PowerOff();
        cluster[2].PowerOff();
        cluster.RunFor(1000);
        Reunite(cluster);

        Assert.All(cluster.Nodes, node => Assert.True(Has(node.Disk, "colour")));
        Assert.Empty(cluster.Nodes.SelectMany(node => node.Forks));
    }

    [Fact]
    public void Two_nodes_that_each_skip_the_change_of_the_other_and_go_on_report_a_fork()
    {
        var cluster = StartWithoutFencing(nodes: 2);
        cluster[2].Component = 1;
        var requests = cluster.Nodes.ConvertAll(node => (Node: node, Id: Request(node, $"by-{node.Name}")));
        cluster.RunFor(100);
        cluster.Isolate(cluster[2]);
        cluster.RunFor(1000);
        Assert.All(requests, request => Assert.IsType<CibChanged>(request.Node.Answers.GetValueOrDefault(request.Id)));
        cluster.Reunite();
        cluster.RunFor(5000);

        var loser = Assert.Single(cluster.Nodes, node => !Has(node.Disk, $"by-{node.Name}"));
        Assert.True(Has(Assert.Single(loser.Forks), $"by-{loser.Name}"));
    }

    [Theory]
    [InlineData("proposed")]
    [InlineData("unnoted")]
    public void A_change_is_answered_if_a_member_of_the_last_release_joins_during_its_rounds(string stage)
    {
        var cluster = StartWithoutFencing(nodes: 3);
        cluster.StopManager(cluster[3]);
        cluster.RunFor(1000);
        if (stage == "proposed") cluster[2].HangManager(500);
        var request = stage == "proposed" ? Request(cluster[1], "colour") : RunUntilUnnoted(cluster);
        cluster.RunFor(stage == "proposed" ? 100 : 0);

        cluster[3].OwnProtocol = HelloCommand.OutsiderProtocol;
        cluster[3].StartManager();
        cluster.RunFor(5000);

        Assert.Equal(Has(cluster[3].Disk, "colour"), cluster[1].Answers[request] is CibChanged);
        cluster.SetProperty(cluster[1], "size", "large");
        Assert.True(cluster[1].Core.State!.Data.Durability is { Proposal: null, Unnoted: null });
        cluster.RunFor(1000);
        cluster.CheckReplicas();
        Assert.Empty(cluster.Violations);
    }

    [Fact]
    public void A_node_that_loses_quorum_before_the_note_says_that_the_outcome_is_unknown()
    {
        var cluster = StartWithoutFencing(3);
        var request = RunUntilUnnoted(cluster);

        cluster.Isolate(cluster[1]);
        cluster.RunFor(5000);

        var refusal = Assert.IsType<Refused>(cluster[1].Answers.GetValueOrDefault(request));
        Assert.Equal(AnswerCodes.Disconnected, refusal.Code);
    }

    [Fact]
    public void A_change_does_not_wait_for_ever_for_a_manager_that_hangs()
    {
        var cluster = StartWithoutFencing(2);
        cluster.RunFor(5000);
        cluster[2].HangManager();

        var request = Request(cluster[1], "colour");
        cluster.RunFor(60_000);

        Assert.True(cluster[1].Answers.ContainsKey(request), cluster.Tail());
    }

    private static SimCluster StartWithoutFencing(int nodes) =>
        Start(new SimCluster(nodes, Configurations.Standard(nodes, Pair("stonith-enabled", "false"))) { IsTwoNode = nodes == 2 });

    private static long RunUntilUnnoted(SimCluster cluster)
    {
        cluster.Nodes.ForEach(node => node.DiskDelayMs = 200);
        var request = Request(cluster[1], "colour");
        cluster.RunUntil(() => cluster[1].Core.State!.Data.Durability.Unnoted is not null, "the change is committed");
        return request;
    }

    private static void Reunite(SimCluster cluster)
    {
        cluster.Reunite();
        cluster.StartAll();
        cluster.RunFor(5000);
        cluster.CheckReplicas();
        Assert.Empty(cluster.Violations);
    }

    private static long Request(SimNode node, string name, bool isUrgent = false)
    {
        var xml = $"<cluster_property_set id='cib-bootstrap-options'>{Pair(name, "true")}</cluster_property_set>";
        var change = new CibChange { Operation = "modify", Scope = "crm_config", Xml = xml };
        return node.Request(id => new ChangeCib(id, change, IsDryRun: false) { IsUrgent = isUrgent });
    }

    private static bool Has(StoredConfiguration? disk, string name) => disk!.Xml.Contains($"name=\"{name}\"", StringComparison.Ordinal);
}
