using Mainstay.Agents.Alerts;
using Mainstay.Agents.Processes;

namespace Mainstay.Agents.Tests;

/// <summary>Programs that print too much or do not end.</summary>
public sealed class UnrulyAgentTests : IAsyncDisposable
{
    private readonly AgentWorkshop _shop = new();

    public ValueTask DisposeAsync() => _shop.DisposeAsync();

    [Fact]
    public async Task A_long_line_is_cut_in_the_log_and_in_the_reason()
    {
        var result = await _shop.RunAsync(_shop.Ocf("A", "printf 'ocf-exit-reason:%0100000d' 0 >&2; exit 1"), "stop");

        Assert.EndsWith("0 (98000 more characters were left out)", result.ExitReason);
        Assert.InRange(_shop.Log.Max(line => line.Length), 2000, 2100);
    }

    [Fact]
    public async Task A_hanging_alert_ends_with_the_manager()
    {
        var call = new AlertCall
        {
            Id = "a",
            Path = WriteHangingProgram(),
            Variables = _shop.Runtime.Environment.Base,
            Timeout = TimeSpan.FromHours(1),
        };
        _ = new AlertRunner(_shop.Runtime, () => null, TimeProvider.System).RunAsync(call);
        var process = await AwaitProgramAsync();
        await _shop.Runtime.DisposeAsync();

        await AgentWorkshop.WaitForAsync(() => !ProcessTable.IsAlive(process), "the alert to end");
    }

    [Fact]
    public async Task A_stop_ends_a_web_server_that_has_no_state_file()
    {
        _shop.Runtime.Processes.Start(new ProcessSpec
        {
            Path = WriteHangingProgram(),
            Arguments = ["--state", _shop.PathOf("state/HttpServer-r1.pid"), "--node", "n1", "--resource", "r1"],
            Environment = _shop.Runtime.Environment.Base,
            EndsWithHost = true,
        });
        var process = await AwaitProgramAsync();

        Assert.Equal(0, (await _shop.RunAsync(new AgentId(AgentStandard.Ocf, "mainstay", "HttpServer"), "stop")).ExitCode);
        Assert.False(ProcessTable.IsAlive(process));
    }

    [Fact]
    public async Task A_hanging_meta_data_call_ends_with_the_daemon()
    {
        var agent = _shop.Ocf("Mute", $"[ $1 = meta-data ] && exec {WriteHangingProgram()}");
        _ = _shop.Runtime.Catalog.GetMetadataAsync(agent, refresh: false, CancellationToken.None);
        var process = await AwaitProgramAsync();

        _shop.Runtime.Processes.Dispose();

        await AgentWorkshop.WaitForAsync(() => !ProcessTable.IsAlive(process), "the agent to end");
    }

    private string WriteHangingProgram()
    {
        _shop.Lsb("hang", $"cd {_shop.Folder}; mkfifo never; echo $$ >new; mv new pid; read line <never");
        return _shop.PathOf("init.d/hang");
    }

    private async Task<ProcessIdentity> AwaitProgramAsync()
    {
        await AgentWorkshop.WaitForAsync(() => File.Exists(_shop.PathOf("pid")), "the program to run");
        return Assert.NotNull(ProcessTable.Identify(int.Parse(await File.ReadAllTextAsync(_shop.PathOf("pid")))));
    }
}
