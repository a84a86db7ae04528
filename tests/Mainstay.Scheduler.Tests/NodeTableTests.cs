using Mainstay.Testing;

namespace Mainstay.Scheduler.Tests;

/// <summary>A table that shares its entries must behave like one that has its own, and must stay small.</summary>
public sealed class NodeTableTests
{
    [Fact]
    [Suite(Suite.Long)]
    public void A_shared_table_agrees_with_a_full_one_and_leaves_its_siblings_alone()
    {
        var state = StateWith(nodes: 40);
        for (var seed = 0; seed < 200; seed++)
        {
            var random = new Random(seed);
            var shared = new NodeTable(state.InitialEntries);
            var full = FullTable(state);
            for (var step = 0; step < 14; step++)
            {
                var copy = shared.Copy();
                var before = Describe(state, copy);
                var change = DrawChange(state, random);
                change(shared);
                change(full);

                Assert.Equal(Describe(state, full), Describe(state, shared));
                Assert.Equal(before, Describe(state, copy));
                Assert.Same(NodeOrder.Best(state, full, current: null), NodeOrder.Best(state, shared, current: null));
            }
        }

        Assert.Equal(Describe(state, FullTable(state)), Describe(state, new NodeTable(state.InitialEntries)));
    }

    [Fact]
    public void A_resource_with_two_exclusive_nodes_needs_no_entry_for_the_thousands_of_others()
    {
        var state = StateWith(nodes: 5000);
        _ = Place();
        var before = GC.GetAllocatedBytesForCurrentThread();
        var best = Place();

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 4000);
        Assert.Same(state.NodeList[7], best);

        ClusterNode? Place()
        {
            var table = new NodeTable(state.InitialEntries);
            table.Put(state.NodeList[7], 100, DiscoveryMode.Exclusive);
            table.Put(state.NodeList[8], 50, DiscoveryMode.Exclusive);
            table.Ban(state, NodeBan.NotExclusive);
            return NodeOrder.Best(state, table, current: null);
        }
    }

    private static ClusterState StateWith(int nodes)
    {
        var state = new ClusterState { Now = 0 };
        for (var number = 1; number <= nodes; number++) state.AddNode($"{number}", $"n{number}", NodeKind.Cluster, score: 0).Online = true;
        return state;
    }

    private static NodeTable FullTable(ClusterState state)
    {
        var table = new NodeTable(state.NodesCreated);
        state.NodeList.ForEach(node => table.Put(node, node.BaseScore, node.BaseDiscovery));
        return table;
    }

    private static Action<NodeTable> DrawChange(ClusterState state, Random random)
    {
        var node = state.NodeList[random.Next(state.NodeList.Count)];
        var score = random.Next(4) == 0 ? -Scores.Infinity : random.Next(-100, 100);
        return random.Next(8) switch
        {
            0 => table => table.Remove(node),
            1 => table => table.Ban(state, NodeBan.NotExclusive),
            2 or 3 => table => table.Put(node, score, DiscoveryMode.Exclusive),
            4 => table => table.SetScore(node, score),
            _ => table => table.AddScore(node, score),
        };
    }

    private static List<(bool, int, DiscoveryMode)> Describe(ClusterState state, NodeTable table) =>
        [.. state.NodeList.Select(node => (table.Contains(node), table.Score(node), table.Discovery(node)))];
}
