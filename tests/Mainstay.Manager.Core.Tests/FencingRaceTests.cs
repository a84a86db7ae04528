using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Changes that two nodes take while each tries to fence the other.</summary>
public sealed class FencingRaceTests
{
    [Theory]
    [InlineData(true, "stop")]
    [InlineData(false, "ignore")]
    public void Only_the_winner_acknowledges_and_its_change_outranks_any_number_of_the_loser(bool isTwoNode, string policy)
    {
        var cluster = Start(Pair("no-quorum-policy", policy), isTwoNode);
        cluster[1].FencingQueryMs = 1000;
        Split(cluster);
        var kept = Change(cluster[1], "kept");
        foreach (var name in new[] { "first", "second", "third", "third" })
        {
            Change(cluster[2], name);
            cluster.RunFor(100);
        }

        Assert.Empty(cluster[1].Answers);
        cluster.RunFor(1000);
        Assert.IsType<CibChanged>(cluster[1].Answers[kept]);
        Assert.Empty(cluster[2].Answers);

        Reunite(cluster);
        Assert.All(cluster.Nodes, node => Assert.True(Has(node.Disk, "kept")));
        Assert.Empty(cluster.Nodes.SelectMany(node => node.Forks));
    }

    [Theory]
    [InlineData("colour", null)]
    [InlineData("maintenance-mode", null)]
    [InlineData("colour", HelloCommand.RemoteProtocol)]
    public void A_change_in_flight_at_the_split_is_not_acknowledged_by_the_loser(string name, int? winnersProtocol)
    {
        var cluster = Start(firstProtocol: winnersProtocol);
        cluster[1].FencingQueryMs = 1000;
        cluster[1].DiskDelayMs = 10_000_000;
        Change(cluster[2], name);
        cluster.RunFor(50);
        Assert.NotNull(cluster[2].Core.State!.Data.Durability.Prepared);
        cluster[1].DiskDelayMs = 3;
        Split(cluster);
        cluster.RunFor(3000);

        Assert.False(cluster[2].IsPowered);
        Assert.Empty(cluster[2].Answers);
        Reunite(cluster);
        Assert.Empty(cluster[2].Forks);
    }

    [Fact]
    public void A_node_that_cannot_reach_the_device_waits_for_the_delayed_fencing_by_its_peer()
    {
        var cluster = Start();
        cluster[1].IsFencingBroken = true;
        Split(cluster);
        Change(cluster[1], "lost");
        cluster.RunUntil(() => !cluster[1].IsPowered, "node1 is fenced");

        Assert.Empty(cluster[1].Answers);
    }

    [Fact]
    public void An_agent_is_answered_at_once_and_the_loss_of_its_change_is_reported()
    {
        var cluster = Start();
        cluster[1].FencingQueryMs = 1000;
        Split(cluster);
        Change(cluster[2], "before");
        var urgent = Change(cluster[2], "agent", isUrgent: true);
        cluster.RunFor(100);
        Assert.IsType<CibChanged>(cluster[2].Answers[urgent]);
        Change(cluster[2], "after");
        cluster.RunFor(2000);

        Assert.Single(cluster[2].Answers);
        Reunite(cluster);
        Assert.True(Has(Assert.Single(cluster[2].Forks), "agent"));
    }

    [Theory]
    [InlineData(nameof(DeviceMood.Fails), FencingRace.WaitMs)]
    [InlineData(nameof(DeviceMood.Hangs), FencingRace.WaitMaxMs)]
    public void With_a_broken_device_a_change_takes_effect_at_once_and_is_answered_after_a_bound(string mood, int boundMs)
    {
        var cluster = Start(Pair("stonith-timeout", "300s"));
        cluster.Devices.Mood = Enum.Parse<DeviceMood>(mood);
        cluster[2].PowerOff();
        var request = Change(cluster[1], "repair");
        cluster.RunFor(500);
        Assert.Contains("repair", cluster[1].Core.State!.Data.Configuration, StringComparison.Ordinal);
        cluster.RunFor(boundMs - 1000);
        Assert.Empty(cluster[1].Answers);
        cluster.RunFor(1000);

        Assert.IsType<CibChanged>(cluster[1].Answers[request]);
        Assert.NotNull(cluster[1].Disk!.Ancestry!.Committed);
        AssertAnswersAtOnce(cluster);
    }

    [Fact]
    public void A_confirmation_ends_the_wait()
    {
        var cluster = Start();
        cluster.Devices.Mood = DeviceMood.Fails;
        Split(cluster);
        cluster[2].PowerOff();
        cluster.RunFor(1000);
        cluster[1].Request(id => new ConfirmFenced(id, "node2", Force: true, "test"));

        AssertAnswersAtOnce(cluster);
    }

    [Theory]
    [InlineData("stonith-enabled", "false")]
    [InlineData("maintenance-mode", "true")]
    public void Nothing_waits_if_no_fencing_is_coming(string name, string value)
    {
        var cluster = Start(Pair(name, value));
        cluster[2].PowerOff();

        AssertAnswersAtOnce(cluster);
    }

    [Fact]
    public void Nothing_waits_for_a_node_that_has_shut_down()
    {
        var cluster = Start();
        cluster[2].Request(id => new ShutDown(id));
        cluster.RunUntil(() => !cluster[2].IsRunning, "the manager has ended");
        cluster.RunFor(100);
        cluster[2].PowerOff();

        AssertAnswersAtOnce(cluster);
    }

