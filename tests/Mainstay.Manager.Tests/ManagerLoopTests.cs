using Mainstay.Manager.Core;

namespace Mainstay.Manager.Tests;

public sealed class ManagerLoopTests : IOutputSink
{
    private readonly List<string> _seen = [];

    void IOutputSink.CarryOut(CoreOutput output)
    {
        if (output is Multicast) _seen.Add("multicast");
    }

    void IOutputSink.Flush()
    {
    }

    [Fact]
    public async Task A_lost_connection_is_acknowledged_between_its_messages_and_those_of_the_next()
    {
        using var stopping = new CancellationTokenSource();
        var loop = new ManagerLoop(new ManagerCore(new(1, "n1", "first", "test"), [], null, new SchedulerPlanner()));
        loop.Post(new MembershipInput([1], [1], []));
        loop.PostLastOfTurn(new DisconnectedInput("gone"), () => _seen.Add("acknowledged"));
        loop.PostLastOfTurn(new MembershipInput([1], [1], []), stopping.Cancel);

        await Task.WhenAny(loop.RunAsync(this, stopping.Token));

        Assert.Equal(["multicast", "acknowledged", "multicast"], _seen);
    }
}
