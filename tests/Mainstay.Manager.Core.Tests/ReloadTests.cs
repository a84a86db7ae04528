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

    [Fact]
    public void A_member_that_has_taken_a_connection_over_reloads_by_the_announced_action()
    {
        var setup = new RemoteSetup { Remotes = 1, Singles = 0 };
        var plans = setup.Compose(3);
        plans.AddSingle("db");
        plans.Locate("db", "remote1", "INFINITY");
        var cluster = new SimCluster(3, plans.ToXml(3));
        setup.Equip(cluster);
        cluster.StartAll();
        cluster.RunFor(5000);
        var host = cluster.Remotes[0];
        var standby = new AttributeChange { Name = "standby", Node = Assert.Single(host.Owners).Name, Value = "on" };
        cluster[1].Request(id => new SetAttribute(id, standby, DampeningMs: null));
        cluster.RunFor(5000);
        host.Agents.History.Clear();

        cluster[1].Request(id => new ChangeCib(id, Parameter(SimAgentType.ReloadableParameter, "1"), IsDryRun: false));
        cluster.RunFor(30_000);

        Assert.Equal(["meta-data db", "reload db"], host.Agents.History);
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
