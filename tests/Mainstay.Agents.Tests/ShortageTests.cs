using Mainstay.Agents.Processes;
using Mainstay.Agents.Queueing;

namespace Mainstay.Agents.Tests;

/// <summary>Actions on a host that lacks descriptors, processes or memory.</summary>
public sealed class ShortageTests : IAsyncDisposable
{
    private const int EMFILE = 24;

    private readonly AgentWorkshop _shop = new();

    public ValueTask DisposeAsync() => _shop.DisposeAsync();

    [Theory]
    [InlineData(11)]
    [InlineData(12)]
    [InlineData(23)]
    [InlineData(EMFILE)]
    public async Task An_agent_that_cannot_begin_runs_once_when_the_shortage_is_over(int errno)
    {
        var attempts = 0;
        _shop.Runtime.Processes.Spawn = child => ++attempts <= 3 ? errno : Spawner.Spawn(child);
        var result = await _shop.RunAsync(_shop.Ocf("A", $"echo $1 >>{_shop.PathOf("calls")}"), "stop");

        Assert.Equal((0, ExecutionStatus.Done), (result.ExitCode, result.Status));
        Assert.Equal("stop\n", await File.ReadAllTextAsync(_shop.PathOf("calls")));
    }

    [Fact]
    public async Task An_agent_whose_timeout_ends_during_a_shortage_never_begins()
    {
        var agent = _shop.Lsb("a", $"echo $1 >>{_shop.PathOf("calls")}");
        _shop.Runtime.Processes.Spawn = _ => EMFILE;
        Assert.Equal(ExecutionStatus.Timeout, (await _shop.RunAsync(agent, "start", timeoutMs: 100)).Status);

        // The stop waits too, and so comes after everything that still waits.
        var attempts = 0;
        _shop.Runtime.Processes.Spawn = child => child.Spec.Arguments is ["stop"] && ++attempts == 1 ? EMFILE : Spawner.Spawn(child);
        await _shop.RunAsync(agent, "stop");
        Assert.Equal("stop\n", await File.ReadAllTextAsync(_shop.PathOf("calls")));
    }

    [Theory]
    [InlineData(EMFILE, OcfExitCode.Success)]
    [InlineData(5, OcfExitCode.Generic)]
    public async Task A_built_in_action_is_repeated_only_after_a_shortage(int errno, int exitCode)
    {
        var attempts = 0;
        var run = new TaskRun(_ => ++attempts == 1 ? throw new IOException("refused", errno) : Task.FromResult(RunOutcome.Done(0)));

        Assert.Equal(exitCode, (await run.Outcome).ExitCode);
    }
}
