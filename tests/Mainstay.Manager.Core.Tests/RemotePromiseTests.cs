using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>The automatic time within which a remote node resets itself.</summary>
public sealed class RemotePromiseTests
{
    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    public void A_healthy_node_outlives_the_self_fencing_of_its_owner(int members)
    {
        var cluster = Start(members, HelloCommand.Release4Protocol);
        var host = cluster.Remotes[0];

        Assert.Single(host.Owners).PowerOff();
        cluster.RunFor(150_000);

        Assert.Equal(1, host.Boot);
        Assert.Single(host.Owners);
        Assert.Empty(cluster.Violations);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    public void Members_with_fast_clocks_wait_for_the_whole_promise(int members)
    {
        var cluster = Start(members, HelloCommand.Release4Protocol, clockPercent: 110);

        cluster.Remotes[0].EndDaemon();
        cluster.RunUntil(() => cluster.Nodes.Exists(node => node.Agents.IsActive("svc1")), "the service runs on a member", 300_000);

        Assert.Empty(cluster.Violations);
    }

    [Theory]
    [InlineData(3, HelloCommand.Release4Protocol)]
    [InlineData(2, HelloCommand.RemoteProtocol)]
    public void The_time_is_a_minute_if_that_is_enough_or_an_older_member_counts_on_it(int members, int protocol) =>
        Assert.Equal(60_000, Start(members, protocol).Remotes[0].PromisedMs);

    [Fact]
    public void A_healthy_node_outlives_its_owner_after_the_rings_timeouts_were_raised()
    {
        var cluster = Start(members: 3, HelloCommand.Release4Protocol);
        var host = cluster.Remotes[0];
        host.Agents.History.Clear();
        RaiseTimeouts(cluster);
        Assert.Empty(host.Agents.History);

        Assert.Single(host.Owners).PowerOff();
        cluster.RunFor(200_000);

        Assert.Equal(1, host.Boot);
        Assert.Single(host.Owners);
        Assert.Empty(cluster.Violations);
    }

    [Fact]
    public void The_cluster_waits_for_a_promise_that_was_extended()
    {
        var cluster = Start(members: 3, HelloCommand.Release4Protocol);
        RaiseTimeouts(cluster);
        Assert.InRange(cluster.Remotes[0].PromisedMs, 120_000, 240_000);

        cluster.Remotes[0].Cut(cluster.Nodes);
        cluster.RunUntil(() => cluster.Nodes.Exists(node => node.Agents.IsActive("svc1")), "the service runs on a member", 400_000);

        Assert.Empty(cluster.Violations);
    }

    [Fact]
    public void A_promise_is_not_extended_before_every_member_knows_of_it()
    {
        var cluster = Start(members: 3, HelloCommand.Release4Protocol);
        var host = cluster.Remotes[0];
        cluster.Nodes.Except(host.Owners).Last().HangManager();

        RaiseTimeouts(cluster);
        Assert.Equal(60_000, host.PromisedMs);

        cluster.RunUntil(() => host.PromisedMs > 60_000, "the remaining members have agreed", 120_000);
    }

    [Fact]
    public void A_promise_is_not_extended_while_an_older_member_counts_on_it()
    {
        var cluster = Start(members: 3, HelloCommand.RemoteProtocol);

        RaiseTimeouts(cluster);

        Assert.Equal(60_000, cluster.Remotes[0].PromisedMs);
    }

    private static void RaiseTimeouts(SimCluster cluster)
    {
        cluster.Ring.Timings = cluster.Ring.Timings! with { TokenMs = 15_000, ConsensusMs = 18_000 };
        cluster.Nodes.ForEach(node => node.Watchdog.ReportTimings());
        cluster.RunFor(3000);
    }

    private static SimCluster Start(int members, int protocol, int clockPercent = 100)
    {
        var remote = new RemoteSetup { Remotes = 1, Singles = 1, HasWatchdogs = true };
        var cluster = new SimCluster(members, remote.Compose(members).ToXml(members));
        var watchdogs = new SelfFencingSetup
        {
            Drivers = [.. Enumerable.Repeat(SimDriver.Exact, members)],
            Clocks = [.. Enumerable.Repeat(clockPercent, members)],
            TimeoutMs = 5000,
            TokenMs = 3000,
            HasQuorumDevice = members == 2,
            HasFenceDevice = true,
            Freezes = false,
        };
        remote.Equip(cluster);
        watchdogs.Equip(cluster);
        cluster.Devices.Mood = DeviceMood.Fails;
        cluster[2].OwnProtocol = protocol;
        cluster.StartAll();
        cluster.RunFor(5000);
        Assert.Equal(["remote1"], cluster.Where("svc1"));
        return cluster;
    }
}
