using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Mainstay.Platform;
using Microsoft.Extensions.Time.Testing;
using Microsoft.Win32.SafeHandles;

namespace Mainstay.Manager.Tests;

/// <summary>The daemons' dealings with their host. The lab script outage-runtime.long checks the same on the native binaries.</summary>
public sealed class SickHostTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly FakeTimeProvider _clock = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_failed_flush_names_the_file_and_the_error()
    {
        using var closed = new SafeFileHandle(int.MaxValue, ownsHandle: false);

        var error = Assert.Throws<IOException>(() => DurableFile.Flush(closed, "/state/revision"));

        Assert.Equal("cannot flush /state/revision to disk: Bad file descriptor", error.Message);
    }

    [Fact]
    public async Task A_full_run_folder_is_named_and_tried_again()
    {
        File.CreateSymbolicLink(_folder["manager.pid"], "/dev/full");
        var reasons = new List<string>();

        var taking = new StartRetry(reasons.Add, _clock).InsistAsync(_folder.Path, () => ManagerLock.TryTake(_folder.Path), Cancellation);

        Assert.Matches("No space left on device.*manager.pid", Assert.Single(reasons));
        File.Delete(_folder["manager.pid"]);
        _clock.Advance(TimeSpan.FromSeconds(1));
        await using var taken = await taking;
        Assert.NotNull(taken);
    }

    [Fact]
    public async Task A_failed_manager_does_not_leave_so_that_the_others_wait_for_the_next_one()
    {
        await using var host = new ManagerDaemonTests.Host(_folder);
        await host.Loop.Joined.WaitAsync(Cancellation);

        _ = host.Loop.QueryAsync<bool>(_ => throw new InvalidOperationException("a defect"));

        Assert.Equal(ExitCodes.Failed, await host.Running);
        Assert.False(host.HasLeft);
    }

    [Theory]
    [InlineData(true, true)]
    [InlineData(true, false)]
    [InlineData(false, false)]
    public async Task The_start_is_over_with_the_join_or_after_a_limit(bool hasRing, bool joins)
    {
        using var systemd = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
        systemd.Bind(new UnixDomainSocketEndPoint(_folder["notify"]));
        var joined = new TaskCompletionSource();
        var readiness = new ServiceReadiness(_clock);
        if (hasRing) readiness.Expect(joined.Task);
        var announcing = readiness.AnnounceAsync(_folder["notify"]);
        Assert.Equal(0, systemd.Available);

        if (joins) joined.SetResult();
        else _clock.Advance(hasRing ? ServiceReadiness.JoinWait : ServiceReadiness.RingWait);

        await announcing;
        var buffer = new byte[100];
        var size = await systemd.ReceiveAsync(buffer, Cancellation);
        Assert.Equal("READY=1", Encoding.ASCII.GetString(buffer, 0, size));
    }

    [Fact]
    public void A_systemd_that_reads_nothing_blocks_no_sender()
    {
        using var systemd = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
        systemd.Bind(new UnixDomainSocketEndPoint(_folder["notify"]));
        using var socket = new NotifySocket(_folder["notify"]);

        Assert.Contains(Enumerable.Range(0, 100_000), _ => !socket.TrySend("WATCHDOG=1"u8));

        systemd.Receive(new byte[100]);
        Assert.True(socket.TrySend("WATCHDOG=1"u8));
    }

    [Fact]
    public async Task A_stalled_log_blocks_no_writer_and_counts_what_it_drops()
    {
        var resumed = new ManualResetEventSlim();
        var journal = new StalledJournal(resumed);
        await using var log = new QueuedLog(journal);

        await log.WriteAsync(new string('\n', 5000));
        resumed.Set();

        Assert.Matches("^90[34] lines were dropped", await journal.Notice.Task.WaitAsync(Cancellation));
    }

    [Fact]
    public void The_priority_follows_the_watchdog_and_a_refusal_is_told_once()
    {
        var host = new HostWithoutRealTime();
        var warnings = new List<string>();
        var priority = new FeedingPriority(host, warnings.Add);

        foreach (var isArmed in (bool[])[false, true, true, false]) priority.Follow(isArmed);

        Assert.Equal(["nice", "lock", "drop"], host.Calls);
        Assert.Contains("nice -20", Assert.Single(warnings), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_host_is_reached_by_the_name_of_its_address()
    {
        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();
        var name = NameResolution.NameOf(IPAddress.Loopback);
        Assert.NotNull(name);

        var port = ((IPEndPoint)server.LocalEndpoint).Port;
        using var socket = await TcpDialer.ConnectAsync(name, port, AddressFamily.Unspecified, Cancellation);

        Assert.True(socket.Connected);
    }

    private sealed class StalledJournal(ManualResetEventSlim resumed) : StringWriter(CultureInfo.InvariantCulture)
    {
        public TaskCompletionSource<string?> Notice { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public override void Write(string? value) => resumed.Wait();

        public override void WriteLine(string? value) => Notice.TrySetResult(value);
    }

    private sealed class HostWithoutRealTime : HostPrivileges
    {
        public List<string> Calls { get; } = [];

        public override string? TakeRoundRobin() => "not permitted";

        public override string? TakeBestNice() => Grant("nice");

        public override string? LockMemory() => Grant("lock");

        public override void DropPriority() => Calls.Add("drop");

        private string? Grant(string call)
        {
            Calls.Add(call);
            return null;
        }
    }
}
