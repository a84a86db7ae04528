using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Changes that are only tried.</summary>
public sealed class DryRunTests
{
    [Fact]
    public void A_value_that_would_have_no_effect_is_named_and_not_stored()
    {
        var plans = new ServicePlans();
        plans.AddSingle("db");
        var cluster = new SimCluster(1, plans.ToXml(1));
        cluster.StartAll();
        cluster.RunFor(5000);
        const string Xml = """<primitive id="db"><meta_attributes id="m"><nvpair id="role" name="target-role" value="Off"/></meta_attributes></primitive>""";
        var request = cluster[1].Request(id => new ChangeCib(id, new CibChange { Operation = "modify", Scope = "resources", Xml = Xml }, IsDryRun: true));
        cluster.RunFor(1000);

        Assert.Contains("Off", Assert.Single(Assert.IsType<CibChanged>(cluster[1].Answers[request]).Warnings ?? []).Message);
        Assert.DoesNotContain("\"Off\"", cluster[1].Core.State!.Configuration.ToXml());
    }
}
