using System.Globalization;
using Mainstay.Api;
using Mainstay.Hosts;
using Mainstay.Node.Api;
using Microsoft.Extensions.Time.Testing;

namespace Mainstay.Node.Tests;

/// <summary>Counts the processes that requests start. A shell script answers each order with its process id.</summary>
public sealed class WorkerPoolTests : IDisposable
{
    private const string WorkerScript = """
        read -r order
        while :; do
          case $order in *refused*) echo 'problem {"code":"not-found","message":"no","reports":[]}' ;; esac
          echo "result $$"
          case $order in
            *then-crash*) read -r next; exit ;;
            *then-hang*) read -r next; read -r never ;;
          esac
          read -r order || exit
          echo 'accepted true'
        done
        """;

    private static readonly WorkOrder s_order =
        new("state", new Dictionary<string, string>(), "ann", [ApiScopes.Read]) { Caller = "ann", KeepsWorker = true };

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("workers-");
    private readonly FakeTimeProvider _clock = new();
    private readonly WorkerPool _pool;
    private string _program = "sh";
    private int _starts;

    public WorkerPoolTests() => _pool = new WorkerPool(
        () =>
        {
            _starts++;
            return HostProgram.Prepare(_program, ["-c", WorkerScript], paths: null);
        },
        _clock);

    public void Dispose()
    {
        _pool.Dispose();
        _folder.Delete(recursive: true);
    }

    [Fact]
    public async Task A_request_each_minute_needs_one_process_which_ends_when_it_is_unused()
    {
        using var worker = System.Diagnostics.Process.GetProcessById(await AskAsync(s_order));
        for (var minute = 0; minute < 20; minute++)
        {
            _clock.Advance(TimeSpan.FromMinutes(1));
            await AskAsync(s_order);
        }

        Assert.Equal(1, _starts);
        _clock.Advance(IdleWorkers.Lifetime);
        await worker.WaitForExitAsync().WaitAsync(TimeSpan.FromMinutes(1));
    }

    [Fact]
    public async Task No_worker_serves_another_user_another_token_other_scopes_or_a_change()
    {
        var own = await AskAsync(s_order);

        Assert.NotEqual(own, await AskAsync(s_order with { User = "joe" }));
        Assert.NotEqual(own, await AskAsync(s_order with { Caller = "robot" }));
        Assert.NotEqual(own, await AskAsync(s_order with { Scopes = ApiScopes.All }));
        Assert.NotEqual(own, await AskAsync(s_order with { KeepsWorker = false }));
        Assert.Equal(own, await AskAsync(s_order));
    }

    [Fact]
    public async Task Only_four_workers_wait()
    {
        var first = await AskAsync(s_order);
        for (var number = 0; number < 4; number++) await AskAsync(s_order with { User = $"user{number}" });

        Assert.NotEqual(first, await AskAsync(s_order));
    }

    [Fact]
    public async Task A_worker_that_has_crashed_or_refused_is_replaced()
    {
        await AskAsync(s_order with { Operation = "then-crash" });
        await AskAsync(s_order);
        await Assert.ThrowsAsync<ApiException>(() => AskAsync(s_order with { Operation = "refused" }));
        await AskAsync(s_order);

        Assert.Equal(3, _starts);
    }

    [Fact]
    public async Task A_worker_that_hangs_is_replaced()
    {
        var hanging = await AskAsync(s_order with { Operation = "then-hang" });

        var next = AskAsync(s_order);
        _clock.Advance(Worker.AcceptanceLimit);

        Assert.NotEqual(hanging, await next);
    }

    [Fact]
    public async Task A_worker_that_has_answered_slowly_is_not_kept()
    {
        _clock.AutoAdvanceAmount = TimeSpan.FromSeconds(5);
        var slow = await AskAsync(s_order);
        _clock.AutoAdvanceAmount = TimeSpan.Zero;

        Assert.NotEqual(slow, await AskAsync(s_order));
    }

    [Fact]
    public async Task A_worker_is_replaced_after_an_upgrade()
    {
        _program = Path.Combine(_folder.FullName, "sh");
        HostProgram.Require("install", "/bin/sh", _program);
        var old = await AskAsync(s_order);

        HostProgram.Require("install", "/bin/sh", _program);

        Assert.NotEqual(old, await AskAsync(s_order));
    }

    private async Task<int> AskAsync(WorkOrder order) =>
        int.Parse(await _pool.AskAsync(ApiExecution.Read, order, CancellationToken.None), CultureInfo.InvariantCulture);
}
