using System.Xml.Linq;
using Mainstay.Cib;

namespace Mainstay.Scheduler.Tests;

/// <summary>The primary runs on node a, and node b has the better promotion score.</summary>
public sealed class SecondPrimaryTests
{
    private const string Agent = "class='ocf' provider='pacemaker' type='Stateful'";
    private const string Online = "in_ccm='true' crmd='online' join='member' expected='member'";
    private const string WithoutManager = "in_ccm='true' crmd='offline' join='down' expected='down'";
    private const string Lost = "in_ccm='false' crmd='offline' join='down' expected='member'";

    [Theory]
    [InlineData(false, Online)]
    [InlineData(true, Online)]
    [InlineData(false, Lost)]
    [InlineData(true, Lost)]
    public void The_role_moves_if_the_primary_can_be_demoted_or_fenced(bool isGroup, string state) =>
        Assert.Equal(["db_promote_0", "ip_start_0"], ChangesOnB(Cluster(isGroup, state)));

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_role_stays_on_a_node_without_a_manager(bool isGroup) => Assert.Empty(ChangesOnB(Cluster(isGroup, WithoutManager)));

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_role_stays_on_a_node_in_maintenance(bool isGroup)
    {
        var cib = Cluster(isGroup, Online);
        cib.Descendants("node").First().Add(XElement.Parse(Pair("instance_attributes", "maintenance", "true")));

        Assert.Empty(ChangesOnB(cib));
    }

    [Fact]
    public void An_old_record_on_a_node_without_a_manager_does_not_demote_a_working_primary() =>
        Assert.Equal(["ip_start_0"], ChangesOnB(Cluster(isGroup: false, WithoutManager, lastOnB: "promote")));

    [Fact]
    public void A_renamed_resource_is_probed_on_a_node_in_maintenance()
    {
        var cib = Cluster(isGroup: false, Online);
        cib.Descendants("node").First().Add(XElement.Parse(Pair("instance_attributes", "maintenance", "true")));
        cib.Descendants("clone").Single().Element("primitive")!.SetAttributeValue("id", "renamed");

        var plan = Planner.Plan(CibDocument.FromRoot(cib), new PlannerOptions { Now = 1_700_000_000 }.AsManager());

        var actions = plan.Graph.Synapses.SelectMany(synapse => synapse.Actions);
        Assert.Contains(actions, action => action is { NodeName: "a", Task: "monitor", Resource.Id: "renamed" });
    }

    [Theory]
    [InlineData(Online, "promote", true)]
    [InlineData(WithoutManager, "start", true)]
    [InlineData(WithoutManager, "promote", false)]
    public void With_two_primaries_a_copy_gets_the_role_only_if_a_place_is_free(string stateOfA, string lastOnC, bool isPromoted)
    {
        var cib = Cluster(isGroup: false, stateOfA);
        cib.Descendants("clone").Single().AddFirst(XElement.Parse(Pair("meta_attributes", "promoted-max", "2")));
        cib.Descendants("nodes").Single().Add(XElement.Parse("<node id='c' uname='c'/>"));
        cib.Element("status")!.Add(XElement.Parse(Node("c", Online, lastOnC, "10")));

        Assert.Equal(isPromoted ? ["db_promote_0", "ip_start_0"] : [], ChangesOnB(cib));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Only_in_Pacemaker_does_the_failed_probe_of_a_stopped_address_draw_the_primary(bool isManager)
    {
        var cib = Cluster(isGroup: false, Online);
        cib.Descendants("primitive").Last().Add(XElement.Parse(Pair("meta_attributes", "resource-stickiness", "1000")));
        cib.Descendants("nvpair").Single(pair => pair.Id() == "master-db-5").SetAttributeValue("value", "200");
        var probe = cib.Descendants("lrm_rsc_op").Last();
        probe.SetAttributeValue("operation", "monitor");
        probe.SetAttributeValue("rc-code", "1");

        Assert.Equal(isManager ? ["ip_stop_0"] : ["db_promote_0", "ip_start_0", "ip_stop_0"], ChangesOnB(cib, isManager));
    }

    [Theory]
    [InlineData(8, 100)]
    [InlineData(0, 300)]
    public void A_probe_ends_the_role_only_if_a_monitor_has_seen_it_earlier(int expectedCode, int time)
    {
        var cib = Cluster(isGroup: false, WithoutManager);
        var probe = cib.Descendants("lrm_rsc_op").First();
        probe.SetAttributeValue("operation", "monitor");
        probe.SetAttributeValue("transition-key", "1:1:7:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx");
        probe.SetAttributeValue("last-rc-change", 200);
        probe.AddBeforeSelf(XElement.Parse($"""
            <lrm_rsc_op id="db_monitor_9000" operation="monitor" call-id="3" rc-code="8" op-status="0" interval="9000"
              transition-key="1:1:{expectedCode}:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" last-rc-change="{time}"/>
            """));

        Assert.Equal(time < 200, ChangesOnB(cib).Contains("db_promote_0"));
    }

    private static List<string> ChangesOnB(XElement cib, bool isManager = true)
    {
        var options = new PlannerOptions { Now = 1_700_000_000 };
        var plan = Planner.Plan(CibDocument.FromRoot(cib), isManager ? options.AsManager() : options);
        return
        [
            .. plan.Graph.Synapses.SelectMany(synapse => synapse.Actions)
                .Where(action => action is { NodeName: "b", Task: not "monitor", Resource.Id: "db" or "ip" })
                .Select(action => $"{action.Resource!.Id}_{action.Task}_0")
                .Order(StringComparer.Ordinal),
        ];
    }

    private static XElement Cluster(bool isGroup, string stateOfA, string lastOnB = "start")
    {
        const string Database = $"<primitive id='db' {Agent}/>";
        var child = isGroup ? $"<group id='g'>{Database}</group>" : Database;
        return XElement.Parse($"""
            <cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="b"><configuration>
              <crm_config/>
              <nodes><node id="a" uname="a"/><node id="b" uname="b"/></nodes>
              <resources>
                <primitive id="fence" class="stonith" type="fence_dummy"/>
                <clone id="c">{Pair("meta_attributes", "promotable", "true")}{child}</clone>
                <primitive id="ip" {Agent}/>
              </resources>
              <constraints><rsc_colocation id="with" rsc="ip" with-rsc="c" with-rsc-role="Promoted" score="INFINITY"/></constraints>
            </configuration><status>{Node("a", stateOfA, "promote", "5")}{Node("b", Online, lastOnB, "100")}</status></cib>
            """);
    }

    private static string Node(string name, string state, string last, string score) => $"""
        <node_state id="{name}" uname="{name}" {state}>
          <transient_attributes id="{name}">{Pair("instance_attributes", "master-db", score)}</transient_attributes>
          <lrm id="{name}"><lrm_resources>{History("db", last)}{History("ip", "stop")}</lrm_resources></lrm>
        </node_state>
        """;

    private static string History(string id, string task) => $"""
        <lrm_resource id="{id}" {Agent}>
          <lrm_rsc_op id="{id}_last_0" operation="{task}" call-id="5" rc-code="0" op-status="0" interval="0"
            transition-key="1:1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
        </lrm_resource>
        """;

    private static string Pair(string kind, string name, string value) =>
        $"<{kind} id='{name}-{value}-set'><nvpair id='{name}-{value}' name='{name}' value='{value}'/></{kind}>";
}
