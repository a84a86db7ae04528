namespace Mainstay.Cli.Tests.ClusterTools;

/// <summary>A command asks the manager for exactly the fencing that the user has named.</summary>
public sealed class FenceCommandTests : IDisposable
{
    private const string Status = """{"node":"alpha","replica":"member","cibVersion":"0.1.0","nodes":[{"id":2,"name":"beta"}]}""";
    private const string Done = """{"id":"1","target":"beta","action":"off","origin":"alpha","client":"x","state":"success"}""";

    private readonly FakeManager _manager = new FakeManager().Answer("GET /v1/status", Status);

    private IEnumerable<string> Orders => _manager.Requests.Where(request => request.StartsWith("POST", StringComparison.Ordinal));

    public void Dispose() => _manager.Dispose();

    [Theory]
    [InlineData("pcs stonith fence beta", "beta/fence .*\"action\":\"reboot\"")]
    [InlineData("pcs stonith fence beta --off", "beta/fence .*\"action\":\"off\"")]
    [InlineData("pcs stonith confirm beta --yes", "beta/confirm")]
    [InlineData("stonith_admin --reboot 2 --as-node-id", "beta/fence .*\"action\":\"reboot\"")]
    [InlineData("stonith_admin --unfence beta", "beta/fence .*\"action\":\"on\"")]
    [InlineData("stonith_admin --confirm 2 --as-node-id", "beta/confirm")]
    public void A_command_sends_one_order_and_succeeds_only_if_the_manager_does(string line, string order)
    {
        Assert.NotEqual(0, Run(line));
        var sent = Assert.Single(Orders);
        Assert.Matches(order, sent);

        _manager.Answer("POST " + sent.Split(' ')[1], Done);
        Assert.Equal(0, Run(line));
    }

    [Theory]
    [InlineData("pcs stonith confirm beta")]
    [InlineData("pcs stonith fence alpha beta")]
    [InlineData("stonith_admin --reboot 7 --as-node-id")]
    [InlineData("stonith_admin --reboot beta --delay soon")]
    public void A_doubtful_command_sends_no_order(string line)
    {
        Assert.NotEqual(0, Run(line));
        Assert.Empty(Orders);
    }

    private int Run(string line)
    {
        var words = line.Split(' ');
        using var run = ToolRun.OnSocket(_manager.SocketPath);
        return run.Run(words[0], words[1..]);
    }
}
