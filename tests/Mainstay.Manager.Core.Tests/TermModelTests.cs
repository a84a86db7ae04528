using Mainstay.Cib;
using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Manager.Core.Tests.KnownFaults;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>The counterexamples of docs/internals/models/terms.pml, played on the real core.</summary>
public sealed class TermModelTests
{
    private const string NoFencing = "<nvpair id='no-fencing' name='stonith-enabled' value='false'/>";

    /// <summary>The mutant <c>stays-active</c>.</summary>
    [Fact]
    public void A_change_whose_receipt_came_without_quorum_is_answered_when_the_vote_returns()
    {
        var cluster = new SimCluster(2, Configurations.Standard(2, NoFencing));
        var arbiter = new SimQuorumDevice(2);
        cluster.Ring.Device = arbiter;
        Scenes.Start(cluster);
        cluster[2].PowerOff();
        cluster.RunFor(1000);
        cluster[1].DiskDelayMs = 1000;
        var request = Request(cluster[1], "colour");
        cluster.RunUntil(() => cluster[1].Core.State!.Data.Durability.Prepared is not null, "the change is prepared");
        cluster.CutOffArbiter(cluster[1]);
        cluster.RunFor(2000);
        Assert.Empty(cluster[1].Answers);

        arbiter.CutOff.Clear();
        cluster.Ring.Form();
        cluster.RunFor(5000);

        Assert.IsType<CibChanged>(cluster[1].Answers.GetValueOrDefault(request));
        cluster.SetProperty(cluster[1], "size", "large");
    }

    /// <summary>The mutant <c>mark-without-term</c>.</summary>
    [Fact]
    public void A_change_that_was_given_up_does_not_pass_for_the_next_one_with_its_version()
    {
        var cluster = Scenes.Start(new SimCluster(2, CibDocument.CreateEmpty().ToXml(CibPrintStyle.Compact)) { IsTwoNode = true });
        cluster.SetProperty(cluster[1], "stonith-enabled", "false");
        var coordinator = cluster.Nodes.Single(node => node.Id == node.Core.State!.Coordinator);
        var peer = cluster.Nodes.Single(node => node != coordinator);
        coordinator.IsDiskFull = true;
        coordinator.DiskDelayMs = 100;
        peer.DiskDelayMs = 1;
        Request(coordinator, "given-up");
        cluster.RunFor(1000);
        Assert.True(Has(peer.Disk, "given-up"));
        peer.PowerOff();
        coordinator.IsDiskFull = false;
        cluster.RunFor(1000);
        cluster.SetProperty(coordinator, "acknowledged", "true");

        // Each start of its manager raises the term of the peer.
        cluster.Isolate(peer);
        peer.PowerOn();
        for (var start = 0; start < 5; start++)
        {
            cluster.RunFor(1000);
            cluster.RestartManager(peer);
        }

        cluster.RunFor(1000);
        Reunite(cluster);

        Assert.True(Has(coordinator.Disk, "given-up"));
        Assert.True(Has(Assert.Single(coordinator.Forks), "acknowledged"));
    }

    /// <summary>The mutant <c>no-late-lead</c>.</summary>
    [Theory]
    [InlineData("before the fencing")]
    [InlineData("after the fencing")]
    public void The_change_of_a_late_winner_outranks_those_of_the_node_that_it_has_fenced(string when)
    {
        var cluster = SplitBeyondTheRace();
        if (when == "before the fencing") cluster.SetProperty(cluster[1], "survivor", "true");
        PowerOffAndConfirm(cluster, cluster[2], via: cluster[1]);
        cluster.RunFor(1000);
        if (when == "after the fencing") cluster.SetProperty(cluster[1], "survivor", "true");
        cluster.RunFor(1000);
        Reunite(cluster);

        Assert.All(cluster.Nodes, node => Assert.True(Has(node.Disk, "survivor")));
        Assert.Empty(cluster[1].Forks);
        Assert.True(Has(Assert.Single(cluster[2].Forks), "second"));
    }

    [Fact]
    public void A_late_winner_without_a_change_takes_those_of_the_node_that_it_has_fenced()
    {
        var cluster = SplitBeyondTheRace();
        PowerOffAndConfirm(cluster, cluster[2], via: cluster[1]);
        cluster.RunFor(1000);
        Reunite(cluster);

        Assert.All(cluster.Nodes, node => Assert.True(Has(node.Disk, "second")));
        Assert.Empty(cluster.Nodes.SelectMany(node => node.Forks));
    }

    /// <summary>The mutant <c>lead-uncounted</c>.</summary>
    [Fact]
    public void A_lead_that_begins_after_the_hellos_is_not_taken_back()
    {
        var cluster = Split();
        var (loser, winner) = (cluster[1], cluster[2]);
        PowerOffAndConfirm(cluster, loser, via: winner);
        cluster.RunUntil(() => winner.Outgoing.Any(payload => Decode(payload) is QuorumCommand { HasWonRace: true }), "the race is won");
        var delayed = winner.Outgoing.ToList();
        winner.Outgoing.Clear();
        ((ModelRing)cluster.Ring).Ordered = message =>
        {
            if (Decode(message.Payload) is not SyncStartCommand) return;
            delayed.ForEach(payload => cluster.Ring.Send(winner, payload));
            delayed.Clear();

            // The winner stores its promise while the exchange waits for the other hello.
            loser.HangManager(100);
        };

        Reunite(cluster);

        Assert.All(cluster.Nodes, node => Assert.True(node.Disk!.Term > ReplicatedState.WinnersLead));
    }

    private static SimCluster Split()
    {
        var cluster = Scenes.Start(new SimCluster(2, Configurations.Standard(2)) { IsTwoNode = true });
        cluster.Devices.Mood = DeviceMood.Fails;
        cluster.Isolate(cluster[2]);
        cluster.RunFor(1000);
        return cluster;
    }

    /// <summary>Both sides acknowledge changes again, and node2 has made two.</summary>
    private static SimCluster SplitBeyondTheRace()
    {
        var cluster = Split();
        cluster.RunFor(FencingRace.WaitMaxMs);
        cluster.SetProperty(cluster[2], "first", "true");
        cluster.SetProperty(cluster[2], "second", "true");
        return cluster;
    }

    private static void PowerOffAndConfirm(SimCluster cluster, SimNode lost, SimNode via)
    {
        lost.PowerOff();
        cluster.RunFor(100);
        via.Request(id => new ConfirmFenced(id, lost.Name, Force: true, "test"));
    }

    private static void Reunite(SimCluster cluster)
    {
        cluster.Reunite();
        cluster.StartAll();
        cluster.RunFor(5000);
        cluster.CheckReplicas();
        Assert.Empty(cluster.Violations);
    }

    private static long Request(SimNode node, string name)
    {
        var xml = $"<cluster_property_set id='cib-bootstrap-options'>{Scenes.Pair(name, "true")}</cluster_property_set>";
        return node.Request(id => new ChangeCib(id, new CibChange { Operation = "modify", Scope = "crm_config", Xml = xml }, false));
    }

    private static Command? Decode(byte[] payload) => new CommandCodec().TryDecode(1, payload, out var command) ? command : null;

    private static bool Has(StoredConfiguration? disk, string name) => disk!.Xml.Contains($"name=\"{name}\"", StringComparison.Ordinal);
}
