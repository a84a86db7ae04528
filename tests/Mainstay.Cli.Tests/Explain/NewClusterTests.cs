using Mainstay.Cli.Tools;

namespace Mainstay.Cli.Tests.Explain;

/// <summary>What the planning tools say of a cluster that is not complete yet.</summary>
public sealed class NewClusterTests : IDisposable
{
    private const string Node = """
        <node id="1" uname="n1"><utilization id="u"><nvpair id="u1" name="cpu" value="4"/></utilization></node>
        """;

    private readonly string _file = Path.GetTempFileName();

    public void Dispose() => File.Delete(_file);

    [Fact]
    public void A_resource_that_waits_for_a_fence_device_is_not_called_unmanaged()
    {
        WriteCib(Node);
        Assert.StartsWith(
            "web is stopped and is left as it is until the cluster has a fence device.\n",
            ExplainRun.Text(["web", "--file", _file]),
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_simulation_without_nodes_has_no_list_of_nodes()
    {
        WriteCib(nodes: "");
        Assert.StartsWith("Current cluster status:\n  * Full List of Resources:\n", Simulate(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("-U", "Utilization Information")]
    [InlineData("-sU", "Assignment Scores and Utilization Information")]
    public void Utilization_is_a_list_with_a_heading_as_in_pacemaker(string options, string heading)
    {
        WriteCib(Node);
        var output = Simulate(options);
        Assert.StartsWith("Current cluster status:\n  * Node List:\n", output, StringComparison.Ordinal);
        Assert.Contains($"\n\n{heading}:\n  * Original: n1 capacity: cpu=4\n", output, StringComparison.Ordinal);
    }

    private void WriteCib(string nodes)
    {
        var status = nodes.Length == 0
            ? ""
            : """<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>""";
        File.WriteAllText(_file, $"""
            <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1">
              <configuration>
                <crm_config/>
                <nodes>{nodes}</nodes>
                <resources><primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/></resources>
                <constraints/>
              </configuration>
              <status>{status}</status>
            </cib>
            """);
    }

    private string Simulate(params string[] options)
    {
        using var output = new StringWriter();
        var context = new ToolContext("mainstay", output, TextWriter.Null, TextReader.Null, _ => null, TerminalFacts.Plain);
        Assert.Equal(0, ToolRegistry.Run(context, ["crm_simulate", "-x", _file, "-R", .. options]));
        return output.ToString();
    }
}
