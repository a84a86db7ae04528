using Mainstay.Agents;
using Mainstay.Remote.Watchdog;
using Microsoft.Extensions.Time.Testing;

namespace Mainstay.Remote.Tests;

public sealed class SelfResetTests : IAsyncDisposable
{
    private const int PromiseSeconds = 30;
    private const int WatchdogSeconds = 5;

    private readonly string _file = Path.Combine(Path.GetTempPath(), $"mainstay-active-{Guid.NewGuid()}");
    private readonly FakeTimeProvider _clock = new();
    private readonly RemoteLog _log = new(TextWriter.Null, TimeProvider.System);
    private readonly Host _host = new();
    private Func<Task<bool>> _answer = () => Task.FromResult(false);

    public ValueTask DisposeAsync()
    {
        if (Directory.Exists(_file)) Directory.Delete(_file, recursive: true);
        else File.Delete(_file);
        return _log.DisposeAsync();
    }

    [Fact]
    public void A_busy_host_that_has_lost_the_cluster_stops_feeding_early_enough_for_its_watchdog()
    {
        var reset = Armed(isBusy: true);

        var secondsFed = Run(reset, seconds: 60);

        Assert.Equal(1, _host.Resets);
        Assert.InRange(secondsFed, 20, PromiseSeconds - WatchdogSeconds - 1);
    }

    [Fact]
    public async Task Answers_of_the_cluster_keep_the_host_alive()
    {
        var reset = Armed(isBusy: true);
        _answer = () => Task.FromResult(true);

        for (var round = 0; round < 20; round++)
        {
            await reset.AskAsync(default);
            Assert.Equal(10, Run(reset, seconds: 10));
        }

        Assert.Equal(0, _host.Resets);
    }

    [Fact]
    public async Task An_extended_promise_counts_from_the_last_answer_of_the_cluster()
    {
        var reset = Armed(isBusy: true);
        _answer = () => Task.FromResult(true);
        reset.Extend(60_000);
        await reset.AskAsync(default);
        Assert.Equal(50, Run(reset, seconds: 50));

        reset.Extend(90_000);

        Assert.InRange(Run(reset, seconds: 90), 30, 40 - WatchdogSeconds - 1);
    }

    [Fact]
    public async Task A_late_answer_counts_from_its_question()
    {
        var reset = Armed(isBusy: true);
        var answer = new TaskCompletionSource<bool>();
        _answer = () => answer.Task;
        var asking = reset.AskAsync(default);
        Run(reset, seconds: 20);

        answer.SetResult(true);
        await asking;

        Assert.InRange(Run(reset, seconds: 20), 0, 4);
    }

    [Fact]
    public void A_host_at_rest_is_not_reset_but_begins_nothing_without_the_cluster()
    {
        var reset = Armed(isBusy: true);
        reset.NoteResult(Result("stop", exitCode: 0));

        Assert.Equal(60, Run(reset, seconds: 60));
        Assert.NotNull(reset.TryBegin(Action("start")));
        Assert.Null(reset.TryBegin(Action("stop")));
    }

    [Theory]
    [InlineData("stop", 1)]
    [InlineData("monitor", 0)]
    [InlineData("monitor", 1)]
    public void A_resource_that_is_not_known_to_be_stopped_counts_as_running(string action, int exitCode)
    {
        var reset = Armed(isBusy: false);
        reset.NoteResult(Result(action, exitCode));

        Run(reset, seconds: 60);

        Assert.Equal(1, _host.Resets);
    }

