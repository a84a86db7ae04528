using Mainstay.Cli.Tests.References;

namespace Mainstay.Cli.Tests.ClusterTools;

/// <summary>A preview without a node's name means the node that the manager names, whatever the host is called.</summary>
public sealed class PreviewedNodeTests
{
    [Theory]
    [InlineData("node standby")]
    [InlineData("cluster stop")]
    public void The_preview_is_that_of_the_managers_node(string command)
    {
        var cib = new ValueLayouts("2", "instance_attributes", "standby", "on").Layout("").Cib;
        using var manager = new FakeManager()
            .Answer("GET /v1/cib", cib.ToString())
            .Answer("POST /v1/cib/operations", """{"version":"0.2.0","changed":true}""")
            .Answer("GET /v1/status", """{"node":"n2","replica":"member","cibVersion":"0.1.0"}""");
        using var run = ToolRun.OnSocket(manager.SocketPath).With("MAINSTAY_NODE", "n1");
        var folder = Path.GetDirectoryName(manager.SocketPath)!;
        run.With("MAINSTAY_STATE_DIR", folder).With("MAINSTAY_RUN_DIR", folder).With("MAINSTAY_COROSYNC_CONF", $"{folder}/corosync.conf");

        run.Run("mainstay", [.. command.Split(' '), "--preview"]);

        // Nothing runs yet, so all resources start on the node that stays.
        Assert.Matches("start +power n1", run.Out + run.Error);
        Assert.DoesNotMatch(@"start +\S+ +n2", run.Out);
    }
}
