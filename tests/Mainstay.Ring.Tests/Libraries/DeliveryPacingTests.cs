using Mainstay.Ring.Libraries;
using Mainstay.Totem;

namespace Mainstay.Ring.Tests.Libraries;

public sealed class DeliveryPacingTests
{
    private static readonly Instant s_start = new(1_000_000_000);
    private readonly DeliveryPacing _pacing = new();

    [Fact]
    public void The_events_of_a_conversation_never_wait()
    {
        _pacing.NoteDelivered(s_start, count: 7);
        Assert.False(_pacing.IsCollecting(s_start, backlog: 100));
    }

    [Fact]
    public void The_events_of_a_stream_wait_for_one_pause_or_until_they_are_large()
    {
        _pacing.NoteDelivered(s_start, count: 8);
        Assert.True(_pacing.IsCollecting(s_start, backlog: 100));
        Assert.False(_pacing.IsCollecting(s_start, backlog: 100_000));
        Assert.False(_pacing.IsCollecting(s_start + StreamPacing.Pause, backlog: 100));
    }
}
