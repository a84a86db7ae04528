using Mainstay.Api;

namespace Mainstay.Cli.Tests.Health;

/// <summary>A report does not blame what works.</summary>
public sealed class MisleadingFindingTests
{
    private readonly SampleCluster _cluster = new();

    [Theory]
    [InlineData("options", "maintenance-mode")]
    [InlineData("n1-set", "maintenance")]
    [InlineData("n2-set", "maintenance")]
    [InlineData("usual", "maintenance")]
    [InlineData("usual", "is-managed", "false")]
    public void A_maintenance_does_not_say_that_a_node_cannot_be_fenced(string set, string name, string value = "true")
    {
        _cluster.Set(set, name, value);

        var report = _cluster.Check();

        Assert.All(report.Fencing, node => Assert.True(node.CanBeFenced));
        Assert.DoesNotContain("cannot be fenced", ContractJson.Write(report), StringComparison.Ordinal);
    }

    [Fact]
    public void A_failing_alert_does_not_put_a_failover_in_doubt()
    {
        HealthRulesTests.s_warnings["alert-fails/n3//mail"](_cluster);

        Assert.Equal(VerdictAnswer.Yes, _cluster.Check().Survives!.Answer);
    }
}
