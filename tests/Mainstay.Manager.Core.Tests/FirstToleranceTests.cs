using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Only a new cluster gets <c>watchdog-outage-tolerance</c> without being asked.</summary>
public sealed class FirstToleranceTests
{
    private static readonly ManagerIdentity s_identity = new(1, "node1", "run", "cluster") { UsesWatchdog = true, UsesLeases = true };

    [Theory]
    [InlineData(2, "12s")]
    [InlineData(3, "12s")]
    [InlineData(4, "14s")]
    [InlineData(5, "15s")]
    public void A_new_cluster_tolerates_a_longer_outage_with_more_nodes(int nodes, string tolerance) =>
        Assert.Equal([tolerance], WrittenTolerances(nodes, options: ""));

    [Fact]
    public void An_upgraded_cluster_keeps_the_tolerance_of_its_pulses()
    {
        const string Earlier = """
            <nvpair id="version" name="dc-version" value="0.4.0-mainstay"/>
            <nvpair id="wait" name="stonith-watchdog-timeout" value="-1"/>
            """;

        Assert.Empty(WrittenTolerances(3, Earlier));
    }

    private static List<string?> WrittenTolerances(int nodes, string options)
    {
        var root = XElement.Parse($"""
            <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="0" num_updates="0"><configuration>
            <crm_config><cluster_property_set id="cib-bootstrap-options">{options}</cluster_property_set></crm_config>
            <nodes/><resources/><constraints/></configuration></cib>
            """);
        var directory = new SortedDictionary<uint, ListedNode>();
        for (var id = 1u; id <= nodes; id++) directory[id] = new ListedNode(id, $"node{id}", 1);
        var state = new ReplicatedState(CibDocument.FromRoot(root), new StoredConfiguration(Term: 0, root.ToString()), directory);

        var changes = BootstrapChanges.For(state, s_identity, "0.5.0");
        var pairs = XElement.Parse(changes.Single(change => change.Scope == "crm_config").Xml!).Elements();
        return [.. pairs.Where(pair => pair.Value("name") == ClusterOptions.OutageTolerance).Select(pair => pair.Value("value"))];
    }
}
