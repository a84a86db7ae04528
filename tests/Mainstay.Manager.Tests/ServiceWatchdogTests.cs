using System.Diagnostics;
using System.Net.Sockets;
using System.Text;
using Mainstay.Ring.Client;

namespace Mainstay.Manager.Tests;

public sealed class ServiceWatchdogTests
{
    [Fact]
    public async Task A_sign_of_life_follows_each_turn_of_the_core_and_none_a_core_that_stands_still()
    {
        using var folder = new TemporaryFolder();
        var path = Path.Combine(folder.Path, "notify");
        using var service = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
        service.Bind(new UnixDomainSocketEndPoint(path));
        var watchdog = ServiceWatchdog.Find(Environment(path, "3000"));
        Assert.NotNull(watchdog);

        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        var turns = 0;
        var isStill = new TaskCompletionSource();
        var running = watchdog.RunAsync(
            () =>
            {
                if (++turns <= 3) return Task.CompletedTask;
                isStill.SetResult();
                return new TaskCompletionSource().Task;
            },
            stopping.Token);
        await isStill.Task.WaitAsync(TimeSpan.FromSeconds(30), TestContext.Current.CancellationToken);
        await stopping.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);

        var buffer = new byte[100];
        for (var i = 0; i < 3; i++) Assert.Equal("WATCHDOG=1", Encoding.ASCII.GetString(buffer, 0, service.Receive(buffer)));
        Assert.Equal(0, service.Available);
    }

    [Fact]
    public async Task A_manager_that_waits_for_its_ring_gives_signs_of_life()
    {
        using var folder = new TemporaryFolder();
        var path = Path.Combine(folder.Path, "notify");
        using var service = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
        service.Bind(new UnixDomainSocketEndPoint(path));
        string[] arguments =
            ["--run-dir", folder.Path, "--state-dir", folder.Path, "--watchdog", Path.Combine(folder.Path, "none")];
        var start = new ProcessStartInfo(Path.Combine(AppContext.BaseDirectory, "mainstay-manager"), arguments)
        {
            UseShellExecute = false,
            RedirectStandardOutput = true,
            Environment = { ["NOTIFY_SOCKET"] = path, ["WATCHDOG_USEC"] = "300000", ["WATCHDOG_PID"] = null },
        };
        start.Environment[RingClient.SocketVariable] = Path.Combine(folder.Path, "ring.sock");
        using var manager = Process.Start(start)!;
        try
        {
            var buffer = new byte[100];
            var cancellation = TestContext.Current.CancellationToken;
            for (var i = 0; i < 3; i++)
            {
                var receiving = service.ReceiveAsync(buffer, cancellation).AsTask();
                var size = await receiving.WaitAsync(TimeSpan.FromSeconds(60), cancellation);
                Assert.Equal("WATCHDOG=1", Encoding.ASCII.GetString(buffer, 0, size));
            }
        }
        finally
        {
            manager.Kill();
            await manager.WaitForExitAsync(CancellationToken.None);
        }
    }

    [Theory]
    [InlineData("", "3000", null)]
    [InlineData("/run/x", "", null)]
    [InlineData("/run/x", "0", null)]
    [InlineData("/run/x", "3000", "1")]
    public void Without_a_watchdog_for_this_process_there_is_nothing_to_do(string socket, string limit, string? process) =>
        Assert.Null(ServiceWatchdog.Find(Environment(socket, limit, process)));

    private static Func<string, string?> Environment(string socket, string limit, string? process = null) => name => name switch
    {
        "NOTIFY_SOCKET" => socket,
        "WATCHDOG_USEC" => limit,
        "WATCHDOG_PID" => process,
        _ => null,
    };
}
