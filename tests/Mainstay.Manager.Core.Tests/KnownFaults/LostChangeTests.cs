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

    [Fact]
    public void A_resource_that_is_deleted_just_after_a_refresh_is_stopped_on_a_remote_node()
    {
        var setup = new RemoteSetup { Remotes = 1, Singles = 1 };
        var plans = setup.Compose(3);

        // The delay keeps the probes from coming before the deletion.
        plans.Options["transition-delay"] = "2s";
        var cluster = StartWithRemotes(setup, plans);
        cluster.AssertRunsOn("svc1", "remote1");
        cluster.Change(cluster[1], new CibChange { Operation = "delete", Scope = "constraints", Xml = "<rsc_location rsc='svc1'/>" });

        cluster.Refresh(cluster[1], "svc1");
        cluster.Delete(cluster[1], "svc1");
        cluster.RunFor(60_000);

        KnownFault.Expect("deleted-runs-on", () => Assert.Empty(cluster.Where("svc1")));
    }

    [Fact]
    public void A_resource_that_is_deleted_after_its_node_has_missed_another_change_is_stopped()
    {
        var cluster = StartWithDevice(ServiceOn("node1"), nodes: 3);
        cluster.AssertRunsOn("db", "node1");

        cluster[1].KillManager();
        cluster.Change(cluster[2], new CibChange { Operation = "delete", Scope = "constraints", Xml = "<rsc_location rsc='db'/>" });
        cluster.Delete(cluster[2], "db");
        cluster[1].StartManager();
        cluster.RunFor(60_000);

        AssertNeverReset(cluster[1]);
        KnownFault.Expect("deleted-runs-on", () => Assert.Empty(cluster.Where("db")));
    }
}
