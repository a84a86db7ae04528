using Mainstay.Agents.Processes;

namespace Mainstay.Agents.Tests;

/// <summary>The kernel copies every open descriptor for each new agent, so many agents must not leave many descriptors.</summary>
public sealed class BurstTests : IAsyncDisposable
{
    private const int Agents = 60;

    private readonly AgentWorkshop _shop = new(options => options with { AdoptionDirectory = options.StateDirectory + "-runs" });

    public ValueTask DisposeAsync() => _shop.DisposeAsync();

    [Fact]
    public async Task A_burst_of_stops_leaves_few_files_open()
    {
        var gate = _shop.PathOf("gate");
        var agent = _shop.Ocf("Waiting", $"while [ ! -e {gate} ]; do sleep 0.1; done; exit 0");
        for (var number = 0; number < Agents; number++) _shop.Executor.Submit(_shop.Action(agent, "stop", id: $"r{number}"));
        await AgentWorkshop.WaitForAsync(() => OpenRunFiles() == Agents, "all stops to be noted");

        await File.WriteAllTextAsync(gate, "", TestContext.Current.CancellationToken);
        for (var number = 0; number < Agents; number++) Assert.Equal(OcfExitCode.Success, (await _shop.NextAsync()).ExitCode);

        await AgentWorkshop.WaitForAsync(() => OpenRunFiles() <= 16, "the unused files to be closed");
    }

    [Fact]
    public async Task Programs_that_have_ended_are_reaped_while_others_wait_to_start()
    {
        var started = new List<int>();
        var mostUnreaped = 0;
        using var queued = new ManualResetEventSlim();
        var spec = new ProcessSpec { Path = "/bin/true", Environment = _shop.Runtime.Environment.Base, Started = AwaitEnd };

        var children = Enumerable.Range(0, Agents).Select(_ => _shop.Runtime.Processes.Start(spec)).ToList();
        queued.Set();
        await Task.WhenAll(children.Select(child => child.Exited));

        Assert.InRange(mostUnreaped, 1, 8);

        // This runs on the thread that starts the programs, so each program has ended before the next one starts.
        void AwaitEnd(int pid)
        {
            queued.Wait();
            SpinWait.SpinUntil(() => ProcessTable.Read(pid) is { IsZombie: true });
            started.Add(pid);
            mostUnreaped = Math.Max(mostUnreaped, started.Count(earlier => ProcessTable.Read(earlier) is { IsZombie: true }));
        }
    }

    [Fact]
    public async Task A_program_overtakes_those_that_yield()
    {
        var order = new List<bool>();
        using var queued = new ManualResetEventSlim();
        var children = Enumerable.Range(0, Agents).Select(_ => Start(yields: true)).ToList();

        children.Add(Start(yields: false));
        queued.Set();
        await Task.WhenAll(children.Select(child => child.Exited));

        // The first program may have been started before the others were queued.
        Assert.InRange(order.IndexOf(false), 0, 1);

        ChildProcess Start(bool yields) => _shop.Runtime.Processes.Start(new ProcessSpec
        {
            Path = "/bin/true",
            Environment = _shop.Runtime.Environment.Base,
            Yields = yields,
            Started = _ =>
            {
                queued.Wait();
                order.Add(yields);
            },
        });
    }

    private int OpenRunFiles() => new DirectoryInfo("/proc/self/fd").EnumerateFileSystemInfos()
        .Count(descriptor => descriptor.LinkTarget?.StartsWith(_shop.PathOf("state-runs/"), StringComparison.Ordinal) == true);
}
