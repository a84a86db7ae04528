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