    [Fact]
    public void A_stop_does_not_hide_a_start_that_waits_behind_it()
    {
        var reset = Armed(isBusy: false);
        reset.TryBegin(Action("start"));
        reset.NoteResult(Result("stop", exitCode: 0));

        Run(reset, seconds: 60);

        Assert.Equal(1, _host.Resets);
    }

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 0)]
    public void A_restarted_daemon_keeps_the_promise_of_the_last(bool isBusy, int resets)
    {
        Armed(isBusy);

        New().Resume();

        Assert.Equal(resets, _host.Resets);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void The_watchdog_outlives_the_daemon_only_while_resources_run(bool isBusy)
    {
        Armed(isBusy).End();

        Assert.Equal(isBusy, _host.IsArmed);
    }

    [Theory]
    [InlineData("8s", "raise the property to 9 s")]
    [InlineData("-1", "negative")]
    [InlineData("soon", "no time")]
    public void A_promise_that_cannot_be_kept_is_refused(string time, string reason)
    {
        Assert.Contains(reason, New().Promise(time), StringComparison.Ordinal);
        Assert.False(_host.IsArmed);
    }

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 0)]
    public void A_start_is_refused_until_it_can_be_recorded(bool isStoppedAgain, int resets)
    {
        var reset = Armed(isBusy: false);
        Directory.CreateDirectory(_file);
        Assert.NotNull(reset.TryBegin(Action("start")));
        Assert.NotNull(reset.TryBegin(Action("start")));
        Directory.Delete(_file);

        Assert.Null(reset.TryBegin(Action("start")));
        reset.NoteResult(Result("start", exitCode: 0));
        if (isStoppedAgain) reset.NoteResult(Result("stop", exitCode: 0));
        New().Resume();

        Assert.Equal(resets, _host.Resets);
    }

    [Fact]
    public void A_promise_covers_an_earlier_start_that_could_not_be_recorded()
    {
        var reset = New();
        Directory.CreateDirectory(_file);
        Assert.Null(reset.TryBegin(Action("start")));

        // This result belongs to a stop that was ahead of the start.
        reset.NoteResult(Result("stop", exitCode: 0));
        Directory.Delete(_file);
        Assert.Null(reset.Promise($"{PromiseSeconds}s"));
        New().Resume();

        Assert.Equal(1, _host.Resets);
    }

    [Fact]
    public void A_stored_promise_is_replaced_whole()
    {
        var folder = Directory.CreateDirectory(_file);
        var access = new WatchdogAccess(new RemoteArguments { RunDirectory = _file }, _log) { StoredPromiseMs = 30_000 };
        using var earlier = folder.GetFiles().Single().OpenText();

        access.StoredPromiseMs = 40_000;

        Assert.Equal("30000", earlier.ReadToEnd());
        Assert.Equal(40_000, access.StoredPromiseMs);
    }

    private static ResourceAction Action(string name) => new() { CallId = 1, ResourceId = "db", Agent = new(default, "", ""), Name = name };

    private static ActionResult Result(string name, int exitCode) =>
        new() { Action = Action(name), ExitCode = exitCode, Status = ExecutionStatus.Done, Parameters = Action(name).Parameters };

    private SelfReset New() => new(_host, new ActiveResources(_file), _ => _answer(), _clock, _log);

    private SelfReset Armed(bool isBusy)
    {
        var reset = New();
        Assert.Null(reset.Promise($"{PromiseSeconds}s"));
        if (!isBusy) return reset;
        Assert.Null(reset.TryBegin(Action("start")));
        reset.NoteResult(Result("start", exitCode: 0));
        return reset;
    }

    /// <summary>Lets the time pass, and returns for how many of its seconds the watchdog was fed.</summary>
    private int Run(SelfReset reset, int seconds)
    {
        var before = _host.Feedings;
        for (var second = 0; second < seconds; second++)
        {
            _clock.Advance(TimeSpan.FromSeconds(1));
            reset.Tick();
        }

        return _host.Feedings - before;
    }

    private sealed class Host : IWatchdogAccess
    {
        public int StoredPromiseMs { get; set; }

        public bool IsArmed { get; private set; }

        public int Feedings { get; private set; }

        public int Resets { get; private set; }

        public int Arm()
        {
            IsArmed = true;
            return WatchdogSeconds * 1000;
        }

        public void Feed() => Feedings++;

        public bool TryDisarm()
        {
            IsArmed = false;
            return true;
        }

        public void ResetHost() => Resets++;
    }
}
