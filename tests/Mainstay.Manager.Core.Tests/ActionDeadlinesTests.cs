namespace Mainstay.Manager.Core.Tests;

/// <summary>An action that waits on a busy node is not given up for lost, and one that hangs still is.</summary>
public sealed class ActionDeadlinesTests
{
    private const int LimitMs = 80_000;

    private readonly ActionDeadlines _deadlines = new();

    public ActionDeadlinesTests()
    {
        for (var number = 0; number < 160; number++) Add($"a{number}", node: 1);
    }

    [Fact]
    public void The_first_actions_of_each_node_get_no_more_time()
    {
        Add("b", node: 2);

        Assert.Equal(["a0", "a1", "b"], _deadlines.TakeExpired(LimitMs));
    }

    [Fact]
    public void The_slowest_line_loses_no_action()
    {
        for (var number = 0; number < 160; number++)
        {
            var endMs = (Math.Max(0, number - 1) * ActionDeadlines.TurnMs) + LimitMs - 1;
            Assert.Empty(_deadlines.TakeExpired(endMs));
            _deadlines.Remove($"a{number}", endMs);
        }
    }

    [Fact]
    public void The_last_action_has_its_usual_time_once_the_others_have_ended()
    {
        for (var number = 0; number < 159; number++) _deadlines.Remove($"a{number}", nowMs: 1000);

        Assert.Equal(1000 + LimitMs, _deadlines.EarliestMs);
    }

    private void Add(string key, uint node) => _deadlines.Add(new InFlightAction { TransitionKey = key, NodeId = node }, LimitMs, nowMs: 0);
}
