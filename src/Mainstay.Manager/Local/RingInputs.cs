using Mainstay.Manager.Core;
using Mainstay.Ring.Client;

namespace Mainstay.Manager.Local;

/// <summary>Converts ring events into inputs of the core.</summary>
internal sealed class RingInputs(ManagerLoop loop) : IRingListener
{
    /// <summary>Name of the managers' process group.</summary>
    public const string Group = "mainstay-manager";

    /// <inheritdoc/>
    public void Disconnected(string reason, Action acknowledge) =>
        loop.PostLastOfTurn(new DisconnectedInput(reason), acknowledge);

    /// <inheritdoc/>
    public void Deliver(RingEvent item)
    {
        switch (item)
        {
            case RingMessage message:
                loop.Post(new MessageInput(message.Sender.NodeId, message.Payload));
                break;
            case RingGroupChange change:
                var members = change.Members.Select(member => member.NodeId).Distinct().ToList();
                var joined = change.Joined.Select(arrival => arrival.Member.NodeId).Distinct().ToList();
                var left = change.Left.Select(departure => new Departure(departure.Member.NodeId, Reason(departure.Reason))).ToList();
                loop.Post(new MembershipInput(members, joined, left));
                break;
            case RingQuorumChange quorum:
                var view = new RingQuorum(quorum.IsQuorate, quorum.Members, quorum.Votes, quorum.ExpectedVotes, quorum.Quorum);
                loop.Post(new QuorumInput(view));
                break;
            default:
                break;
        }
    }

    private static DepartureReason Reason(GroupChangeReason reason) => reason switch
    {
        GroupChangeReason.Leave => DepartureReason.Leave,
        GroupChangeReason.NodeDown => DepartureReason.NodeDown,
        _ => DepartureReason.ProcessDown,
    };
}
