namespace Mainstay.Manager.Core.Tests;

/// <summary>Every action a node is given is answered once, under its own transition key.</summary>
public sealed class LocalExecutorTests
{
    private readonly LocalExecutor _executor = new("node1", 1);
    private readonly CoreOutbox _outbox = new();

    [Fact]
    public void A_monitor_that_is_scheduled_again_answers_under_both_keys()
    {
        Start(Action("first", "monitor", 10_000));
        var superseded = _executor.Supersede(Action("second", "monitor", 10_000), 0);
        Start(Action("second", "monitor", 10_000));

        Assert.Equal(("first", true), (superseded?.Record.TransitionKey, superseded?.IsCancelled));
        Assert.Equal(["second"], _executor.Pending.Select(action => action.TransitionKey));

        // The agents' queue says so too; once is enough.
        Assert.Null(Finish("first", status: 1));
        Assert.Equal(0, Finish("second")?.Record.ExitCode);
        Assert.Null(_executor.Supersede(Action("third", "monitor", 10_000), 0));
    }

    [Fact]
    public void An_action_that_is_under_way_is_not_started_again()
    {
        Start(Action("key", "start"));
        Start(Action("key", "start"));

        Assert.Single(_outbox.Items.OfType<RunAction>());
    }

    [Fact]
    public void A_monitor_cancelled_before_its_first_result_is_no_failure()
    {
        Start(Action("monitor", "monitor", 10_000));
        Start(Action("stop", "stop"));

        Assert.True(Finish("monitor", status: 1)?.IsCancelled);
        Assert.Empty(_executor.History);
    }

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 1)]
    [InlineData(true, 0)]
    [InlineData(false, 0)]
    public void A_monitor_that_is_cancelled_or_forgotten_before_its_first_result_still_answers(bool isForgotten, int status)
    {
        // Status 0: the result was on its way already. Taken for what it says, the cluster would believe that the monitor goes on.
        Start(Action("monitor", "monitor", 10_000));
        if (isForgotten)
        {
            _executor.Forget("r", _outbox);
        }
        else
        {
            var cancel = Action("cancel", "cancel");
            cancel.Attributes["CRM_meta_operation"] = "monitor";
            cancel.Attributes["CRM_meta_interval"] = "10000";
            Assert.True(_executor.Start(cancel, 0, _outbox)?.IsCancelled);
        }

        Assert.True(Finish("monitor", status)?.IsCancelled);
        Assert.Empty(_executor.Pending);
        Assert.Empty(_executor.History);
    }

    [Fact]
    public void What_the_last_manager_began_is_under_way_and_answered_once()
    {
        _executor.Adopt(
            new RunAction
            {
                CallId = 7,
                TransitionKey = "4:2:0:old",
                ResourceId = "r",
                Class = "ocf",
                Provider = "heartbeat",
                Type = "Dummy",
                Name = "start",
                TimeoutMs = 20_000,
                Parameters = new Dictionary<string, string>(StringComparer.Ordinal) { ["state"] = "x" },
            },
            5000);

        var pending = Assert.Single(_executor.Pending);
        Assert.Equal(("r_start_0", 1u, 5L, "x"), (pending.Key, pending.NodeId, pending.Since, pending.Attribute("state")));
        Assert.Equal("r_start_0", Finish("4:2:0:old")?.Record.Key);
        Assert.Null(Finish("4:2:0:old"));
        Assert.Contains("r_last_0", _executor.History["r"].Entries.Keys);
    }

    private static InFlightAction Action(string key, string task, long intervalMs = 0) => new()
    {
        TransitionKey = key,
        NodeId = 1,
        ResourceId = "r",
        Class = "ocf",
        Provider = "heartbeat",
        Type = "Dummy",
        Task = task,
        IntervalMs = intervalMs,
    };

    private void Start(InFlightAction action) => Assert.Null(_executor.Start(action, 0, _outbox));

    private ResultCommand? Finish(string key, int status = 0) =>
        _executor.Finish(new ActionOutcome { TransitionKey = key, ExitCode = 0, Status = status }, 0);
}
