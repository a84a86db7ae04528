using Mainstay.Cib;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Changes that fewer managers than a majority take, and what becomes of them when the others come.</summary>
public sealed class FewManagersTests
{
    [Theory]
    [InlineData("two nodes")]
    [InlineData("three nodes")]
    [InlineData("quorum device")]
    [InlineData("ignore")]
    public void The_survivor_of_stopped_managers_stores_changes_at_once_and_after_its_own_restart(string kind)
    {
        var cluster = Empty(kind == "three nodes" ? 3 : 2, isTwoNode: kind == "two nodes");
        if (kind == "quorum device") cluster.Ring.Device = new SimQuorumDevice(2);
        Found(cluster);
        if (kind == "ignore") Store(cluster, 1, "no-quorum-policy", "ignore");
        foreach (var node in cluster.Nodes.Skip(1)) Stop(cluster, node);
        Store(cluster, 1, "first");

        cluster[1].KillManager();
        StartManagers(cluster, 1);
        Assert.IsType<CibChanged>(Change(cluster, 1, "second", limitMs: 11_000));

        StartManagers(cluster, [.. Enumerable.Range(2, cluster.Nodes.Count - 1)]);
        AssertKept(cluster, "first", "second");
    }

    [Fact]
    public void A_manager_that_is_behind_and_starts_first_waits_for_the_later_configuration()
    {
        var cluster = Found(Empty(2, isTwoNode: true));
        Stop(cluster, cluster[2]);
        Store(cluster, 1, "later");
        Stop(cluster, cluster[1]);
        for (var start = 0; start < 3; start++)
        {
            StartManagers(cluster, 2);
            cluster.RunFor(30_000);
            cluster[2].KillManager();
        }

        StartManagers(cluster, 2);
        cluster.At(3000, cluster[1].StartManager);
        var refusal = Assert.IsType<Refused>(Change(cluster, 2, "early", limitMs: 5000));
        Assert.Equal("request-partition-changed", refusal.Detail?.Code);
        AssertKept(cluster, "later");
    }

    [Fact]
    public void Of_two_managers_that_took_changes_in_turn_the_loser_reports_a_fork()
    {
        var cluster = Found(Empty(2, isTwoNode: true));
        Stop(cluster, cluster[2]);
        Store(cluster, 1, "one");
        Stop(cluster, cluster[1]);
        StartManagers(cluster, 2);
        Assert.IsType<CibChanged>(Change(cluster, 2, "two", limitMs: 11_000));
        StartManagers(cluster, 1);

        var fork = Assert.Single(cluster.Nodes.SelectMany(node => node.Forks));
        Assert.NotEqual(Has(fork, "one"), Has(cluster[1].Disk, "one"));
        Assert.NotEqual(Has(fork, "two"), Has(cluster[1].Disk, "two"));
    }

