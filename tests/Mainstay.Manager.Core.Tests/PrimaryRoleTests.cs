using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>A promoted instance keeps its role, and its address keeps running. The agent never sets its score by itself.</summary>
public sealed class PrimaryRoleTests
{
    private SimCluster _cluster = null!;

    private SimNode Primary => _cluster[1];

    [Theory]
    [InlineData("Service", "reload-agent", "plan")]
    [InlineData("LegacyService", "reload", "plan")]
    [InlineData("Service", "reload-agent", "cleanup")]
    [InlineData("Service", "reload-agent", "rejoin")]
    public void A_reload_keeps_the_role(string type, string action, string meanwhile)
    {
        Start(type);
        BeginReload();
        var shown = Primary.Core.GetCib().Root.Descendants("lrm_rsc_op");
        Assert.Contains(shown, entry => entry.Attribute("operation")?.Value == "promote");
        switch (meanwhile)
        {
            case "plan":
                SetScore(Primary, "11");
                break;
            case "cleanup":
                Primary.Request(id => new CleanUp(id, "pg", Primary.Name, Operation: null, IntervalMs: null, IsRefresh: true));
                break;
            default:
                _cluster.Devices.Mood = DeviceMood.Fails;
                Primary.StopRing();
                _cluster.At(2000, Primary.StartRing);
                break;
        }

        _cluster.RunFor(60_000);

        Assert.Equal([$"{action} pg"], Changes(Primary));
        Assert.True(Primary.Agents.Watches(Primary.Agents.Service("pg")));
        Assert.DoesNotContain(_cluster.Log, line => line.Contains("Result of promote", StringComparison.Ordinal));
        Assert.Empty(_cluster.Violations);
    }

    [Fact]
    public void A_primary_whose_reload_fails_is_demoted_before_it_is_stopped()
    {
        Start();
        Primary.Agents.FailOnce["pg_reload-agent"] = 1;
        BeginReload();
        _cluster.RunFor(60_000);

        Assert.Equal(["reload-agent pg", "stop vip", "demote pg", "stop pg"], Changes(Primary).Take(4));
        Assert.Single(_cluster.Nodes, node => node.Agents.IsPromoted("pg"));
        Assert.Empty(_cluster.Violations);
    }

    [Fact]
    public void The_hand_over_of_each_manager_keeps_the_role()
    {
        Start();
        foreach (var node in _cluster.Nodes)
        {
            var attributes = node.Core.GetAttributes().Where(attribute => attribute.Node == node.Name).ToList();
            var notice = new AttributeChange { Name = HandOverNotice.Attribute, Value = $"{node.Time.EpochSeconds}", IsPrivate = true };
            node.Request(id => new SetAttribute(id, notice, DampeningMs: null));
            _cluster.RunFor(100);
            node.KillManager();
            _cluster.RunFor(20_000);
            node.StartManager();
            node.Input(node.Run, new InheritedInput(attributes));
            _cluster.RunFor(30_000);
        }

        Assert.Empty(_cluster.Nodes.SelectMany(Changes));
        Assert.True(Primary.Agents.IsPromoted("pg"));
    }

    private static IEnumerable<string> Changes(SimNode node) =>
        node.Agents.History.Where(line => line.Split(' ') is [not "monitor", not "fence"]);

    private static void SetScore(SimNode node, string score) =>
        node.Request(id => new SetAttribute(id, new AttributeChange { Name = "master-pg", Value = score }, DampeningMs: null));

    private void Start(string type = "Service")
    {
        var plans = new ServicePlans();
        plans.AddDevice(3, isUnfencing: false);
        plans.AddPromotable("pg", notifies: false, address: "vip");
        var xml = plans.ToXml(3).Replace($"\"{SimAgentType.For("pg").Name}\"", $"\"{type}\"", StringComparison.Ordinal);
        _cluster = new SimCluster(3, xml);
        _cluster.Shared.Add("pg");
        _cluster.StartAll();
        _cluster.RunUntilIdle();
        SetScore(Primary, "10");
        _cluster.RunFor(5000);
        SetScore(_cluster[2], "5");
        _cluster.RunFor(5000);
        Primary.Agents.DurationMs = 1000;
        _cluster.Nodes.ForEach(node => node.Agents.History.Clear());
        _cluster.Log.Clear();
    }

    private void BeginReload()
    {
        const string Xml = $"""
            <primitive id="pg"><instance_attributes id="pg-parameters">
              <nvpair id="pg-soft" name="{SimAgentType.ReloadableParameter}" value="1"/>
            </instance_attributes></primitive>
            """;
        Primary.Request(id => new ChangeCib(id, new CibChange { Operation = "modify", Scope = "resources", Xml = Xml }, IsDryRun: false));
        _cluster.RunUntil(() => Primary.Agents.IsBusy, "the reload has begun");
    }
}
