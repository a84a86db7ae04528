using System.Xml.Linq;
using Mainstay.Cli.Tools;
using Mainstay.Operations.Local;

namespace Mainstay.Cli.Tests.Pcs;

/// <summary>Changes that take the last means of fencing away from a cluster.</summary>
public sealed class FencingGuardTests
{
    private const string Power = """<primitive id="power" class="stonith" type="fence_test"/>""";

    [Theory]
    [InlineData("stonith delete power")]
    [InlineData("stonith disable power")]
    [InlineData("resource disable power")]
    [InlineData("stonith meta power target-role=Stopped")]
    [InlineData("crm resource stop power")]
    [InlineData("constraint location power avoids n1 n2 n3")]
    public void The_last_device_goes_with_force_or_where_watchdogs_fence(string line)
    {
        AssertNeedsForce(Cib(Power, watchdog: null), line, "no enabled means to fence nodes");
        AssertNeedsForce(Cib(Power, "armed", "armed", "unverified"), line, "no enabled means to fence nodes");
        Assert.Equal(0, Run(new DraftCib(Cib(Power, "armed", "armed", "armed")), line).Code);
    }

    [Theory]
    [InlineData("property set stonith-watchdog-timeout=0")]
    [InlineData("property set stonith-watchdog-timeout=")]
    [InlineData("property unset stonith-watchdog-timeout")]
    [InlineData("property set no-quorum-policy=ignore")]
    [InlineData("crm configure property no-quorum-policy=ignore")]
    public void Self_fencing_goes_with_force_or_where_devices_fence(string line)
    {
        AssertNeedsForce(Cib("", "armed", "armed", "armed"), line, "no fence device covers 'n1', 'n2', 'n3'");
        AssertNeedsForce(Cib(Device("a", "n1 n2"), "armed", "armed", "armed"), line, "no fence device covers 'n3'");
        Assert.Equal(0, Run(new DraftCib(Cib(Power, "armed", "armed", "armed")), line).Code);
    }

    [Theory]
    [InlineData("property set stonith-watchdog-timeout=30")]
    [InlineData("property set stonith-enabled=false stonith-watchdog-timeout=0")]
    public void Other_changes_of_the_properties_need_no_force(string line) =>
        Assert.Equal(0, Run(new DraftCib(Cib("", "armed", "armed", "armed")), line).Code);

    [Fact]
    public void The_last_device_of_a_file_can_be_disabled_without_force()
    {
        var file = Path.GetTempFileName();
        try
        {
            Cib(Power, watchdog: null).Save(file);
            var context = new ToolContext("mainstay", TextWriter.Null, TextWriter.Null, TextReader.Null, _ => null, TerminalFacts.Plain);

            Assert.Equal(0, ToolRegistry.Run(context, ["-f", file, "stonith", "disable", "power"]));
            Assert.Contains("Stopped", File.ReadAllText(file), StringComparison.Ordinal);
        }
        finally
        {
            File.Delete(file);
        }
    }

    [Fact]
    public void A_node_that_loses_its_device_while_others_remain_is_named()
    {
        var draft = new DraftCib(Cib(Device("a", "n1 n2") + Device("b", "n3"), watchdog: null));

        var (code, error) = Run(draft, "stonith delete b");

        Assert.Equal(0, code);
        Assert.Contains("Warning: No fence device covers 'n3' after this change", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "armed", true, true)]
    [InlineData("", "off", true, false)]
    [InlineData("", "off", false, true)]
    [InlineData(Power, "armed", true, false)]
    public void Two_nodes_lose_their_watchdogs(string devices, string watchdog, bool isRunning, bool needsForce)
    {
        var cib = Cib(devices, watchdog, watchdog, watchdog);

        var loss = FencingLoss.OfTwoNode(cib, isRunning, ["n1", "n2"], DateTimeOffset.UnixEpoch);

        Assert.Equal(needsForce, loss is { NeedsForce: true });
    }

    private static void AssertNeedsForce(XDocument cib, string line, string reason)
    {
        var draft = new DraftCib(cib);
        var (code, error) = Run(draft, line);
        Assert.True(code == 1, error);
        Assert.Contains(reason, error, StringComparison.Ordinal);
        Assert.True(XNode.DeepEquals(cib, draft.Cib));

        var isCrm = line.StartsWith("crm ", StringComparison.Ordinal);
        var forced = Run(draft, isCrm ? "crm --force" + line[3..] : line + " --force");
        Assert.True(forced.Code == 0, forced.Error);
        Assert.False(XNode.DeepEquals(cib, draft.Cib));
    }

    private static (int Code, string Error) Run(DraftCib draft, string line)
    {
        using var error = new StringWriter();
        var context = new ToolContext("mainstay", error, error, TextReader.Null, static _ => null, TerminalFacts.Plain);
        return (ToolRegistry.Run(draft.For(context), line.Split(' ')), error.ToString());
    }

    private static string Device(string id, string hosts) => $"""
        <primitive id="{id}" class="stonith" type="fence_test"><instance_attributes id="{id}-i">
          <nvpair id="{id}-h" name="pcmk_host_list" value="{hosts}"/></instance_attributes></primitive>
        """;

    private static XDocument Cib(string devices, params string[]? watchdog)
    {
        int[] ids = [1, 2, 3];
        var nodes = ids.Select(id => $"""<node id="{id}" uname="n{id}"/>""");
        var states = ids.Select(id => $"""
            <node_state id="{id}" uname="n{id}" in_ccm="true" crmd="online" join="member" expected="member"
              watchdog="{watchdog?[id - 1] ?? "off"}"/>
            """);
        return XDocument.Parse($"""
            <cib validate-with="pacemaker-4.0" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1">
              <configuration>
                <crm_config><cluster_property_set id="cib-bootstrap-options">
                  <nvpair id="have" name="have-watchdog" value="{(watchdog is null ? "false" : "true")}"/>
                  <nvpair id="timeout" name="stonith-watchdog-timeout" value="-1"/>
                </cluster_property_set></crm_config>
                <nodes>{string.Concat(nodes)}</nodes>
                <resources>{devices}</resources>
                <constraints/>
              </configuration>
              <status>{string.Concat(states)}</status>
            </cib>
            """);
    }
}
