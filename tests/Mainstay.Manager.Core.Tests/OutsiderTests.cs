using Mainstay.Manager.Core.Tests.Harness;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Attributes of hosts that are no nodes.</summary>
public sealed class OutsiderTests
{
    private readonly SimCluster _cluster = new(3, Configurations.Standard(3));

    public OutsiderTests()
    {
        _cluster.StartAll();
        _cluster.RunUntilIdle();
    }

    [Fact]
    public void All_members_know_the_value_and_the_CIB_does_not()
    {
        Assert.IsType<Accepted>(Set("rack", "7"));
        Set("rack", "value++");
        Assert.Equal(["8", "8", "8"], Values());
        Assert.DoesNotContain("spare", _cluster[1].Core.GetCib().ToXml());
        Set("^r", value: null, isPattern: true);
        Assert.Empty(Values());
    }

    [Theory]
    [InlineData(HelloCommand.OutsiderProtocol, true)]
    [InlineData(HelloCommand.Release4Protocol, false)]
    public void The_values_outlast_a_join_unless_the_member_has_an_earlier_release(int protocol, bool areKept)
    {
        Set("rack", "7");
        _cluster[3].OwnProtocol = protocol;
        _cluster[3].PowerOff();
        _cluster.RunFor(120_000);

        Assert.Equal(areKept ? 3 : 0, Values().Count);
        Assert.Equal(areKept, Set("rack", "8") is Accepted);
        Assert.Equal(areKept, _cluster[1].Core.State!.Data.OutsiderAttributes is not null);
        Assert.Empty(_cluster.Violations);
    }

    private RequestAnswer Set(string name, string? value, bool isPattern = false)
    {
        var change = new AttributeChange { Name = name, Node = "spare", Value = value, IsPattern = isPattern, AllowsOutsider = true };
        var request = _cluster[1].Request(id => new SetAttribute(id, change, DampeningMs: null));
        _cluster.RunFor(1000);
        return _cluster[1].Answers[request];
    }

    private List<string> Values() =>
        [.. _cluster.Nodes.SelectMany(node => node.Core.GetAttributes()).Where(view => view.Node == "spare").Select(view => view.Value)];
}
