using Mainstay.Simulator.Manager;
using static Mainstay.Manager.Core.Tests.KnownFaults.Scenes;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Only its stickiness keeps the service <c>db</c> on node1, and the cluster plans again while it restarts.</summary>
public sealed class RestartStickinessTests
{
    private const string OneInstance = "<meta_attributes id='all-m'><nvpair id='all-max' name='clone-max' value='1'/></meta_attributes>";

    [Theory]
    [InlineData("primitive")]
    [InlineData("group")]
    [InlineData("clone")]
    [InlineData("cloned group")]
    public void A_change_in_the_middle_of_a_restart_does_not_move_the_service(string kind)
    {
        var cluster = BeginRestart(kind);

        for (var change = 0; change < 10; change++)
        {
            cluster.SetProperty(cluster[1], "colour", $"blue{change}");
            cluster.RunFor(1000);
        }

        cluster.RunFor(30_000);
        cluster.AssertRunsOn("db", "node1");
        Assert.Equal(2, cluster[1].Agents.History.Count(line => line == "start db"));
        Assert.DoesNotContain("start db", cluster[2].Agents.History);
    }

    [Fact]
    public void A_restart_stays_in_place_if_its_cause_is_taken_back()
    {
        var cluster = BeginRestart("primitive");

        SetParameter(cluster, "old");
        cluster.RunFor(30_000);

        cluster.AssertRunsOn("db", "node1");
    }

    [Fact]
    public void A_higher_score_in_the_middle_of_a_restart_moves_the_service()
    {
        var cluster = BeginRestart("primitive");

        cluster.Prefer(cluster[1], "db", "node3", score: 111);
        cluster.RunFor(30_000);

        cluster.AssertRunsOn("db", "node3");
    }

    [Fact]
    public void The_loss_of_the_node_in_the_middle_of_a_restart_moves_the_service()
    {
        var cluster = BeginRestart("primitive");

        cluster[1].PowerOff();
        cluster.RunFor(60_000);

        cluster.AssertRunsOn("db", "node2");
    }

    [Theory]
    [InlineData(0)]
    [InlineData(30_000)]
    public void A_service_that_was_disabled_during_or_after_a_restart_has_no_stickiness(int afterMs)
    {
        var cluster = BeginRestart("primitive");
        cluster.RunFor(afterMs);

        cluster.SetDefault(cluster[1], "rsc_defaults", "target-role", "Stopped");
        cluster.RunFor(30_000);
        Assert.Empty(cluster.Where("db"));
        cluster.SetDefault(cluster[1], "rsc_defaults", "target-role", "Started");
        cluster.RunFor(30_000);

        cluster.AssertRunsOn("db", "node2");
    }

    private static SimCluster BeginRestart(string kind)
    {
        var db = Primitive("db", Parameter("old"));
        var (top, xml) = kind switch
        {
            "primitive" => ("db", db),
            "group" => ("all", $"<group id='all'>{db}{Primitive("web")}</group>"),
            "clone" => ("all", $"<clone id='all'>{OneInstance}{db}</clone>"),
            _ => ("all", $"<clone id='all'>{OneInstance}<group id='both'>{db}{Primitive("web")}</group></clone>"),
        };
        var cluster = StartWithDevice(new ServicePlans(), nodes: 3);
        cluster.SetDefault(cluster[1], "rsc_defaults", "target-role", "Stopped");
        cluster.SetDefault(cluster[1], "rsc_defaults", "resource-stickiness", "100");
        cluster.Modify(cluster[1], "resources", xml);
        cluster.RunFor(5000);
        cluster.Prefer(cluster[1], top, "node1", score: 10);
        cluster.SetDefault(cluster[1], "rsc_defaults", "target-role", "Started");
        cluster.RunFor(5000);
        cluster.Prefer(cluster[1], top, "node2", score: 50);
        cluster.RunFor(5000);
        cluster.AssertRunsOn("db", "node1");

        cluster[1].Agents.DurationMs = 2000;
        SetParameter(cluster, "new");
        cluster.RunUntil(() => cluster[1].Agents.IsBusy, "the stop has begun");
        return cluster;
    }

    private static void SetParameter(SimCluster cluster, string value) =>
        cluster.Modify(cluster[1], "resources", $"<primitive id='db'>{Parameter(value)}</primitive>");

    private static string Parameter(string value) =>
        $"<instance_attributes id='db-p'><nvpair id='db-v' name='{SimAgentType.FixedParameter}' value='{value}'/></instance_attributes>";

    private static string Primitive(string id, string content = "") =>
        $"<primitive id='{id}' class='ocf' provider='sim' type='{SimAgentType.For(id).Name}'>{content}</primitive>";
}
