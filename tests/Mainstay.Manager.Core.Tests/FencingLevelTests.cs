using System.Text.RegularExpressions;
using System.Xml.Linq;
using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Fencing levels whose devices work from some nodes only. The target is always node3.</summary>
public sealed class FencingLevelTests
{
    // Levels are separated by spaces. "1a" says that node1 cannot use device a. "!" marks an action that fails.
    [Theory]
    [InlineData("a", "1a", "success", "!a reboot, a reboot")]
    [InlineData("a b", "1a", "success", "!a reboot, b reboot")]
    [InlineData("a b", "1a 2a 1b", "success", "!a reboot, !b reboot, !a reboot, b reboot")]
    [InlineData("a,b", "2a 1b", "success", "a off, !b off, b off, a on, b on")]
    [InlineData("a,b", "1a 1b", "success", "!a off, a off, !b off, b off, a on, b on")]
    [InlineData("a,b c", "1b 1c", "success", "a off, !b off, !c reboot, a off, b off, a on, b on")]
    [InlineData("a", "1a 2a", "failed", "!a reboot, !a reboot")]
    [InlineData("a,b", "1b 2b", "failed", "a off, !b off, !b off")]
    public void The_other_nodes_try_the_levels_after_all_have_failed(
        string levels, string unreachable, string result, string actions)
    {
        var cluster = Start(levels);
        cluster.Devices.Unreachable.UnionWith(unreachable.Split(' ').Select(pair => ($"node{pair[0]}", pair[1..])));
        cluster[3].Request(id => new ShutDown(id));
        cluster.RunFor(30_000);

        cluster[1].Request(id => new FenceNode(id, "node3", "reboot", 60_000, 0, 0, "test"));
        cluster.RunFor(30_000);

        Assert.Equal(actions, string.Join(", ", DeviceActions(cluster)));
        Assert.Equal(result, Assert.Single(cluster[1].Core.GetFencingHistory()).State);
        cluster.CheckReplicas();
        Assert.Empty(cluster.Violations);
    }

    [Theory]
    [InlineData("a", 100)]
    [InlineData("a", 8000)]
    [InlineData("", 8000)]
    public void A_target_that_offers_first_leaves_the_device_to_the_others(string levels, int queryMs)
    {
        var cluster = Start(levels);
        cluster[1].IsFencingBroken = true;
        cluster[1].FencingQueryMs = 50;
        cluster[2].FencingQueryMs = queryMs;

        cluster[1].Request(id => new FenceNode(id, "node3", "reboot", 60_000, 0, 0, "test"));
        cluster.RunFor(60_000);

        Assert.Single(DeviceActions(cluster), action => !action.StartsWith('!'));
        var entry = Assert.Single(cluster[1].Core.GetFencingHistory());
        Assert.Equal(("success", "node2"), (entry.State, entry.Delegate));
    }

    [Theory]
    [InlineData("a b", false)]
    [InlineData("a b", true)]
    [InlineData("", false)]
    [InlineData("", true)]
    public void A_target_that_is_back_is_not_reset_again_for_the_same_request(string levels, bool isDelegateLost)
    {
        var cluster = Start(levels);
        cluster.Devices.Mood = DeviceMood.DeniesSuccess;
        cluster[1].FencingReplyMs = 5000;
        cluster[2].FencingQueryMs = 50;

        cluster[2].Request(id => new FenceNode(id, "node3", "reboot", 60_000, 0, 0, "test"));
        cluster.RunFor(3000);
        if (isDelegateLost) cluster[1].KillManager();
        cluster.RunFor(500);
        cluster[1].StartManager();
        cluster.RunFor(60_000);

        Assert.Equal("a reboot", Assert.Single(DeviceActions(cluster)));
        var entry = Assert.Single(cluster[2].Core.GetFencingHistory());
        Assert.Contains("the node has restarted and joined", entry.Reason, StringComparison.Ordinal);
    }

    private static SimCluster Start(string levels)
    {
        var cluster = new SimCluster(3, Configuration(levels.Split(' ', StringSplitOptions.RemoveEmptyEntries)));
        cluster.StartAll();
        cluster.RunUntilIdle();
        return cluster;
    }

    private static IEnumerable<string> DeviceActions(SimCluster cluster) => cluster.Log
        .Select(line => Regex.Match(line, @"(DEVICE|REFUSED) (\w+ \w+) node3"))
        .Where(match => match.Success)
        .Select(match => (match.Groups[1].Value == "REFUSED" ? "!" : "") + match.Groups[2].Value);

    private static string Configuration(string[] levels)
    {
        var plans = new ServicePlans();
        plans.AddSingle("db");
        var cib = XElement.Parse(plans.ToXml(3));
        var configuration = cib.Element("configuration")!;
        configuration.Element("resources")!.Add(
            "abc".Select(id => XElement.Parse($"<primitive id='{id}' class='stonith' type='fence_sim'/>")));
        var elements = levels.Select((devices, index) => XElement.Parse(
            $"<fencing-level id='level{index}' target='node3' index='{index + 1}' devices='{devices}'/>"));
        configuration.Add(new XElement("fencing-topology", elements));
        return cib.ToString(SaveOptions.DisableFormatting);
    }
}
