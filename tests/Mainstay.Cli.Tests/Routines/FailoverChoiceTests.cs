using System.Xml.Linq;
using Mainstay.Cib;
using Mainstay.Cli.Tools;
using Mainstay.Operations.Routines;
using Mainstay.Scheduler;

namespace Mainstay.Cli.Tests.Routines;

/// <summary>Which services a failover drill accepts, according to the real scheduler.</summary>
public sealed class FailoverChoiceTests
{
    private const string Agent = "class='ocf' provider='heartbeat' type='Dummy'";

    [Theory]
    [InlineData("db-clone")]
    [InlineData("box")]
    [InlineData("box-ip")]
    public void A_service_that_a_ban_moves_is_accepted(string service) => Assert.Equal(service, Choose(service).Service);

    [Fact]
    public void The_address_of_a_promoted_role_is_refused_because_a_ban_would_stop_it()
    {
        var failure = Assert.Throws<CommandFailure>(() => Choose("db-ip"));

        Assert.Equal("drill-service-immovable", Assert.Single(failure.Reports).Code);
    }

    [Fact]
    public void A_promoted_role_is_refused_if_no_other_copy_can_take_it()
    {
        var failure = Assert.Throws<CommandFailure>(() => Choose("db-clone", standbyScore: -1));

        Assert.Equal("drill-service-immovable", Assert.Single(failure.Reports).Code);
    }

    private static RoutineRequest Choose(string service, int standbyScore = 1)
    {
        using var folder = new ScratchFolder();
        var file = Path.Combine(folder.Path, "cib.xml");
        var cib = RunningCluster(standbyScore);
        File.WriteAllText(file, cib.ToString());
        var context = new ToolContext(
            "mainstay", TextWriter.Null, TextWriter.Null, TextReader.Null, name => name == "CIB_file" ? file : null, TerminalFacts.Plain);
        return new Drills(context).Failover(CibTree.FindResource(cib, service)!, fences: false, probe: null);
    }

    private static XDocument RunningCluster(int standbyScore)
    {
        var cib = XElement.Parse($"""
            <cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1"><configuration>
              <crm_config><cluster_property_set id="options">
                <nvpair id="fencing" name="stonith-enabled" value="false"/>
              </cluster_property_set></crm_config>
              <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
              <resources>
                <bundle id="box"><podman image="box"/><network control-port="3122"/><primitive id="server" {Agent}/></bundle>
                <primitive id="box-ip" {Agent}/>
                <clone id="db-clone">
                  <meta_attributes id="meta"><nvpair id="promotable" name="promotable" value="true"/></meta_attributes>
                  <primitive id="db" {Agent}/>
                </clone>
                <primitive id="db-ip" {Agent}/>
              </resources>
              <constraints>
                <rsc_colocation id="with-box" rsc="box-ip" with-rsc="box" score="INFINITY"/>
                <rsc_colocation id="with-db" rsc="db-ip" with-rsc="db-clone" with-rsc-role="Promoted" score="INFINITY"/>
              </constraints>
            </configuration><status>{Member(1, promotionScore: 1000)}{Member(2, standbyScore)}</status></cib>
            """);
        var options = new ForecastOptions(new PlannerOptions { Now = 1_700_000_000 }, Live: null);
        return ClusterForecast.Of(CibDocument.FromRoot(cib), options).Cib.Xml;
    }

    private static string Member(int id, int promotionScore) => $"""
        <node_state id="{id}" uname="n{id}" in_ccm="true" crmd="online" join="member" expected="member">
          <transient_attributes id="{id}"><instance_attributes id="status-{id}">
            <nvpair id="score-{id}" name="master-db" value="{promotionScore}"/>
          </instance_attributes></transient_attributes>
        </node_state>
        """;
}
