using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Two nodes fail to fence each other, and then merge.</summary>
public sealed class FencingHistoryMergeTests
{
    private readonly SimCluster _cluster = new(2, Configurations.Standard(2)) { IsTwoNode = true };

    [Fact]
    public void Every_member_shows_the_fencings_of_both_sides_once()
    {
        var before = SplitAndMerge();
        Assert.Equal(["node1", "node2"], Targets(before));
        Assert.All(_cluster.Nodes, node => Assert.Equal(Ids(before), Ids(Ended(node))));

        Restart(_cluster[2]);
        Assert.All(_cluster.Nodes, node => Assert.Equal(Ids(before), Ids(Ended(node))));
    }

    [Fact]
    public void A_cleanup_deletes_the_fencings_of_both_sides()
    {
        SplitAndMerge();

        _cluster[1].Request(id => new ForgetFencing(id, null));
        _cluster.RunFor(1000);

        Assert.All(_cluster.Nodes, node => Assert.Empty(Ended(node)));
    }

    [Fact]
    public void The_other_sides_fencings_are_no_evidence_for_the_recovery_of_locks()
    {
        SplitAndMerge();

        Assert.Single(Targets(_cluster[1].Core.GetFencingByNode().Values.SelectMany(node => node.History)));
    }

    [Fact]
    public void A_member_of_an_earlier_release_gets_a_state_that_it_can_hold()
    {
        SplitAndMerge();

        _cluster[2].OwnProtocol = HelloCommand.RemoteProtocol;
        Restart(_cluster[2]);

        Assert.All(_cluster.Nodes, node => Assert.Null(node.Core.State!.Data.MergedFencingHistory));
    }

    private static IEnumerable<FencingEntry> Ended(SimNode node) => node.Core.GetFencingHistory().Where(entry => entry.Completed > 0);

    private static List<string> Ids(IEnumerable<FencingEntry> entries) =>
        [.. entries.Select(entry => entry.Id).Order(StringComparer.Ordinal)];

    private static List<string> Targets(IEnumerable<FencingEntry> entries) =>
        [.. entries.Select(entry => entry.Target).Distinct().Order(StringComparer.Ordinal)];

    /// <summary>Returns what the two sides knew before the merge.</summary>
    private List<FencingEntry> SplitAndMerge()
    {
        _cluster.StartAll();
        _cluster.RunUntilIdle();
        _cluster.Devices.Mood = DeviceMood.Fails;
        _cluster.Ring.Reconfigure(node => (int)node.Id);
        _cluster.RunFor(150_000);
        _cluster.RunUntil(() => _cluster.Nodes.TrueForAll(node => node.Core.State!.Data.Fencing.Count == 0), "both sides pause");
        var before = _cluster.Nodes.SelectMany(Ended).ToList();

        _cluster.Ring.Reconfigure(_ => 0);
        Settle();
        return before;
    }

    private void Restart(SimNode node)
    {
        node.KillManager();
        _cluster.RunFor(500);
        node.StartManager();
        Settle();
    }

    private void Settle()
    {
        _cluster.RunFor(5000);
        _cluster.RunUntilIdle();
        _cluster.CheckReplicas();
        Assert.Empty(_cluster.Violations);
    }
}
