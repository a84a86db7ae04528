using Mainstay.Totem;

namespace Mainstay.Ring.Tests;

public sealed class RestingTokenTests
{
    private static readonly Instant s_nextBatch = new(5_000_000);
    private readonly RestingToken _rest = new();

    [Fact]
    public void An_idle_token_rests_until_the_next_batch_and_leaves_once_unchanged()
    {
        byte[] bytes = [1, 2, 3];
        Assert.True(_rest.TryKeep(Token(bytes, isIdle: true), s_nextBatch));
        Assert.Equal(s_nextBatch, _rest.Until);

        // The ring reuses the memory of its outputs.
        bytes[0] = 9;
        Assert.True(_rest.TryTake(out var target, out var token));
        Assert.Equal(new NodeId(2), target);
        Assert.Equal([1, 2, 3], token.ToArray());
        Assert.False(_rest.TryTake(out _, out _));
    }

    [Fact]
    public void A_token_that_a_member_waits_for_does_not_rest() => Assert.False(_rest.TryKeep(Token([1], isIdle: false), s_nextBatch));

    [Fact]
    public void No_token_rests_while_no_client_streams() => Assert.False(_rest.TryKeep(Token([1], isIdle: true), Instant.Never));

    private static Output Token(byte[] bytes, bool isIdle) =>
        new() { Kind = OutputKind.SendToken, Node = new NodeId(2), Bytes = bytes, IsIdleToken = isIdle };
}
