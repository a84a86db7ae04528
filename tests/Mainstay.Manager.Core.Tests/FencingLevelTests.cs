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
        var cluster = new SimCluster(3, Configuration(levels.Split(' ')));
        cluster.StartAll();
        cluster.RunUntilIdle();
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