    [Fact]
    public void After_a_merge_only_the_change_that_is_kept_is_acknowledged()
    {
        var cluster = Start();
        cluster.Devices.Mood = DeviceMood.Fails;
        Split(cluster);
        cluster.Nodes.ForEach(node => Change(node, $"by-{node.Name}"));
        cluster.RunFor(1000);
        Reunite(cluster);

        Assert.Single(cluster.Nodes, node => Has(node.Disk, $"by-{node.Name}"));
        foreach (var node in cluster.Nodes)
        {
            Assert.Equal(Has(node.Disk, $"by-{node.Name}"), Assert.Single(node.Answers).Value is CibChanged);
            Assert.Empty(node.Forks);
        }
    }

    [Theory]
    [InlineData(null)]
    [InlineData(HelloCommand.RemoteProtocol)]
    public void The_change_of_an_agent_outranks_a_peer_that_has_only_waited(int? peersProtocol)
    {
        var cluster = Start(Pair("stonith-timeout", "300s"), firstProtocol: peersProtocol);
        cluster.Devices.Mood = DeviceMood.Hangs;
        cluster[1].IsFencingBroken = true;
        Split(cluster);
        var urgent = Change(cluster[2], "agent", isUrgent: true);
        cluster.RunFor(30_000);
        Assert.IsType<CibChanged>(cluster[2].Answers[urgent]);
        Assert.False(cluster[1].Core.State!.IsContested);
        Assert.True(cluster[2].Core.State!.IsContested);
        Reunite(cluster);

        Assert.All(cluster.Nodes, node => Assert.True(Has(node.Disk, "agent")));
    }

    [Theory]
    [InlineData("stop", false)]
    [InlineData("ignore", true)]
    public void A_change_that_cannot_be_confirmed_has_an_unknown_outcome(string policy, bool isDiskFull)
    {
        var cluster = Start(Pair("no-quorum-policy", "ignore"), isTwoNode: false);
        cluster.Devices.Mood = DeviceMood.Fails;
        cluster[2].PowerOff();
        cluster.RunFor(1000);
        var request = Change(cluster[1], "no-quorum-policy", value: policy);
        cluster.RunFor(1000);
        Assert.Empty(cluster[1].Answers);
        cluster[1].IsDiskFull = isDiskFull;
        cluster.RunFor(FencingRace.WaitMaxMs);

        Assert.Equal(AnswerCodes.Disconnected, Assert.IsType<Refused>(cluster[1].Answers[request]).Code);
    }

    [Fact]
    public void A_further_rival_begins_a_new_race_after_a_timeout()
    {
        var cluster = new SimCluster(4, Configurations.Standard(4, Pair("no-quorum-policy", "ignore")));
        cluster.StartAll();
        cluster.RunUntilIdle();
        cluster.Devices.Mood = DeviceMood.Fails;
        var coordinator = cluster.Nodes.Single(node => node.Id == node.Core.State!.Coordinator);
        var others = cluster.Nodes.FindAll(node => node != coordinator);
        others[0].PowerOff();
        others[1].PowerOff();
        cluster.RunFor(FencingRace.WaitMaxMs + 1000);
        Assert.False(coordinator.Core.State!.IsContested);
        others[2].PowerOff();
        var request = Change(coordinator, "late");
        cluster.RunFor(5000);

        Assert.Empty(coordinator.Answers);
        cluster.RunFor(FencingRace.WaitMaxMs);
        Assert.IsType<CibChanged>(coordinator.Answers[request]);
    }

    private static SimCluster Start(string option = "", bool isTwoNode = true, int? firstProtocol = null)
    {
        var cluster = new SimCluster(2, Configurations.Standard(2, option)) { IsTwoNode = isTwoNode };
        cluster[1].OwnProtocol = firstProtocol;
        cluster.Nodes.ForEach(node => node.RestartsAfterFencing = false);
        cluster.StartAll();
        cluster.RunUntilIdle();
        return cluster;
    }

    private static void Split(SimCluster cluster) => cluster.Ring.Reconfigure(node => (int)node.Id);

    private static void Reunite(SimCluster cluster)
    {
        cluster.Ring.Reconfigure(_ => 0);
        cluster.StartAll();
        cluster.RunFor(5000);
        cluster.CheckReplicas();
        Assert.Empty(cluster.Violations);
    }

    private static void AssertAnswersAtOnce(SimCluster cluster)
    {
        var request = Change(cluster[1], "prompt");
        cluster.RunFor(500);
        Assert.IsType<CibChanged>(cluster[1].Answers.GetValueOrDefault(request));
    }

    private static long Change(SimNode node, string name, bool isUrgent = false, string value = "true")
    {
        var change = new CibChange
        {
            Operation = "modify",
            Scope = "crm_config",
            Xml = $"<cluster_property_set id='cib-bootstrap-options'>{Pair(name, value)}</cluster_property_set>",
        };
        return node.Request(id => new ChangeCib(id, change, IsDryRun: false) { IsUrgent = isUrgent });
    }

    private static string Pair(string name, string value) => $"<nvpair id=\"{name}\" name=\"{name}\" value=\"{value}\"/>";

    private static bool Has(StoredConfiguration? disk, string name) => disk!.Xml.Contains($"name=\"{name}\"", StringComparison.Ordinal);
}
