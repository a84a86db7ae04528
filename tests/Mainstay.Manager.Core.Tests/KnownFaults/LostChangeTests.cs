using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;
using Mainstay.Testing;
using static Mainstay.Manager.Core.Tests.KnownFaults.Scenes;

namespace Mainstay.Manager.Core.Tests.KnownFaults;

/// <summary>The known faults in which an acknowledged change of the configuration is lost, or has no effect.</summary>
public sealed class LostChangeTests
{
    [Theory]
    [InlineData("an agent")]
    [InlineData("an administrator")]
    public void A_change_that_the_loser_of_a_split_has_acknowledged_is_kept(string author)
    {
        var cluster = StartWithDevice(ServiceOn("node1"), nodes: 2);
        var (winner, loser) = (cluster[1], cluster[2]);
        cluster.Devices.Mood = DeviceMood.Fails;
        loser.IsFencingBroken = true;
        cluster.Isolate(loser);
        var xml = $"<cluster_property_set id='cib-bootstrap-options'>{Pair("colour", "blue")}</cluster_property_set>";
        var change = new CibChange { Operation = "modify", Scope = "crm_config", Xml = xml };

        // An agent is answered at once, and an administrator when the fencing has failed for too long.
        var request = loser.Request(id => new ChangeCib(id, change, IsDryRun: false) { IsUrgent = author == "an agent" });
        cluster.RunFor(author == "an agent" ? 1000 : 70_000);
        var isAcknowledged = loser.Answers.GetValueOrDefault(request) is CibChanged;
        cluster.Devices.Mood = DeviceMood.Works;
        cluster.RunUntil(() => !loser.IsPowered, "the loser is fenced", 120_000);
        cluster.RunFor(100);
        cluster.SetProperty(winner, "size", "large");
        cluster.Reunite();
        cluster.RunFor(30_000);
        Assert.True(winner.Core.State!.IsMember(loser.Id), cluster.Tail());

        var isKept = winner.Disk!.Xml.Contains("colour", StringComparison.Ordinal);
        KnownFault.Expect("change-lost-in-split", () => Assert.True(isKept || !isAcknowledged, "The acknowledged change is lost."));
    }

    [Fact]
    public void A_deletion_that_finds_nothing_on_restored_disks_is_not_undone_in_silence()
    {
        var cluster = StartWithDevice(ServiceOn("node1"), nodes: 3);
        var snapshot = cluster[2].Disk;
        cluster.Modify(cluster[1], "resources", ServicePlans.Primitive("extra", meta: "", monitorSeconds: 10, isPromotable: false));

        // After this restart, the third disk is newer than the snapshot by a term as well.
        cluster.Nodes.ForEach(node => node.KillManager());
        cluster.Nodes.ForEach(node => node.StartManager());
        cluster.RunFor(5000);
        cluster.SetProperty(cluster[1], "colour", "blue");
        cluster.Nodes.ForEach(node => node.PowerOff());
        foreach (var restored in cluster.Nodes.Skip(1))
        {
            restored.Disk = snapshot;
            restored.PowerOn();
        }

        cluster.RunFor(5000);
        cluster.Delete(cluster[2], "extra");
        cluster[1].PowerOn();
        cluster.RunFor(30_000);

        Assert.True(cluster[2].Core.State!.IsMember(1), cluster.Tail());
        var isReported = cluster.Nodes.Exists(node => node.Forks.Count > 0);
        var isBack = cluster.Where("extra").Count > 0;
        KnownFault.Expect("unchanged-request-undone", () => Assert.True(isReported || !isBack, "The deleted resource runs again."));
    }

    /// <summary>The limit <c>commit-unnoted</c> of terms.pml.</summary>
    [Fact]
    public void A_change_that_was_acknowledged_just_before_a_power_cut_is_not_dropped_in_silence()
    {
        var cluster = Start(new SimCluster(3, Configurations.Standard(3, Pair("stonith-enabled", "false"))));
        cluster.StopManager(cluster[3]);
        cluster.SetProperty(cluster[1], "colour", "blue");
        foreach (var node in cluster.Nodes.Take(2))
        {
            // The note that a change is committed reaches the disk only after the answer.
            node.PowerOff();
            node.Disk = node.Disk! with { Ancestry = node.Disk.Ancestry! with { Committed = null } };
            node.PowerOn(managerStartMs: 60_000);
        }

        cluster[3].StartManager();
        cluster.RunFor(1000);
        cluster.SetProperty(cluster[3], "size", "large");
        cluster.SetProperty(cluster[3], "weight", "heavy");
        cluster.RunFor(70_000);

        Assert.True(cluster[3].Core.State!.IsMember(1), cluster.Tail());
        KnownFault.Expect("unnoted-change-dropped", () => AssertKeptOrReported(cluster, "colour"));
    }

    /// <summary>The limit <c>gaps</c> of terms.pml.</summary>
    [Fact]
    public void A_change_that_a_cut_off_node_has_skipped_is_not_dropped_in_silence()
    {
        var cluster = Start(new SimCluster(3, Configurations.Standard(3, Pair("stonith-enabled", "false"))));
        var skipping = cluster[3];
        skipping.Component = 1;
        cluster.SetProperty(cluster[1], "colour", "blue");

        // When a ring breaks up, a node delivers its own last messages even if it lacks earlier ones of the others.
        var xml = $"<cluster_property_set id='cib-bootstrap-options'>{Pair("size", "large")}</cluster_property_set>";
        skipping.Request(id => new ChangeCib(id, new CibChange { Operation = "modify", Scope = "crm_config", Xml = xml }, IsDryRun: false));
        cluster.RunFor(100);
        cluster[1].PowerOff();
        cluster[2].PowerOff();
        cluster.RunFor(1000);
        Assert.Contains("size", skipping.Disk!.Xml, StringComparison.Ordinal);
        cluster.Reunite();
        cluster.StartAll();
        cluster.RunFor(5000);

        Assert.True(skipping.Core.State!.IsMember(1), cluster.Tail());
        KnownFault.Expect("skipped-change-dropped", () => AssertKeptOrReported(cluster, "colour"));
    }

    private static void AssertKeptOrReported(SimCluster cluster, string name)
    {
        var copies = cluster.Nodes.SelectMany(node => node.Forks).Append(cluster[1].Disk!);
        Assert.True(copies.Any(copy => copy.Xml.Contains(name, StringComparison.Ordinal)), "The change is lost without a fork.");
    }
}