    [Fact]
    public void With_a_member_of_the_last_release_the_state_has_nothing_new_until_it_leaves()
    {
        var cluster = Empty(2, isTwoNode: true);
        cluster[2].OwnProtocol = HelloCommand.RemoteProtocol;
        Found(cluster);
        Stop(cluster, cluster[2]);
        Store(cluster, 1, "alone");
        StartManagers(cluster, 2);
        Store(cluster, 2, "together");

        AssertKept(cluster, "alone", "together");
        Assert.Null(cluster[1].Core.State!.Data.Durability.Ancestry);
        Assert.Null(cluster[1].Core.State!.Data.Quorum.AwaitsManagers);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_first_node_of_a_new_cluster_is_configured_alone(bool othersStartWithoutIt)
    {
        var cluster = Empty(3);
        PowerOn(cluster, 3);
        Store(cluster, 3, "first");
        Store(cluster, 3, "second");
        if (othersStartWithoutIt) cluster[3].PowerOff();
        PowerOn(cluster, 1, 2);
        if (othersStartWithoutIt) PowerOn(cluster, 3);
        AssertKept(cluster, "first", "second");

        cluster[1].PowerOff();
        cluster[2].PowerOff();
        cluster.RunFor(1000);
        var refusal = Assert.IsType<Refused>(Change(cluster, 3, "third"));
        Assert.Contains("'mainstay health' names the cause", refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void An_emptied_node_never_overrides_a_cluster(bool isImported)
    {
        var cluster = Found(Empty(2));
        Store(cluster, 2, "real");
        PowerOffAll(cluster);
        if (isImported) cluster[2].Disk = new StoredConfiguration(0, cluster[2].Disk!.Xml);
        cluster[1].Disk = null;
        for (var start = 0; start < 8; start++)
        {
            PowerOn(cluster, 1);
            Store(cluster, 1, "no-quorum-policy", "ignore");
            Store(cluster, 1, $"stray{start}");
            cluster[1].PowerOff();
        }

        PowerOn(cluster, 1, 2);
        Assert.All(cluster.Nodes, node => Assert.True(Has(node.Disk, "real")));
        Assert.True(Has(Assert.Single(cluster[1].Forks), "stray7"));
    }

    [Fact]
    public void Two_emptied_nodes_that_start_first_take_the_configuration_of_the_third()
    {
        var cluster = Found(Empty(3));
        PowerOffAll(cluster);
        cluster[1].Disk = cluster[2].Disk = null;
        RaiseTerm(cluster, 1, 2);
        PowerOn(cluster, 3);
        AssertKept(cluster, "stonith-enabled");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Disks_that_lack_a_change_cause_a_fork_only_if_it_was_acknowledged(bool isAcknowledged)
    {
        var cluster = Found(Empty(3));
        var snapshot = cluster[2].Disk;
        if (!isAcknowledged) cluster[2].DiskDelayMs = cluster[3].DiskDelayMs = 10_000_000;
        Assert.Equal(isAcknowledged, Change(cluster, 1, "new") is CibChanged);
        PowerOffAll(cluster);
        Assert.True(Has(cluster[1].Disk, "new"));
        cluster[2].DiskDelayMs = cluster[3].DiskDelayMs = 3;
        cluster[2].Disk = cluster[3].Disk = snapshot;
        PowerOn(cluster, 2, 3);
        PowerOn(cluster, 1);

        Assert.False(Has(cluster[1].Disk, "new"));
        Assert.Equal(isAcknowledged ? 1 : 0, cluster.Nodes.Sum(node => node.Forks.Count));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Damaged_disks_make_no_majority(bool areBothDamaged)
    {
        var cluster = Found(Empty(3));
        var older = cluster[2].Disk!;
        Store(cluster, 1, "new");
        PowerOffAll(cluster);
        cluster[2].Disk = older with { HasLostRevisions = true };
        cluster[3].Disk = older with { HasLostRevisions = areBothDamaged };
        RaiseTerm(cluster, 2, 3);
        if (areBothDamaged) Assert.Equal("change-lacks-sound-disk", Assert.IsType<Refused>(Change(cluster, 2, "x")).Detail?.Code);
        PowerOn(cluster, 1);

        AssertKept(cluster, "new");
        Assert.DoesNotContain(cluster.Nodes, node => node.Disk!.HasLostRevisions);
    }

    private static SimCluster Empty(int nodes, bool isTwoNode = false) =>
        new(nodes, CibDocument.CreateEmpty().ToXml(CibPrintStyle.Compact)) { IsTwoNode = isTwoNode };

    private static SimCluster Found(SimCluster cluster)
    {
        PowerOn(cluster, [.. Enumerable.Range(1, cluster.Nodes.Count)]);
        Store(cluster, 1, "stonith-enabled", "false");
        return cluster;
    }

    private static void RaiseTerm(SimCluster cluster, params int[] nodes)
    {
        for (var start = 0; start < 5; start++)
        {
            PowerOffAll(cluster);
            PowerOn(cluster, nodes);
        }
    }

    private static void PowerOffAll(SimCluster cluster) => cluster.Nodes.ForEach(node => node.PowerOff());

    private static void PowerOn(SimCluster cluster, params int[] nodes)
    {
        foreach (var id in nodes) cluster[id].PowerOn();
        cluster.RunFor(1000);
    }

    private static void StartManagers(SimCluster cluster, params int[] nodes)
    {
        foreach (var id in nodes) cluster[id].StartManager();
        cluster.RunFor(1000);
    }

    private static void Stop(SimCluster cluster, SimNode node)
    {
        node.Request(id => new ShutDown(id));
        cluster.RunUntil(() => !node.IsRunning, "the manager has ended");
        cluster.RunFor(100);
    }

    private static void Store(SimCluster cluster, int node, string name, string value = "1") =>
        Assert.IsType<CibChanged>(Change(cluster, node, name, value));

    private static RequestAnswer? Change(SimCluster cluster, int node, string name, string value = "1", int limitMs = 500)
    {
        var change = new CibChange
        {
            Operation = "modify",
            Scope = "crm_config",
            AllowCreate = true,
            Xml = $"<cluster_property_set id='set'><nvpair id='{name}' name='{name}' value='{value}'/></cluster_property_set>",
        };
        var request = cluster[node].Request(id => new ChangeCib(id, change, IsDryRun: false));
        cluster.RunFor(limitMs);
        return cluster[node].Answers.GetValueOrDefault(request);
    }

    private static bool Has(StoredConfiguration? disk, string name) => disk!.Xml.Contains($"name=\"{name}\"", StringComparison.Ordinal);

    private static void AssertKept(SimCluster cluster, params string[] names)
    {
        foreach (var node in cluster.Nodes)
        {
            Assert.All(names, name => Assert.True(Has(node.Disk, name), $"{node.Name} lacks {name}"));
            Assert.Empty(node.Forks);
        }

        cluster.CheckReplicas();
        Assert.Empty(cluster.Violations);
    }
}
