using System.Text.Json.Nodes;

namespace Mainstay.Cli.Tests.Pcs;

/// <summary>What the status says about the promises that the managers write into the CIB.</summary>
public sealed class WatchdogStatusTests : IDisposable
{
    private const string DeviceForN2 = """
        <primitive id="power" class="stonith" type="fence_dummy">
          <instance_attributes id="power-a">
            <nvpair id="power-l" name="pcmk_host_list" value="n2"/>
          </instance_attributes>
        </primitive>
        """;

    private readonly PcsConsole _console = new();

    public void Dispose() => _console.Dispose();

    [Fact]
    public void Each_promise_is_shown_and_a_node_without_one_is_a_problem()
    {
        var status = Status("-1", resources: "");

        Assert.Contains("* n1: watchdog armed, counts as fenced 25 s after it is lost: softdog",
            status, StringComparison.Ordinal);
        Assert.Contains("* n2 cannot be fenced, so its loss would block failover: not known",
            status, StringComparison.Ordinal);
        Assert.Contains("* n3: watchdog unknown", status, StringComparison.Ordinal);
        Assert.DoesNotContain("n1 cannot be fenced", status, StringComparison.Ordinal);
    }

    [Fact]
    public void A_fence_device_helps_only_the_nodes_that_it_lists()
    {
        var watchdogs = JsonNode.Parse(Status("30s", DeviceForN2, "--output-format json"))!["watchdogs"]!.AsArray();

        Assert.Equal([true, true, false], watchdogs.Select(watchdog => (bool)watchdog!["can_be_fenced"]!));
    }

    [Fact]
    public void Nothing_is_shown_while_self_fencing_is_off()
    {
        var status = Status("0", resources: "");

        Assert.DoesNotContain("Self-Fencing", status, StringComparison.Ordinal);
        Assert.DoesNotContain("cannot be fenced", status, StringComparison.Ordinal);
    }

    private string Status(string timeout, string resources, string options = "")
    {
        const string Online = "in_ccm=\"true\" crmd=\"online\" join=\"member\" expected=\"member\"";
        File.WriteAllText(_console.CibPath, $"""
            <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1" dc-uuid="1">
              <configuration>
                <crm_config><cluster_property_set id="cib-bootstrap-options">
                  <nvpair id="timeout" name="stonith-watchdog-timeout" value="{timeout}"/>
                </cluster_property_set></crm_config>
                <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/><node id="3" uname="n3"/></nodes>
                <resources>{resources}</resources>
                <constraints/>
              </configuration>
              <status>
                <node_state id="1" uname="n1" {Online} watchdog="armed"
                  watchdog-wait="24300" watchdog-detail="softdog"/>
                <node_state id="2" uname="n2" {Online} watchdog="unverified" watchdog-detail="not known"/>
              </status>
            </cib>
            """);
        Assert.Equal(0, _console.Run($"status {options}".TrimEnd()));
        return _console.Output;
    }
}
