using Mainstay.Simulator;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>The primary's manager is stopped during a maintenance, and the maintenance ends while its ring daemon still runs.</summary>
public sealed class AbandonedPrimaryTests
{
    private readonly SimCluster _cluster;
    private readonly SimNode _primary;

    public AbandonedPrimaryTests()
    {
        var plans = new ServicePlans { Options = { ["maintenance-mode"] = "false" } };
        plans.AddDevice(3, isUnfencing: false);
        plans.AddPromotable("db", notifies: true, address: "ip");
        _cluster = new SimCluster(3, plans.ToXml(3));
        _cluster.Shared.Add("db");
        _cluster.Scores = new PromotionScores(_cluster, new Prng(1, stream: 4));
        _cluster.Scores.Resources.Add("db");
        _cluster.StartAll();
        _cluster.RunFor(10_000);
        _primary = OnlyPrimary();

        SetMaintenance("true");
        _primary.Request(id => new ShutDown(id));
        _cluster.RunUntil(() => !_primary.IsRunning, "the manager has ended");
        SetMaintenance("false");
    }

    [Fact]
    public void No_other_copy_is_promoted() => Assert.Same(_primary, OnlyPrimary());

    [Fact]
    public void The_primary_keeps_its_role_when_its_manager_returns()
    {
        _primary.StartManager();
        _cluster.RunFor(30_000);

        Assert.Same(_primary, OnlyPrimary());
    }

    [Fact]
    public void Another_copy_is_promoted_once_the_host_is_lost_and_fenced()
    {
        _primary.RestartsAfterFencing = false;
        _primary.PowerOff();
        _cluster.RunFor(30_000);

        Assert.NotSame(_primary, OnlyPrimary());
    }

    private SimNode OnlyPrimary()
    {
        Assert.Empty(_cluster.Violations);
        return Assert.Single(_cluster.Nodes, node => node.Agents.IsPromoted("db"));
    }

    private void SetMaintenance(string value)
    {
        var change = new CibChange
        {
            Operation = "modify",
            Scope = "crm_config",
            Xml = $"""<nvpair id="cib-bootstrap-options-maintenance-mode" name="maintenance-mode" value="{value}"/>""",
        };
        _cluster.Nodes.First(node => node.IsRunning).Request(id => new ChangeCib(id, change, IsDryRun: false));
        _cluster.RunFor(30_000);
    }
}
