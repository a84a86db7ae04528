using System.Net.Sockets;
using Mainstay.Qnetd.Arbitration;
using Mainstay.Qnetd.Voting;
using Mainstay.Qnetd.Wire;

namespace Mainstay.Qdevice.Tests;

/// <summary>A lone node renews its lease only through the arbiter, so its reconnection must add little to an outage.</summary>
public sealed class ReconnectionTests
{
    private const int OutageMs = 12_000;

    private readonly Wired _wired = new() { Arbiter = new Arbiter(new()) };

    [Theory]
    [InlineData(new uint[] { 1 }, true, 210)]
    [InlineData(new uint[] { 1, 2 }, false, 3210)]
    public void A_device_backs_off_only_while_it_has_its_peer(uint[] members, bool isUrgent, long longestPauseMs)
    {
        var device = _wired.Add(1);
        _wired.Form(members);
        _wired.Run(20_000);
        var lastMs = _wired.Now;
        List<long> pauses = [];

        device.HandleClosed(lastMs, "it has closed the connection");
        while (device.NextDeadline < _wired.Now + OutageMs)
        {
            var nowMs = Math.Max(device.NextDeadline, lastMs);
            device.Outbox.Clear();
            device.HandleTime(nowMs);
            if (device.Outbox.OfType<VoterOutput.Connect>().SingleOrDefault() is not { } connect) continue;
            Assert.Equal(isUrgent, connect.IsUrgent);
            pauses.Add(nowMs - lastMs);
            lastMs = nowMs;
            device.HandleClosed(nowMs, "Connection refused");
        }

        Assert.Equal(longestPauseMs, pauses.Max());
    }

    [Fact]
    public void The_loss_of_the_peer_makes_a_running_attempt_urgent()
    {
        var device = _wired.Add(1);
        _wired.Form([1, 2]);
        _wired.Run(20_000);
        device.HandleClosed(_wired.Now, "it has closed the connection");
        device.HandleTime(_wired.Now + 500);
        Assert.False(Assert.Single(device.Outbox.OfType<VoterOutput.Connect>()).IsUrgent);
        device.Outbox.Clear();

        device.HandleMembership(_wired.Now + 600, new QnetRing(1, 2), [1]);
        device.HandleTime(_wired.Now + 600);
        device.HandleTime(_wired.Now + 900);

        Assert.True(Assert.Single(device.Outbox.OfType<VoterOutput.Connect>()).IsUrgent);
    }

    [Fact]
    public async Task A_later_attempt_overtakes_one_without_an_answer()
    {
        var unanswered = new TaskCompletionSource<MemoryStream>();
        using var late = new MemoryStream();
        using var answered = new MemoryStream();
        var attempts = new Queue<Task<MemoryStream>>([unanswered.Task, Task.FromResult(answered)]);

        var result = await OverlappingAttempts.FirstAsync(
            token =>
            {
                token.Register(() => unanswered.TrySetResult(late));
                return attempts.Dequeue();
            },
            TimeSpan.Zero,
            TestContext.Current.CancellationToken);

        Assert.Same(answered, result);
        Assert.True(answered.CanRead);
        Assert.False(late.CanRead);
    }

    [Fact]
    public async Task A_refusal_ends_the_attempts()
    {
        var refused = Task.FromException<MemoryStream>(new SocketException((int)SocketError.ConnectionRefused));

        await Assert.ThrowsAsync<SocketException>(
            () => OverlappingAttempts.FirstAsync(_ => refused, TimeSpan.Zero, TestContext.Current.CancellationToken));
    }
}
