using System.Xml.Linq;
using Mainstay.Operations.Takeover;

namespace Mainstay.Cli.Tests.Takeover;

public sealed class TakeoverCheckTests
{
    private readonly StrictHosts _hosts = new(ClusterStack.Pacemaker);

    [Theory]
    [InlineData("", "pacemaker-3.9")]
    [InlineData("--to-pacemaker", "pacemaker-4.0")]
    public void A_sound_file_leaves_the_hosts_unknown(string option, string schema)
    {
        var (code, text) = CheckFile("pacemaker-3.9", schema, option);

        Assert.StartsWith("Unknown: a file does not show", text);
        Assert.Equal(3, code);
    }

    [Fact]
    public void A_node_that_cannot_be_reached_is_unknown()
    {
        Assert.Equal(0, _hosts.Run("check").Code);
        _hosts.All[0].IsDown = true;

        var result = _hosts.Run("check");

        Assert.Contains("Unknown: cannot reach n1", result.Text);
        AssertProblem("n1 is not online", result);
        Assert.Empty(_hosts.Changes);
    }

    [Theory]
    [InlineData("class='ocf' provider='pacemaker' type='controld'", "", "needs DLM")]
    [InlineData("class='ocf' provider='pacemaker' type='booth-site'", "", "runs booth")]
    [InlineData("class='stonith' type='external/sbd'", "", "needs sbd")]
    [InlineData("class='nagios' type='check_tcp'", "", "has the class nagios")]
    [InlineData("class='systemd' type='nginx'", "", "would run x_start_0")]
    [InlineData("class='ocf' provider='mainstay' type='Dummy'", "--to-pacemaker", "part of Mainstay")]
    public void A_resource_that_would_not_work_is_named(string agent, string option, string complaint) =>
        AssertProblem(complaint, CheckFile("<resources>", $"<resources><primitive id='x' {agent}/>", option));

    [Fact]
    public void A_service_that_only_stickiness_keeps_on_a_remote_node_could_run_twice()
    {
        var hosts = new StrictHosts(ClusterStack.Pacemaker)
        {
            RemoteConstraints = "<rsc_location id='job-home' rsc='job' node='n2' score='10'/>",
        };
        const string Sticky = """
            <rsc_defaults><meta_attributes id="defaults"><nvpair id="sticky" name="resource-stickiness" value="100"/></meta_attributes>
            </rsc_defaults></configuration>
            """;

        var result = hosts.Run("check --xml-file -", hosts.CibText().Replace("</configuration>", Sticky, StringComparison.Ordinal));

        AssertProblem("job_start_0 .n2., so a service could run twice", result);
    }

    [Fact]
    public void A_cluster_with_connected_nodes_of_all_kinds_has_no_problem()
    {
        var result = _hosts.Run("check --xml-file -", File.ReadAllText(ClusterTools.RemoteNodeToolTests.RecordedPath));

        Assert.DoesNotContain("Problem:", result.Text, StringComparison.Ordinal);
        Assert.Contains("keep their daemon", result.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_disabled_remote_node_would_be_fenced()
    {
        var cib = _hosts.CibText()
            .Replace("name='stonith-enabled' value='false'", "name='stonith-enabled' value='true'", StringComparison.Ordinal)
            .Replace("</status>", "<node_state id='far' uname='far' remote_node='true'/></status>", StringComparison.Ordinal)
            .Replace("<resources>", """
                <resources><primitive id="power" class="stonith" type="fence_test"/>
                <primitive id="far" class="ocf" provider="pacemaker" type="remote">
                <meta_attributes id="m"><nvpair id="off" name="target-role" value="Stopped"/></meta_attributes></primitive>
                """, StringComparison.Ordinal);

        AssertProblem("far is offline, so the new cluster would fence it", _hosts.Run("check --xml-file -", cib));
    }

    [Fact]
    public void Guest_nodes_and_bundles_are_only_noted()
    {
        var result = CheckFile("<resources>", """
            <resources>
            <primitive id="vm" class="ocf" provider="heartbeat" type="VirtualDomain">
            <meta_attributes id="m"><nvpair id="g" name="remote-node" value="guest"/></meta_attributes></primitive>
            <bundle id="box"><podman image="i"/><network control-port="3121"/>
            <primitive id="inner" class="ocf" provider="heartbeat" type="Dummy"/></bundle>
            """);

        Assert.Matches("Note: .*guest and box-0 keep their daemon", result.Text);
        Assert.DoesNotContain("supported", result.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("pacemaker-3.9", "pacemaker-9.9", "", "pacemaker-9.9")]
    [InlineData("rc-code=\"0\"", "rc-code=\"1\"", "", "web .n1. has failed")]
    [InlineData("op-status=\"0\"", "op-status=\"-1\"", "", "start of web is pending")]
    [InlineData("cluster-delay", "stonith-watchdog-timeout", "", "relies on watchdogs")]
    [InlineData("stonith-enabled", "fencing-enabled", "--to-pacemaker", "--name stonith-enabled --update false")]
    public void A_state_that_would_not_work_is_named(string before, string after, string option, string complaint) =>
        AssertProblem(complaint, CheckFile(before, after, option));

    [Fact]
    public void An_invalid_cib_is_named_as_the_reason_for_unchecked_actions()
    {
        var (_, text) = CheckFile("<resources>", "<resources><stranger id='x'/>");

        Assert.Matches("Unknown: .*the CIB is invalid.*stranger", text);
        Assert.DoesNotContain("no status", text);
    }

    [Fact]
    public void A_missing_status_is_named_as_the_reason_for_unchecked_actions()
    {
        var cib = XElement.Parse(_hosts.CibText());
        cib.Element("status")!.RemoveAll();

        var (_, text) = _hosts.Run("check --xml-file -", cib.ToString());

        Assert.Matches("Unknown: .*has no status.*cibadmin --query", text);
        Assert.DoesNotContain("invalid", text);
    }

    private static void AssertProblem(string pattern, (int Code, string Text) result)
    {
        Assert.Matches($"Problem: .*{pattern}", result.Text);
        Assert.Equal(1, result.Code);
    }

    private (int Code, string Text) CheckFile(string before, string after, string option = "") =>
        _hosts.Run($"check --xml-file - {option}", _hosts.CibText().Replace(before, after, StringComparison.Ordinal));
}
