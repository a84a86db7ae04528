using Mainstay.Manager.Core;
using Mainstay.Ring.Core;
using Mainstay.Ring.Core.Services;
using Mainstay.Totem;

namespace Mainstay.Simulator.Manager;

/// <summary>One manager's connection to its ring daemon. Its requests wait in their order while the ring is busy.</summary>
internal sealed class SimRingClient(SimNode node, RingCore core, RingOutbox outbox)
{
    private const int FirstProcess = 100;

    private readonly Queue<byte[]> _unsent = new();
    private bool _hasAskedToJoin;
    private bool _hasJoined;

    /// <summary>The number of the connection, which is also the manager's process id.</summary>
    public int Id { get; } = FirstProcess + node.Run;

    /// <summary>The manager has ended in order, and only waits to leave the group.</summary>
    public bool IsLeaving { get; set; }

    public void Multicast(byte[] payload) => _unsent.Enqueue(payload);

    /// <summary>Passes the next request to the ring. Returns false if there is none, or if it has to wait.</summary>
    public bool TrySubmit(Instant now)
    {
        if (!_hasAskedToJoin)
        {
            _hasAskedToJoin = core.Join(now, Id, "mainstay-manager"u8, (uint)Id, outbox) == RequestResult.Accepted;
            return _hasAskedToJoin;
        }

        if (!_hasJoined) return false;
        if (!_unsent.TryPeek(out var payload)) return IsLeaving && core.Leave(now, Id, outbox) == RequestResult.Accepted;
        var result = core.Multicast(now, Id, payload, outbox);
        if (result == RequestResult.Busy) return false;
        if (result != RequestResult.Accepted) throw new InvalidOperationException($"The ring answers {result} to {node.Name}'s message.");
        _unsent.Dequeue();
        return true;
    }

    public void Deliver(in RingOutput output)
    {
        if (output is { Kind: RingOutputKind.QuorumChanged, Quorum: { } view }) Report(view);
        if (output.Client != Id) return;
        if (output.Kind == RingOutputKind.Joined) _hasJoined = true;
        if (output.Kind == RingOutputKind.Message) Push(new SimMessage(Order: 0, output.Process.NodeId, output.Bytes.ToArray()));
        if (output is { Kind: RingOutputKind.GroupChanged, Change: { } change }) Push(MembershipOf(change));
    }

    public void Report(QuorumView view) =>
        Push(new SimQuorum(new RingQuorum(view.IsQuorate, view.Members, view.Votes, view.ExpectedVotes, view.Needed)));

    private static SimMembership MembershipOf(GroupChange change) => new(
        [.. change.Members.Select(member => member.NodeId).Distinct()],
        [.. change.Joined.Select(arrival => arrival.Process.NodeId).Distinct()],
        [.. change.Left.Select(departure => new Departure(departure.Process.NodeId, ReasonOf(departure.Reason)))]);

    private static DepartureReason ReasonOf(ProcessReason reason) => reason switch
    {
        ProcessReason.Leave => DepartureReason.Leave,
        ProcessReason.NodeDown => DepartureReason.NodeDown,
        _ => DepartureReason.ProcessDown,
    };

    private void Push(SimDelivery delivery)
    {
        // A daemon that stands still may not know yet that another manager has started.
        if (Id == FirstProcess + node.Run) node.Push(delivery);
    }
}
