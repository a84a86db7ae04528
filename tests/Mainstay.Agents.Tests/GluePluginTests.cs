using Mainstay.Agents.Fencing;

namespace Mainstay.Agents.Tests;

/// <summary>Plug-ins of cluster-glue are called as Pacemaker 2.1.5 calls them (spec/fencing.md section 1.5).</summary>
public sealed class GluePluginTests : IAsyncDisposable
{
    private const string Plugin = "external/board";

    // As cluster-glue 1.0.12 does, it describes any name below external/, and fails silently for a wrong request.
    private const string Stonith = """
        case "$*" in
        -L) printf 'external/board\nnull\n';;
        "-t "*" -m") echo "<resource-agent name='$2'><parameters><parameter name='port'/></parameters>"
            echo '<actions><action name="status"/><action name="monitor"/></actions></resource-agent>';;
        "-t external/board -E -l") [ -z "$broken" ] && echo "$hostname";;
        "-t external/board -E -S") exit "${status:-0}";;
        "-t external/board -E -T "*) echo "$5 $6 passwd=$passwd port=$port";;
        *) exit 1;;
        esac
        """;

    private readonly AgentWorkshop _shop = new();

    public GluePluginTests() => _shop.Fence("stonith", Stonith);

    public ValueTask DisposeAsync() => _shop.DisposeAsync();

    [Theory]
    [InlineData("reboot", "reset")]
    [InlineData("off", "off")]
    [InlineData("on", "on")]
    public async Task A_plugin_gets_the_node_name_and_its_parameters(string action, string request)
    {
        Register(("passwd", "a \"b=c"), ("pcmk_host_map", "n2:outlet2"));
        var result = await RunAsync(action);

        Assert.True(result.IsSuccess, result.Reason);
        Assert.Equal($"{request} n2 passwd=a \"b=c port=\n", result.Output);
    }

    [Fact]
    public async Task A_device_is_offered_only_for_the_hosts_that_it_lists()
    {
        Register(("hostname", "n2"));

        Assert.Equal(["off", "reboot", "on"], Assert.Single(await FindAsync("n2")).Actions);
        Assert.Empty(await FindAsync("n3"));
    }

    [Fact]
    public async Task A_device_that_cannot_list_its_hosts_is_offered_for_none()
    {
        Register(("broken", "yes"), ("pcmk_list_retries", "1"));

        Assert.Empty(await FindAsync("n3"));
        Assert.Empty(await FindAsync("n3"));
    }

    [Fact]
    public async Task A_refused_login_is_not_taken_for_a_node_that_is_off()
    {
        Register(("status", "2"), ("pcmk_status_retries", "1"));
        var result = await RunAsync("status");

        Assert.Equal(ExecutionStatus.Error, result.Status);
        Assert.Contains("system log", result.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Plugins_are_listed_and_described()
    {
        var types = await _shop.Runtime.Catalog.ListAgentsAsync(AgentStandard.Stonith, "", CancellationToken.None);

        Assert.Equal([Plugin, "fence_mainstay_process", "null"], types);
        Assert.Equal("port", Assert.Single((await DescribeAsync(Plugin))!.Parameters).Name);
    }

    [Theory]
    [InlineData("external/missing")]
    [InlineData("external/../../../bin/true")]
    public async Task A_name_that_is_not_listed_is_not_installed(string type)
    {
        _shop.Fencer.Register("d", type, new Dictionary<string, string>(StringComparer.Ordinal), FenceDeviceOrigin.Api);

        Assert.Null(await DescribeAsync(type));
        Assert.Equal(ExecutionStatus.NotInstalled, (await RunAsync("off")).Status);
    }

    private Task<AgentMetadata?> DescribeAsync(string type) => _shop.Runtime.Catalog.GetMetadataAsync(
        new AgentId(AgentStandard.Stonith, "", type), refresh: false, CancellationToken.None);

    private void Register(params (string Name, string Value)[] parameters) => _shop.Fencer.Register(
        "d", Plugin, parameters.ToDictionary(p => p.Name, p => p.Value, StringComparer.Ordinal), FenceDeviceOrigin.Api);

    private Task<FenceResult> RunAsync(string action) => _shop.Fencer.RunAsync(
        new DeviceCall { DeviceId = "d", Action = action, Target = "n2" }, CancellationToken.None);

    private Task<IReadOnlyList<FenceOffer>> FindAsync(string target) =>
        _shop.Fencer.FindAsync(target, "reboot", 60_000, allowSelf: false, CancellationToken.None);
}
