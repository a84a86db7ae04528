using Mainstay.Agents.Processes;

namespace Mainstay.Agents.Tests;

/// <summary>Agents that run while their manager is replaced by another one: real processes.</summary>
[Collection(ServiceWatchTests.Name)]
public sealed class AdoptionProcessTests : IAsyncDisposable
{
    private readonly AgentWorkshop _shop = new(o => o with
    {
        KillGrace = TimeSpan.Zero,
        AdoptionDirectory = Path.Combine(Path.GetDirectoryName(o.StateDirectory)!, "runs"),
        ParameterFile = Path.Combine(Path.GetDirectoryName(o.StateDirectory)!, "parameters.json"),
    });

    private string Gate => _shop.PathOf("gate");

    private string Calls => _shop.PathOf("calls");

    private string Runs => _shop.PathOf("runs");

    public ValueTask DisposeAsync() => _shop.DisposeAsync();

    [Fact]
    public async Task A_start_goes_on_without_its_manager_and_the_next_one_waits_for_it()
    {
        var agent = Slow();
        await BeginAsync(_shop.Action(agent, "start") with { Tag = "key" });

        // The agent writes while nobody reads: that must not kill it.
        await _shop.RestartAsync(() =>
        {
            File.WriteAllText(_shop.PathOf("talk"), string.Empty);
            SpinWait.SpinUntil(() => File.Exists(_shop.PathOf("talked")), TimeSpan.FromSeconds(20));
        });
        _shop.Executor.Submit(_shop.Action(agent, "monitor"));
        await OpenGateAsync();

        var start = await _shop.NextAsync();
        Assert.Equal(("start", "key", 0, ExecutionStatus.Done), (start.Action.Name, start.Action.Tag, start.ExitCode, start.Status));
        Assert.Equal("unheard\nbye\n", start.StandardOutput);
        Assert.Equal("monitor", (await _shop.NextAsync()).Action.Name);
        Assert.Equal(["start begins", "start ends", "monitor begins", "monitor ends"], await File.ReadAllLinesAsync(Calls));
        await AgentWorkshop.WaitForAsync(() => !Directory.EnumerateFiles(Runs).Any(f => File.ReadLines(f).First().Length > 0), "the ended runs to be forgotten");
    }

    [Fact]
    public async Task An_adopted_agent_that_hangs_is_killed_when_its_time_is_over()
    {
        await BeginAsync(_shop.Action(Slow(), "start", timeoutMs: 60_000));
        await _shop.RestartAsync(() =>
        {
            // As if a minute had passed meanwhile.
            var file = Directory.EnumerateFiles(Runs).Single();
            File.WriteAllText(file, File.ReadAllText(file).Replace("\"TimeoutMs\":60000", "\"TimeoutMs\":1", StringComparison.Ordinal));
        });

        Assert.Equal(ExecutionStatus.Timeout, (await _shop.NextAsync()).Status);
        Assert.Equal(["start begins"], await File.ReadAllLinesAsync(Calls));
    }

    [Fact]
    public async Task An_agent_whose_manager_was_killed_before_it_noted_the_pid_is_found_all_the_same()
    {
        var agent = Slow();
        await BeginAsync(_shop.Action(agent, "start"));
        await _shop.RestartAsync(() =>
        {
            var file = Directory.EnumerateFiles(Runs).Single();
            File.WriteAllText(file, File.ReadLines(file).First());
        });
        _shop.Executor.Submit(_shop.Action(agent, "monitor"));
        await OpenGateAsync();

        Assert.Equal("start", (await _shop.NextAsync()).Action.Name);
        Assert.Equal("monitor", (await _shop.NextAsync()).Action.Name);
    }

