namespace Mainstay.Cli.Tests.ClusterTools;

/// <summary>What the cluster cannot run is told by the status of a running one, and by commands that write files.</summary>
public sealed class UnsupportedStatusTests
{
    private const string Remote = """<primitive id="far" class="ocf" provider="pacemaker" type="remote"/>""";

    [Fact]
    public void The_status_of_a_running_cluster_says_it_in_words_and_the_XML_stays_as_it_is()
    {
        using var manager = new FakeManager().Answer(
            "GET /v1/cib", $"<cib><configuration><resources>{Remote}</resources></configuration><status/></cib>");
        using var run = ToolRun.OnSocket(manager.SocketPath);
        Assert.Equal(0, run.Run("crm_mon", "-1", "-r"));
        Assert.Contains("Not Supported:\n  * resource 'far' is a remote node", run.Out, StringComparison.Ordinal);
        Assert.Equal(0, run.Run("crm_mon", "--output-as=xml"));
        Assert.DoesNotContain("supported", run.Out, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("add-remote", "far", "192.0.2.1", "resource 'far' is a remote node, and remote nodes are not supported")]
    [InlineData("add-guest", "guest", "vm", "resource 'vm' is a guest node (remote-node=guest)")]
    public void The_commands_for_such_nodes_say_what_to_do_instead(string command, string first, string second, string expected)
    {
        using var run = ToolRun.OnSocket("/nonexistent/manager.sock");
        Assert.Equal(1, run.Run("pcs", "cluster", "node", command, first, second));
        Assert.Contains(expected, run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void A_file_takes_it_with_a_warning()
    {
        using var run = ToolRun.OnFile();
        Assert.Equal(0, run.Run("cibadmin", "-C", "-o", "resources", "-X", Remote));
        Assert.Contains("remote nodes are not supported", run.Error, StringComparison.Ordinal);
        Assert.Equal(0, run.Run("crm_mon", "-1", "-r"));
        Assert.DoesNotContain("Not Supported", run.Out, StringComparison.Ordinal);
    }
}
