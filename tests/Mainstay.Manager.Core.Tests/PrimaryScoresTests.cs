using System.Xml.Linq;
using Mainstay.Simulator.Manager;
using static Mainstay.Manager.Core.Tests.KnownFaults.Scenes;

namespace Mainstay.Manager.Core.Tests;

/// <summary>The agent sets its promotion score only once, and the manager on its node is killed.</summary>
public sealed class PrimaryScoresTests
{
    private const string Score = "master-db";

    [Fact]
    public void A_quick_restart_of_its_manager_does_not_demote_a_primary()
    {
        var cluster = StartPrimary();

        cluster.RestartManager(cluster[1]);
        cluster.RunFor(60_000);

        AssertNeverReset(cluster[1]);
        Assert.DoesNotContain("demote db", cluster[1].Agents.History);
        Assert.Equal("100", ScoreOf(cluster, "node1"));
        cluster.CheckReplicas();
        Assert.Empty(cluster.Violations);
    }

    [Fact]
    public void The_score_of_an_unpromoted_copy_ends_with_its_manager()
    {
        var cluster = StartPrimary();

        cluster.RestartManager(cluster[2]);
        cluster.RunFor(10_000);

        Assert.Null(ScoreOf(cluster, "node2"));
    }

    [Theory]
    [InlineData("is fenced")]
    [InlineData("leaves the ring")]
    [InlineData("loses its score")]
    public void The_score_is_not_kept_for_a_primary_that(string fate)
    {
        var cluster = StartPrimary();
        var primary = cluster[1];
        if (fate != "is fenced") cluster.Devices.Mood = DeviceMood.Fails;

        primary.KillManager();
        cluster.RunFor(1000);
        if (fate == "leaves the ring") primary.StopRing();
        var removal = new AttributeChange { Name = Score, Node = primary.Name };
        if (fate == "loses its score") cluster.Ask(cluster[2], id => new SetAttribute(id, removal, DampeningMs: null));
        cluster.RunFor(30_000);
        primary.StartRing();
        primary.StartManager();
        cluster.RunFor(10_000);

        Assert.True(cluster[2].Core.State!.IsMember(primary.Id), cluster.Tail());
        Assert.Null(ScoreOf(cluster, "node1"));
    }

    [Fact]
    public void The_score_is_dropped_when_another_copy_is_promoted()
    {
        var cluster = StartPrimary(promotedMax: 3);
        cluster.SetProperty(cluster[1], "stonith-enabled", "false");
        cluster[1].KillManager();

        cluster.SetAttribute(cluster[3], Score, "10");
        cluster.RunUntil(() => cluster[3].Agents.IsPromoted("db"), "the promotion", limitMs: 60_000);
        cluster[1].StartManager();
        cluster.RunFor(10_000);

        Assert.Null(ScoreOf(cluster, "node1"));
    }

    [Fact]
    public void A_member_of_the_last_release_that_joins_meanwhile_gets_a_state_without_kept_scores()
    {
        var cluster = StartPrimary();
        cluster[1].KillManager();
        cluster.RunFor(100);
        Assert.NotNull(cluster[2].Core.State!.Data.Nodes[1].KeptScores);

        cluster[3].OwnProtocol = HelloCommand.Release4Protocol;
        cluster.RestartManager(cluster[3]);
        cluster.RunFor(1000);

        Assert.Null(cluster[3].Core.State!.Data.Nodes[1].KeptScores);
    }

    /// <summary>Starts three nodes, of which the first has the primary and the second could have it.</summary>
    internal static SimCluster StartPrimary(int promotedMax = 1)
    {
        var plans = new ServicePlans();
        plans.AddDevice(3, isUnfencing: false);
        plans.AddPromotable("db", notifies: false, address: null);
        var configuration = XElement.Parse(plans.ToXml(3));
        var limit = XElement.Parse($"""<nvpair id="db-limit" name="promoted-max" value="{promotedMax}"/>""");
        configuration.Descendants("clone").Single().Element("meta_attributes")!.Add(limit);
        var cluster = new SimCluster(3, configuration.ToString());
        cluster.Shared.Add("db");
        Start(cluster);
        cluster.SetAttribute(cluster[1], Score, "100");
        cluster.SetAttribute(cluster[2], Score, "50");
        cluster.RunUntil(() => cluster[1].Agents.IsPromoted("db"), "the copy is promoted");
        cluster.RunUntilIdle();
        return cluster;
    }

    private static string? ScoreOf(SimCluster cluster, string node) =>
        cluster[3].Core.State!.FindNode(node)!.Attributes.GetValueOrDefault(Score)?.Value;
}
