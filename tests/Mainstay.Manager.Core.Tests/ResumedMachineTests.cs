using Mainstay.Simulator.Manager;
using static Mainstay.Manager.Core.Tests.KnownFaults.Scenes;

namespace Mainstay.Manager.Core.Tests;

/// <summary>
/// A machine that was paused with its watchdog meets the node that has taken over. The names in the comments are those of the
/// mutants in docs/internals/models/declarations.pml, whose counterexamples these tests play.
/// </summary>
public sealed class ResumedMachineTests
{
    private const int TakeoverMs = 180_000;

    [Theory]
    [InlineData(0, true)] // same-run-only
    [InlineData(5000, false)] // terms-only
    [InlineData(5000, true)]
    [InlineData(TakeoverMs, false)] // mutual-cancels
    [InlineData(TakeoverMs, true)]
    public void A_resumed_machine_leaves_the_copy_alone_that_has_taken_over(int voteMs, bool restartsManager)
    {
        var cluster = StartWithWatchdogs(ServiceOn("node1"), nodes: 2);
        var (paused, successor) = (cluster[1], cluster[2]);
        if (voteMs > 0) cluster.Isolate(successor);
        cluster.RunFor(voteMs);
        cluster.AssertRunsOn("db", paused.Name);

        PauseAndCutOff(cluster, paused);
        cluster.RunUntil(() => successor.Agents.IsActive("db"), "the other node has taken over", TakeoverMs);
        cluster.SetProperty(successor, "colour", "blue");
        Resume(cluster, paused, restartsManager);

        Assert.DoesNotContain("stop db", successor.Agents.History);
        cluster.AssertRunsOn("db", successor.Name);
        Assert.False(paused.IsPowered, cluster.Tail());
        Assert.Contains("\"blue\"", successor.Core.GetCib().ToXml(), StringComparison.Ordinal);
    }

    /// <summary>Mutant any-order: the paused node believes that it has had quorum ever since it fenced the other one.</summary>
    [Fact]
    public void A_paused_witness_does_not_reset_the_node_that_has_fenced_it_later()
    {
        var cluster = StartWithWatchdogs(ServiceOn("node1"), nodes: 2);
        var (paused, successor) = (cluster[1], cluster[2]);
        cluster.Isolate(successor);
        cluster.RunFor(TakeoverMs);
        PauseAndCutOff(cluster, paused);
        cluster.RunUntil(() => successor.Agents.IsActive("db"), "the other node has taken over", TakeoverMs);
        cluster.RestartManager(successor);
        cluster.RunFor(20_000);

        Resume(cluster, paused, restartsManager: false);

        AssertNeverReset(successor);
        Assert.Single(cluster.Where("db"));
    }

    /// <summary>Mutant no-outlived: the declared node has joined a third one, and starts a service that does not wait for fencing.</summary>
    [Fact]
    public void A_paused_witness_does_not_reset_a_node_that_has_joined_the_others()
    {
        var cluster = StartWithWatchdogs(ServiceOn("node1"), nodes: 3);
        var (paused, returned) = (cluster[3], cluster[2]);
        cluster.SetDefault(cluster[1], "rsc_defaults", "requires", "quorum");
        cluster.Isolate(returned);
        cluster.RunFor(TakeoverMs);
        cluster.Prefer(cluster[1], "db", returned.Name, score: 1000);
        paused.Pause();
        cluster.Isolate(paused);
        cluster.RunUntil(() => returned.Agents.IsActive("db"), "the service has moved", 20_000);
        Assert.True(cluster[1].Core.State!.IsBeingFenced(paused.Name), cluster.Tail());

        Resume(cluster, paused, restartsManager: false);

        AssertNeverReset(returned);
        cluster.AssertRunsOn("db", returned.Name);
    }

