using Mainstay.Simulator.Manager;

namespace Mainstay.Manager.Core.Tests;

/// <summary>Two managers exchange their states, with every message delivered by the test.</summary>
public sealed class StateExchangeTests
{
    private static readonly CoreTime s_now = new(0, 1_000_000, 0);
    private static readonly ListedNode[] s_nodes = [new(1, "node1", 1), new(2, "node2", 1)];

    private static ManagerCore Core(uint id) =>
        new(new ManagerIdentity(id, $"node{id}", $"run-{id}", "c"), s_nodes, stored: null, new RealPlanner());

    /// <summary>Returns what the core multicasts in answer to the inputs.</summary>
    private static List<CoreInput> Handle(ManagerCore core, uint id, IEnumerable<CoreInput> inputs)
    {
        var outbox = new CoreOutbox();
        foreach (var input in inputs) core.Handle(s_now, input, outbox);
        return [.. outbox.Items.OfType<Multicast>().Select(sent => new MessageInput(id, sent.Payload))];
    }

    [Fact]
    public void A_recording_can_begin_after_the_connection_broke_in_a_large_command()
    {
        var core = Core(2);
        var fragments = new CommandCodec().Encode(new SyncStartCommand(new string('x', CoreLimits.FragmentSizeMax), []));
        Assert.Equal(2, fragments.Count);

        Handle(core, 2, [new MembershipInput([1, 2], [2], []), new MessageInput(1, fragments[0]), new DisconnectedInput("gone")]);

        Assert.NotNull(core.TryDescribeStart(s_now));
    }

    [Fact]
    public void A_recording_can_begin_after_the_donor_was_lost_before_its_snapshot()
    {
        var donor = Core(1);
        var receiver = Core(2);
        var joined = new MembershipInput([1, 2], [1, 2], []);
        var start = Handle(donor, 1, [joined]);
        List<CoreInput> hellos = [.. Handle(donor, 1, start), .. Handle(receiver, 2, [joined, .. start])];
        Assert.Empty(Handle(receiver, 2, hellos));
        Assert.Equal(ReplicaMode.Joining, receiver.Mode);

        var sent = Handle(receiver, 2, [new MembershipInput([2], [], [new Departure(1, DepartureReason.NodeDown)])]);
        while (sent.Count > 0) sent = Handle(receiver, 2, sent);

        Assert.Equal(ReplicaMode.Member, receiver.Mode);
        Assert.NotNull(receiver.TryDescribeStart(s_now));
    }
}
