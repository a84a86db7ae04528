using Mainstay.Cli.Tests.ClusterTools;

namespace Mainstay.Cli.Tests.Crm;

/// <summary>Puppet runs <c>crm resource stop</c>, and deletes the resource without waiting for the stop.</summary>
public sealed class RemovalAfterStopTests : IDisposable
{
    private const string Read = "GET /v1/cib";
    private const string Wait = "GET /v1/idle?timeout=60";
    private const string Write = "POST /v1/cib/operations";

    private readonly FakeManager _manager = new FakeManager()
        .Answer(Wait, """{"idle":true,"transitionId":1}""")
        .Answer(Write, """{"version":"0.2.0","changed":true}""");

    private readonly ToolRun _run;

    public RemovalAfterStopTests() => _run = ToolRun.OnSocket(_manager.SocketPath);

    private bool HasWritten => _manager.Requests.Exists(request => request.StartsWith(Write, StringComparison.Ordinal));

    [Theory]
    [InlineData("delete", "web")]
    [InlineData("rename", "web", "shop")]
    public void The_command_waits_for_the_stop_of_a_disabled_resource(params string[] words)
    {
        _manager.Answer(Read, Cib("Stopped", lastOperation: "start"));
        _manager.OnRequest = request =>
        {
            if (request == Wait) _manager.Answer(Read, Cib("Stopped", lastOperation: "stop"));
        };

        Assert.True(_run.Run("crm", ["configure", .. words]) == 0, _run.Error);
        Assert.True(HasWritten);
    }

    [Theory]
    [InlineData("Stopped", true)]
    [InlineData("Started", false)]
    public void A_resource_that_keeps_running_is_not_deleted(string targetRole, bool isAwaited)
    {
        _manager.Answer(Read, Cib(targetRole, lastOperation: "start"));

        Assert.Equal(1, _run.Run("crm", "configure", "delete", "web"));
        Assert.Contains("resource web is running, can't delete it", _run.Error, StringComparison.Ordinal);
        Assert.Equal(isAwaited, _manager.Requests.Contains(Wait));
        Assert.False(HasWritten);
    }

    public void Dispose()
    {
        _run.Dispose();
        _manager.Dispose();
    }

    private static string Cib(string targetRole, string lastOperation) => $"""
        <cib crm_feature_set="3.19.0" validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">
          <configuration>
            <crm_config><cluster_property_set id="options">
              <nvpair id="fencing" name="stonith-enabled" value="false"/>
            </cluster_property_set></crm_config>
            <nodes><node id="1" uname="alpha"/></nodes>
            <resources><primitive id="web" class="ocf" provider="mainstay" type="Dummy">
              <meta_attributes id="meta"><nvpair id="role" name="target-role" value="{targetRole}"/></meta_attributes>
            </primitive></resources>
            <constraints/>
          </configuration>
          <status><node_state id="1" uname="alpha" in_ccm="true" crmd="online" join="member" expected="member">
            <lrm id="1"><lrm_resources><lrm_resource id="web" class="ocf" provider="mainstay" type="Dummy">
              <lrm_rsc_op id="web_last_0" operation_key="web_{lastOperation}_0" operation="{lastOperation}"
                transition-key="1:1:0:00000000-0000-0000-0000-000000000000" call-id="5" rc-code="0"
                op-status="0" interval="0"/>
            </lrm_resource></lrm_resources></lrm>
          </node_state></status>
        </cib>
        """;
}
