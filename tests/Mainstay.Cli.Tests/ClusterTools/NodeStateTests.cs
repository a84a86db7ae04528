using System.Text.Json.Nodes;
using Mainstay.Hosts;
using Mainstay.Hosts.Calls;
using Mainstay.Hosts.Trust;

namespace Mainstay.Cli.Tests.ClusterTools;

/// <summary>What <c>cluster start --wait</c> asks of a node.</summary>
public sealed class NodeStateTests
{
    [Theory]
    [InlineData("true", "n1", true)]
    [InlineData("true", "N2", false)]
    [InlineData("false", "n1", false)]
    public void A_new_member_awaits_its_entry_where_one_can_be_written(string hasQuorum, string listed, bool awaits)
    {
        using var manager = new FakeManager()
            .Answer("GET /v1/status", $$"""{"node":"n2","replica":"member","coordinator":"n1","haveQuorum":{{hasQuorum}},"cibVersion":"0.1.0","nodes":[]}""")
            .Answer("GET /v1/cib?scope=nodes", $"<nodes><node id='1' uname='{listed}'/></nodes>");
        var folder = Path.GetDirectoryName(manager.SocketPath)!;
        var paths = new HostPaths(Path.Combine(folder, "corosync.conf"), folder, folder, "n2");
        File.CreateSymbolicLink(paths.ManagerSocket, manager.SocketPath);
        var calls = new CallTable(new LocalHost(paths), new AgentSettings(paths, _ => null), TimeProvider.System);
        var state =
            JsonNode.Parse(calls.Serve(HostCall.Of("pacemaker_node_status") with { Caller = Principal.Superuser }))!;
        Assert.Equal((true, awaits), ((bool)state["online"]!, (bool)state["awaits_entry"]!));
    }
}
