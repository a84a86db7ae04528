using System.Text;
using System.Xml.Linq;
using Mainstay.Manager.Core;
using Mainstay.Manager.Libraries;
using Microsoft.Extensions.Logging.Abstractions;

namespace Mainstay.Manager.Tests.Libraries;

/// <summary>The requests of dlm_stonith. The lab's script dlm.txt sends them with the real program.</summary>
public sealed class FencerServiceTests
{
    private readonly HurriedClock _clock = new();
    private readonly Queue<TargetFencing?> _course = new();
    private readonly List<FenceNode> _orders = [];
    private RequestAnswer _outcome = new FencingEnded(Entry("own", "success"));

    [Fact]
    public async Task A_fencing_under_way_is_awaited_and_not_repeated()
    {
        for (var i = 0; i < 200; i++) _course.Enqueue(Facts(Entry("a", "pending")));
        _course.Enqueue(Facts(Entry("a", "success")));

        Assert.Equal("0", await FenceAsync());
        Assert.Empty(_orders);
        Assert.Single(_course);
    }

    [Fact]
    public async Task A_fencing_that_begins_a_moment_later_is_awaited_and_its_failure_reported()
    {
        _course.Enqueue(Facts());
        _course.Enqueue(Facts(Entry("a", "pending")));
        _course.Enqueue(Facts(Entry("a", "failed")));

        Assert.Equal("1", await FenceAsync());
        Assert.Empty(_orders);
    }

    [Fact]
    public async Task An_earlier_success_does_not_count_so_the_node_is_fenced_with_the_action_of_the_cluster()
    {
        _course.Enqueue(Facts(Entry("old", "success")) with { Action = "off" });

        Assert.Equal("0", await FenceAsync());
        var order = Assert.Single(_orders);
        Assert.Equal(("n2", "off"), (order.Target, order.Action));
    }

    [Fact]
    public async Task A_node_that_is_down_by_fencing_is_not_fenced_again()
    {
        _course.Enqueue(Facts(Entry("old", "success")) with { IsDown = true });

        Assert.Equal("0", await FenceAsync());
        Assert.Empty(_orders);
    }

    [Fact]
    public async Task A_fencing_of_an_earlier_life_that_ends_late_does_not_count()
    {
        _course.Enqueue(Facts(Entry("slow", "pending")) with { CurrentOperations = [] });
        _course.Enqueue(Facts(Entry("slow", "success")) with { IsUnclean = true });

        Assert.Equal("0", await FenceAsync());
        Assert.Single(_orders);
        Assert.Empty((await AskAsync("st_fence_history", "2", "")).Descendants("st_history").Elements());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_node_without_quorum_or_state_fences_nobody(bool hasJoined)
    {
        _course.Enqueue(hasJoined ? Facts() with { MayFence = false } : null);

        Assert.Equal("1", await FenceAsync());
        Assert.Empty(_orders);
    }

    [Fact]
    public async Task A_refusal_of_the_manager_is_a_failure()
    {
        _course.Enqueue(Facts());
        _outcome = new Refused(AnswerCodes.Disconnected, "no ring", []);

        Assert.Equal("1", await FenceAsync());
    }

    [Theory]
    [InlineData("st_fence", "7", "reboot")]
    [InlineData("st_fence", "2", "on")]
    [InlineData("st_device_register", "2", "reboot")]
    public async Task Any_other_request_fails(string operation, string target, string action)
    {
        Assert.Equal("1", (await AskAsync(operation, target, action)).Attribute("rc-code")!.Value);
        Assert.Empty(_orders);
    }

    [Fact]
    public async Task The_history_has_no_entry_from_the_future()
    {
        var now = _clock.GetUtcNow().ToUnixTimeSeconds();
        _course.Enqueue(Facts(Entry("ahead", "success") with { Completed = now + 60 }, Entry("past", "success") with { Completed = now }));

        var reply = await AskAsync("st_fence_history", "2", "");

        Assert.Equal(now, (long)Assert.Single(reply.Descendants("st_history").Elements()).Attribute("st_date")!);
    }

    [Theory]
    [InlineData(false, 32, 36)]
    [InlineData(true, 28, 32)]
    public void Both_layouts_of_the_header_are_told_apart(bool isNew, int flagsOffset, int versionOffset)
    {
        var bytes = new byte[40].Concat(Encoding.UTF8.GetBytes("<a/>\0")).ToArray();
        bytes[0] = 9;
        bytes[8] = 45;
        bytes[24] = 5;
        bytes[flagsOffset + 1] = 2;
        bytes[versionOffset] = 1;

        var message = PacemakerMessage.TryRead(bytes)!;

        Assert.Equal((9, isNew, true, "a"), (message.Number, message.HasNewLayout, message.AwaitsResponse, message.Xml.Name.LocalName));
        Assert.Equal(bytes[28..40], message.ToBytes()[28..40]);
    }

    [Fact]
    public void Damaged_messages_never_throw()
    {
        var random = new Random(1);
        var whole = new PacemakerMessage(1, HasNewLayout: false, AwaitsResponse: true, Request("st_fence", "2", "reboot")).ToBytes();
        var refused = 0;
        for (var round = 0; round < 20_000; round++)
        {
            var bytes = whole[..(round % 2 == 0 ? whole.Length : random.Next(whole.Length))];
            for (var i = 0; i < 3 && bytes.Length > 0; i++) bytes[random.Next(bytes.Length)] = (byte)random.Next(256);
            if (PacemakerMessage.TryRead(bytes) is null) refused++;
        }

        Assert.InRange(refused, 10_000, 19_999);
    }

    private static FencingEntry Entry(string id, string state) => new() { Id = id, Target = "n2", Action = "reboot", State = state };

    private static TargetFencing Facts(params FencingEntry[] history) => new(history, "reboot")
    {
        MayFence = true,
        CurrentOperations = [.. history.Where(entry => entry.State == "pending").Select(entry => entry.Id)],
    };

    private static XElement Request(string operation, string target, string action) => XElement.Parse($"""
        <stonith_command st_op="{operation}" st_callid="2" st_callopt="4610">
          <st_calldata><x st_target="{target}" st_device_action="{action}"/></st_calldata>
        </stonith_command>
        """);

    private async Task<string> FenceAsync() => (await AskAsync("st_fence", "2", "reboot")).Attribute("rc-code")!.Value;

    private Task<XElement> AskAsync(string operation, string target, string action)
    {
        var fencing = new LockRecoveryFencing(
            _ => Task.FromResult(_course.Count > 1 ? _course.Dequeue() : _course.Peek()),
            (order, _) =>
            {
                _orders.Add(order);
                return Task.FromResult(_outcome);
            },
            _clock);
        var service = new FencerService(fencing, () => new Dictionary<uint, string> { [1] = "n1", [2] = "n2" }, NullLogger.Instance);
        return service.AnswerAsync(Request(operation, target, action), TestContext.Current.CancellationToken);
    }

    /// <summary>Lets the time of every wait pass at once.</summary>
    private sealed class HurriedClock : TimeProvider
    {
        private long _ticks = DateTimeOffset.UnixEpoch.AddYears(50).UtcTicks;

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public override long GetTimestamp() => _ticks;

        public override DateTimeOffset GetUtcNow() => new(_ticks, TimeSpan.Zero);

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            _ticks += dueTime.Ticks;
            return base.CreateTimer(callback, state, TimeSpan.Zero, period);
        }
    }
}
