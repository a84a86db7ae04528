using Mainstay.Simulator.Manager;
using static Mainstay.Manager.Core.Tests.KnownFaults.Scenes;

namespace Mainstay.Manager.Core.Tests;

/// <summary>A remote node that runs <c>svc1</c> and <c>svc2</c> is in maintenance.</summary>
public sealed class RemoteMaintenanceTests
{
    [Theory]
    [InlineData("node")]
    [InlineData("cluster")]
    public void The_node_outlives_a_restart_of_all_managers(string scope)
    {
        var cluster = StartRemote();
        SetMaintenance(cluster, scope, "true");

        cluster.Nodes.ForEach(node => node.KillManager());
        cluster.RunFor(1000);
        cluster.Nodes.ForEach(node => node.StartManager());
        cluster.RunFor(120_000);
        AssertUndisturbed(cluster);
        SetMaintenance(cluster, scope, "false");
        cluster.RunFor(60_000);

        AssertUndisturbed(cluster);
        Assert.Single(cluster.Remotes[0].Owners);
    }

    [Fact]
    public void An_unseen_node_to_which_nobody_may_connect_is_fenced_before_its_services_start_elsewhere()
    {
        var cluster = StartRemote();
        SetMaintenance(cluster, "connection", "true");

        cluster.Nodes.ForEach(node => node.KillManager());
        cluster.Nodes.ForEach(node => node.StartManager());
        var copies = cluster.WatchCopies("svc1", 300_000);

        Assert.True(cluster.Remotes[0].Boot == 2, cluster.Tail());
        Assert.Single(copies);
    }

    [Fact]
    public void A_failed_service_does_not_get_the_node_fenced_when_its_owner_is_lost()
    {
        var cluster = StartRemote();
        SetMaintenance(cluster, "connection", "true");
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

    private static void SetMaintenance(SimCluster cluster, string scope, string value)
    {
        var pair = Pair("maintenance", value);
        var connection = $"<primitive id='remote1'><meta_attributes id='own'>{pair}</meta_attributes></primitive>";
        var attributes = $"<instance_attributes id='own'>{pair}</instance_attributes>";
        var node = $"<node id='remote1' uname='remote1' type='remote'>{attributes}</node>";
        if (scope == "cluster") cluster.SetProperty(cluster[1], "maintenance-mode", value);
        if (scope == "node") cluster.Modify(cluster[1], "nodes", node);
        if (scope == "connection") cluster.Modify(cluster[1], "resources", connection);
        cluster.RunFor(5000);
    }

    private static void AssertUndisturbed(SimCluster cluster)
    {
        var remote = cluster.Remotes[0];
        Assert.True(remote is { Boot: 1, IsPowered: true } && !remote.Agents.History.Contains("stop svc1"), cluster.Tail());
        cluster.AssertRunsOn("svc1", remote.Name);
    }
}
