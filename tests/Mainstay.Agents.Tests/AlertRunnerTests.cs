using Mainstay.Agents.Alerts;
using Mainstay.Testing;

namespace Mainstay.Agents.Tests;

/// <summary>Alert agents as real processes.</summary>
public sealed class AlertRunnerTests : IAsyncDisposable
{
    private readonly AgentWorkshop _shop = new();

    public ValueTask DisposeAsync() => _shop.DisposeAsync();

    private string Agent(string body)
    {
        var path = _shop.PathOf("alert");
        File.WriteAllText(path, "#!/bin/sh\n" + body);
        File.SetUnixFileMode(path, (UnixFileMode)0b111_101_101);
        return path;
    }

    private Task<string?> RunAsync(string path, TimeProvider? time = null, Func<AlertUser?>? findUser = null)
    {
        var call = new AlertCall
        {
            Id = "a",
            Path = path,
            Variables = new Dictionary<string, string>(StringComparer.Ordinal) { ["CRM_alert_kind"] = "node", ["own"] = "a b" },
            Timeout = TimeSpan.FromSeconds(30),
        };
        return new AlertRunner(_shop.Runtime, findUser ?? (static () => null), time ?? TimeProvider.System).RunAsync(call);
    }

    [Fact]
    public async Task An_agent_gets_no_arguments_and_its_variables_on_top_of_what_all_agents_inherit()
    {
        var told = _shop.PathOf("told");
        Assert.Null(await RunAsync(Agent($"echo \"$# $CRM_alert_kind $own $LC_ALL $HA_cluster_type\" >{told}\n")));
        Assert.Equal("0 node a b C corosync\n", await File.ReadAllTextAsync(told, TestContext.Current.CancellationToken));
    }

    [Fact]
    public async Task What_goes_wrong_is_said_with_the_agents_own_words_in_the_log()
    {
        Assert.Contains("exit status 3", await RunAsync(Agent("echo no mail server >&2; exit 3\n")), StringComparison.Ordinal);
        Assert.Contains("Information alert a: no mail server", _shop.Log);
        Assert.Contains("does not exist", await RunAsync(_shop.PathOf("nowhere")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Nothing_is_run_as_root_because_a_directory_service_does_not_answer()
    {
        var ran = _shop.PathOf("ran");
        var problem = await RunAsync(Agent($"echo >{ran}\n"), findUser: static () => throw new IOException("no answer"));
        Assert.Contains("no answer", problem, StringComparison.Ordinal);
        Assert.False(File.Exists(ran));
    }

    [Fact]
    public async Task An_agent_that_hangs_is_killed_with_what_it_has_started()
    {
        var pids = _shop.PathOf("pids");
        var agent = Agent($"trap '' TERM\nsleep 600 &\necho \"$$ $!\" >{pids}.new; mv {pids}.new {pids}\nwait\n");
        var time = new TimeByHand();
        var running = RunAsync(agent, time);
        await AgentWorkshop.WaitForAsync(() => File.Exists(pids), "the agent's processes");
        Assert.False(running.IsCompleted);
        time.Pass();
        Assert.Equal($"{agent} did not end within 30 s and was killed", await running);
        foreach (var pid in (await File.ReadAllTextAsync(pids, TestContext.Current.CancellationToken)).Split(' ', '\n'))
        {
            if (pid.Length > 0) await AgentWorkshop.WaitForAsync(() => IsGone(pid), $"the end of process {pid}");
        }
    }

    /// <summary>A killed grandchild may stay unreaped where nobody is responsible for orphans.</summary>
    private static bool IsGone(string pid)
    {
        try
        {
            return File.ReadAllText($"/proc/{pid}/stat").Split(") ")[^1][0] == 'Z';
        }
        catch (IOException)
        {
            return true;
        }
    }

    [Fact]
    [Suite(Suite.Host)]
    public async Task Root_runs_agents_as_the_clusters_user()
    {
        Assert.SkipUnless(Environment.UserName == "root", "needs root");
        var told = Directory.CreateTempSubdirectory("mainstay-alert-").FullName;
        File.SetUnixFileMode(told, (UnixFileMode)0b111_111_111);
        var agent = Path.Combine(told, "agent");
        await File.WriteAllTextAsync(agent, $"#!/bin/sh\nid -un >{told}/user\n", TestContext.Current.CancellationToken);
        File.SetUnixFileMode(agent, (UnixFileMode)0b111_101_101);
        var call = new AlertCall
        {
            Id = "a",
            Path = agent,
            Variables = new Dictionary<string, string>(StringComparer.Ordinal),
            Timeout = TimeSpan.FromSeconds(30),
        };
        try
        {
            Assert.Null(await new AlertRunner(_shop.Runtime, static () => new AlertUser("nobody", 65534, 65534), TimeProvider.System).RunAsync(call));
            Assert.Equal("nobody\n", await File.ReadAllTextAsync($"{told}/user", TestContext.Current.CancellationToken));
            Assert.Null(await new AlertRunner(_shop.Runtime, static () => null, TimeProvider.System).RunAsync(call));
        }
        finally
        {
            Directory.Delete(told, recursive: true);
        }
    }

    /// <summary>Every limit that is being measured is over when the test says so.</summary>
    private sealed class TimeByHand : TimeProvider
    {
        private readonly List<(TimerCallback Callback, object? State)> _timers = [];

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            lock (_timers) _timers.Add((callback, state));
            return System.CreateTimer(callback, state, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        }

        public void Pass()
        {
            List<(TimerCallback Callback, object? State)> due;
            lock (_timers) due = [.. _timers];
            foreach (var (callback, state) in due) callback(state);
        }
    }
}
