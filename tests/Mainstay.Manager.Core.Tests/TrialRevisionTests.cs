using Mainstay.Cib;
using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Waiting changes share a revision, unless the rollback of a commit-confirm change needs them apart.</summary>
public sealed class TrialRevisionTests
{
    [Theory]
    [InlineData(true, new[] { 1, 2, 3, 5 })]
    [InlineData(false, new[] { 1, 5 })]
    public void A_record_and_the_change_after_it_each_end_a_revision(bool hasTrial, int[] expected)
    {
        var cluster = new SimCluster(3, Configurations.Standard(3), 1);
        cluster.StartAll();
        cluster.RunUntilIdle();
        foreach (var node in cluster.Nodes) node.DiskDelayMs = 200;
        var start = cluster[2].Core.GetCib().Version;
        var record = $"{TrialRecord.Prefix}{start.AdminEpoch}.{start.Epoch + 2}";

        // The first change keeps the disks busy, so that the others wait together.
        string[] sets = ["first", hasTrial ? record : "second", "tried", "other", "last"];
        var requests = sets.Select(set => cluster[1].Request(id => new ChangeCib(id, Create(set), IsDryRun: false))).ToList();
        var stored = new SortedSet<int>();
        for (var round = 0; round < 500; round++)
        {
            cluster.RunFor(20);
            stored.Add(CibVersion.OfPrinted(cluster[2].Disk!.Xml).Epoch - start.Epoch);
        }

        Assert.All(requests, request => Assert.IsType<CibChanged>(cluster[1].Answers[request]));
        Assert.Equal(expected, stored.Where(epoch => epoch > 0));
    }

    private static CibChange Create(string set) => new()
    {
        Operation = "modify",
        Scope = "crm_config",
        AllowCreate = true,
        Client = "test",
        Xml = $"<cluster_property_set id='{set}'><nvpair id='{set}-pair' name='{set}' value='1'/></cluster_property_set>",
    };
}
