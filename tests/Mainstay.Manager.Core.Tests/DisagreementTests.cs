using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Members that have different beliefs about each other.</summary>
public sealed class DisagreementTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_stored_declaration_does_not_reset_the_node_that_has_fenced_its_author(bool isFencedBack)
    {
        var cluster = new SimCluster(2, Configurations.Standard(2)) { IsTwoNode = true };
        cluster.StartAll();
        cluster.RunUntilIdle();
        var author = cluster[1];
        var accused = cluster[2];
        accused.RestartsAfterFencing = false;
        cluster.Devices.Mood = DeviceMood.Fails;
        cluster.Ring.Reconfigure(node => (int)node.Id);
        cluster.RunFor(10_000);
        Confirm(author, accused);
        if (isFencedBack) Confirm(accused, author);

        // The change makes the author's state win the next exchange.
        AddResource(cluster);
        author.KillManager();
        author.StartManager();
        cluster.RunFor(5000);
        cluster.Ring.Reconfigure(_ => 0);
        cluster.RunFor(5000);

        Assert.Equal(isFencedBack, accused.IsPowered);
    }

    [Fact]
    public void Members_apply_a_change_alike_while_only_one_has_read_a_longer_node_list()
    {
        var cluster = new SimCluster(2, Configurations.Standard(2)) { IsTwoNode = true };
        cluster.StartAll();
        cluster.RunUntilIdle();
        ListedNode[] longer = [.. cluster.Directory, new(3, "node3", 1), new(4, "node4", 1)];

        cluster[2].Input(cluster[2].Run, new NodeListInput(longer));
        AddResource(cluster);

        Assert.Equal(cluster[1].Core.State!.ComputeDigest(), cluster[2].Core.State!.ComputeDigest());
        Assert.Empty(cluster.Violations);
    }

    private static void Confirm(SimNode node, SimNode target) =>
        node.Request(id => new ConfirmFenced(id, target.Name, Force: true, "test"));

    private static void AddResource(SimCluster cluster)
    {
        const string Xml = "<primitive id='new' class='ocf' provider='mainstay' type='Dummy'/>";
        var change = new CibChange { Operation = "create", Scope = "resources", Xml = Xml };
        var request = cluster[1].Request(id => new ChangeCib(id, change, IsDryRun: false));
        cluster.RunFor(2000);
        Assert.IsType<CibChanged>(cluster[1].Answers[request]);
    }
}
