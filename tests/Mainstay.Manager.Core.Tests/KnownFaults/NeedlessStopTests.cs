using Mainstay.Simulator.Manager;
using Mainstay.Testing;
using static Mainstay.Manager.Core.Tests.KnownFaults.Scenes;

namespace Mainstay.Manager.Core.Tests.KnownFaults;

/// <summary>The known faults in which a healthy service on a member stops, or a stopped one stays down.</summary>
public sealed class NeedlessStopTests
{
    [Theory]
    [InlineData("had the vote")]
    [InlineData("restarts its manager")]
    public void A_resumed_machine_leaves_the_copy_alone_that_has_taken_over(string circumstance)
    {
        var cluster = StartWithWatchdogs(ServiceOn("node1"), nodes: 2);
        var (paused, successor) = (cluster[1], cluster[2]);
        cluster.AssertRunsOn("db", paused.Name);
        if (circumstance == "had the vote")
        {
            cluster.Isolate(successor);
            cluster.RunFor(5000);
        }

        paused.Pause();
        cluster.Isolate(paused);
        cluster.CutOffArbiter(paused);
        cluster.RunUntil(() => successor.Agents.IsActive("db"), "the other node has taken over", 120_000);
        cluster.SetProperty(successor, "colour", "blue");

        // The stop takes long, so the machine reaches the other node with its copy.
        paused.RestartsAfterFencing = false;
        paused.Agents.DurationMs = 4000;
        paused.Resume();
        if (circumstance == "restarts its manager") cluster.RestartManager(paused);
        cluster.Reunite();
        cluster.RunFor(60_000);

        KnownFault.Expect("resumed-with-vote", () => Assert.DoesNotContain("stop db", successor.Agents.History));
    }

    [Fact]
    public void A_watchdog_spares_a_node_whose_manager_stalls_for_less_than_the_others_would_wait()
    {
        var cluster = StartWithWatchdogs(ServiceOn("node1"), nodes: 3);
        cluster.AssertRunsOn("db", "node1");

        cluster[1].HangManager(12_000);
        cluster.RunFor(60_000);

        KnownFault.Expect("stalled-manager", () => AssertNeverReset(cluster[1]));
    }

    [Fact]
    public void A_node_runs_the_starts_that_it_gets_after_a_cleanup_has_ended_the_need_to_fence_it()
    {
        var cluster = StartWithWatchdogs(ServiceOn("node3"), nodes: 3);
        var host = cluster[3];

        // The node boots without quorum, so its watchdog is not armed when a failed stop makes it order its own fencing.
        host.PowerOff();
        cluster.Isolate(host);
        host.Agents.FailOnce["db_monitor"] = 1;
        host.Agents.FailOnce["db_stop"] = 1;
        host.PowerOn();
        cluster.RunFor(60_000);
        Assert.Empty(host.Agents.FailOnce);

        // The ring reports quorum before the managers meet, so the others learn that no watchdog can fence the node.
        host.Input(host.Run, new QuorumInput(new RingQuorum(true, [1, 2, 3], 3, 3, 2)));
        cluster.RunFor(10);
        cluster.Reunite();
        cluster.RunFor(5000);

        cluster.CleanUp(cluster[1], resource: null);
        cluster.RunFor(30_000);

        Assert.True(cluster[1].Core.State!.IsMember(host.Id), cluster.Tail());
        var pending = string.Join(", ", cluster[1].Core.GetStatus().Pending.Select(action => $"{action.Key} on {action.Node}"));
        KnownFault.Expect("accepted-start-never-runs", () => Assert.True(cluster.Where("db").Count == 1, $"Pending: {pending}."));
    }

    [Fact]
    public void A_restart_of_all_managers_does_not_demote_a_primary()
    {
        var cluster = PrimaryScoresTests.StartPrimary();
        var primary = cluster[1];

        cluster.Nodes.ForEach(node => node.KillManager());
        cluster.Nodes.ForEach(node => node.StartManager());
        cluster.RunFor(60_000);

        AssertNeverReset(primary);
        KnownFault.Expect("primary-demoted-at-manager-restart", () => Assert.DoesNotContain("demote db", primary.Agents.History));
    }
}
