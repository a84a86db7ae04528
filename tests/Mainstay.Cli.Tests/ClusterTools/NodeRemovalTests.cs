using System.Xml.Linq;

namespace Mainstay.Cli.Tests.ClusterTools;

public sealed class NodeRemovalTests : IDisposable
{
    private readonly FakeManager _manager = new();
    private readonly ToolRun _run = ToolRun.OnFile(status: "<node_state id='1' uname='alpha'/><node_state id='2' uname='beta'/>");

    public void Dispose()
    {
        _run.Dispose();
        _manager.Dispose();
    }

    [Theory]
    [InlineData("beta", "online")]
    [InlineData("beta", "pending")]
    [InlineData("BETA", "online")]
    [InlineData("2", "online")]
    public void A_member_is_not_removed_under_any_of_its_names(string name, string state)
    {
        var before = _run.Cib;

        Assert.NotEqual(0, Remove(name, state));

        Assert.Contains("Node beta is a member", _run.Error);
        Assert.Equal(before, _run.Cib);
    }

    [Theory]
    [InlineData("beta")]
    [InlineData("BETA")]
    [InlineData("2")]
    public void A_node_that_has_left_loses_its_entry_and_its_state(string name)
    {
        Assert.Equal(0, Remove(name, "shutdown"));

        Assert.Equal(["alpha", "alpha"], XElement.Parse(_run.Cib).Descendants().Attributes("uname").Select(node => node.Value));
    }

    private int Remove(string name, string stateOfBeta)
    {
        _manager.Answer("GET /v1/status", $$"""
            {"node":"alpha","replica":"member","cibVersion":"0.1.0",
             "nodes":[{"id":1,"name":"alpha","online":true},{"id":2,"name":"beta","{{stateOfBeta}}":true}]}
            """);
        return _run.With("MAINSTAY_MANAGER_SOCKET", _manager.SocketPath).Run("crm_node", "--force", "--remove", name);
    }
}
