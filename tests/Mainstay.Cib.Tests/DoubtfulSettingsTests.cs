using System.Xml.Linq;

namespace Mainstay.Cib.Tests;

/// <summary>Slips that the cluster accepts get a warning, and similar settings that are meant get none.</summary>
public sealed class DoubtfulSettingsTests
{
    private const string Resources = """
        <primitive id="a"/><primitive id="b"/><primitive id="c"/>
        <group id="g"><primitive id="g1"/><primitive id="g2"/></group>
        <master id="m"><primitive id="m1"/></master>
        """;

    [Theory]
    [InlineData("resource-stickiness", "1oo", "as 1")]
    [InlineData("resource-stickiness", "1,000", "as 1")]
    [InlineData("resource-stickiness", "1.000", "as 1")]
    [InlineData("priority", "1.0", null)]
    [InlineData("migration-threshold", "3x", "as 3")]
    [InlineData("failure-timeout", "1.5h", "as 3600s")]
    [InlineData("failure-timeout", "0.5min", "as 0s")]
    [InlineData("failure-timeout", "2months", "as 120s")]
    [InlineData("failure-timeout", "1m30s", "as 60s")]
    [InlineData("failure-timeout", "2.0 Minutes", null)]
    [InlineData("failure-timeout", "PT1H", null)]
    [InlineData("resource-stickiness", "-INFINITY", null)]
    public void The_warning_says_what_the_cluster_reads(string name, string value, string? ending)
    {
        var problems = Find($"<rsc_defaults><meta_attributes>{Pair(name, value)}</meta_attributes></rsc_defaults>");
        string[] expected = ending is null ? [] : [$"the cluster reads {name}={value} {ending}"];
        Assert.Equal(expected, problems.Select(problem => problem.Message));
    }

    [Theory]
    [InlineData("pcmk_host_list", "nod1,node2", "fence-node-misspelt")]
    [InlineData("pcmk_host_list", "ndoe1", "fence-node-misspelt")]
    [InlineData("pcmk_host_list", "NODE1 node2 node3 node1.example.com", null)]
    [InlineData("pcmk_host_map", "node1;node2", "fence-map-invalid")]
    [InlineData("pcmk_host_map", "node1:1,node2:2", "fence-map-invalid")]
    [InlineData("pcmk_host_map", "node1:1,2;node2:a:3,b:3", null)]
    [InlineData("pcmk_host_map", "node1:node2;node2:node1", "fence-map-swapped")]
    [InlineData("pcmk_host_map", "node1:NODE1;node2:vm-node2", null)]
    [InlineData("pcmk_delay_base", "nod1:5s", "fence-node-misspelt")]
    [InlineData("pcmk_delay_max", "1.5s", "value-without-effect")]
    [InlineData("pcmk_reboot_action", "cycle", null)]
    [InlineData("password", "hush&#13;", "value-carriage-return")]
    [InlineData("hostlist", "node1 node2 ", null)]
    [InlineData("password", "=hush", null)]
    public void Parameters_of_a_fence_device_are_checked(string name, string value, string? code)
    {
        var set = $"<instance_attributes>{Pair(name, value)}</instance_attributes>";
        var problem = Find($"<resources><primitive class='stonith'>{set}</primitive></resources>").SingleOrDefault();
        Assert.Equal(code, problem?.Cause?.Code);
        Assert.DoesNotContain("hush", problem?.ToString() ?? "");
    }

    [Theory]
    [InlineData("alert", "meta_attributes", "timeout", "soon", "value-without-effect")]
    [InlineData("alert", "meta_attributes", "timout", "5", "setting-misspelt")]
    [InlineData("op", "instance_attributes", "OCF_CHECK_LEVEL", "ten", "value-without-effect")]
    [InlineData("op", "instance_attributes", "OCF_CHECK_LEVEL", "10", null)]
    [InlineData("node", "instance_attributes", "standby_dc", "north", null)]
    public void Other_settings_are_checked(string owner, string set, string name, string value, string? code)
    {
        var problems = Find($"<{owner}><{set}>{Pair(name, value)}</{set}></{owner}>");
        Assert.Equal(code, problems.SingleOrDefault()?.Cause?.Code);
    }

    // Each ordering is "FIRST ACTION THEN ACTION [ATTRIBUTE]", and has the id o0, o1 and so on.
    [Theory]
    [InlineData("a start a start", "'o0'")]
    [InlineData("a start b start|b start c start|b start a start", "'o0' and 'o2'")]
    [InlineData("g2 start a start|a start g1 start", "'o0' and 'o1'")]
    [InlineData("g start a start|a start g2 start", "'o0' and 'o1'")]
    [InlineData("m promote a start|a start m start", "'o0' and 'o1'")]
    [InlineData("a start b start|a stop b stop", "'o0' and 'o1'")]
    [InlineData("g1 start a start|a start g2 start", null)]
    [InlineData("m start a start|a start m promote", null)]
    [InlineData("a start b start|b stop a stop", null)]
    [InlineData("a start b start symmetrical='false'|a stop b stop symmetrical='false'", null)]
    [InlineData("a start b start|b start a start kind='Optional'", "'o0' and 'o1'")]
    [InlineData("a start b start|b start a start kind='Serialize'", null)]
    public void A_loop_names_its_constraints(string orderings, string? ids)
    {
        var orders = orderings.Split('|').Select(order => order.Split(' ')).Select((words, index) =>
            $"<rsc_order id='o{index}' first='{words[0]}' first-action='{words[1]}' then='{words[2]}' "
            + $"then-action='{words[3]}' {words.ElementAtOrDefault(4)}/>");
        var problems = Find($"<resources>{Resources}</resources><constraints>{string.Concat(orders)}</constraints>");
        Assert.Equal(ids, problems.SingleOrDefault()?.Cause?.ValueOf("constraints"));
    }

    [Fact]
    public void A_very_long_loop_does_not_overflow_the_stack()
    {
        var members = Enumerable.Range(0, 20_000).Append(0).Select(number => $"<resource_ref id='r{number}'/>");
        var order = $"<rsc_order id='o'><resource_set>{string.Concat(members)}</resource_set></rsc_order>";
        Assert.Equal("order-loop", Assert.Single(Find($"<constraints>{order}</constraints>")).Cause?.Code);
    }

    private static string Pair(string name, string value) => $"<nvpair id='p' name='{name}' value='{value}'/>";

    private static IReadOnlyList<CibProblem> Find(string sections) => DoubtfulSettings.Find(XElement.Parse(
        $"<cib><configuration><nodes><node uname='node1'/><node uname='node2'/></nodes>"
        + $"{sections}</configuration></cib>"));
}
