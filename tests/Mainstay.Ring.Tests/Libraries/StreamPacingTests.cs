using Mainstay.Ring.Libraries;
using Mainstay.Totem;

namespace Mainstay.Ring.Tests.Libraries;

public sealed class StreamPacingTests
{
    private readonly StreamPacing _pacing = new();

    [Fact]
    public void Messages_at_a_low_rate_never_wait()
    {
        for (var milliseconds = 0; milliseconds < 100; milliseconds += 2)
        {
            Assert.False(IsPausedAfter(milliseconds * 1000, count: 1));
        }
    }

    [Fact]
    public void A_stream_is_read_in_batches_until_it_ends()
    {
        Assert.False(IsPausedAfter(0, count: 1));
        Assert.True(IsPausedAfter(50, count: 1));
        Assert.True(IsPausedAfter(1050, count: 200));
        Assert.False(IsPausedAfter(2050, count: 0));
    }

    [Fact]
    public void A_client_that_waits_for_each_message_is_paused_a_few_times_and_then_left_alone()
    {
        Assert.False(IsPausedAfter(0, count: 1));
        for (var pause = 0; pause < 8; pause++) Assert.True(IsPausedAfter(100 + (pause * 1000), count: 1));
        for (var microseconds = 8100; microseconds < 1_000_000; microseconds += 100)
        {
            Assert.False(IsPausedAfter(microseconds, count: 1));
        }
    }

    [Fact]
    public void Calls_with_a_response_never_wait()
    {
        for (var microseconds = 0; microseconds < 1000; microseconds += 20)
        {
            Assert.False(IsPausedAfter(microseconds, count: 1));
            _pacing.NoteResponse();
        }
    }

    private bool IsPausedAfter(int microseconds, int count)
    {
        _pacing.NoteRead(Instant.FromMilliseconds(1_000_000) + TimeSpan.FromMicroseconds(microseconds), count);
        return _pacing.IsPaused;
    }
}