    /// <summary>Mutant idle-witness: the paused node wakes and ends its wait, although the other node has the vote by now.</summary>
    [Fact]
    public void A_woken_witness_without_services_does_not_reset_the_node_that_has_them()
    {
        var cluster = StartWithWatchdogs(ServiceOn("node2"), nodes: 2);
        var (paused, active) = (cluster[1], cluster[2]);
        cluster.SetDefault(paused, "rsc_defaults", "requires", "quorum");
        cluster.Modify(paused, "constraints", "<rsc_location id='ban' rsc='db' node='node1' score='-INFINITY'/>");
        cluster.Isolate(active);
        cluster.RunUntil(() => paused.Core.State!.Data.Fencing.Values.Any(operation => operation.Running is not null), "the wait has begun");
        cluster.RunFor(paused.Core.State!.Data.Fencing.Values.Single().Running!.TimeoutMs - 2000);
        PauseAndCutOff(cluster, paused);
        cluster.RunUntil(() => active.Agents.IsActive("db"), "the service runs again", 30_000);

        paused.Resume();
        cluster.RunFor(3000);
        cluster.Reunite();
        cluster.RunFor(60_000);

        AssertNeverReset(active);
        cluster.AssertRunsOn("db", active.Name);
    }

    /// <summary>Mutant stays-fenced: the vote comes back to a node that has fenced the other one before.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_node_that_gets_the_vote_back_waits_for_the_other_one_again(bool hasFailingDevice)
    {
        var plans = ServiceOn("node1");
        if (hasFailingDevice) plans.AddDevice(2, isUnfencing: false);
        var cluster = StartWithWatchdogs(plans, nodes: 2);
        cluster.Devices.Mood = DeviceMood.Fails;
        var (first, second) = (cluster[1], cluster[2]);
        cluster.Isolate(second);
        cluster.RunFor(TakeoverMs);
        cluster.CutOffArbiter(first);
        cluster.RunUntil(() => second.Agents.IsActive("db"), "the second node has taken over", TakeoverMs);
        AssertNeverReset(first);

        second.HangManager();
        cluster.Ring.Device!.CutOff.Clear();
        cluster.CutOffArbiter(second);

        AssertAtMostOne(cluster.WatchCopies("db", TakeoverMs));
        cluster.AssertRunsOn("db", first.Name);
    }

    [Fact]
    public void A_return_of_the_vote_does_not_switch_a_stopped_host_off()
    {
        var plans = ServiceOn("node1");
        plans.AddDevice(2, isUnfencing: false);
        var cluster = StartWithWatchdogs(plans, nodes: 2);
        cluster.StopManager(cluster[2]);
        cluster[2].StopRing();
        cluster.CutOffArbiter(cluster[1]);
        cluster.RunFor(TakeoverMs);

        cluster.Ring.Device!.CutOff.Clear();
        cluster.Ring.Form();

        cluster.RunUntil(() => cluster[1].Agents.IsActive("db"), "the service runs again", TakeoverMs);
        AssertNeverReset(cluster[2]);
    }

    [Fact]
    public void A_short_loss_of_the_vote_needs_no_second_wait()
    {
        var cluster = StartWithWatchdogs(ServiceOn("node1"), nodes: 2);
        cluster[2].PowerOff();
        cluster.RunFor(TakeoverMs);
        cluster.CutOffArbiter(cluster[1]);
        cluster.RunUntil(() => cluster.Where("db").Count == 0, "the service has stopped");

        cluster.Ring.Device!.CutOff.Clear();
        cluster.Ring.Form();

        cluster.RunUntil(() => cluster[1].Agents.IsActive("db"), "the service runs again", 15_000);
    }

    private static void PauseAndCutOff(SimCluster cluster, SimNode node)
    {
        node.Pause();
        cluster.Isolate(node);
        cluster.CutOffArbiter(node);
    }

    private static void Resume(SimCluster cluster, SimNode node, bool restartsManager)
    {
        // The stop takes long, so the machine reaches the other node with its copy.
        node.RestartsAfterFencing = false;
        node.Agents.DurationMs = 4000;
        node.Resume();
        if (restartsManager) cluster.RestartManager(node);
        cluster.Reunite();
        cluster.RunFor(60_000);
    }
}
