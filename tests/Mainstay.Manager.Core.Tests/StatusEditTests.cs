using System.Xml.Linq;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Edits of the status section while actions run.</summary>
public sealed class StatusEditTests
{
    [Fact]
    public void A_ticket_change_during_a_stop_keeps_the_record_that_the_service_runs()
    {
        var plans = new ServicePlans();
        plans.AddDevice(3, isUnfencing: false);
        plans.AddSingle("db");
        var cluster = new SimCluster(3, plans.ToXml(3));
        cluster.StartAll();
        cluster.RunUntilIdle();
        var owner = cluster.Nodes.Single(node => node.Agents.IsActive("db"));
        var other = cluster.Nodes.First(node => node != owner);

        owner.Agents.DurationMs = 10_000;
        var standby = new AttributeChange { Name = "standby", Node = owner.Name, Value = "true" };
        other.Request(id => new SetAttribute(id, standby, DampeningMs: null));
        cluster.RunUntil(() => LastOperation(other, owner) == "stop", "the stop is pending");

        const string Status = """<status><tickets><ticket_state id="t" granted="true"/></tickets></status>""";
        var grant = new CibChange { Operation = "modify", Scope = "status", AllowCreate = true, Xml = Status };
        other.Request(id => new ChangeCib(id, grant, IsDryRun: false));
        cluster.RunUntil(() => other.Core.GetCib().Status!.Descendants("ticket_state").Any(), "the ticket is granted");

        cluster.Devices.Mood = DeviceMood.Fails;
        owner.PowerOff();
        cluster.RunFor(60_000);

        Assert.Equal("start", LastOperation(other, owner));
        Assert.Empty(cluster.Where("db"));
    }

    private static string? LastOperation(SimNode viewer, SimNode node) => viewer.Core.GetCib().Status!.Elements("node_state")
        .Where(state => state.Attribute("uname")?.Value == node.Name)
        .Descendants("lrm_rsc_op")
        .FirstOrDefault(entry => entry.Attribute("id")?.Value == "db_last_0")?.Attribute("operation")?.Value;
}
