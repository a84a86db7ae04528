using System.Globalization;
using Mainstay.Agents.Processes;
using Mainstay.Agents.Services;

namespace Mainstay.Agents.Tests;

/// <summary>Services that die between two monitors: real processes.</summary>
[Collection(Name)]
public sealed class ServiceWatchTests : IAsyncDisposable
{
    /// <summary>Tests in which this process takes over others' children: one at a time.</summary>
    public const string Name = "orphans";

    private const int IntervalMs = 3_600_000;

    private readonly AgentWorkshop _shop = new(o => o with { ServiceFile = Path.Combine(Path.GetDirectoryName(o.StateDirectory)!, "services") });

    private string PidFile => _shop.PathOf("pid");

    public ValueTask DisposeAsync() => _shop.DisposeAsync();

    [Theory]
    [InlineData("sleep")]
    [InlineData("env -i sleep")]
    public async Task A_service_that_dies_is_monitored_at_once_and_not_as_a_zombie(string program)
    {
        var agent = Daemon(program);
        Assert.Equal(0, (await _shop.RunAsync(agent, "start")).ExitCode);
        Assert.Equal(0, (await _shop.RunAsync(_shop.Action(agent, "monitor", intervalMs: IntervalMs))).ExitCode);
        await AgentWorkshop.WaitForAsync(() => Watched.Contains(" r1", StringComparison.Ordinal), "the service to be watched");
        Kill();

        Assert.Equal(OcfExitCode.NotRunning, (await _shop.NextAsync()).ExitCode);
        await AgentWorkshop.WaitForAsync(() => Watched.Length == 0, "the dead service to be forgotten");
    }

    [Fact]
    public async Task The_next_manager_goes_on_watching()
    {
        var agent = Daemon("sleep");
        await _shop.RunAsync(agent, "start");
        await AgentWorkshop.WaitForAsync(() => Watched.Contains(" r1", StringComparison.Ordinal), "the service to be watched");
        await _shop.RestartAsync();
        Assert.Equal(0, (await _shop.RunAsync(_shop.Action(agent, "monitor", intervalMs: IntervalMs))).ExitCode);
        Kill();

        Assert.Equal(OcfExitCode.NotRunning, (await _shop.NextAsync()).ExitCode);
    }

    [Fact]
    public async Task A_stop_does_not_wait_for_a_zombie()
    {
        var agent = Daemon("sleep");
        await _shop.RunAsync(agent, "start");

        Assert.Equal(0, (await _shop.RunAsync(agent, "stop")).ExitCode);
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(143 << 8, true)]
    [InlineData(NativeMethods.SIGTERM, true)]
    [InlineData(null, true)]
    [InlineData(NativeMethods.SIGKILL, false)]
    [InlineData(0x80 | 11, false)]
    public void Only_a_crash_is_surely_no_restart(int? waitStatus, bool mayComeBack) =>
        Assert.Equal(mayComeBack, new ServiceProcess(default, isOurs: true) { WaitStatus = waitStatus }.MayComeBack);

    private string Watched => File.Exists(_shop.PathOf("services")) ? File.ReadAllText(_shop.PathOf("services")) : string.Empty;

    private void Kill() => NativeMethods.kill(int.Parse(File.ReadAllText(PidFile), CultureInfo.InvariantCulture), NativeMethods.SIGKILL);

    private AgentId Daemon(string program) => _shop.Ocf(
        "Daemon",
        $"""
        case $1 in
        start) {program} 600 >/dev/null 2>&1 & echo $! > {PidFile};;
        stop) kill $(cat {PidFile}); while kill -0 $(cat {PidFile}) 2>/dev/null; do sleep 0.01; done;;
        monitor) kill -0 $(cat {PidFile}) 2>/dev/null || exit 7;;
        esac

        """);
}
