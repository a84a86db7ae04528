namespace Mainstay.Cli.Tests.Explain;

public sealed class RemoteNodeExplanationTests
{
    private const string Cib = """
        <cib epoch="1" num_updates="0" admin_epoch="0" validate-with="pacemaker-3.9" have-quorum="1" dc-uuid="1">
          <configuration>
            <crm_config><cluster_property_set id="o"><nvpair id="o-f" name="stonith-enabled" value="false"/></cluster_property_set>
            </crm_config>
            <nodes><node id="1" uname="n1"/></nodes>
            <resources><primitive id="r4" class="ocf" provider="pacemaker" type="remote"/></resources>
            <constraints/>
          </configuration>
          <status><node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/></status>
        </cib>
        """;

    [Fact]
    public void A_node_whose_connection_is_only_planned_is_not_called_online()
    {
        var file = Path.GetTempFileName();
        try
        {
            File.WriteAllText(file, Cib);

            var answer = ExplainRun.Text(["node", "r4", "--file", file]);

            Assert.StartsWith("r4 is offline, waiting for its connection to start;", answer, StringComparison.Ordinal);
            Assert.Contains("It is a remote node, and no member is connected to it.", answer, StringComparison.Ordinal);
        }
        finally
        {
            File.Delete(file);
        }
    }
}