    [Fact]
    public async Task A_process_that_has_an_agents_pid_by_chance_is_left_alone()
    {
        await BeginAsync(_shop.Action(Slow(), "start", timeoutMs: 60_000));
        await _shop.RestartAsync(() =>
        {
            // Everything as it was, but the agent had the pid of this very process, before this one had it.
            var file = Directory.EnumerateFiles(Runs).Single();
            File.WriteAllText(file, $"{File.ReadLines(file).First()}\n{Environment.ProcessId} 1\n");
            File.WriteAllText(Gate, string.Empty);
        });

        // The monitor that tells of the lost start.
        var result = await _shop.NextAsync();
        Assert.Equal(("start", 0), (result.Action.Name, result.ExitCode));
        Assert.Contains(_shop.Log, l => l.Contains("ended while no manager was running", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_start_that_ended_while_no_manager_ran_is_stopped_with_its_own_parameters()
    {
        var agent = Slow("echo $OCF_RESKEY_ip\n");
        await BeginAsync(_shop.Action(agent, "start") with { Parameters = With("10.0.0.1") });
        await _shop.RestartAsync(() =>
        {
            File.WriteAllText(Gate, string.Empty);
            SpinWait.SpinUntil(() => File.ReadAllText(Calls).Contains("start ends", StringComparison.Ordinal), TimeSpan.FromSeconds(20));
        });
        Assert.Equal("start", (await _shop.NextAsync()).Action.Name);
        var stop = await _shop.RunAsync(_shop.Action(agent, "stop") with { Parameters = With("10.0.0.2") });

        Assert.Contains("10.0.0.1", stop.StandardOutput);
    }

    [Fact]
    public async Task A_service_that_inherited_an_agents_output_is_neither_killed_nor_made_to_wait()
    {
        var done = _shop.PathOf("done");
        var agent = _shop.Ocf("Chatty", $"( sleep 0.1; head -c 300000 /dev/zero; head -c 300000 /dev/zero >&2; echo yes > {done} ) &\nexit 0\n");
        await _shop.RunAsync(agent, "start");

        await AgentWorkshop.WaitForAsync(() => File.Exists(done), "the service to get over what it had to say");
    }

    [Fact]
    public async Task A_service_whose_agent_ended_without_a_manager_is_not_made_to_wait_either()
    {
        var done = _shop.PathOf("done");
        var agent = _shop.Ocf(
            "Chatty",
            $"""
            echo "$1" >> {Calls}
            [ "$1" = start ] || exit 0
            ( while [ ! -e {Gate} ] && [ -e {Calls} ]; do sleep 0.02; done; head -c 300000 /dev/zero; head -c 300000 /dev/zero >&2; echo yes > {done} ) &
            while [ ! -e {Gate} ] && [ -e {Calls} ]; do sleep 0.02; done

            """);
        await BeginAsync(_shop.Action(agent, "start"));
        await _shop.RestartAsync(() =>
        {
            Assert.True(ProcessIdentity.TryParse(File.ReadLines(Directory.EnumerateFiles(Runs).Single()).ElementAt(1), out var process));
            File.WriteAllText(Gate, string.Empty);
            SpinWait.SpinUntil(() => ProcessTable.Identify(process.Pid) is null, TimeSpan.FromSeconds(20));
        });

        await AgentWorkshop.WaitForAsync(() => File.Exists(done), "the service to get over what it had to say");
    }

    [Fact]
    public async Task Where_runs_cannot_be_noted_agents_run_all_the_same()
    {
        var agent = _shop.Ocf("Quick", "exit 0\n");
        Assert.Empty(await _shop.Executor.Adopted);
        Directory.Delete(Runs, recursive: true);

        Assert.Equal(ExecutionStatus.Done, (await _shop.RunAsync(agent, "start")).Status);
        Assert.Equal(ExecutionStatus.Done, (await _shop.RunAsync(agent, "stop")).Status);
        Assert.Contains(_shop.Log, l => l.Contains("cannot record that r1_start_0 is running", StringComparison.Ordinal));
    }

    private static Dictionary<string, string> With(string ip) => new(StringComparer.Ordinal) { ["ip"] = ip };

    /// <summary>An agent that writes down its calls; its start waits for the gate (or the test's end) and talks when asked to.</summary>
    private AgentId Slow(string last = "") => _shop.Ocf(
        "Slow",
        $"""
        echo "$1 begins" >> {Calls}
        if [ "$1" = start ]; then
            while [ ! -e {Gate} ] && [ -e {Calls} ]; do
                [ -e {_shop.PathOf("talk")} ] && [ ! -e {_shop.PathOf("talked")} ] && echo unheard && echo > {_shop.PathOf("talked")}
                sleep 0.02
            done
            echo bye
        fi
        {last}
        echo "$1 ends" >> {Calls}
        exit 0

        """);

    /// <summary>Lets the adopted start go on.</summary>
    private async Task OpenGateAsync()
    {
        await AgentWorkshop.WaitForAsync(
            () => _shop.Log.Any(l => l.Contains("is still run by process", StringComparison.Ordinal)), "the agent to be adopted");

        // Processes are taken over and started by the same thread, in their order.
        await _shop.RunAsync(_shop.Action(_shop.Ocf("Quick", "exit 0\n"), "monitor", id: "other"));
        await File.WriteAllTextAsync(Gate, string.Empty);
    }

    private async Task BeginAsync(ResourceAction action)
    {
        _shop.Executor.Submit(action);
        await AgentWorkshop.WaitForAsync(
            () => File.Exists(Calls) && File.ReadAllLines(Directory.EnumerateFiles(Runs).Single()) is [_, { Length: > 0 }, ..],
            "the agent to begin and its pid to be noted");
    }
}
