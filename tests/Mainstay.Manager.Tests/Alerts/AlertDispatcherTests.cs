using System.Collections.Concurrent;
using Mainstay.Agents.Alerts;
using Mainstay.Manager.Alerts;
using Mainstay.Manager.Core;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Mainstay.Manager.Tests.Alerts;

/// <summary>Calls of alert agents in their order, whatever one of them does.</summary>
public sealed class AlertDispatcherTests : IDisposable
{
    private const string Two =
        """
        <cib><configuration><alerts>
          <alert id="good" path="/good"><recipient id="r1" value="one"/><recipient id="r2" value="two"/></alert>
          <alert id="hangs" path="/hangs"/>
        </alerts></configuration></cib>
        """;

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    private readonly ConcurrentQueue<string> _calls = new();
    private readonly TaskCompletionSource<string?> _hanging = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly SemaphoreSlim _called = new(0);

    public void Dispose() => _called.Dispose();

    private Task<string?> Run(AlertCall call)
    {
        if (call.Id == "hangs") return _hanging.Task;
        _calls.Enqueue($"{call.Variables["CRM_alert_node"]} {call.Variables["CRM_alert_recipient"]}");
        _called.Release();
        return Task.FromResult<string?>(null);
    }

    [Fact]
    public async Task An_agent_that_hangs_holds_up_neither_the_others_nor_the_order()
    {
        var dispatcher = new AlertDispatcher(Run, TimeProvider.System, NullLogger.Instance);
        var running = Task.Run(dispatcher.RunAsync, TestContext.Current.CancellationToken);
        dispatcher.Take(new ConfigureAlerts(Two));
        const int Count = AlertLane.RunningMax + AlertLane.WaitingMax + 10;
        for (var i = 0; i < Count; i++) dispatcher.Take(new NodeAlert(1, $"n{i}", IsMember: true));
        for (var i = 0; i < 2 * Count; i++) Assert.True(await _called.WaitAsync(Limit, TestContext.Current.CancellationToken));
        foreach (var recipient in (ReadOnlySpan<string>)["one", "two"])
        {
            Assert.Equal(Enumerable.Range(0, Count).Select(i => $"n{i} {recipient}"), _calls.Where(call => call.EndsWith(recipient, StringComparison.Ordinal)));
        }

        var ending = dispatcher.EndAsync(running, CancellationToken.None);
        Assert.False(ending.IsCompleted);
        _hanging.SetResult(null);
        await ending.WaitAsync(Limit, TestContext.Current.CancellationToken);
    }

    [Fact]
    public async Task Whoever_is_in_a_hurry_does_not_wait_for_agents()
    {
        var dispatcher = new AlertDispatcher(Run, TimeProvider.System, NullLogger.Instance);
        var running = Task.Run(dispatcher.RunAsync, TestContext.Current.CancellationToken);
        dispatcher.Take(new ConfigureAlerts(Two));
        dispatcher.Take(new NodeAlert(1, "n1", IsMember: true));
        using var hurry = new CancellationTokenSource();
        await hurry.CancelAsync();
        await dispatcher.EndAsync(running, hurry.Token).WaitAsync(Limit, TestContext.Current.CancellationToken);
        Assert.False(_hanging.Task.IsCompleted);
    }

    [Fact]
    public async Task A_broken_configuration_of_alerts_stops_nothing()
    {
        var dispatcher = new AlertDispatcher(Run, TimeProvider.System, NullLogger.Instance);
        var running = Task.Run(dispatcher.RunAsync, TestContext.Current.CancellationToken);
        dispatcher.Take(new ConfigureAlerts("<cib><configuration><alerts><alert id=\"a\"/><alert path=\"/b\"/></alerts>"));
        dispatcher.Take(new NodeAlert(1, "n1", IsMember: true));
        dispatcher.Take(new ConfigureAlerts(Two));
        dispatcher.Take(new NodeAlert(2, "n2", IsMember: true));
        for (var i = 0; i < 2; i++) Assert.True(await _called.WaitAsync(Limit, TestContext.Current.CancellationToken));
        _hanging.SetResult(null);
        await dispatcher.EndAsync(running, CancellationToken.None).WaitAsync(Limit, TestContext.Current.CancellationToken);
        Assert.Equal(["n2 one", "n2 two"], _calls.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task A_slow_agent_hears_of_one_event_after_the_other_and_one_that_hangs_is_not_waited_for()
    {
        var time = new FakeTimeProvider();
        var running = new List<TaskCompletionSource<string?>>();
        var lane = new AlertLane("slow", Call, time, NullLogger.Instance);
        foreach (var number in (ReadOnlySpan<string>)["1", "2", "3"])
        {
            lane.Add(new AlertCall
            {
                Id = "slow",
                Path = "/slow",
                Variables = new Dictionary<string, string>(StringComparer.Ordinal) { ["number"] = number },
                Timeout = Limit,
            });
        }

        await NextAsync();
        Assert.Equal(["1"], _calls);
        running[0].SetResult(null);
        await NextAsync();
        Assert.Equal(["1", "2"], _calls);
        while (!await _called.WaitAsync(TimeSpan.Zero, TestContext.Current.CancellationToken))
        {
            // The wait may not have begun yet when the clock moves.
            time.Advance(AlertLane.QueueTimeout);
            await Task.Yield();
        }

        Assert.Equal(["1", "2", "3"], _calls);
        running[1].SetResult(null);
        running[2].SetResult(null);
        await lane.EndAsync().WaitAsync(Limit, TestContext.Current.CancellationToken);

        async Task NextAsync() => Assert.True(await _called.WaitAsync(Limit, TestContext.Current.CancellationToken));

        Task<string?> Call(AlertCall call)
        {
            var end = new TaskCompletionSource<string?>(TaskCreationOptions.RunContinuationsAsynchronously);
            running.Add(end);
            _calls.Enqueue(call.Variables["number"]);
            _called.Release();
            return end.Task;
        }
    }
}
