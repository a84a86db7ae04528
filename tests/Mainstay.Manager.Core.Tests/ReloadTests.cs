using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>A changed parameter reaches the agent by an action that it announces (spec/agents.md section 12).</summary>
public sealed class ReloadTests
{
    [Theory]
    [InlineData("Service", SimAgentType.ReloadableParameter, "reload-agent db")]
    [InlineData("LegacyService", SimAgentType.ReloadableParameter, "reload db")]
    [InlineData("LegacyService", SimAgentType.FixedParameter, "stop db,start db")]
    [InlineData("Plain", SimAgentType.ReloadableParameter, "stop db,start db")]
    public void A_changed_parameter_never_fails_a_healthy_service(string type, string parameter, string expected)
    {
        var plans = new ServicePlans();
        plans.AddSingle("db");
        plans.AddDevice(1, isUnfencing: false);
        var xml = plans.ToXml(1).Replace($"\"{SimAgentType.For("db").Name}\"", $"\"{type}\"", StringComparison.Ordinal);
        var cluster = new SimCluster(1, xml);
        cluster.StartAll();
        cluster.RunUntilIdle();

        // The second change is judged by the history entry that the first one has left.
        foreach (var value in (string[])["1", "2"])
        {
            cluster[1].Agents.History.Clear();
            cluster[1].Request(id => new ChangeCib(id, Parameter(parameter, value), IsDryRun: false));
            cluster.RunFor(30_000);
            Assert.Equal(expected.Split(','), cluster[1].Agents.History);
        }

        var entries = cluster[1].Core.GetCib().Root.Descendants("lrm_rsc_op");
        var last = entries.Single(entry => entry.Attribute("id")?.Value == "db_last_0");
        Assert.Equal("start", last.Attribute("operation")?.Value);
        Assert.Equal("0", last.Attribute("rc-code")?.Value);
        Assert.Empty(cluster.Violations);
    }

    private static CibChange Parameter(string name, string value) => new()
    {
        Operation = "modify",
        Scope = "resources",
        Xml = $"""
            <primitive id="db"><instance_attributes id="db-p">
              <nvpair id="db-{name}" name="{name}" value="{value}"/>
            </instance_attributes></primitive>
            """,
    };
}
