using System.Text;
using System.Threading.Channels;
using Mainstay.Manager.Local;
using Mainstay.Ring.Client;
using Microsoft.Extensions.Logging.Abstractions;

namespace Mainstay.Manager.Tests;

/// <summary>What a session does where the ring daemon lives, but refuses.</summary>
public sealed class RingSessionTests : IRingListener
{
    private readonly Channel<string> _heard = Channel.CreateUnbounded<string>();
    private Action? _acknowledge;

    void IRingListener.Deliver(RingEvent item) =>
        _heard.Writer.TryWrite(item is RingMessage message ? Encoding.UTF8.GetString(message.Payload.Span) : "joined");

    void IRingListener.Disconnected(string reason, Action acknowledge)
    {
        _acknowledge = acknowledge;
        _heard.Writer.TryWrite(reason);
    }

    [Fact]
    public async Task A_group_that_cannot_be_joined_yet_is_joined_later()
    {
        await RunAsync(new Ring { Refusals = 2 }, async _ => Assert.Equal("joined", await HearAsync()));
    }

    [Fact]
    public async Task After_a_message_that_cannot_be_sent_the_session_begins_anew_rather_than_to_fall_silent()
    {
        await RunAsync(new Ring(), async session =>
        {
            Assert.Equal("joined", await HearAsync());
            session.Multicast(new byte[Ring.SizeMax + 1]);
            Assert.Contains("too long", await HearAsync(), StringComparison.Ordinal);
            Assert.Equal("joined", await HearAsync());
            _acknowledge!();
            session.Multicast("message"u8.ToArray());
            Assert.Equal("message", await HearAsync());
        });
    }

    [Fact]
    public async Task A_listener_that_lags_cannot_send_an_old_message_on_the_next_connection()
    {
        var first = new Ring();
        await RunAsync(first, async session =>
        {
            Assert.Equal("joined", await HearAsync());
            await first.DisposeAsync();
            Assert.Equal("the ring daemon closed the connection", await HearAsync());
            Assert.Equal("joined", await HearAsync());

            session.Multicast("old"u8.ToArray());
            _acknowledge!();
            session.Multicast("new"u8.ToArray());

            Assert.Equal("new", await HearAsync());
        });
    }

    private async Task RunAsync(Ring first, Func<RingSession, Task> test)
    {
        using var stopping = new CancellationTokenSource();
        var session = new RingSession(_ => Task.FromResult<IRing>(new Ring()), "here", "group", this, NullLogger.Instance);
        var running = session.RunAsync(first, stopping.Token);
        await test(session);
        await stopping.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
    }

    private async Task<string> HearAsync()
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        limit.CancelAfter(TimeSpan.FromSeconds(30));
        return await _heard.Reader.ReadAsync(limit.Token);
    }

    private sealed class Ring : IRing
    {
        public const int SizeMax = 10;

        private readonly Channel<RingEvent> _events = Channel.CreateUnbounded<RingEvent>();

        public int Refusals { get; set; }

        public RingIdentity Identity { get; } = new(1, "test", []);

        public ChannelReader<RingEvent> Events => _events.Reader;

        public Task JoinAsync(string group, CancellationToken cancellationToken)
        {
            if (Refusals-- > 0) throw new RingException(RingError.BadOperation, "this process is in the group already");
            _events.Writer.TryWrite(new RingGroupChange([new GroupMember(1, 1)], [], []));
            return Task.CompletedTask;
        }

        public Task LeaveAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public ValueTask MulticastAsync(ReadOnlyMemory<byte> payload, CancellationToken cancellationToken)
        {
            if (payload.Length > SizeMax) throw new ArgumentException("the message is too long", nameof(payload));
            _events.Writer.TryWrite(new RingMessage(new GroupMember(1, 1), payload));
            return ValueTask.CompletedTask;
        }

        public Task<RingStatus> GetStatusAsync(CancellationToken cancellationToken) => throw new NotSupportedException();

        public ValueTask DisposeAsync()
        {
            _events.Writer.TryComplete();
            return ValueTask.CompletedTask;
        }
    }
}
