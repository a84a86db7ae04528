using Mainstay.Simulator.Manager;
using static Mainstay.Manager.Core.Tests.KnownFaults.Scenes;

namespace Mainstay.Manager.Core.Tests;

/// <summary>The cluster may not manage the connection of a remote node that runs <c>svc1</c> and <c>svc2</c>.</summary>
public sealed class RemoteMaintenanceTests
{
    [Theory]
    [InlineData("maintenance", "true", "false")]
    [InlineData("is-managed", "false", "true")]
    [InlineData("maintenance-mode", "true", "false")]
    public void The_node_outlives_a_restart_of_all_managers(string option, string hold, string release)
    {
        var cluster = StartRemote();
        SetOption(cluster, option, hold);

        cluster.Nodes.ForEach(node => node.KillManager());
        cluster.RunFor(1000);
        cluster.Nodes.ForEach(node => node.StartManager());
        cluster.RunFor(120_000);
        AssertUndisturbed(cluster);
        SetOption(cluster, option, release);
        cluster.RunFor(60_000);

        AssertUndisturbed(cluster);
        Assert.Single(cluster.Remotes[0].Owners);
    }

    [Fact]
    public void A_node_that_does_not_answer_after_a_restart_of_all_managers_is_fenced_before_its_services_start_elsewhere()
    {
        var cluster = StartRemote();
        SetOption(cluster, "maintenance", "true");

        cluster.Nodes.ForEach(node => node.KillManager());
        cluster.Remotes[0].EndDaemon();
        cluster.Nodes.ForEach(node => node.StartManager());
        var copies = cluster.WatchCopies("svc1", 300_000);

        Assert.True(cluster.Remotes[0].Boot == 2, cluster.Tail());
        Assert.Single(copies);
    }

    [Fact]
    public void A_failed_service_does_not_get_the_node_fenced_when_its_owner_is_lost()
    {
        var cluster = StartRemote();
        SetOption(cluster, "maintenance", "true");
        cluster.Remotes[0].Agents.FailOnce["svc2_monitor"] = 1;
        cluster.Refresh(cluster[1], "svc2");
        cluster.RunFor(10_000);

        cluster.RestartManager(cluster.Remotes[0].Owners[0]);
        cluster.RunFor(120_000);

        AssertUndisturbed(cluster);
        cluster.AssertRunsOn("svc2", "remote1");
    }

    private static SimCluster StartRemote()
    {
        var setup = new RemoteSetup { Remotes = 1, Singles = 2 };
        var cluster = StartWithRemotes(setup, setup.Compose(3));
        cluster.AssertRunsOn("svc1", "remote1");
        cluster.AssertRunsOn("svc2", "remote1");
        return cluster;
    }

    private static void SetOption(SimCluster cluster, string name, string value)
    {
        var connection = $"<primitive id='remote1'><meta_attributes id='own'>{Pair(name, value)}</meta_attributes></primitive>";
        if (name == "maintenance-mode") cluster.SetProperty(cluster[1], name, value);
        else cluster.Modify(cluster[1], "resources", connection);
        cluster.RunFor(5000);
    }

    private static void AssertUndisturbed(SimCluster cluster)
    {
        var remote = cluster.Remotes[0];
        Assert.True(remote is { Boot: 1, IsPowered: true } && !remote.Agents.History.Contains("stop svc1"), cluster.Tail());
        cluster.AssertRunsOn("svc1", remote.Name);
    }
}
